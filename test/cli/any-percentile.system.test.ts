/** The time in an M/M/1 queue is exponential with the mean 1 / (μ − λ), so its quantile at p is −ln(1 − p) / (μ − λ). */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Result } from '../../src/engine/measure/result.ts';
import type { Comparison } from '../../src/simulation/compare/comparison.ts';
import { fivenines, folderWith } from './fivenines.ts';

const LATENCY = 'latency.users.call';

const queue = (more: string, timeout = '1min'): string => `name: queue
duration: 5min
runs: 4
services:
  web: {kind: pool, instances: 1, node: {cores: 1}, serviceTime: {exponential: 10ms}}
clients:
  users: {target: web, arrivals: {poisson: 50/s}, timeout: ${timeout}, retry: none}
${more}
`;

const sojourn = (rank: number, rate = 50): number => -Math.log(1 - rank) / (100 - rate);

function expectNear(value: number | null | undefined, exact: number): void {
  expect(Math.abs((value ?? 0) / exact - 1)).toBeLessThan(0.1);
}

function call(command: string, text: string, ...flags: string[]) {
  const cwd = folderWith({ 'a.yaml': text });
  return { cwd, ...fivenines([command, 'a.yaml', '--out', 'out', ...flags], { cwd }) };
}

const valuesOf = ({ metrics, variants }: Comparison, metric: string) =>
  variants.map(({ means }) => means[metrics.findIndex(({ name }) => name === metric)]);

describe('an expectation about any percentile', () => {
  it('has its value, its interval and its row in metrics.csv', () => {
    const names = [`${LATENCY}.p95`, `${LATENCY}.p97.5`, 'pools.web.sojourn.p25', 'pools.web.wait.p75'];
    const { cwd, status, stdout } = call(
      'run',
      queue(`expect: [${names.map((name) => `${name} < 1s`)}]`),
      '--json',
      '--charts',
      'csv',
    );
    const { summary, expectations }: Result = JSON.parse(stdout);
    expect(status).toBe(0);
    // Half of the requests wait, and their wait is distributed like the whole time.
    for (const [i, rank] of [0.95, 0.975, 0.25, 0.5].entries()) expectNear(expectations[i].value, sojourn(rank));
    const [low, high] = summary.percentiles?.[`${LATENCY}.p95`].ci95 ?? [];
    expect(low).toBeLessThan(expectations[0].value as number);
    expect(high).toBeGreaterThan(expectations[0].value as number);
    expect(readFileSync(join(cwd, 'out/charts/metrics.csv'), 'utf8')).toContain(`${LATENCY}.p97_5,`);
  });

  it('counts timeouts, and is a lower bound among them', () => {
    // A share of e^−3 = 5 % takes longer than 60 ms.
    const text = queue(`expect: [${LATENCY}.p85 < 1s, ${LATENCY}.p98 < 1s]`, '60ms');
    const [below, among] = (JSON.parse(call('run', text, '--json').stdout) as Result).expectations;
    expectNear(below.value, sojourn(0.85));
    expect(below).toMatchObject({ pass: true, withTimeouts: true });
    expect(among).toMatchObject({ value: 0.06, censored: true, undecided: true });
  });

  it('is estimated for a long run', () => {
    const faults = 'faults: [{crash: nodes of web, mtbf: {exponential: 30d}, repair: 10s}]';
    const text = queue(`${faults}\nexpect: [${LATENCY}.p75 < 1s]`, '1s').replace('5min', '1y');
    const { summary, expectations }: Result = JSON.parse(call('run', text, '--json', '--method', 'incidents').stdout);
    expect(summary.estimate).toBeDefined();
    expectNear(expectations[0].value, sojourn(0.75));
  });

  it('warns of too few values', () => {
    const { warnings }: Result = JSON.parse(call('run', queue(`expect: [${LATENCY}.p99.9999 < 1s]`), '--json').stdout);
    expect(warnings?.join()).toContain('needs at least 1,000,000');
  });
});

describe('a comparison by any percentile', () => {
  const VARY = ['--vary', 'clients.users.arrivals.poisson=25/s,50/s'];

  it('ranks, plots and titles it', () => {
    const plot = `${LATENCY}.p75,${LATENCY}.p97.5`;
    const { cwd, stdout } = call('compare', queue(''), ...VARY, '--metrics', 'p95', '--plot', plot);
    const comparison: Comparison = JSON.parse(readFileSync(join(cwd, 'out/comparison.json'), 'utf8'));
    expect(stdout).toContain('95th-percentile latency');
    for (const [name, rank] of Object.entries({ p95: 0.95, p75: 0.75, p97_5: 0.975 })) {
      const values = valuesOf(comparison, `${LATENCY}.${name}`);
      for (const [variant, rate] of [25, 50].entries()) expectNear(values[variant]?.mean, sojourn(rank, rate));
    }
    expect(comparison.rankings[0].pairs[0].distinguishable).toBe(true);

    const again = fivenines(['report', 'out', '--plot', `${LATENCY}.p95,${LATENCY}.p80`], { cwd });
    expect(again.status).toBe(2);
    expect(again.stderr).toContain(`${LATENCY}.p80 was not computed`);
  });

  it('judges a goal on runs that were made for another percentile', () => {
    const { cwd } = call('compare', queue(`expect: [${LATENCY}.p80 < 1s]`), ...VARY);
    // The p95 is 40 ms at the lower rate, and 60 ms at the higher one.
    writeFileSync(join(cwd, 'a.yaml'), queue(`expect: [${LATENCY}.p95 < 50ms]`));
    const { stdout } = fivenines(['compare', 'a.yaml', '--out', 'out', '--resume', '--json', ...VARY], { cwd });
    const { goal, metrics }: Comparison = JSON.parse(stdout);
    expect(goal?.variants.map((each) => each?.verdict)).toEqual(['met', 'missed']);
    expect(metrics.map(({ name }) => name)).not.toContain(`${LATENCY}.p80`);
  });

  it('searches a range for a goal that is written with a point', () => {
    // One server has a p97.5 of 74 ms, and the service time alone one of 37 ms.
    const text = queue(`expect: [${LATENCY}.p97.5 < 55ms]`).replace('5min', '1min');
    const { stdout } = call('compare', text, '--vary', 'services.web.instances=1..3');
    expect(stdout).toContain('meet the goal: 2.\nGoal: 97.5th-percentile latency < 55 ms.');
  });

  it.each(['p100', `${LATENCY}.p975`])('refuses %s', (metric) => {
    const { status, stderr } = call('compare', queue(''), ...VARY, '--metrics', metric);
    expect(status).toBe(2);
    expect(stderr).toContain('is no percentile: expected p and a percentage above 0 and below 100');
  });
});

it('compare warns of a percentile beyond its sample', () => {
  const flags = ['--vary', 'services.web.instances=1,2', '--set', 'duration=10s', '--metrics', 'p95,p99.999'];
  const { stderr } = call('compare', queue(''), ...flags);
  expect(stderr).toMatch(/call\.p99999 rests on [12],\d{3} values in a variant, but needs at least 100,000/);
  expect(stderr).not.toContain('p95');
});
