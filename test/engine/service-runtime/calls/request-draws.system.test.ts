import { describe, expect, it } from 'vitest';
import { requestDraws } from '../../../../src/engine/service-runtime/calls/request-draws.ts';
import { measure } from './measure-text.ts';

const POOL = 'kind: pool, instances: 2, concurrency: 500, node: {cores: 64}';
const RETRY = 'retry: {attempts: 4, backoff: 1ms..1ms, budget: unlimited}';
const NEEDS_PAYMENTS = 'serviceTime: 1ms, calls: [{target: payments, share: 20%}]';

/** With each of these, a fifth of the requests cannot succeed. */
const PROPERTIES = {
  'share of a call': NEEDS_PAYMENTS,
  endpoint: 'serviceTime: 1ms, endpoints: {browse: {share: 80%}, pay: {calls: [{target: payments}]}}',
  'CPU time': 'serviceTime: {uniform: 0ms..250ms}',
};

const FRONTS = {
  'a load balancer': '{kind: load-balancer, instances: 2, target: web, timeout: 200ms}',
  'a pool': `{${POOL}, serviceTime: 1ms, calls: [{target: web, timeout: 200ms}]}`,
  'a read-through cache': '{kind: cache, instances: 2, origin: web, capacity: 1, start: empty, timeout: 200ms}',
};

const scenario = (services: string, client = RETRY): string => `duration: 20s
services: {${services}, payments: {kind: external, latency: 1ms, availability: 0%}}
clients: {users: {target: front, arrivals: {constant: 50/s}, keys: {uniform: 100000}, timeout: 3s, ${client}}}`;

/** The standard deviation is 0.013. A second draw would give 0.96 or more. */
const expectFifthLost = (text: string): void =>
  expect(Math.abs(measure(text)('availability.requests') - 0.8)).toBeLessThan(0.045);

describe('the properties of a request', () => {
  describe.each(Object.entries(FRONTS))('behind %s', (_, front) => {
    it.each(Object.entries(PROPERTIES))('a retry keeps the %s', (_, web) => {
      expectFifthLost(scenario(`front: ${front}, web: {${POOL}, ${web}}`));
    });
  });

  it('are the same in a hedge', () => {
    const services = `front: ${FRONTS['a pool']}, web: {${POOL}, ${NEEDS_PAYMENTS}}`;
    expectFifthLost(scenario(services, 'retry: none, hedge: {after: 1ms, budget: 100%}'));
  });

  it.each([NEEDS_PAYMENTS, PROPERTIES.endpoint])('are the same at a fallback: %s', (web) => {
    const front = `{${POOL}, serviceTime: 1ms, calls: [{target: eu, fallback: us}]}`;
    expectFifthLost(scenario(`front: ${front}, eu: {${POOL}, ${web}}, us: {${POOL}, ${web}}`, 'retry: none'));
  });

  it('are the same in a redelivery, two tiers behind the queue', () => {
    const front = '{kind: queue, instances: 3, maxDeliveries: 3, retryDelay: 10ms}';
    const worker = `{${POOL}, serviceTime: 1ms, consumes: front, calls: [{target: web}]}`;
    const metric = measure(scenario(`front: ${front}, worker: ${worker}, web: {${POOL}, ${NEEDS_PAYMENTS}}`));
    expect(Math.abs(metric('queues.front.deadLetters') / 1000 - 0.2)).toBeLessThan(0.045);
  });

  it('are independent between two calls to one service', () => {
    const front = `{${POOL}, serviceTime: 1ms, calls: [{target: web}, {target: web}]}`;
    const metric = measure(scenario(`front: ${front}, web: {${POOL}, ${NEEDS_PAYMENTS}}`));
    expect(Math.abs(metric('availability.requests') - 0.64)).toBeLessThan(0.045);
  });

  it('are uniform and independent for consecutive ids', () => {
    const [first, second] = [requestDraws('first', 1), requestDraws('second', 1)];
    const cells = new Array<number>(8).fill(0);
    for (let id = 0; id < 80_000; id++) {
      const stream = first(id);
      cells[4 * Math.round(stream()) + 2 * Math.round(stream()) + Math.round(second(id)())]++;
    }
    for (const count of cells) expect(Math.abs(count - 10_000)).toBeLessThan(400);
  });
});
