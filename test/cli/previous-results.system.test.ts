/** A command without a result of its own leaves no earlier one that looks current, and loses none. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { start, until } from './background.ts';
import { fivenines, folderWith, PROJECT, SMALL } from './fivenines.ts';

const POOL = `name: test
duration: 5s
runs: 2
services: {web: {kind: pool, instances: 1, serviceTime: 10ms}}
clients: {users: {target: web, arrivals: {poisson: 5/s}, timeout: 1s, retry: none}}
faults: [{pause: web-1, at: 1s, for: 1s}]
`;
const FILES = {
  'a.yaml': POOL,
  'small.yaml': SMALL,
  'map.yaml': `${POOL}compare: {tipping: {load: {clients.users.arrivals.poisson: [5/s]}, trigger: {faults.0.for: [1s, 2s]}}}`,
  'throws.mjs': "export function pick() { throw new Error('broken'); }",
};
const NODE = join(PROJECT, 'examples/maelstrom/broadcast.ts');
const THROWS = '--plugin throws.mjs --set services.web.balancer=throws';
const PICK = 'export const pick = (servers) => servers[0];';
const VARY = '--vary services.web.serviceTime=10ms,20ms';

const call = (command: string, cwd: string, page = false) =>
  fivenines(command.split(' '), { cwd, page, keepsPlugins: true });
const contentsOf = (folder: string): Record<string, string> =>
  Object.fromEntries(
    readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isFile() && !entry.name.startsWith('.'))
      .map(({ name }) => [name, readFileSync(join(folder, name), 'utf8')]),
  );

describe('the result of an earlier command', () => {
  it.each([
    ['run a.yaml', 'reports/a/result.json', ['--set duration=soon', '--unknown', '--runs 0', THROWS]],
    ['run a.yaml small.yaml --out o', 'o/small/result.json', ['--set duration=soon']],
    [`compare a.yaml ${VARY}`, 'reports/compare/a/comparison.json', ['--metrics nothing', THROWS]],
    ['compare a.yaml --budget 2 --out o', 'o/comparison.json', ['--plugin missing.mjs']],
    ['compare map.yaml --out o', 'o/tipping.json', ['--resume']],
    ['hunt small.yaml --runs 1', 'reports/hunts/small/hunt.json', ['--protocol nothing']],
    [
      'explore small.yaml --protocol multi-paxos --timeouts 1',
      'reports/explorations/small/explore.json',
      ['--terms x'],
    ],
    [
      `maelstrom test -w broadcast --bin ${NODE} --time-limit 1`,
      'reports/maelstrom-broadcast/results.json',
      ['--seed x'],
    ],
  ])('is renamed when %s fails, and removed when it is replaced', (command, file, mistakes) => {
    const cwd = folderWith(FILES);
    const folder = join(cwd, file, '..');
    for (const mistake of mistakes) {
      expect(call(command, cwd).status).toBe(0);
      const before = contentsOf(folder);
      expect(Object.keys(before).filter((name) => name.includes('previous'))).toEqual([]);
      const failed = call(`${command} ${mistake}`, cwd);
      expect([failed.status, failed.stderr]).toEqual([
        2,
        expect.stringContaining(`${file} was the result of an earlier`),
      ]);
      // A second failure finds no result, and must keep the renamed one.
      call(`${command} ${mistake}`, cwd);
      const after = contentsOf(folder);
      expect(Object.keys(after).filter((name) => /^\w+\.(json|html|csv)$/.test(name))).toEqual([]);
      for (const [name, text] of Object.entries(before))
        expect((after[name.replace('.', '.previous.')] ?? after[name]).startsWith(text), name).toBe(true);
    }
  });

  it('is renamed with its pages by a command that is killed, and can still be drawn and resumed', async () => {
    const cwd = folderWith(FILES);
    call('run a.yaml --out o', cwd, true);
    const { 'result.json': result, 'runs.jsonl': journal } = contentsOf(join(cwd, 'o'));
    const endless = start('run a.yaml --out o --runs 1000000 --jobs 1'.split(' '), cwd);
    await until(() => readFileSync(join(cwd, 'o/runs.jsonl'), 'utf8').length > journal.length);
    endless.process.kill('SIGKILL');
    await endless.ended;
    expect(readdirSync(join(cwd, 'o')).filter((name) => /\.(json|html)$/.test(name))).toEqual([
      'index.previous.html',
      'play.previous.html',
      'result.previous.json',
    ]);
    expect(call('report o', cwd)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('o/result.previous.json'),
    });
    expect(call('report o/result.previous.json --no-page', cwd)).toMatchObject({ status: 0, stderr: '' });
    expect(call('run a.yaml --out o --resume --json', cwd).stdout).toBe(result);
  });

  it('is kept beside the partial result of an interrupted command', async () => {
    const cwd = folderWith(FILES);
    call('run a.yaml --out o', cwd);
    const before = contentsOf(join(cwd, 'o'));
    const endless = start('run a.yaml --out o --runs 1000000 --jobs 1 --no-page'.split(' '), cwd);
    await until(() => readFileSync(join(cwd, 'o/runs.jsonl'), 'utf8').length > before['runs.jsonl'].length);
    endless.process.kill('SIGINT');
    expect((await endless.ended).status).toBe(130);
    const after = contentsOf(join(cwd, 'o'));
    expect([JSON.parse(after['result.json']).interrupted, after['result.previous.json']]).toEqual([
      true,
      before['result.json'],
    ]);
    expect(call('run a.yaml --out o --runs 0', cwd).stderr).toContain('renamed it to result.partial.json');
    expect(contentsOf(join(cwd, 'o'))).toMatchObject({
      'result.previous.json': before['result.json'],
      'result.partial.json': after['result.json'],
    });
    call('run a.yaml --out o', cwd);
    expect(readdirSync(join(cwd, 'o')).filter((name) => name.endsWith('.json'))).toEqual(['result.json']);
  });

  it('is replaced by a file that ended before the interrupt', async () => {
    const cwd = folderWith({ ...FILES, 'b.yaml': POOL.replace('runs: 2', 'runs: 1000000') });
    call('run a.yaml --seed 1', cwd);
    const endless = start('run a.yaml b.yaml --seed 7 --jobs 1 --no-page'.split(' '), cwd);
    await until(() => existsSync(join(cwd, 'reports/b/runs.jsonl')));
    endless.process.kill('SIGINT');
    await endless.ended;
    const { 'result.json': complete } = contentsOf(join(cwd, 'reports/a'));
    call('run a.yaml --runs 0', cwd);
    expect(contentsOf(join(cwd, 'reports/a'))['result.previous.json']).toBe(complete);
  });

  it('is kept if it is the ranking of a class', async () => {
    const cwd = folderWith({ ...FILES, 'b.yaml': POOL, 'class/x.js': PICK, 'class/y.js': PICK });
    const command = 'compare a.yaml b.yaml --algorithms class --out o';
    call(command, cwd);
    const ranking = readFileSync(join(cwd, 'o/ranking.csv'), 'utf8');
    const endless = start(`${command} --runs 100000 --jobs 1`.split(' '), cwd);
    await until(() => !existsSync(join(cwd, 'o/ranking.csv')));
    endless.process.kill('SIGKILL');
    await endless.ended;
    expect(contentsOf(join(cwd, 'o'))).toEqual({ 'ranking.previous.csv': ranking });
    call(command, cwd);
    expect(contentsOf(join(cwd, 'o'))).toEqual({ 'ranking.csv': ranking });
  });

  it('is renamed by a merge that lacks a shard', () => {
    const cwd = folderWith(FILES);
    for (const shard of [1, 2]) call(`run a.yaml --shard ${shard}/2 --out s${shard}`, cwd);
    expect([call('merge s1 s2', cwd).status, call('merge s1', cwd).status]).toEqual([0, 2]);
    expect(readdirSync(join(cwd, 'reports/a')).filter((name) => name.endsWith('.json'))).toEqual([
      'result.previous.json',
    ]);
  });

  it.each([
    'run a.yaml --out o --no-report --runs 0',
    'run --help --out o',
    'hunt a.yaml --out o',
    'run a.yaml --runs 0',
  ])('stays after %s, which would not have replaced it', (command) => {
    const cwd = folderWith(FILES);
    call('run a.yaml --out o', cwd);
    const before = contentsOf(join(cwd, 'o'));
    call(command, cwd);
    expect(contentsOf(join(cwd, 'o'))).toEqual(before);
  });
});
