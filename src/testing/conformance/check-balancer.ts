/** Conformance tests for load balancers, under arbitrary events. The built-in balancers pass the same tests. */
import * as fc from 'fast-check';
import type { Backend, BalancingAlgorithm, ReplyLoad } from '../../algorithms/balancing/balancer.ts';
import { checkMetrics } from '../../algorithms/metric-registry.ts';
import { balancerSweep } from './balancer-sweep.ts';
import { backendsOf, type FakeProxy, fakeProxy } from './fake-proxy.ts';
import { optionValues, usualValues } from './option-values.ts';
import { type ConformanceOptions, demand, runConformanceTests } from './run-conformance-tests.ts';

type Step =
  | { readonly do: 'request'; readonly key: number; readonly session: number }
  | { readonly do: 'end'; readonly which: number; readonly latency: number; readonly ok: boolean }
  | { readonly do: 'availability'; readonly which: number; readonly up: boolean }
  | { readonly do: 'all-down' }
  | { readonly do: 'idle'; readonly which: number }
  | { readonly do: 'poll'; readonly loads: readonly number[] }
  | { readonly do: 'wait'; readonly micros: number }
  | { readonly do: 'update'; readonly backends: readonly Backend[] };

const lists = fc.uniqueArray(
  fc.record({
    name: fc.constantFrom(...'abcdefghijklmno').map((letter) => `s-${letter}`),
    weight: fc.constantFrom(1, 2, 5, 0.5),
    zone: fc.constantFrom('a', 'b', 'c'),
  }),
  { selector: ({ name }) => name, maxLength: 12 },
);
const which = fc.nat({ max: 1000 });
const step = <Kind extends Step['do'], Rest extends object>(
  kind: Kind,
  rest: { [key in keyof Rest]: fc.Arbitrary<Rest[key]> },
) => fc.record({ do: fc.constant(kind), ...rest }) as unknown as fc.Arbitrary<Step>;
const steps = fc.array(
  fc.oneof(
    {
      weight: 10,
      arbitrary: step('request', { key: fc.nat({ max: 2 ** 32 - 1 }), session: fc.integer({ min: -1, max: 20 }) }),
    },
    { weight: 6, arbitrary: step('end', { which, latency: fc.nat({ max: 1e6 }), ok: fc.boolean() }) },
    step('availability', { which, up: fc.boolean() }),
    step('all-down', {}),
    step('idle', { which }),
    step('poll', { loads: fc.array(fc.nat({ max: 20 }), { minLength: 12, maxLength: 12 }) }),
    step('wait', { micros: fc.nat({ max: 3e7 }) }),
    step('update', { backends: lists }),
  ),
  { maxLength: 60, size: 'max' },
);

export interface BalancerConformanceOptions extends ConformanceOptions {
  /** Also runs the balancer inside the simulator, which takes a few seconds. Default false. */
  readonly simulate?: boolean;
}

/**
 * Checks a load balancer. Throws an Error that names the failed test and shows a small case:
 *
 * - `metrics`: their declarations are valid;
 * - `availability`: a pick is an available backend, or −1 if and only if there is none;
 * - `repeatability`: the same random numbers give the same picks;
 * - `reachability`: the only remaining backend is always found, and no backend is starved among equal ones;
 * - `neutral (…)`, with `simulate`: on equal, healthy servers it loses no request, and is at most 25 % slower than a random choice.
 *
 * @example
 * it('conforms', () => checkBalancer(withMemory));
 */
export function checkBalancer(algorithm: BalancingAlgorithm, options: BalancerConformanceOptions = {}): void {
  const cases = [
    lists,
    steps,
    optionValues(algorithm.options, options.options),
    fc.constantFrom('a', 'elsewhere'),
  ] as const;
  const tests = {
    metrics: () => checkMetrics(algorithm),
    availability: fc.property(...cases, (list, script, values, zone) => {
      play(fakeProxy(algorithm, values, { zone }), list, script);
    }),
    repeatability: fc.property(...cases, (list, script, values, zone) => {
      const [once, again] = [1, 2].map(() => play(fakeProxy(algorithm, values, { zone }), list, script));
      const at = once.findIndex((backend, i) => backend !== again[i]);
      demand(at < 0, `request ${at} went to backend ${once[at]}, and to ${again[at]} when the same input was repeated`);
    }),
    reachability() {
      const values = usualValues(algorithm.options, options.options);
      findLast(fakeProxy(algorithm, values));
      leaveNobodyOut(fakeProxy(algorithm, values, { zone: 'elsewhere' }));
    },
    ...(options.simulate && balancerSweep(algorithm, options)),
  };
  runConformanceTests(algorithm.name, tests, options);
}

/** The report of a backend with one slot. Without other requests, it is that of a new backend, whose rates are 0. */
const loadOf = (inFlight: number, latency: number): ReplyLoad => ({
  inFlight,
  queueLength: Math.max(0, inFlight - 1),
  serviceTime: Math.floor(latency / (inFlight + 1)),
  cpuUtilization: inFlight / (inFlight + 1),
  requestsPerSecond: 10 * inFlight,
  errorsPerSecond: 0,
});

/** Runs `script` and returns the picks. */
function play(proxy: FakeProxy, first: readonly Backend[], script: readonly Step[]): number[] {
  const { balancer, unavailable } = proxy;
  const picked: number[] = [];
  let backends = first;
  let inFlight: string[] = [];
  balancer.update(backends);
  for (const step of script) {
    proxy.now += 100;
    if (step.do === 'request') {
      const backend = proxy.pick({ key: step.key, session: step.session });
      demandAvailable(backend, backends.length, unavailable);
      picked.push(backend);
      if (backend >= 0) {
        balancer.sent(backend);
        inFlight.push(backends[backend].name);
      }
    } else if (step.do === 'end' && inFlight.length > 0) {
      const [name] = inFlight.splice(step.which % inFlight.length, 1);
      const backend = backends.findIndex((other) => other.name === name);
      if (backend >= 0) {
        // Some failures are timeouts, which have no reply.
        if (step.ok || step.which % 2 === 0)
          balancer.replied?.(
            backend,
            loadOf(proxy.loads[backend] ?? 0, step.ok ? step.latency : 0),
            step.latency,
            step.ok,
          );
        balancer.ended(backend, step.latency, step.ok);
      }
    } else if (step.do === 'availability' && backends.length > 0) {
      if (step.up) unavailable.delete(step.which % backends.length);
      else unavailable.add(step.which % backends.length);
    } else if (step.do === 'all-down') for (const position of backends.keys()) unavailable.add(position);
    else if (step.do === 'idle' && backends.length > 0) balancer.idle?.(step.which % backends.length);
    else if (step.do === 'poll') {
      proxy.loads = [...step.loads];
      for (const backend of backends.keys())
        balancer.reported?.(backend, { inFlight: step.loads[backend], latency: 1000 * backend });
    } else if (step.do === 'wait') proxy.now += step.micros;
    else if (step.do === 'update') {
      backends = step.backends;
      inFlight = inFlight.filter((_, i) => i % 2 === 0 || backends.some(({ name }) => name === inFlight[i]));
      unavailable.clear();
      balancer.update(backends);
    }
  }
  return picked;
}

function demandAvailable(backend: number, count: number, unavailable: ReadonlySet<number>): void {
  if (unavailable.size === count) demand(backend === -1, `picked ${backend} where no backend is available, not −1`);
  else {
    demand(Number.isInteger(backend) && backend >= 0 && backend < count, `picked ${backend} of ${count} backends`);
    demand(!unavailable.has(backend), `picked backend ${backend}, which is not available`);
  }
}

/** The balancer must find the last available backend among a hundred, whichever it is, and one of the last two. */
function findLast(proxy: FakeProxy): void {
  const { unavailable } = proxy;
  const leave = (...left: readonly number[]): void => {
    for (let backend = 0; backend < 100; backend++) unavailable.add(backend);
    for (const backend of left) unavailable.delete(backend);
  };
  proxy.balancer.update(backendsOf(100));
  for (let last = 0; last < 100; last += 9) {
    leave(last);
    const backend = proxy.pick({ key: last });
    demand(backend === last, `picked ${backend} where backend ${last} is the only one available`);
  }
  leave(3, 99);
  for (let key = 0; key < 64; key++) demandAvailable(proxy.pick({ key }), 100, unavailable);
  leave();
  demandAvailable(proxy.pick(), 100, unavailable);
}

/** The balancer must pick each of twelve equal backends at some time. */
function leaveNobodyOut(proxy: FakeProxy): void {
  const backends = backendsOf(12);
  proxy.balancer.update(backends);
  const left = new Set(backends.keys());
  for (let key = 0; key < 6000; key++) {
    proxy.now += 1000;
    const backend = proxy.pick({ key });
    left.delete(backend);
    proxy.balancer.sent(backend);
    proxy.balancer.replied?.(backend, loadOf(1, 1000), 1000, true);
    proxy.balancer.ended(backend, 1000, true);
  }
  demand(left.size === 0, `backends ${[...left].join(', ')} of 12 identical ones got none of 6000 requests`);
}
