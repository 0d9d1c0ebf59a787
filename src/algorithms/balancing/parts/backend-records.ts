/** Per-backend state of balancers, in arrays by position. */
import type { Parameter } from '../../../core/parameters.ts';
import type { Backend, BalancerEnvironment } from '../balancer.ts';

/**
 * Per-backend state is kept in arrays by position, and follows the backend's name into a new list. A backend that left
 * and returned counts as new. Returns the position in `previous` of each backend of `next`, or −1 if it is new.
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
 * Counts this instance's in-flight requests by backend. A count is never negative: the end of a request that was sent
 * before its backend left and returned is ignored if no other request is in flight.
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
 * The option that selects a balancer's load signal: its own count, or the backend's report. The default is that of the
 * algorithm's source.
 */
export const loadOption = (loadDefault: (typeof LOADS)[number], source: string): Parameter => ({
  type: { oneOf: LOADS },
  doc: "which load to compare: in-flight, this balancer's own in-flight requests; reported, the requests from all callers at the backend, as it last reported them",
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
 * The load of a backend that has in-flight requests and has never responded, before those requests are added. It
 * exceeds the load of any backend that has responded, so a new backend is tried once and not flooded (Finagle,
 * PeakEwma.scala, `Penalty`). At 2⁵², adding a request count is still exact.
 */
export const LATENCY_PENALTY = 4_503_599_627_370_496;
