/** Finished work is never lost or mixed, whatever happens to the process that did it. */
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Result } from '../../src/engine/measure/result.ts';
import { type Finished, fivenines, folderWith, MAIN, SMALL } from './fivenines.ts';

const ENDLESS = SMALL.replace('runs: 3', 'runs: 1000000');
const linesOf = (cwd: string): string[] =>
  existsSync(join(cwd, 'reports/a/runs.jsonl'))
    ? readFileSync(join(cwd, 'reports/a/runs.jsonl'), 'utf8').split('\n').slice(0, -1)
    : [];
const wallSeconds = ({ stdout }: Finished) => (JSON.parse(stdout) as Result).runs.map((run) => run.wallSeconds);

describe('finished runs', () => {
  const cwd = folderWith({ 'a.yaml': ENDLESS });
  let second: Finished;

  /** Killed with some runs finished, while somebody else tried to write to its folder. */
  beforeAll(async () => {
    const first = spawn(process.execPath, [MAIN, 'run', 'a.yaml', '--jobs', '1'], { cwd, stdio: 'ignore' });
    const end = new Promise((done) => first.on('close', done));
    while (linesOf(cwd).length < 3) await setTimeout(20);
    // Stopped, it still holds the folder, and makes no further runs.
    first.kill('SIGSTOP');
    second = fivenines(['compare', 'a.yaml', '--vary', 'topology.nodes=3,5', '--runs', '1', '--out', 'reports/a'], {
      cwd,
    });
    first.kill('SIGKILL');
    await end;
  });

  it('are not mixed with those of another user in the same folder', () => {
    expect(second.stderr).toMatch(
      /^fivenines: process \d+ \(npx fivenines run a\.yaml --jobs 1\) is writing to reports\/a: wait for it, or choose another folder with --out\n$/,
    );
    expect(second).toMatchObject({ status: 2, stdout: '' });
  });

  it('are kept when a user starts anew, who is told of them', () => {
    const before = linesOf(cwd);
    const finished = before.length - 1;
    const runs = String(finished + 1);
    const anew = fivenines(['run', 'a.yaml', '--json', '--runs', runs], { cwd });
    expect(anew.stderr).toMatch(
      new RegExp(`^reports/a/runs\\.jsonl has ${finished} of these ${runs} runs already, .*--resume reuses them\\n$`),
    );
    expect(linesOf(cwd).slice(0, before.length)).toEqual(before);
    expect(linesOf(cwd)).toHaveLength(before.length + 1);
    const resumed = fivenines(['run', 'a.yaml', '--json', '--runs', runs, '--resume'], { cwd, page: true });
    expect(resumed.stderr).toBe('');
    const kept = linesOf(cwd).map((line) => JSON.parse(line).wallSeconds);
    for (const seconds of wallSeconds(resumed)) expect(kept).toContain(seconds);
    expect(readdirSync(join(cwd, 'reports/a')).sort()).toEqual([
      '.fivenines.files',
      'index.html',
      'play.html',
      'result.json',
      'runs.jsonl',
    ]);
  });

  it.runIf(process.platform !== 'win32')('survive a full disk', () => {
    const small = folderWith({ 'a.yaml': SMALL.replace('runs: 3', 'runs: 8') });
    // No file may become longer than 128 blocks, which is some runs and a half.
    const limited = `trap '' XFSZ; ulimit -f 128; exec "${process.execPath}" "${MAIN}" run a.yaml --jobs 1`;
    const { status, stderr } = spawnSync('sh', ['-c', limited], { cwd: small, encoding: 'utf8' });
    expect(stderr).toMatch(/^fivenines: cannot write to reports\/a/);
    expect(status).toBe(2);
    const kept = linesOf(small)
      .slice(1)
      .map((line) => JSON.parse(line).wallSeconds);
    expect(kept.length).toBeGreaterThan(0);
    expect(kept.length).toBeLessThan(8);
    const resumed = fivenines(['run', 'a.yaml', '--resume', '--json'], { cwd: small });
    expect(wallSeconds(resumed)).toEqual(expect.arrayContaining(kept));
  });
});

describe('a run that needs more memory than there is', () => {
  it('is no fault of the program', () => {
    const queue = `name: much
duration: 10min
runs: 1
topology: {nodes: 1}
services: {web: {kind: pool, nodes: n1, serviceTime: 10s, queue: {limit: 1e9}}}
clients: {users: {target: web, arrivals: {poisson: 5000/s}, timeout: 10min}}
`;
    const cwd = folderWith({ 'a.yaml': queue });
    const env = { ...process.env, NODE_OPTIONS: '--max-old-space-size=80' };
    const { status, stderr } = spawnSync(process.execPath, [MAIN, 'run', 'a.yaml'], { cwd, env, encoding: 'utf8' });
    expect(stderr).toMatch(/the run with seed \d+ exceeded the \d+ MiB memory limit of a thread: reduce/);
    expect(stderr).toMatch(/NODE_OPTIONS=--max-old-space-size=\d+\. Finished runs are saved in reports\/a/);
    expect(status).toBe(2);
  });
});
