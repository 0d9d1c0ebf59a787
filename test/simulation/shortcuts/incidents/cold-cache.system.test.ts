import { describe, expect, it } from 'vitest';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { followPlan, planEstimates } from '../../../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import { runSample, waiting } from '../../../../src/simulation/shortcuts/incidents/sample/run-sample.ts';
import { episodeTask } from '../../../../src/simulation/shortcuts/incidents/sample/sample-task.ts';
import type { Estimation } from '../../../../src/simulation/shortcuts/incidents/summarize/estimation.ts';
import { samplerOf, samplesIn, system } from './estimated.ts';

const CRASH = { crash: 'each node of cache', mtbf: { exponential: '30d' }, repair: '10min' };
const FLUSH = { flush: 'nodes of cache', every: { exponential: '30d' } };

type Settings = Partial<Record<'fault' | 'cache' | 'origin' | 'keys', object>> & { objective?: string };

/** The first sample of the fault, and the same one that waits for the cache to settle. */
function samplesOf({ fault = CRASH, cache, origin, keys = { zipf: 0.9, count: 40_000 }, ...more }: Settings) {
  const scenario = system({
    services: {
      cache: { kind: 'cache', instances: 3, origin: 'db', capacity: 4000, healthChecks: { every: '5s' }, ...cache },
      db: { kind: 'external', latency: '5ms', ...origin },
    },
    clients: { users: { target: 'cache', arrivals: { poisson: '20/s' }, keys, timeout: '1s', retry: 'none' } },
    faults: [fault],
    ...more,
  });
  const sampler = samplerOf(scenario, 1);
  const load = { loadShare: 1, isClean: true, usual: { ratios: {}, backlog: 0 } };
  const { task } = episodeTask(sampler, samplesIn(sampler, /cache/)[0], load);
  return { short: runSample(task), settled: runSample(waiting(task)) };
}

describe('a sample whose cache is still warming up', () => {
  it('stops simulating requests once none is lost, and loses the same', () => {
    const { short, settled } = samplesOf({});
    expect(short.hasReturned).toBe(true);
    expect(short.amounts.lost).toBeGreaterThan(20);
    expect(short.amounts.lost).toBe(settled.amounts.lost);
    expect(short.events).toBeLessThan(settled.events / 2);
  });

  it('is repeated if the origin still gets more calls than usual, so that the time to recover is measured', () => {
    const { short, settled } = samplesOf({ fault: FLUSH, keys: { uniform: 3000 } });
    expect(short.hasWaited).toBe(true);
    expect(short.recoverySeconds).toBeGreaterThan(200);
    expect(short.fingerprint).toBe(settled.fingerprint);
  });

  it.each([
    ['misses are too slow for the objective', { objective: '99% within 100ms', origin: { latency: '200ms' } }],
    ['its entries will expire in waves, and it has the full load', { cache: { ttl: '5min' } }],
  ])('goes on if %s', (_, settings) => {
    const { short, settled } = samplesOf(settings);
    expect(short.hasWaited).toBeUndefined();
    expect(short.fingerprint).toBe(settled.fingerprint);
  });
});

describe('a cache that has room for all keys', () => {
  const KEYS = 2000;
  const withCache = (more: object, users: object = {}) =>
    system({
      objective: '99.9% within 100ms',
      services: {
        cache: { kind: 'cache', instances: 2, origin: 'db', capacity: KEYS },
        db: { kind: 'pool', instances: 1, serviceTime: '1ms', waitTime: '200ms', concurrency: 100 },
      },
      clients: {
        users: { target: 'cache', arrivals: { poisson: '20/s' }, keys: { zipf: 0.99, count: KEYS }, ...users },
      },
      faults: [],
      ...more,
    });
  const slowIn = (scenario: ReturnType<typeof system>) =>
    runScenario({ ...scenario, fastForward: 'always' }, 1, { skip: true })?.objective?.slow ?? Number.NaN;

  it('misses nothing in extrapolated time', () => {
    expect(slowIn(withCache({ duration: '10d' }))).toBe(0);
  });

  it('misses each key once after a flush', () => {
    const slow = slowIn(withCache({ duration: '10d', faults: [{ flush: 'nodes of cache', at: '1h' }] }));
    expect(slow).toBeGreaterThan(0.97 * KEYS);
    expect(slow).toBeLessThan(1.05 * KEYS);
  });

  it('goes on missing the keys that writes invalidate', () => {
    const slow = slowIn(withCache({ duration: '1d' }, { mix: { read: '98%', write: '2%' } }));
    // The writes are slow themselves, and as many reads follow one.
    expect(slow / (20 * 86_400)).toBeCloseTo(0.04, 2);
  });

  it('loses requests if its origin crashes while it is cold, although neither incident does alone', () => {
    const faults = [
      { flush: 'nodes of cache', every: { exponential: '1d' } },
      { crash: 'db-1', every: { exponential: '1d' }, for: '1min' },
    ];
    const users = { arrivals: { poisson: '2/s' }, keys: { uniform: 200 } };
    const scenario = withCache({ faults, objective: undefined }, users);
    const [estimation] = followPlan(planEstimates([scenario], { precision: 1, samplesMax: 20 })) as Estimation[];
    expect(estimation.total('lost')).toBeGreaterThan(0);
  });
});
