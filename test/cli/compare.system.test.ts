import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Comparison } from '../../src/simulation/compare/comparison.ts';
import { fivenines, folderWith, MAIN, SMALL } from './fivenines.ts';

const VARY = ['--vary', 'services.store.consensus=raft,multi-paxos'];
const TIMES = ['--vary', 'services.store.options.electionTimeout=1s..2s,2s..3s'];
const FOLDER = 'reports/compare/small';
const written = (cwd: string, name = 'comparison.json') => readFileSync(join(cwd, FOLDER, name), 'utf8');
const comparisonIn = (cwd: string) => JSON.parse(written(cwd)) as Comparison;

describe('fivenines compare', () => {
  it('repeats the warnings about the scenario on its page', () => {
    const cwd = folderWith();
    const text = `name: a
duration: 2s
topology: {nodes: 8}
services: {web: {kind: pool, serviceTime: 1ms}}
clients: {users: {target: web, arrivals: {poisson: 20/s}}}
compare: {vary: {services.web.balancer: [ring-hash, rendezvous]}, metrics: [load.web.peakToMean]}`;
    writeFileSync(join(cwd, 'small.yaml'), text);
    fivenines(['compare', 'small.yaml', '--runs', '2'], { cwd, page: true });
    expect(written(cwd, 'index.html')).toMatch(
      /<p class="warning">Warning: users uses the default keys, which are skewed/,
    );
  });

  it('runs all variants over the same seeds, prints the answer, writes JSON and CSV', () => {
    const cwd = folderWith();
    const { status, stdout, stderr } = fivenines(['compare', 'small.yaml', ...TIMES, ...VARY], { cwd, page: true });
    expect(stderr).toBe('');
    expect(status).toBe(0);
    expect(stdout).toMatch(
      /^small\n\nElection timeout = 1s\.\.2s has the highest availability by time: .*\n4 variants, 3 seeds each\./s,
    );
    expect(stdout).toMatch(
      /\n +Election timeout +Consensus +Availability by time +Mean failover time\n +1s\.\.2s +Raft .* tie/,
    );
    expect(stdout).toContain(`Report    ${FOLDER}/index.html`);
    expect(readdirSync(join(cwd, FOLDER))).toEqual(
      expect.arrayContaining(['comparison.json', 'index.html', 'runs.jsonl', 'values.csv']),
    );
    const { variants, seeds, values, metrics, rankings } = comparisonIn(cwd);
    expect(variants.map(({ name }) => name)).toEqual([
      'electionTimeout=1s..2s, consensus=raft',
      'electionTimeout=1s..2s, consensus=multi-paxos',
      'electionTimeout=2s..3s, consensus=raft',
      'electionTimeout=2s..3s, consensus=multi-paxos',
    ]);
    expect(seeds).toEqual([7, 8, 9]);
    expect(values.map((row) => row.map((figures) => figures.length))).toEqual(
      new Array(4).fill(new Array(3).fill(metrics.length)),
    );
    // Longer election timeouts, longer failovers.
    const [{ order }] = rankings;
    expect(variants[order[0].variant].at[0]).toBe(0);
    expect(written(cwd, 'values.csv').split('\n')).toHaveLength(1 + 4 * 3 * metrics.length + 1);
    const full = fivenines(['compare', 'small.yaml', ...TIMES, ...VARY, '--resume', '--full'], { cwd }).stdout;
    expect(full.replaceAll('\n', ' ')).toMatch(/write latency is only a lower bound, because [^:]+: every variant/);

    // They are the figures that `run` has.
    const third = ['--set', 'services.store.options.electionTimeout=2s..3s', '--runs', '1'];
    const alone = fivenines(['run', 'small.yaml', '--json', '--no-report', ...third], { cwd });
    const { summary } = JSON.parse(alone.stdout);
    const at = (name: string) => metrics.findIndex((metric) => metric.name === name);
    const figures = ['availability.time', 'failover.p50'].map((name) => values[2][0][at(name)]);
    expect(figures).toEqual([summary.availability.time.mean, summary.failover.p50]);
    expect(variants[2].means[at('availability.time')]?.runs).toBe(3);
  });

  it('does not depend on the number of jobs, nor on having been interrupted', () => {
    const cwd = folderWith();
    const call = ['compare', 'small.yaml', ...TIMES, '--runs', '4'];
    expect(fivenines([...call, '--jobs', '1'], { cwd }).status).toBe(0);
    const [json, csv] = [written(cwd), written(cwd, 'values.csv')];
    // As a kill leaves it: some runs, and half a line. Two jobs make the others.
    const journal = join(cwd, FOLDER, 'runs.jsonl');
    const lines = readFileSync(journal, 'utf8').split('\n');
    writeFileSync(journal, `${lines.slice(0, 5).join('\n')}\n${lines[5].slice(0, 40)}`);
    expect(fivenines([...call, '--jobs', '2', '--resume'], { cwd }).status).toBe(0);
    expect([written(cwd), written(cwd, 'values.csv')]).toEqual([json, csv]);
    expect(readFileSync(journal, 'utf8').split('\n').slice(0, 5)).toEqual(lines.slice(0, 5));
    // More seeds and values go on from there.
    const wider = [...call.slice(0, 2), '--vary', `${TIMES[1]},4s..5s`, '--runs', '5'];
    expect(fivenines([...wider, '--resume'], { cwd }).status).toBe(0);
    const { values } = JSON.parse(json) as Comparison;
    expect(
      comparisonIn(cwd)
        .values.slice(0, 2)
        .map((row) => row.slice(0, 4)),
    ).toEqual(values);
  });

  it('keeps what was finished when it is interrupted', async () => {
    const cwd = folderWith();
    const child = spawn(process.execPath, [MAIN, 'compare', 'small.yaml', ...VARY, '--runs', '50000', '--jobs', '1'], {
      cwd,
    });
    let stderr = '';
    child.stderr.on('data', (data: Buffer) => {
      stderr += data.toString();
    });
    const journal = join(cwd, FOLDER, 'runs.jsonl');
    await new Promise<void>((done) => {
      const timer = setInterval(() => {
        if (!existsSync(journal) || readFileSync(journal, 'utf8').split('\n').length < 6) return;
        clearInterval(timer);
        done();
      }, 20);
    });
    child.kill('SIGINT');
    expect(await new Promise((done) => child.on('close', done))).toBe(130);
    expect(stderr).toMatch(
      /^(these 100000 runs will take roughly .*\n)?interrupted: kept \d+ of 100000 runs; repeat the command with --resume to continue\n$/,
    );
    const { interrupted, seeds } = comparisonIn(cwd);
    expect(interrupted).toBe(true);
    expect(seeds.length).toBeGreaterThan(1);
    expect(seeds.length).toBeLessThan(50000);
  });

  it('says that it was stopped while it was still reading what to compare', async () => {
    const cwd = folderWith();
    const many = ['--vary', 'duration=20s..39s:20', '--runs', '2000'];
    const child = spawn(process.execPath, [MAIN, 'compare', 'small.yaml', ...many], {
      cwd,
      env: {
        ...process.env,
        NODE_OPTIONS: `${process.env.NODE_OPTIONS} --import=${join(import.meta.dirname, 'stop-when-it-reads.mjs')}`,
      },
    });
    let stderr = '';
    child.stderr.on('data', (data: Buffer) => {
      stderr += data.toString();
    });
    expect(await new Promise((done) => child.on('close', done))).toBe(130);
    expect(stderr).toMatch(/^small: interrupted before the first of 40000 runs was finished\n$/);
  });

  it('resumes whatever still fits when the file has changed, and says so when nothing does', () => {
    const cwd = folderWith();
    const call = ['compare', 'small.yaml', ...TIMES, '--runs', '2'];
    expect(fivenines(call, { cwd }).status).toBe(0);
    const journal = () => written(cwd, 'runs.jsonl').trimEnd().split('\n').length - 1;
    expect(journal()).toBe(4);
    const other = fivenines([...call, '--resume', '--set', 'duration=15s'], { cwd });
    expect(other.status).toBe(0);
    expect(other.stderr).toMatch(
      /^--resume: none of the 4 finished runs in .*runs\.jsonl can be reused\. They belong to/,
    );
    expect(journal()).toBe(8);
    // They are still there for whoever goes back. Words and expectations change no run.
    writeFileSync(join(cwd, 'small.yaml'), `# rewritten\n${SMALL.replace('violations == 0', 'violations < 1')}`);
    expect(fivenines([...call, '--resume'], { cwd })).toMatchObject({ status: 0, stderr: '' });
    expect(journal()).toBe(8);
  });

  it('adds seeds until the intervals are narrow enough, or says that they are not', () => {
    const cwd = folderWith();
    const call = ['compare', 'small.yaml', ...TIMES];
    const wide = fivenines([...call, '--until', 'availability.time ± 20%'], { cwd });
    expect(wide).toMatchObject({ status: 0, stderr: '' });
    expect(comparisonIn(cwd).seeds).toHaveLength(10);
    const narrow = fivenines([...call, '--until', 'availability.time ± 1ppm', '--max-runs', '12', '--resume'], { cwd });
    expect(narrow.status).toBe(3);
    expect(narrow.stdout).toMatch(
      /Not every interval of availability\.time is at most ± 0\.0001 % \(widest:\s± .*\n2 variants, 12 seeds each\./,
    );
    const { until, seeds } = comparisonIn(cwd);
    expect(seeds).toHaveLength(12);
    expect(until).toMatchObject({ metric: 'availability.time', reached: false, most: 12 });
  });

  it('adds no seeds for what no run has measured', () => {
    const pool = `name: pool
duration: 1s
topology: {nodes: 2}
services:
  web: {kind: pool, serviceTime: 1ms}
clients:
  users: {target: web, arrivals: {poisson: 100/s}}
`;
    const cwd = folderWith({ 'small.yaml': pool });
    const call = ['compare', 'small.yaml', '--vary', 'services.web.balancer=random,round-robin'];
    const { status, stderr } = fivenines([...call, '--until', 'availability.time ± 1%'], { cwd });
    expect(status).toBe(2);
    expect(stderr).toContain('availability.time was measured in no run');
    expect(comparisonIn(cwd).seeds).toHaveLength(10);
  });

  it('takes what to compare from the file, and from the command line instead', () => {
    const compare = `compare:
  vary:
    services.store.options.electionTimeout: [1s..2s, 2s..3s]
  metrics: [failover.p50]
  text: Look at the failovers.
`;
    const cwd = folderWith({ 'small.yaml': SMALL + compare });
    expect(fivenines(['compare', 'small.yaml'], { cwd })).toMatchObject({ status: 0, stderr: '' });
    const file = comparisonIn(cwd);
    expect(file.text.trim()).toBe('Look at the failovers.');
    expect(file.variants).toHaveLength(2);
    expect(file.metrics.filter(({ asked }) => asked).map(({ name }) => name)).toEqual(['failover.p50']);
    const instead = [
      '--vary',
      'services.store.options.electionTimeout=1s..2s,2s..4s,3s..4s',
      ...VARY,
      '--metrics',
      'violations',
    ];
    // A folder that is there already is no hindrance.
    mkdirSync(join(cwd, 'out'));
    expect(fivenines(['compare', 'small.yaml', ...instead, '--runs', '1', '--out', 'out'], { cwd }).status).toBe(0);
    const line = JSON.parse(readFileSync(join(cwd, 'out/comparison.json'), 'utf8')) as Comparison;
    expect(line.axes.map(({ values }) => values.length)).toEqual([3, 2]);
    expect(line.metrics.filter(({ asked }) => asked).map(({ name }) => name)).toEqual(['violations']);
  });

  it('takes short names of metrics, and stores the full ones', () => {
    const text = `name: a
duration: 1s
services: {kv: {kind: replicated-store, consensus: raft, instances: 3}}
clients: {users: {target: kv, arrivals: {poisson: 50/s}, mix: {read: 100%}}}`;
    const cwd = folderWith({ 'small.yaml': text });
    const call = ['compare', 'small.yaml', '--runs', '2', '--metrics', 'p99,Throughput', '--vary'];
    const until = ['--until', 'mean latency ± 1s'];
    expect(fivenines([...call, 'services.kv.instances=3,5', ...until], { cwd }).status).toBe(0);
    const stored = comparisonIn(cwd);
    expect(stored.metrics.slice(0, 2).map(({ name }) => name)).toEqual([
      'latency.users.read.p99',
      'services.kv.throughput',
    ]);
    expect(stored.until).toMatchObject({ metric: 'latency.users.read.mean', halfWidth: 1 });
    expect(
      fivenines([...call, 'clients.users.mix={read: 100%},{write: 100%}'], { cwd: folderWith({ 'small.yaml': text }) }),
    ).toMatchObject({
      status: 2,
      stderr:
        'fivenines: "p99" can mean several metrics: expected one of latency.users.read.p99, latency.users.write.p99\n',
    });
  });

  it('speaks JSON and CSV, and reads standard input', () => {
    const cwd = folderWith({});
    const call = ['compare', '-', ...VARY, '--runs', '2', '--set', 'duration=10s'];
    const json = fivenines([...call, '--json'], { cwd, input: SMALL });
    expect((JSON.parse(json.stdout) as Comparison).seeds).toEqual([7, 8]);
    const csv = fivenines([...call, '--csv', '--resume'], { cwd, input: SMALL });
    expect(csv.stdout).toMatch(/^variant,consensus,seed,metric,value,unit\nconsensus=raft,raft,7,availability\.time,/);
    expect(csv.stdout).toBe(readFileSync(join(cwd, 'reports/compare/scenario/values.csv'), 'utf8'));
  });

  it.each([
    [['compare'], 'fivenines: compare needs a scenario file: fivenines compare scenarios/five-nines.yaml\n'],
    [['compare', 'missing.yaml', ...VARY], 'missing.yaml: no such file\n'],
    [
      ['compare', 'small.yaml', '--vary', 'services.store.consensus=raft'],
      'fivenines: nothing to compare: name two values or more, as in --vary services.store.consensus=raft,multi-paxos, or write `compare:` into the file\n',
    ],
    [
      ['compare', 'small.yaml', '--vary', 'services.store.consensus=raft,multi-paxso'],
      `--vary services.store.consensus:1:1: unknown consensus protocol "multi-paxso"
 1 | multi-paxso
   | ^^^^^^^^^^^
   = did you mean "multi-paxos"?
   in the variant services.store.consensus=multi-paxso
`,
    ],
    [
      ['compare', 'small.yaml', ...VARY, '--vary', 'topology.nodes=3,x'],
      /^--vary topology\.nodes:1:1: .*\n 1 \| x\n {3}\| \^\n[\s\S]* in the variant services\.store\.consensus=raft, topology\.nodes=x, and in 1 more\n$/,
    ],
    [
      ['compare', 'small.yaml', '--vary', 'warmup=1s..900s:900', '--vary', 'duration=1s..900s:900'],
      'fivenines: 810,000 variants with 2,430,000 runs are more than can be compared: at most 2,000 variants\n',
    ],
    [['compare', 'small.yaml', '--vary', 'duration=20y,30y', '--runs', '90000'], /would take|--force/],
    [
      ['compare', 'small.yaml', ...VARY, '--metrics', 'availability.tiem'],
      'fivenines: no variant has the metric "availability.tiem": did you mean availability.time?\n',
    ],
    [
      ['compare', 'small.yaml', ...VARY, '--metrics', 'failover,avalability'],
      'fivenines: no variant has the metric "avalability": did you mean availability.time?\n',
    ],
    [['compare', 'small.yaml', ...VARY, '--metrics', 'a,,b'], /--metrics takes names/],
    [['compare', 'small.yaml', ...VARY, '--until', 'availability.tiem ± 1%'], /did you mean availability\.time\?/],
    [['compare', 'small.yaml', ...VARY, '--max-runs', '9'], /--max-runs is for --until/],
  ])('refuses %j with exit code 2', (args, message) => {
    const { status, stdout, stderr } = fivenines(args, { cwd: folderWith() });
    if (typeof message === 'string') expect(stderr).toBe(message);
    else expect(stderr).toMatch(message);
    expect(stderr).not.toMatch(/^ +at /m);
    expect(stdout).toBe('');
    expect(status).toBe(2);
  });

  it('exits with 2 when no run has the metric that was asked for, and writes what there is', () => {
    const cwd = folderWith({ 'small.yaml': SMALL.replace(/faults:\n.*\n/, '') });
    const { status, stderr } = fivenines(
      ['compare', 'small.yaml', ...VARY, '--metrics', 'failover.p50', '--runs', '2'],
      { cwd },
    );
    expect(stderr).toBe('fivenines: failover.p50 was measured in no run of any variant\n');
    expect(status).toBe(2);
    expect(comparisonIn(cwd).variants[0].means[0]).toBeNull();
  });

  it('says what is wrong with a folder that cannot be written to', () => {
    const cwd = folderWith();
    writeFileSync(join(cwd, 'file'), '');
    const inTheWay = fivenines(['compare', 'small.yaml', ...VARY, '--out', 'file/sub'], { cwd });
    expect(inTheWay.status).toBe(2);
    expect(inTheWay.stderr).toMatch(/cannot write to .*file/);
  });
});
