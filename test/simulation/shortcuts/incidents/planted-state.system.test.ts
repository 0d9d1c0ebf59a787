/** Plug-ins with lasting state that declare no memory. Only the chained run can notice them. */

import { expect, it } from 'vitest';
import { registerAutoscaling } from '../../../../src/algorithms/autoscaling/registry.ts';
import { registerBalancing } from '../../../../src/algorithms/balancing/registry.ts';
import { registerServiceKind } from '../../../../src/service-kinds/custom/register-service-kind.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { chooseMethod } from '../../../../src/simulation/shortcuts/choose-method.ts';
import { estimate, reasonOf, resultOf, system, WEB } from './estimated.ts';

const SECOND = 1e6;
const PLANTED = { summary: 'planted', source: 'a test', options: {}, memory: 0 };

for (const [name, forgives] of [
  ['unforgiving', false],
  ['forgiving', true],
] as const) {
  // It stays with its only other server once the first has been unavailable, even if that one fails too.
  registerBalancing({
    ...PLANTED,
    name,
    complexity: 'O(1)',
    create(environment) {
      let names: string[] = [];
      let avoided: string | undefined;
      return {
        update(backends) {
          names = backends.map((backend) => backend.name);
        },
        pick: () => names.findIndex((each, i) => environment.available(i) && (forgives || each !== avoided)),
        sent() {},
        ended(backend, _, ok) {
          if (!ok) avoided ??= names[backend];
        },
      };
    },
  });
}

// Once the pool has coped with one instance for a while, it gives up the second.
registerAutoscaling({
  ...PLANTED,
  name: 'ratchet',
  create() {
    let wanted = 2;
    let mostReady = 0;
    let hasCoped = false;
    return {
      decide({ instances }) {
        const ready = instances.filter((instance) => instance.ready && instance.usage !== undefined).length;
        mostReady = Math.max(mostReady, ready);
        hasCoped ||= ready < mostReady;
        if (hasCoped && ready === mostReady) wanted = 1;
        return { replicas: wanted, reason: 'planted' };
      },
    };
  },
});

// Every start of a server takes a minute longer than the one before.
const starts = new WeakMap<object, number>();
registerServiceKind({
  name: 'wearing',
  summary: 'planted',
  memory: 0,
  server({ now, meter }) {
    const earlier = starts.get(meter) ?? 0;
    starts.set(meter, earlier + 1);
    const readyAt = now() + Math.max(0, earlier - 1) * 60 * SECOND;
    return { request: (request) => (now() < readyAt ? request.fail() : request.reply()) };
  },
});

const withService = (web: object, more: object = {}) =>
  system({
    duration: '30d',
    topology: { zones: ['a'] },
    services: { web },
    clients: { users: { target: 'web', arrivals: { poisson: '1/s' }, timeout: '1s', retry: 'none' } },
    faults: [{ crash: 'each node', mtbf: { exponential: '6d' }, repair: '10min' }],
    ...more,
  });

const balanced = (balancer: string) => withService({ ...WEB, instances: 2, balancer, healthChecks: { every: '2s' } });

it.each([
  ['a balancer that never forgives', () => balanced('unforgiving')],
  [
    'an autoscaler that shrinks for good',
    () =>
      withService({
        ...WEB,
        instances: 2,
        autoscaler: 'ratchet',
        scaling: { min: 1, max: 2 },
        healthChecks: { every: '2s' },
      }),
  ],
  [
    'a server that starts ever more slowly',
    () =>
      withService(
        { kind: 'wearing', instances: 1 },
        { faults: [{ crash: 'each node', mtbf: { exponential: '2d' }, repair: '20s' }] },
      ),
  ],
])('the chained run catches %s', (_, create) => {
  const scenario = create();
  expect(chooseMethod(scenario).name).toBe('incidents');
  expect(reasonOf(estimate(scenario))).toMatch(
    /^in a chained run, "crash of .*" cost [\d ,]+ lost requests.* after \d+ earlier incidents?, and .* from a fresh start$/,
  );
});

it('the same balancer without its state passes', () => {
  const [estimation] = estimate(balanced('forgiving'));
  expect(resultOf(estimation).summary.estimate?.checked?.incidents).toBeGreaterThanOrEqual(4);
});

it('the sequential run that follows carries the state through extrapolated time', () => {
  const scenario = { ...balanced('unforgiving'), duration: 2 * 86_400 * SECOND };
  const crashes = system({
    topology: { zones: ['a'] },
    services: { web: { ...WEB, instances: 2 } },
    faults: [{ crash: 'each node', mtbf: { exponential: '8h' }, repair: '10min' }],
  }).faults;
  const lostBy = (fastForward: 'always' | 'never') => {
    const { attempted, ok } = runScenario({ ...scenario, faults: crashes, fastForward }, 1).availability.counts;
    return attempted - ok;
  };
  const lostInFull = lostBy('never');
  expect(lostInFull).toBeGreaterThan(1000);
  expect(lostBy('always') / lostInFull).toBeCloseTo(1, 0.7);
});
