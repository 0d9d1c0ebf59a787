/**
 * Load balancing with memory: a request goes to the less loaded of a randomly sampled backend and a remembered one.
 * The less loaded of the two is then remembered for the next request. It takes one sample instead of the two of
 * `power-of-two`, and is nearly as good (Mitzenmacher, Prabhakar & Shah, "Load Balancing with Memory", FOCS 2002).
 */
import type { Plugin } from 'fivenines';
import type { Backend, BalancingAlgorithm } from 'fivenines/algorithms';

export const withMemory: BalancingAlgorithm = {
  name: 'with-memory',
  summary: 'the least loaded of some random backends and the best one of the previous pick',
  source: 'Mitzenmacher, Prabhakar & Shah, FOCS 2002',
  complexity: 'pick O(n), update O(1)',
  options: {
    draws: {
      type: 'integer',
      doc: 'the number of backends sampled anew for each request',
      default: 1,
      min: 1,
      max: 100,
    },
  },
  ignoresWeights: () => true,
  create(environment, options) {
    const draws = Number(options.draws);
    /** In-flight requests by backend name, because positions change with every update. */
    const inFlight = new Map<string, number>();
    let backends: readonly Backend[] = [];
    let remembered: string | undefined;

    const load = (backend: number): number => inFlight.get(backends[backend].name) ?? 0;
    const count = (backend: number, change: number): void => {
      inFlight.set(backends[backend].name, Math.max(0, load(backend) + change));
    };
    const leastLoaded = (candidates: readonly number[]): number =>
      candidates.reduce((least, backend) => (load(backend) < load(least) ? backend : least));

    return {
      update(list) {
        backends = list;
      },
      pick() {
        const available = [...backends.keys()].filter((backend) => environment.available(backend));
        if (available.length === 0) return -1;
        const candidates = available.filter((backend) => backends[backend].name === remembered);
        for (let draw = 0; draw < draws; draw++) {
          candidates.push(available[Math.floor(environment.random() * available.length)]);
        }
        const chosen = leastLoaded(candidates);
        count(chosen, 1);
        remembered = backends[leastLoaded(candidates)].name;
        count(chosen, -1);
        return chosen;
      },
      sent: (backend) => count(backend, 1),
      ended: (backend) => count(backend, -1),
    };
  },
};

/** For `--plugin`. */
export default (({ registerBalancing }) => registerBalancing(withMemory)) satisfies Plugin;
