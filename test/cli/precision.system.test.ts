import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Result } from '../../src/engine/measure/result.ts';
import type { Comparison } from '../../src/simulation/compare/comparison.ts';
import { start, until } from './background.ts';
import { fivenines, folderWith } from './fivenines.ts';

/** One node that is down for a fifth of the time: 0.7 nines. */
const FLAKY = `name: flaky
duration: 5min
warmup: 5s
topology: {nodes: 1}
services: {s: {kind: replicated-store, consensus: raft}}
clients: {probes: {kind: probe, target: s, every: 2s}}
faults: [{crash: each node, mtbf: {exponential: 80s}, repair: 20s}]
`;
const UNDECIDED = `${FLAKY.replace('80s', '30d')}expect: [availability.time.ci95.lo >= 99%]\n`;
const PRECISE = ['run', 'flaky.yaml', '--precision', '0.15', '--json'];

describe('run --precision', () => {
  it('adds runs until the nines are known, with the same result after Ctrl-C and with other threads', async () => {
    const cwd = folderWith({ 'flaky.yaml': FLAKY });
    const whole = fivenines([...PRECISE, '--jobs', '2', '--no-report'], { cwd });
    const result = JSON.parse(whole.stdout) as Result;
    expect(whole.status).toBe(0);
    expect(whole.stderr).toMatch(/after 5 runs .* continuing to 10 runs/);
    expect(result.precision?.achieved).toBeLessThanOrEqual(0.15);
    expect(result.runs).toHaveLength(result.scenario.runs);
    expect(Math.abs((result.summary.availability.time?.nines ?? 0) - 0.7)).toBeLessThan(0.15);

    const stopped = start(['run', 'flaky.yaml', '--precision', '0.001', '--jobs', '1', '--no-page'], cwd);
    await until(() => stopped.said().includes('continuing'));
    stopped.process.kill('SIGINT');
    expect((await stopped.ended).status).toBe(130);
    const journal = join(cwd, 'reports/flaky/runs.jsonl');
    expect(existsSync(journal) && readFileSync(journal, 'utf8').split('\n').length).toBeGreaterThan(5);
    const resumed = JSON.parse(fivenines([...PRECISE, '--jobs', '1', '--resume'], { cwd }).stdout) as Result;
    expect(resumed.summary).toEqual(result.summary);
  });

  it('ends with exit code 3 at its limit', () => {
    const cwd = folderWith({ 'flaky.yaml': FLAKY });
    const { status, stdout } = fivenines(
      ['run', 'flaky.yaml', '--precision', '0.01', '--max-runs', '7', '--no-report'],
      { cwd },
    );
    expect(status).toBe(3);
    expect(stdout).toMatch(/After 7 runs[\s\S]*--max-runs/);
  });

  it.each([
    [['--precision', '10%'], /positive number of nines/],
    [['--precision', '0.1', '--shard', '1/2'], /cannot be combined with --shard/],
  ])('refuses %j', (options, message) => {
    const { status, stderr } = fivenines(['run', 'small.yaml', ...options], { cwd: folderWith() });
    expect(status).toBe(2);
    expect(stderr).toMatch(message);
  });
});

describe('an expectation on a withheld interval', () => {
  it('ends run with exit code 3, and with 1 if another expectation is missed', () => {
    const cwd = folderWith({ 'a.yaml': UNDECIDED, 'b.yaml': UNDECIDED.replace('99%]', '99%, incidents > 0]') });
    const statusOf = (file: string) => fivenines(['run', file, '--no-report', '--jobs', '1'], { cwd }).status;
    expect([statusOf('a.yaml'), statusOf('b.yaml')]).toEqual([3, 1]);
  });

  it('ends compare with exit code 3', () => {
    const cwd = folderWith({ 'a.yaml': `${UNDECIDED}compare: {vary: {clients.probes.every: [2s, 4s]}}\n` });
    const { status, stdout } = fivenines(['compare', 'a.yaml', '--json', '--jobs', '1', '--runs', '5'], { cwd });
    const { variants, expectations } = JSON.parse(stdout) as Comparison;
    expect(status).toBe(3);
    expect(variants[0].means[0]).toMatchObject({ mean: 1, ci95: null });
    expect(expectations[1]).toMatchObject({ missedBy: [], undecidedBy: [0, 1] });
  });
});

describe('a run that missed a loss of quorum', () => {
  it('gets a rare-event estimate near the closed form', () => {
    const text = FLAKY.replace('5min', '6h')
      .replace('nodes: 1', 'nodes: 3')
      .replace('80s', '1d')
      .replace('20s', '3min')
      .replace('2s', '30s');
    const { stdout } = fivenines(['run', 'a.yaml', '--json', '--no-report'], { cwd: folderWith({ 'a.yaml': text }) });
    const { availability, rareEvents } = (JSON.parse(stdout) as Result).summary;
    const quorum = rareEvents?.causes.find(({ cause }) => cause === 'loss of quorum');
    expect(availability.time?.unvisitedStates?.[0].state).toBe('s has no quorum');
    expect(Math.abs((quorum?.nines ?? 0) + Math.log10(3 / 481 ** 2))).toBeLessThan(0.2);
  });
});
