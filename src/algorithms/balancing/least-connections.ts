/**
 * Picks the backend with the fewest in-flight requests from this instance, relative to its weight. Ties are broken by
 * smooth weighted round robin, as in nginx (ngx_http_upstream_least_conn_module.c), so weights still count at low load.
 * Requests from other instances are unknown: with many instances of few requests each, this is close to round robin.
 * Unlike in nginx, each of several instances therefore starts at a random place in the round.
 */
import type { BuiltIn } from '../../core/parameters.ts';
import type { Backend, BalancingAlgorithm } from './balancer.ts';
import { carried, createInFlight, previousPositions, weightsOf } from './parts/backend-records.ts';
import { watchLockstep } from './parts/lockstep.ts';
import { type SmoothWeights, skipRandomTurns, smoothPick } from './parts/smooth-pick.ts';

export const leastConnections: BuiltIn<BalancingAlgorithm> = {
  name: 'least-connections',
  knownAs: 'leastconn least-conn least-loaded least-outstanding-requests',
  summary: 'picks the backend with the fewest in-flight requests from this balancer, relative to its weight',
  source: 'nginx least_conn, HAProxy leastconn',
  caveat: 'A server that fails fast has few requests in flight, and so attracts the traffic.',
  complexity: 'pick O(n), update O(n)',
  memory: 0,
  options: {
    ties: {
      type: { oneOf: ['weighted', 'equal'] },
      doc: 'how equally loaded backends take turns: weighted, in proportion to their weights, as in nginx; equal, regardless of them, as in HAProxy, so that weights have no effect on idle backends',
      default: 'weighted',
      source: 'nginx 1.28: least_conn',
      swarm: ['weighted', 'equal'],
    },
  },
  create(environment, { ties }) {
    const flight = createInFlight();
    const mustMove = watchLockstep(environment);
    let backends: readonly Backend[] = [];
    let weights = weightsOf([]);
    let turns: SmoothWeights = { weight: weightsOf([]), effective: weightsOf([]), current: weightsOf([]) };
    let best = -1;

    /** Cross-multiplied, as in nginx. */
    const less = (a: number, b: number): boolean => flight.counts[a] * weights[b] < flight.counts[b] * weights[a];
    const equalsBest = (backend: number): boolean => environment.available(backend) && !less(best, backend);

    return {
      update(list) {
        const from = previousPositions(backends, list);
        weights = weightsOf(list);
        const weight = ties === 'equal' ? weights.map(() => 1) : weights;
        turns = { weight, effective: weight, current: carried(turns.current, from) };
        if (mustMove(list.length)) skipRandomTurns(turns, environment.random());
        flight.update(from);
        backends = list;
      },
      pick() {
        best = -1;
        let equals = false;
        for (let backend = 0; backend < backends.length; backend++) {
          if (!environment.available(backend)) continue;
          if (best < 0 || less(backend, best)) {
            best = backend;
            equals = false;
          } else if (!less(best, backend)) equals = true;
        }
        return equals ? smoothPick(turns, equalsBest) : best;
      },
      sent: flight.sent,
      ended: flight.ended,
    };
  },
};
