import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  watchEstimateTime,
  watchRunTime,
  watchSilentSamples,
} from '../../../../src/host/commands/parts/long-run-notice.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import type { Scenario } from '../../../../src/scenario/scenario.ts';

function parse(arrivals: string, rest = 'duration: 1y') {
  const text = `name: pool
runs: 1
topology: {nodes: 4}
services: {web: {kind: pool, serviceTime: 10ms}}
clients: {users: {target: web, arrivals: ${arrivals}}}
${rest}`;
  const parsed = parseScenario({ name: 'pool.yaml', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  return { scenario: parsed.scenario, warnings: parsed.warnings.map(({ message }) => message) };
}

/** The notices after readings of the CPU-seconds so far and the share of the work done. */
function notices(scenario: Scenario, skip: boolean, ...readings: readonly [number, number][]): string[] {
  const said: string[] = [];
  let cpuSeconds = 0;
  const noteWork = watchRunTime(
    { scenarios: [scenario], runs: 1, skip },
    (text) => said.push(text),
    () => cpuSeconds,
  );
  for (const [seconds, share] of readings) {
    cpuSeconds = seconds;
    noteWork(share);
  }
  return said;
}

describe('the notice of a long run', () => {
  const { scenario: steady, warnings } = parse('{poisson: 100/s}');

  it('is not given during the pilot, or for a run of a few minutes', () => {
    expect(warnings).toEqual([]);
    expect(notices(steady, true, [1, 1e-6], [6, 0], [10, 0.05])).toEqual([]);
  });

  it('divides the CPU time by the share of the work, and blames --no-skip', () => {
    expect(notices(steady, false, [6, 6 / 10_800])).toEqual([
      expect.stringMatching(/^this run will take roughly 3 ?h of CPU time, because --no-skip/),
    ]);
  });

  it('is repeated only if the estimate has changed by a factor of three', () => {
    expect(notices(steady, true, [6, 6 / 3600], [20, 20 / 7200], [40, 40 / 18_000])).toEqual([
      expect.stringMatching(/^this run will take roughly 1 ?h of CPU time$/),
      expect.stringMatching(/^revised estimate: this run will take roughly 5 ?h of CPU time$/),
    ]);
  });

  it('counts the faults', () => {
    const { scenario } = parse(
      '{poisson: 100/s}',
      'duration: 1y\nfaults: [{crash: each node, mtbf: 1d, repair: 1min}]',
    );
    expect(notices(scenario, true, [6, 0.001])[0]).toMatch(/about 1.459 faults and planned changes/);
  });
});

it('warns of a forced fast-forward that is not possible', () => {
  const { warnings } = parse('{on-off: {rate: 10/s, on: 1s, off: 1s}}', 'duration: 1h\nfastForward: always');
  expect(warnings).toEqual([
    'this scenario cannot be fast-forwarded, because users has on-off arrivals whose phases are too short for a steady rate',
  ]);
});

it('an estimate has a forecast only from finished work, and promises no answer', () => {
  const said: string[] = [];
  let cpuSeconds = 0;
  const noteRound = watchEstimateTime(
    (text) => said.push(text),
    () => cpuSeconds,
  );
  cpuSeconds = 10;
  for (const [least, most] of [
    [2, 2],
    [12, 12],
    [20, 20],
    [20, 1000],
    [2000, 2000],
  ])
    noteRound(1, { least, most });
  expect(said).toEqual([
    'the remaining samples need at least 2 min of CPU time',
    'the remaining samples may take hours',
    'the remaining samples need at least 6 h of CPU time',
  ]);
});

it('an estimate says once that no sample has ended for long, and not while samples end', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const said: string[] = [];
  let cpuSeconds = 0;
  const silence = watchSilentSamples(
    (text) => said.push(text),
    () => cpuSeconds,
  );
  const work = (seconds: number) => {
    cpuSeconds += seconds;
    vi.advanceTimersByTime(1000 * seconds);
  };
  for (let sample = 0; sample < 3; sample++) {
    work(20);
    silence.restart();
  }
  expect(said).toEqual([]);
  work(31);
  work(31);
  expect(said).toEqual([expect.stringMatching(/^no sample has ended in 30 CPU-seconds/)]);
  silence.end();
});
