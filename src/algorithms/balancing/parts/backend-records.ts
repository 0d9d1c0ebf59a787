/** What balancers keep of backends, in arrays by position. */
import type { Parameter } from '../../../core/parameters.ts';
import type { Backend, BalancerEnvironment } from '../balancer.ts';

/**
 * What is known of backends, held in arrays by position, on its way to a new list: it stays with the name. Of a backend
 * that was away nothing is known when it comes back. For each backend of `next`, its position in `previous`; −1 if it is
 * new.
 */
export function previousPositions(previous: readonly Backend[], next: readonly Backend[]): Int32Array {
  const positions = new Map(previous.map(({ name }, position) => [name, position]));
  return Int32Array.from(next, ({ name }) => positions.get(name) ?? -1);
}

/** `values` by the new positions; `initial` where a backend is new. */
export function carried(values: Float64Array, from: Int32Array, initial = 0): Float64Array {
  return Float64Array.from(from, (position) => (position < 0 ? initial : values[position]));
}

/** The weights by position. */
export const weightsOf = (backends: readonly Backend[]): Float64Array =>
  Float64Array.from(backends, ({ weight }) => weight);

export interface InFlight {
  /** By position; another array after each `update`. */
  counts: Float64Array;
  update(from: Int32Array): void;
  sent(backend: number): void;
  ended(backend: number): void;
}

/**
 * Requests that this instance has sent and not seen end, by backend. Never negative: the end of a request that was sent
 * before its backend left and came back counts for nothing when no other is under way.
 */
export function createInFlight(): InFlight {
  const flight: InFlight = {
    counts: new Float64Array(0),
    update(from) {
      flight.counts = carried(flight.counts, from);
    },
    sent(backend) {
      flight.counts[backend]++;
    },
    ended(backend) {
      if (flight.counts[backend] > 0) flight.counts[backend]--;
    },
  };
  return flight;
}

const LOADS = ['in-flight', 'reported'] as const;

/**
 * Which load of a backend a balancer goes by: what it knows itself, or what it is told. The descriptor, with the default
 * that the algorithm's source has.
 */
export const loadOption = (loadDefault: (typeof LOADS)[number], source: string): Parameter => ({
  type: { oneOf: LOADS },
  doc:
    "which load to compare: in-flight, this balancer's own in-flight requests; reported, all requests at the " +
    'backend as of the last poll',
  default: loadDefault,
  source,
  swarm: LOADS,
});

/** The load of a backend, in requests. */
export const loadBy = (option: unknown, environment: BalancerEnvironment, flight: InFlight) =>
  option === 'reported'
    ? (backend: number): number => environment.reportedLoad(backend)
    : (backend: number): number => flight.counts[backend];

/**
 * The load of a backend that has been sent a request and has never answered one, before its requests under way are
 * added: above that of any that has answered, so that a newcomer is tried once and not flooded (Finagle,
 * PeakEwma.scala, `Penalty`). 2⁵²: requests still count beside it.
 */
export const LATENCY_PENALTY = 4_503_599_627_370_496;
