import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { run } from '../../src/index.ts';
import { start, until } from './background.ts';
import { fivenines, folderWith, PROJECT } from './fivenines.ts';

const POOL = `
duration: 20s
warmup: 1s
runs: 3
seed: 1
services:
  web: {kind: pool, instances: 2, node: {cores: 1}, serviceTime: {exponential: 10ms}, balancer: random}
clients:
  users: {target: web, arrivals: {poisson: 100/s}, timeout: 1s, retry: none}
  probes: {kind: probe, target: web, every: 1s}
faults: [{crash: web-1, at: 5s, for: 2s}]
`;
const RUN = ['run', 'pool.yaml', '--cause-budget', '0'];
const COMPARE = ['compare', 'pool.yaml', '--vary', 'services.web.balancer=random,round-robin'];

const project = () => folderWith({ 'pool.yaml': POOL });
const json = (...path: string[]) => JSON.parse(readFileSync(join(...path), 'utf8'));

function filesOf(report: string): Record<string, string> {
  const folder = join(report, 'records');
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.includes('.'));
  return Object.fromEntries(names.sort().map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
}

const indexOf = (report: string) =>
  filesOf(report)
    ['index.jsonl'].trim()
    .split('\n')
    .map((line) => JSON.parse(line));

/** For files without quoted fields. */
const rowsOf = (report: string, table: string): Record<string, string>[] =>
  Object.entries(filesOf(report))
    .filter(([name]) => name.startsWith(table))
    .flatMap(([, text]) => {
      const [columns, ...lines] = text
        .trim()
        .split('\n')
        .map((line) => line.split(','));
      return lines.map((cells) => Object.fromEntries(columns.map((column, i) => [column, cells[i]])));
    });

function succeed(args: string[], cwd: string) {
  const finished = fivenines(args, { cwd });
  expect(finished.status, finished.stderr).toBe(0);
  return finished;
}

describe('--records', () => {
  it('has the rows from which the reported availability, mean and percentiles follow', () => {
    const cwd = project();
    succeed([...RUN, '--records', '--out', 'a', '--charts', 'csv'], cwd);
    const lines = readFileSync(join(cwd, 'a/charts/metrics.csv'), 'utf8').split('\r\n');
    const column = (at: number) =>
      Object.fromEntries(lines.map((line) => line.split(',')).map((cells) => [cells[0], Number(cells[at])]));
    const [reported, withTimeouts] = [column(1), column(4)];
    const rows = rowsOf(join(cwd, 'a'), 'requests').filter(({ probe }) => probe === 'false');
    const times = rows
      .filter(({ outcome }) => outcome === 'ok')
      .map(({ seconds }) => Number(seconds))
      .sort((a, b) => a - b);
    expect(times.length).toBeLessThan(rows.length);
    expect(times.length / rows.length).toBeCloseTo(reported['availability.requests'], 9);
    expect(times.reduce((a, b) => a + b) / times.length).toBeCloseTo(reported['latency.users.call.mean'], 9);
    // A request that timed out counts as slower than all answers. A bucket of the histogram is 1.6 % wide.
    const timeouts = rows.filter(({ reason }) => reason === 'timeout').length;
    const errorOf = (values: Record<string, number>, percent: number, ranked: number) =>
      Math.abs(values[`latency.users.call.p${percent}`] / times[Math.ceil((percent / 100) * ranked) - 1] - 1);
    for (const percent of [50, 90, 99]) expect(errorOf(reported, percent, times.length)).toBeLessThan(0.016);
    for (const percent of [50, 90]) expect(errorOf(withTimeouts, percent, times.length + timeouts)).toBeLessThan(0.016);
  });

  it('has the result of --no-skip, and the documented columns', () => {
    const cwd = project();
    succeed([...RUN, '--records', '--out', 'a'], cwd);
    succeed([...RUN, '--no-skip', '--out', 'b'], cwd);
    expect(json(cwd, 'a/result.json').summary).toEqual(json(cwd, 'b/result.json').summary);
    expect(filesOf(join(cwd, 'a'))['requests/1-1.csv'].split('\n')[0]).toBe(
      'variant,seed,start,seconds,client,operation,outcome,reason,server,attempts,work,key,user,zone,probe',
    );
    expect(indexOf(join(cwd, 'a'))[0]).toMatchObject({ format: 1, complete: true });
  });

  it.each([
    ['run', RUN],
    ['compare', COMPARE],
  ])('of %s is the same with threads, with shards and after --resume', (_, command) => {
    const cwd = project();
    const call = (...words: string[]) => succeed([...command, '--records', ...words], cwd);
    call('--out', 'whole', '--jobs', '2');
    const whole = filesOf(join(cwd, 'whole'));

    for (const shard of [1, 2]) call('--shard', `${shard}/2`, '--out', `s${shard}`);
    succeed(['merge', 's1', 's2', '--out', 'merged'], cwd);
    expect(filesOf(join(cwd, 'merged'))).toEqual(whole);
    rmSync(join(cwd, 's2/records'), { recursive: true });
    const lacking = fivenines(['merge', 's1', 's2', '--out', 'lacking'], { cwd });
    expect(lacking).toMatchObject({ status: 2, stderr: expect.stringMatching(/s2 is missing .* --resume/) });

    rmSync(join(cwd, 'whole/records/requests/1-2.csv'));
    const kept = () => statSync(join(cwd, 'whole/records/requests/1-3.csv')).ino;
    const before = kept();
    call('--out', 'whole', '--resume');
    expect(filesOf(join(cwd, 'whole'))).toEqual(whole);
    expect(kept()).toBe(before);
  });

  it('keeps no rows of an earlier command, and no other file is removed', () => {
    const cwd = project();
    succeed([...COMPARE, '--records', '--out', 'a'], cwd);
    writeFileSync(join(cwd, 'a/records/requests/notes.txt'), 'mine');
    const other = ['compare', 'pool.yaml', '--vary', 'services.web.balancer=round-robin,power-of-two', '--runs', '2'];
    succeed([...other, '--records', '--resume', '--out', 'a'], cwd);
    const runs = new Set(rowsOf(join(cwd, 'a'), 'requests').map(({ variant, seed }) => `${variant} ${seed}`));
    expect([...runs]).toEqual(
      ['round-robin 1', 'round-robin 2', 'power-of-two 1', 'power-of-two 2'].map((each) => `balancer=${each}`),
    );
    expect(existsSync(join(cwd, 'a/records/requests/notes.txt'))).toBe(true);
    expect(succeed([...other, '--out', 'a'], cwd).stderr).toContain('no longer has the files of the replaced result');
    expect(filesOf(join(cwd, 'a'))).toEqual({ 'requests/notes.txt': 'mine' });
  });

  it("refuses a folder whose files may be the user's", () => {
    const cwd = folderWith({ 'pool.yaml': POOL, 'a/records/jobs/2024-01.csv': 'mine' });
    expect(fivenines([...RUN, '--records', '--out', 'a'], { cwd }).status).toBe(2);
    expect(readFileSync(join(cwd, 'a/records/jobs/2024-01.csv'), 'utf8')).toBe('mine');
  });

  it("keeps users' text as text, and has the values that a plug-in records", () => {
    const plugin = `export default ({ registerBalancing }) => registerBalancing({
      name: 'first', summary: 'the first', source: 'none', complexity: 'O(1)', options: {}, memory: 0,
      metrics: { picks: { title: 'picks', measures: 'sum', unit: 'count' } },
      create: (environment) => ({ update() {}, sent() {}, ended() {}, pick() { environment.record('picks', 2); return 0; } }),
    });`;
    const cwd = folderWith({ 'pool.yaml': POOL, 'first.js': plugin });
    const change = ['--change', '"=1+1, x":services.web.balancer=first'];
    succeed(
      [
        'compare',
        'pool.yaml',
        ...change,
        '--plugin',
        'first.js',
        '--records-only',
        'values',
        '--runs',
        '2',
        '--out',
        'a',
      ],
      cwd,
    );
    const files = filesOf(join(cwd, 'a'));
    expect(Object.keys(files)).toEqual(['index.jsonl', 'values/2-1.csv', 'values/2-2.csv']);
    const [header, ...lines] = files['values/2-1.csv'].trim().split('\n');
    expect(header).toBe('variant,seed,time,owner,metric,value');
    for (const line of lines) expect(line).toMatch(/^"[^=].*=1\+1, x",1,[\d.]+,web,picks,2$/);
    const { metrics, values } = json(cwd, 'a/comparison.json');
    expect(2 * lines.length).toBe(
      values[1][0][metrics.findIndex(({ name }: { name: string }) => name === 'policies.web.picks')],
    );
  });

  it('names the servers of a program', () => {
    const example = join(PROJECT, 'examples/programs/raft');
    const cwd = project();
    const shorter = ['duration=5s', 'faults=[]', 'verify={}', 'expect=[]'].flatMap((value) => ['--set', value]);
    const words = [
      'run',
      join(example, 'raft.yaml'),
      '--plugin',
      join(example, 'adapter.mjs'),
      '--runs',
      '1',
      ...shorter,
    ];
    succeed([...words, '--records', '--out', 'a'], cwd);
    // Without faults, one leader answers all.
    const servers = rowsOf(join(cwd, 'a'), 'requests').flatMap(({ outcome, server }) =>
      outcome === 'ok' ? server : [],
    );
    expect([...new Set(servers)]).toEqual([expect.stringMatching(/\d$/)]);
  });

  it('leaves only whole files after Ctrl-C', async () => {
    const cwd = project();
    const variants = ['--vary', 'duration=10s,5h', '--runs', '1', '--jobs', '2', '--no-page'];
    const started = start(['compare', 'pool.yaml', ...variants, '--records', '--out', 'a'], cwd);
    const folder = join(cwd, 'a/records/requests');
    const has = (pattern: RegExp) => existsSync(folder) && readdirSync(folder).some((name) => pattern.test(name));
    await until(() => has(/^1-1.csv$/) && has(/^2-1.*tmp$/));
    started.process.kill('SIGINT');
    expect((await started.ended).status).toBe(130);
    expect(readdirSync(folder)).toEqual(['1-1.csv']);
    expect(indexOf(join(cwd, 'a'))).toMatchObject([{ complete: false }, { file: '1-1.csv' }]);
  });

  it('stops at its limit if the prediction was too low, and can be resumed', () => {
    const cwd = project();
    const words = [...RUN, '--records', '--out', 'a', '--precision', '0.0001', '--max-runs', '8'];
    const stopped = fivenines([...words, '--records-limit', '700kB'], { cwd });
    expect(stopped).toMatchObject({ status: 2, stderr: expect.stringMatching(/reached their limit .* --resume/) });
    const [header, ...runs] = indexOf(join(cwd, 'a'));
    expect(header.complete).toBe(false);
    expect(readdirSync(join(cwd, 'a/records/requests'))).toEqual(runs.map(({ file }) => file));
    fivenines([...words, '--resume'], { cwd });
    expect(indexOf(join(cwd, 'a'))).toHaveLength(1 + 8);
  });

  it.each([
    [
      [...RUN, '--set', 'duration=1y'],
      /about \d.* GiB, and their limit is 10 GiB.*--records-only .*--records-limit unlimited/,
    ],
    [[...COMPARE, '--records-limit', '10kB'], /the records would take/],
    [[...RUN, '--records-only', 'request'], /takes any of requests, jobs/],
    [[...RUN, '--no-report'], /--no-report/],
    [[...RUN, '--fast-forward'], /extrapolated time has no rows/],
    [[...RUN, '--method', 'incidents'], /--records is about whole runs/],
    [['compare', 'pool.yaml'], /search for remedies/],
  ])('refuses %j', (words, message) => {
    const cwd = project();
    expect(fivenines([...words, '--records'], { cwd })).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(message),
    });
    expect(existsSync(join(cwd, 'reports'))).toBe(false);
  });

  it('works in the library, which needs a folder for it', async () => {
    const cwd = project();
    const file = join(cwd, 'pool.yaml');
    const options = { recordsOnly: ['requests', 'jobs'], runs: 1, causeBudget: 0, page: false } as const;
    await expect(run(file, options)).rejects.toThrow(/needs a folder/);
    const { summary } = await run(file, { ...options, out: join(cwd, 'a') });
    expect(rowsOf(join(cwd, 'a'), 'requests').filter(({ client }) => client === 'users')).toHaveLength(
      summary.availability.requests?.attempted ?? -1,
    );
  });
});
