import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import { compare, type Progress, run, UsageError } from '../../../src/index.ts';
import { fivenines, folderWith, PROJECT } from '../../cli/fivenines.ts';
import { CRASH, withoutWallTimes } from './scenarios.ts';

const cwd = folderWith({ 'a.yaml': CRASH, 'b.yaml': 'extends: a.yaml\n', 'bad.yaml': `${CRASH}durration: 1s\n` });
const file = join(cwd, 'a.yaml');
const quick = { jobs: 1, causeBudget: 0 };
const ENTRY = pathToFileURL(join(PROJECT, 'dist/program/fivenines.js'));

it('gives the same runs for an object and for a file with extends, and a verdict for a missed expectation', async () => {
  const scenario = { ...parse(CRASH), expect: ['availability.requests > 99%'] };
  const calls = [run(scenario, quick), run(pathToFileURL(join(cwd, 'b.yaml')), quick)];
  scenario.services.web.instances = 9;
  const [ofObject, ofFile] = await Promise.all(calls);
  expect(ofObject.runs.map(({ fingerprint }) => fingerprint)).toEqual(
    ofFile.runs.map(({ fingerprint }) => fingerprint),
  );
  expect([ofObject.findings.verdict, ofFile.findings.verdict]).toEqual(['failed', 'measured']);
});

it("rejects bad input with the command's message and its positions", async () => {
  const bad = join(cwd, 'bad.yaml');
  const error = await run(bad).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(UsageError);
  expect(`${error.message}\n`).toBe(fivenines(['run', bad]).stderr);
  expect(error.problems).toMatchObject([{ code: 'unknown-key', file: bad, line: 7, column: 1 }]);
  await expect(compare(file, { vary: { 'services.web.balancer': ['random', 'nope'] } })).rejects.toMatchObject({
    problems: [{ code: 'unknown-name' }],
  });
});

it('returns the finished runs after an abort, and resumes them', async () => {
  const stop = new AbortController();
  const options = { ...quick, out: join(cwd, 'resumed'), page: false };
  const onProgress = ({ finished }: Progress) => finished >= 2 && stop.abort();
  const part = await run(file, { ...options, runs: 10_000, signal: stop.signal, onProgress });
  expect(part).toMatchObject({ interrupted: true, findings: { verdict: 'undecided' } });
  const shares: number[] = [];
  const runs = part.runs.length + 2;
  const whole = await run(file, { ...options, runs, resume: true, onProgress: ({ share }) => shares.push(share) });
  expect(whole.runs.slice(0, -2)).toEqual(part.runs);
  expect(JSON.parse(readFileSync(join(options.out, 'result.json'), 'utf8'))).toEqual(whole);
  expect(shares).toEqual([...shares.slice(0, -1).sort((a, b) => a - b), 1]);
});

it('rejects with the reason of an abort before any answer, and with the error of a listener', async () => {
  const long = { ...quick, runs: 1, skip: false, set: { duration: '20d' } };
  const stop = new AbortController();
  await expect(run(file, { ...long, signal: stop.signal, onProgress: () => stop.abort('enough') })).rejects.toBe(
    'enough',
  );
  const onProgress = () => {
    throw new Error('mine');
  };
  await expect(run(file, { ...long, onProgress })).rejects.toThrow('mine');
  await expect(run(file, { ...long, onProgress: async () => onProgress() })).rejects.toThrow('mine');
});

it('rejects at an abort while a plug-in is still loading', async () => {
  const plugin = join(cwd, 'waits.mjs');
  writeFileSync(
    plugin,
    "export default () => new Promise(() => { console.log('waiting'); setInterval(() => {}, 1000); });",
  );
  const stop = new AbortController();
  await expect(run(file, { plugin, signal: stop.signal, onNotice: () => stop.abort('enough') })).rejects.toBe('enough');
});

it('loads a plug-in anew for each call, and for that call alone', async () => {
  const plugin = join(cwd, 'mine.js');
  const options = { ...quick, set: { 'services.web.balancer': 'mine' } };
  const availabilityWith = async (pick: string) => {
    writeFileSync(plugin, `export function pick(servers) { return ${pick}; }`);
    return (await run(file, { ...options, plugin })).summary.availability.requests?.mean;
  };
  expect(await availabilityWith('servers[0]')).toBeLessThan(0.5);
  expect(await availabilityWith('servers.at(-1)')).toBe(1);
  await expect(availabilityWith('servers.a.b')).rejects.toMatchObject({
    name: 'UsageError',
    message: expect.stringContaining('mine.js:1'),
  });
  await expect(run(file, options)).rejects.toMatchObject({ problems: [{ code: 'unknown-name' }] });
});

it('survives a plug-in that exits, and passes on what it printed', async () => {
  const plugin = join(cwd, 'exits.mjs');
  writeFileSync(plugin, "export default () => { console.log('bye'); process.exit(0); };");
  const onNotice = vi.fn();
  await expect(run(file, { plugin, onNotice })).rejects.toThrow('run ended without an answer (exit code 0)\nbye');
  expect(onNotice.mock.calls).toEqual([['bye']]);
});

it('prints no warning when a large sweep shares one signal', () => {
  const script = `import { run } from '${ENTRY}';
    // The first calls start their processes, which need not load the program.
    process.env.NODE_OPTIONS = '--import=data:text/javascript,process.exit()';
    const stop = new AbortController();
    const calls = Array.from({ length: 1000 }, () => run('a.yaml', { signal: stop.signal }));
    stop.abort();
    await Promise.allSettled(calls);`;
  const ended = spawnSync(process.execPath, ['--input-type=module', '-e', script], { cwd, encoding: 'utf8' });
  expect(ended).toMatchObject({ status: 0, stdout: '', stderr: '' });
});

it('stops its work and releases its folder when the caller is killed', async () => {
  const script = `import { run } from '${ENTRY}';
    await run('a.yaml', { runs: 100_000, force: true, jobs: 1, page: false, out: 'orphan', onProgress: ({ finished }) => finished && process.kill(process.pid, 'SIGKILL') });`;
  expect(spawnSync(process.execPath, ['--input-type=module', '-e', script], { cwd }).signal).toBe('SIGKILL');
  await vi.waitUntil(() => !existsSync(join(cwd, 'orphan/.fivenines.lock')), 120_000);
  expect(JSON.parse(readFileSync(join(cwd, 'orphan/result.json'), 'utf8')).interrupted).toBe(true);
});

it('compares with --no-report as it does with a report', () => {
  const empty = folderWith({});
  const words = [
    'compare',
    file,
    '--vary',
    'services.web.instances=3,4',
    '--until',
    'availability.requests ± 5%',
    '--json',
  ];
  const without = fivenines([...words, '--no-report'], { cwd: empty });
  expect(readdirSync(empty)).toEqual([]);
  expect(withoutWallTimes(without.stdout)).toEqual(withoutWallTimes(fivenines(words).stdout));
  expect(fivenines([...words, '--no-report', '--resume']).status).toBe(2);
});
