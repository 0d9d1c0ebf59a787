/** Reduced samples of a cache with a TTL, which extrapolate its warm-up in stages. */
import { describe, expect, it } from 'vitest';
import { SECOND } from '../../../../src/core/time.ts';
import { followPlan } from '../../../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import { runSample, waiting } from '../../../../src/simulation/shortcuts/incidents/sample/run-sample.ts';
import { episodeTask } from '../../../../src/simulation/shortcuts/incidents/sample/sample-task.ts';
import { sampleOf, samplerOf, samplesIn, system } from './estimated.ts';

const RATE = 400;
const TTL = 120;
const KEYS = 16_000;
/** A key is cached for a TTL, and then missing until its next lookup. */
const MISS_SHARE = 1 / (1 + (RATE / KEYS) * TTL);
const SHARE = 0.125;
const every = { exponential: '30d' };
const CACHE_CRASH = { crash: 'cache-1', every, for: '10min' };
const ORIGIN_CRASH = { crash: 'db-1', every, for: '10s' };

type Settings = Partial<Record<'db' | 'arrivals' | 'faults', object>>;

const cached = ({ db, arrivals = { poisson: `${RATE}/s` }, faults = [CACHE_CRASH] }: Settings) =>
  system({
    services: {
      cache: {
        kind: 'cache',
        instances: 2,
        origin: 'db',
        capacity: 0.48 * KEYS,
        ttl: `${TTL}s`,
        healthChecks: { every: '1s' },
      },
      db: { kind: 'pool', instances: 1, serviceTime: '1ms', concurrency: 100, ...db },
    },
    clients: { users: { target: 'cache', arrivals, keys: { uniform: KEYS }, timeout: '1s', retry: 'none' } },
    faults,
  });

describe('a reduced sample of a cache with a TTL', () => {
  it('loses the same as one that simulates the waves of expiry, with half the events', () => {
    const task = sampleOf(cached({}), /crash/, SHARE);
    const [staged, settled] = [task, waiting(task)].map(runSample);
    expect([staged.hasReturned, staged.hasWaited, staged.nearLimit]).toEqual([true, undefined, undefined]);
    expect(staged.amounts.lost).toBeGreaterThan(RATE / 2);
    expect(staged.amounts.lost).toBe(settled.amounts.lost);
    expect(staged.events).toBeLessThan(settled.events / 2);
  });

  it('is void if the first wave would overload the origin', () => {
    // Four cores serve 250 calls a second. A cold half of the keys makes 200, and the other half 50.
    const scenario = cached({ db: { serviceTime: '16ms' } });
    expect(runSample(sampleOf(scenario, /crash/, SHARE)).nearLimit).toBe('cores of db');
  });

  it('simulates every wave if the load can grow by a quarter in two TTLs', () => {
    const arrivals = { diurnal: { low: '300/s', high: '500/s', period: '20min' } };
    const task = sampleOf(cached({ arrivals }), /crash/, SHARE);
    expect(runSample(task).fingerprint).toBe(runSample(waiting(task)).fingerprint);
  });

  it('has warmed the cache in extrapolated time when a later incident hits the origin', () => {
    const sampler = samplerOf(cached({ faults: [{ flush: 'nodes of cache', every }, ORIGIN_CRASH] }), 1);
    const [[flush], [crash]] = [/flush/, /crash/].map((name) => samplesIn(sampler, name));
    const start = flush.moment + 80 * SECOND;
    const disturbances = [...flush.disturbances, { ...crash.disturbances[0], start, end: start + 10 * SECOND }];
    const load = { loadShare: SHARE, isClean: true, usual: { ratios: {}, backlog: 0 } };
    const { amounts } = runSample(episodeTask(sampler, { ...flush, disturbances }, load).task);
    // Each key has had two lookups on average, so e⁻² = 14 % are missing. When extrapolation began, e⁻¹ = 37 % were.
    expect(amounts.lost / (10 * RATE)).toBeGreaterThan(0.1);
    expect(amounts.lost / (10 * RATE)).toBeLessThan(0.22);
  });
});

it('the origin of a cache has the share of the load that its measured calls allow', () => {
  // The cache has room for 96 % of the keys, so its size alone would leave the origin 16 calls a second.
  const sampler = samplerOf(cached({ faults: [ORIGIN_CRASH] }), 1);
  followPlan(sampler.samplePilot());
  const crash = followPlan(sampler.sample(new Map())).strata.find(({ name }) => name.includes('crash'));
  expect(sampler.pilot[0].calls.db / (MISS_SHARE * RATE)).toBeCloseTo(1, 0.7);
  expect(crash?.samples[0].task.loadShare).toBe(SHARE);
});
