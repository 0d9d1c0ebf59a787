/**
 * nginx's round robin: over every Σ weights requests each backend gets its weight, evenly spread (a a b a c a a for
 * weights 5, 1, 1, not a a a a a b c). A failure costs a backend `weight / maxFails` of its effective weight, which
 * grows back by 1 with every pick. Unlike in nginx, each of several instances starts at a random place in the round.
 *
 * nginx also leaves a backend out for `fail_timeout` once it has failed `max_fails` times; here that is up to the outlier
 * ejection of the host, which `available` tells of.
 */
import type { BuiltIn } from '../../core/parameters.ts';
import type { Backend, BalancingAlgorithm } from './balancer.ts';
import { carried, previousPositions, weightsOf } from './parts/backend-records.ts';
import { watchLockstep } from './parts/lockstep.ts';
import { type SmoothWeights, skipRandomTurns, smoothPick } from './parts/smooth-pick.ts';

export const smoothWeightedRoundRobin: BuiltIn<BalancingAlgorithm> = {
  name: 'smooth-weighted-round-robin',
  knownAs: 'weighted-round-robin wrr weighted static-rr',
  summary: "weighted round robin that spreads each backend's turns as evenly as possible",
  source: 'nginx, ngx_http_upstream_round_robin.c',
  complexity: 'pick O(n), update O(n)',
  memory: 0,
  options: {
    maxFails: {
      type: 'integer',
      doc: 'each failed request lowers the weight of its backend by 1/maxFails of the full weight, and later picks gradually restore it; with 0, failures have no effect',
      default: 1,
      source: 'nginx 1.28: max_fails',
      min: 0,
      max: 1_000_000,
      swarm: [1, 0, 3],
    },
  },
  create(environment, { maxFails }) {
    const available = (backend: number): boolean => environment.available(backend);
    const lost = (maxFails as number) > 0 ? 1 / (maxFails as number) : 0;
    const mustMove = watchLockstep(environment);
    let backends: readonly Backend[] = [];
    let weights: SmoothWeights = { weight: weightsOf([]), effective: weightsOf([]), current: weightsOf([]) };
    return {
      update(list) {
        const from = previousPositions(backends, list);
        const weight = weightsOf(list);
        const before = carried(weights.weight, from, -1);
        const effective = carried(weights.effective, from);
        weights = {
          weight,
          // A new weight counts in full.
          effective: weight.map((full, backend) => (before[backend] === full ? effective[backend] : full)),
          current: carried(weights.current, from),
        };
        if (mustMove(list.length)) skipRandomTurns(weights, environment.random());
        backends = list;
      },
      pick: () => smoothPick(weights, available),
      sent() {},
      ended(backend, _latency, ok) {
        if (ok) return;
        const { weight, effective } = weights;
        effective[backend] = Math.max(0, effective[backend] - weight[backend] * lost);
      },
    };
  },
};
