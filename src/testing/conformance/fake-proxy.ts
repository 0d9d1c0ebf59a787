/** The environment of one balancer: a clock, loads and availability that a test sets. */
import type {
  Backend,
  BalancedRequest,
  Balancer,
  BalancerEnvironment,
  BalancingAlgorithm,
} from '../../algorithms/balancing/balancer.ts';
import { balancingAlgorithms, meteredBalancer } from '../../algorithms/balancing/registry.ts';
import { checkingRecord } from '../../algorithms/metric-registry.ts';
import { defaultValues, type ParameterValues } from '../../core/parameters.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import { MILLISECOND } from '../../core/time.ts';

export interface FakeProxy {
  readonly balancer: Balancer;
  now: number;
  readonly unavailable: Set<number>;
  loads: number[];
  draws: number;
  shares: Record<string, number> | undefined;
  pick(request?: Partial<BalancedRequest>): number;
}

export function fakeProxy(
  algorithm: BalancingAlgorithm | string,
  options: ParameterValues = {},
  { seed = 1, zone = 'a', instances = 1 }: { seed?: number; zone?: string; instances?: number } = {},
): FakeProxy {
  const found = typeof algorithm === 'string' ? balancingAlgorithms.get(algorithm) : algorithm;
  if (found === undefined) throw new Error(`no algorithm ${algorithm}`);
  const stream = randomStream(seed, 'balancer');
  const proxy: Omit<FakeProxy, 'balancer' | 'pick'> = {
    now: 0,
    unavailable: new Set(),
    loads: [],
    draws: 0,
    shares: undefined,
  };
  const environment: BalancerEnvironment = {
    zone,
    instances,
    index: 0,
    now: () => proxy.now,
    random: () => {
      proxy.draws++;
      return stream();
    },
    available: (backend) => {
      if (!Number.isInteger(backend) || backend < 0) throw new RangeError(`asked about backend ${backend}`);
      return !proxy.unavailable.has(backend);
    },
    record: checkingRecord(meteredBalancer(found, defaultValues(found.options, options))),
    probe: () => {},
    reportedLoad: (backend) => proxy.loads[backend] ?? 0,
    instanceShare: (name) => proxy.shares?.[name] ?? 1 / 3,
  };
  const balancer = found.create(environment, defaultValues(found.options, options));
  return Object.assign(proxy, {
    balancer,
    pick: (request = {}) => balancer.pick({ key: 0, session: -1, work: MILLISECOND, priority: 0, ...request }),
  });
}

/** Backends named b0, b1, …, in zones a, b, c in turn. */
export const backendsOf = (count: number, weights: readonly number[] = []): Backend[] =>
  Array.from({ length: count }, (_, i) => ({ name: `b${i}`, weight: weights[i] ?? 1, zone: 'abc'[i % 3] }));
