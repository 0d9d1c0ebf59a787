/** Samples of a system with a queue: which are reduced, and that their counts of messages are those of the full load. */
import { describe, expect, it } from 'vitest';
import { whyFullLoad } from '../../../../src/simulation/shortcuts/incidents/sample/reduce-load.ts';
import { runSample, type SampleOutcome } from '../../../../src/simulation/shortcuts/incidents/sample/run-sample.ts';
import { PROBES, pilot, resultOf, sampleOf, samplerOf, samplesIn, system } from './estimated.ts';

const RATE = 400;
const SHARE = 0.125;
const WORK_SECONDS = 0.02;
const POOL = { kind: 'pool', instances: 2, serviceTime: '1ms', concurrency: 1000, healthChecks: { every: '1s' } };

type Settings = Partial<Record<'fault' | 'orders' | 'worker', object>>;

const queued = ({ fault = { crash: 'web-1' }, orders, worker }: Settings) =>
  system({
    services: {
      web: { ...POOL, calls: [{ target: 'orders' }] },
      orders: { kind: 'queue', instances: 3, ...orders },
      worker: {
        ...POOL,
        concurrency: 64,
        waitTime: `${WORK_SECONDS}s`,
        consumes: 'orders',
        calls: [{ target: 'db' }],
        ...worker,
      },
      db: POOL,
    },
    clients: {
      users: { target: 'web', arrivals: { poisson: `${RATE}/s` }, timeout: '1s', retry: 'none' },
      probes: PROBES,
    },
    faults: [{ every: { exponential: '30d' }, for: '10min', ...fault }],
  });

const perSecond = ({ amounts }: SampleOutcome, sum: string): number =>
  amounts[`queues\norders\n${sum}`] / amounts['queues\norders\nseconds'];

describe('a sample of a system with a queue', () => {
  it.each<[string, Settings, string | undefined]>([
    ['a producer crashes', {}, undefined],
    ['a broker crashes', { fault: { crash: 'leader of orders' } }, undefined],
    ['a consumer crashes', { fault: { crash: 'worker-1' } }, '"consumes" on worker'],
    ['a service behind the consumers crashes', { fault: { crash: 'db-1' } }, '"consumes" on worker'],
    ['a broker is cut off', { fault: { isolate: 'orders-1' } }, '"consumes" on worker'],
    ['the queue has partitions', { orders: { partitions: 12 } }, '"partitions" on orders'],
  ])('has the right load if %s', (_, settings, reason) => {
    const scenario = queued(settings);
    const [{ disturbances }] = samplesIn(samplerOf(scenario, 1), /crash|isolat/);
    expect(whyFullLoad(scenario, disturbances, 'involved')).toEqual(reason && expect.stringContaining(reason));
  });

  it('counts the messages of the full load, although it has more probes', () => {
    const outcome = runSample(sampleOf(queued({}), /crash/, SHARE));
    expect(outcome.nearLimit).toBeUndefined();
    expect(Math.abs(perSecond(outcome, 'enqueued') / RATE - 1)).toBeLessThan(0.02);
    // Little's law. Cores, the network and the log add a few milliseconds to the wait.
    expect(perSecond(outcome, 'waiting')).toBeGreaterThan(RATE * WORK_SECONDS);
    expect(perSecond(outcome, 'waiting')).toBeLessThan(RATE * (WORK_SECONDS + 0.015));
  });

  // About ten messages are open at the full load.
  it.each<[string, Settings]>([
    ['capacity of orders', { orders: { capacity: 12 } }],
    ['consumers of orders', { orders: { prefetch: 6 } }],
    ['slots of worker', { worker: { concurrency: 5 } }],
  ])('is void near the limit "%s"', (limit, settings) => {
    expect(runSample(sampleOf(queued(settings), /crash/, SHARE)).nearLimit).toBe(limit);
  });

  it('extrapolates the time without a quorum, in which every request is lost', () => {
    const { amounts, simulated } = runSample(
      sampleOf(queued({ fault: { crash: 'orders-1, orders-2' } }), /crash/, SHARE),
    );
    expect(Math.abs(amounts.lost / (600 * RATE) - 1)).toBeLessThan(0.03);
    expect(simulated['users.call']).toBeLessThan((600 * RATE * SHARE) / 4);
  });
});

it('an estimate gives no interval for what a single sample of steady time decides', () => {
  const server = { kind: 'pool', instances: 1, serviceTime: '1ms' };
  const [estimation] = pilot(
    system({
      services: {
        web: { ...server, calls: [{ target: 'orders' }] },
        orders: { kind: 'queue', instances: 1 },
        worker: { ...server, concurrency: 64, waitTime: `${WORK_SECONDS}s`, consumes: 'orders' },
      },
      clients: { users: { target: 'web', arrivals: { poisson: `${RATE}/s` }, timeout: '1s', retry: 'none' } },
      faults: [{ crash: 'web-1', every: { exponential: '30d' }, for: '10s' }],
    }),
  );
  expect(estimation.steady.map(({ samples }) => samples.length)).toEqual([1]);
  const withoutInterval = { mean: expect.any(Number), ci95: null };
  expect(resultOf(estimation).summary.queues?.orders).toMatchObject({
    meanBacklog: withoutInterval,
    enqueued: withoutInterval,
  });
});
