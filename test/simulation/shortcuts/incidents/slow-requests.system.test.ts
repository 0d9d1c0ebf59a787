import { describe, expect, it } from 'vitest';
import { areMissesSlow } from '../../../../src/simulation/shortcuts/fast-forward/slow-requests.ts';
import { followPlan } from '../../../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import {
  runSample,
  type SampleOutcome,
  waiting,
} from '../../../../src/simulation/shortcuts/incidents/sample/run-sample.ts';
import type { FinishedSample } from '../../../../src/simulation/shortcuts/incidents/summarize/estimation.ts';
import { sumOf } from '../../../../src/simulation/shortcuts/incidents/sums.ts';
import { samplerOf, system } from './estimated.ts';

/** About this share of the requests misses the objective by its own time alone. */
const TAIL_SHARE = 0.05;
const TAIL = { lognormal: { median: '10ms', p99: '260ms' } };
const CRASH = { crash: 'each node of cache', mtbf: { exponential: '30d' }, repair: '1min' };
const FLUSH = { flush: 'nodes of cache', every: { exponential: '30d' } };

interface Settings {
  readonly origin: string;
  readonly waitTime?: object | string;
  readonly keys?: object;
  readonly fault?: object;
}

/** The samples of the fault, made as an estimate makes them after its first samples of steady time. */
function samplesOf(count: number, { origin, waitTime = TAIL, keys, fault = CRASH }: Settings): FinishedSample[] {
  const scenario = system({
    objective: '90% within 100ms',
    services: {
      web: {
        kind: 'pool',
        instances: 1,
        serviceTime: '100us',
        waitTime,
        concurrency: 100,
        calls: [{ target: 'cache' }],
      },
      cache: { kind: 'cache', instances: 2, origin: 'db', capacity: 4000, healthChecks: { every: '5s' } },
      db: { kind: 'external', latency: origin },
    },
    clients: {
      users: {
        target: 'web',
        arrivals: { poisson: '10/s' },
        keys: keys ?? { zipf: 1.1, count: 40_000 },
        timeout: '10s',
      },
    },
    faults: [fault],
  });
  const sampler = samplerOf(scenario, 1);
  followPlan(sampler.samplePilot());
  const [{ label }] = [...sampler.episodes.strata.values()].sort((a, b) => b.count - a.count);
  const { strata } = followPlan(sampler.sample(new Map([[label.key, count]])));
  return strata.flatMap(({ key, samples }) => (key === label.key ? samples : []));
}

const inFull = ({ task }: FinishedSample): SampleOutcome =>
  runSample({ ...task, scenario: { ...task.scenario, fastForward: 'never' } });

const slowShare = (outcomes: readonly SampleOutcome[]): number =>
  sumOf(outcomes, ({ amounts: { bad, lost = 0 } }) => bad - lost) / sumOf(outcomes, ({ amounts }) => amounts.made);

describe('requests that are slow whatever a cache holds', () => {
  it('do not make samples wait for the cache, and are counted in extrapolated time', () => {
    const samples = samplesOf(6, { origin: '1ms' });
    const outcomes = samples.map(({ outcome }) => outcome);
    const settled = runSample(waiting(samples[0].task));
    expect(sumOf(outcomes, ({ events }) => events) / outcomes.length).toBeLessThan(settled.events / 2);
    const ofFull = slowShare(outcomes) / slowShare([inFull(samples[0])]);
    expect(Math.abs(ofFull - 1)).toBeLessThan(0.4);
  });
});

describe('requests that misses make slow', () => {
  it.each([
    ['a miss alone takes too long', { origin: '200ms' }],
    ['a short miss is the last straw', { origin: '5ms', waitTime: '96ms' }],
  ])('make samples wait for the cache if %s', (_, settings) => {
    const [{ task }] = samplesOf(1, settings);
    expect(task.isClean).toBe(false);
    expect(task.calm).toBeUndefined();
  });

  it('are measured beside a background if only a cold cache has them', () => {
    const [sample] = samplesOf(1, { origin: '200ms', keys: { uniform: 3000 }, fault: FLUSH });
    const full = inFull(sample);
    expect(sample.task.isClean).toBe(true);
    // Each key misses once.
    expect(full.amounts.bad - TAIL_SHARE * full.amounts.made).toBeGreaterThan(0.8 * 3000);
    expect(Math.abs(slowShare([sample.outcome]) / slowShare([full]) - 1)).toBeLessThan(0.15);
  });

  it('are not inferred from one request of a rare tail that overlaps a miss', () => {
    expect(areMissesSlow({ simulated: 20_000, blamed: 1, background: 0 })).toBe(false);
    expect(areMissesSlow({ simulated: 20_000, blamed: 20, background: 0 })).toBe(true);
    expect(areMissesSlow({ simulated: 20_000, blamed: 20, background: 1000 })).toBe(false);
  });
});
