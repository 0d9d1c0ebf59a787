/**
 * One after the other, in the order of the list. Where an instance begins is random unless asked otherwise: many
 * instances that begin at the same backend would march in step. Backends that may not be used are passed over; after a
 * change of the list the round goes on at the backend that was next, unless the list has grown much (`parts/lockstep.ts`).
 *
 * With unequal weights a round is as long as their sum, and each backend's turns are spread over it
 * (`parts/smooth-pick.ts`), as in nginx and Envoy.
 */
import type { BuiltIn } from '../../core/parameters.ts';
import type { Backend, BalancingAlgorithm } from './balancer.ts';
import { carried, previousPositions, weightsOf } from './parts/backend-records.ts';
import { watchLockstep } from './parts/lockstep.ts';
import { type SmoothWeights, skipRandomTurns, smoothPick } from './parts/smooth-pick.ts';

/** One function for all instances, so that it stays in the CPU caches. */
const ignore = (): void => {};

export const roundRobin: BuiltIn<BalancingAlgorithm> = {
  name: 'round-robin',
  knownAs: 'rr roundrobin',
  summary: 'picks the backends in turn, in proportion to their weights',
  source: 'nginx, Envoy ROUND_ROBIN, gRPC round_robin',
  complexity: 'pick O(1), O(n) with unequal weights or when it must skip unavailable backends; update O(n)',
  memory: 0,
  options: {
    start: {
      type: { oneOf: ['random', 'first'] },
      doc: 'the backend at which each balancer instance starts',
      default: 'random',
      source: 'gRPC round_robin, Envoy API v3; nginx 1.28 begins at the first',
      swarm: ['random', 'first'],
    },
  },
  create(environment, { start }) {
    const mustMove = watchLockstep(environment);
    let backends: readonly Backend[] = [];
    let next = 0;
    /** With unequal weights only. */
    let turns: SmoothWeights | undefined;
    const available = (backend: number): boolean => environment.available(backend);

    const pickByWeight = (state: SmoothWeights): number => {
      const backend = smoothPick(state, available);
      if (backend >= 0) next = (backend + 1) % backends.length;
      return backend;
    };

    return {
      update(list) {
        const from = previousPositions(backends, list);
        const moves = start === 'random' && (mustMove(list.length) || backends.length === 0);
        next = moves ? Math.floor(environment.random() * list.length) : nextOf(list, from, next, backends.length);
        backends = list;
        const weight = weightsOf(list);
        if (weight.every((each) => each === weight[0])) {
          turns = undefined;
          return;
        }
        // Weights can become unequal in mid-run, as in a slow start, and then do so for all instances at once.
        const skips = moves || (start === 'random' && turns === undefined);
        const current = turns === undefined ? new Float64Array(list.length) : carried(turns.current, from);
        turns = { weight, effective: weight, current };
        if (skips) skipRandomTurns(turns, environment.random());
      },
      pick() {
        if (turns !== undefined) return pickByWeight(turns);
        const count = backends.length;
        for (let passed = 0; passed < count; passed++) {
          const backend = next;
          next = next + 1 < count ? next + 1 : 0;
          if (environment.available(backend)) return backend;
        }
        return -1;
      },
      sent: ignore,
      ended: ignore,
    };
  },
};

/** The new position of the first backend that stays, from `next` of the old round on; 0 if none stays. */
function nextOf(list: readonly Backend[], from: Int32Array, next: number, previousCount: number): number {
  let soonest = 0;
  let wait = previousCount;
  for (let position = 0; position < list.length; position++) {
    if (from[position] < 0) continue;
    const distance = (from[position] - next + previousCount) % previousCount;
    if (distance >= wait) continue;
    soonest = position;
    wait = distance;
  }
  return soonest;
}
