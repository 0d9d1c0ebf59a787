import { describe, expect, it } from 'vitest';
import { runSample, waiting } from '../../../../src/simulation/shortcuts/incidents/run-sample.ts';
import { episodeTask } from '../../../../src/simulation/shortcuts/incidents/sample-task.ts';
import { samplesIn, surveyed, system } from './estimated.ts';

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
  const survey = surveyed(scenario, 1);
  const load = { loadShare: 1, isClean: true, usual: { ratios: {}, backlog: 0 } };
  const { task } = episodeTask(survey, samplesIn(survey, /cache/)[0], load);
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
    ['its entries will expire in waves', { cache: { ttl: '5min' } }],
  ])('goes on if %s', (_, settings) => {
    const { short, settled } = samplesOf(settings);
    expect(short.hasWaited).toBeUndefined();
    expect(short.fingerprint).toBe(settled.fingerprint);
  });
});
