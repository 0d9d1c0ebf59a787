import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { fivenines, folderWith } from './fivenines.ts';

const YEAR = `name: One server
duration: 1y
warmup: 5s
controlPlane: off
topology: {zones: [a]}
services: {web: {kind: pool, instances: 1, serviceTime: 1ms}}
clients: {probes: {kind: probe, target: web, every: 10s, timeout: 1s, retry: none}}
faults: [{crash: each node, mtbf: {exponential: 30d}, repair: 1h}]
compare:
  changes:
    nothing: {services.web.serviceTime: 2ms}
    repair in half the time: {faults.0.repair: 30min}
`;

describe('a long scenario with random faults', () => {
  const cwd = folderWith({ 'year.yaml': YEAR });
  const run = (...args: string[]) => fivenines(['run', 'year.yaml', ...args], { cwd });

  it('is estimated by incidents, with the same result on any threads and after --resume', () => {
    const first = run('--json');
    expect(JSON.parse(first.stdout)).toMatchObject({ method: { name: 'incidents' }, runs: [] });
    const journal = join(cwd, 'reports/year/samples.jsonl');
    writeFileSync(journal, `${readFileSync(journal, 'utf8').split('\n').slice(0, 4).join('\n')}\n`);
    const resumed = run('--json', '--resume', '--jobs', '2');
    expect(resumed.stderr).toMatch(/reused 3 finished samples/);
    expect(resumed.stdout).toBe(first.stdout);
  });

  it('has a report that can be drawn again, and incidents that can be replayed', () => {
    expect(run('--resume', '--full').stdout).toMatch(
      /crash of a node +12 a year +60 min\n[\s\S]*does not reach 3 nines/,
    );
    const { overview, summary, findings } = JSON.parse(readFileSync(join(cwd, 'reports/year/result.json'), 'utf8'));
    expect(overview.endSeconds).toBe(86_400);
    expect(findings.causes[0].name).toBe('crash of a node');
    const { typical } = summary.estimate.classes[0];
    const down = typical.services[0].all.states.find(({ state }: { state: string }) => state === 'down');
    expect(down.endSeconds - down.startSeconds).toBeCloseTo(3600, -1);
    expect(fivenines(['report', 'reports/year', '--no-page'], { cwd }).status).toBe(0);
    const replayed = fivenines(['run', 'reports/year/incidents/1.yaml', '--json', '--no-report'], { cwd });
    expect(JSON.parse(replayed.stdout).summary.downtime[0].seconds).toBeCloseTo(3600, -2);
  });

  it('keeps its runs for options that are about runs, and says so', () => {
    const { method, runs } = JSON.parse(run('--json', '--no-report', '--runs', '1', '--set', 'duration=30d').stdout);
    expect([method, runs.length]).toEqual([{ name: 'sequential', reason: '--runs is about whole runs' }, 1]);
  });

  it('says its method first, and keeps it with the options that its hint recommends', () => {
    const { stdout, stderr } = run('--json', '--no-report', '--precision', '0.2', '--max-runs', '2000');
    expect(stderr).toMatch(
      /^year: estimating by incidents, because the scenario is long, and steady between its incidents\.$/m,
    );
    expect(JSON.parse(stdout)).toMatchObject({ method: { name: 'incidents' }, precision: { maxRuns: 2000 } });
  });

  it('names an expectation that rules out the estimate before the run', () => {
    const { stderr } = run(
      '--no-report',
      '--set',
      'duration=30d',
      '--set',
      'runs=1',
      '--set',
      'expect=[load.web.gini < 1]',
    );
    expect(stderr).toMatch(/cannot decide load.web.gini. To get an estimate, remove load.web.gini from expect/);
  });

  it('warns of hours only if the chosen method takes them', () => {
    const busy = ['--set', 'clients.users={target: web, arrivals: {on-off: {rate: 100/s, on: 1s, off: 1s}}}'];
    const warnings = (...more: string[]) => fivenines(['validate', 'year.yaml', ...busy, ...more], { cwd }).stderr;
    expect(warnings()).toBe('');
    expect(warnings('--set', 'fastForward=never')).toMatch(/takes hours/);
  });

  it('refuses a method that is unknown or impossible', () => {
    expect(run('--method', 'fast')).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(/takes auto, sequential/),
    });
    expect(run('--method', 'incidents', '--set', 'faults.0.repair=100d')).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(/impossible, because the system is seldom free of/),
    });
  });

  it('is compared on the same incidents', () => {
    const { method, changes } = JSON.parse(fivenines(['compare', 'year.yaml', '--json'], { cwd }).stdout);
    expect(method.name).toBe('incidents');
    expect(changes.ranked).toMatchObject([
      { name: 'repair in half the time', significant: true, gain: { mean: expect.closeTo(12.15 * 1800, -3) } },
      { name: 'nothing', significant: false },
    ]);
  });
});
