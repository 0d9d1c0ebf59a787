/**
 * The first request of a session goes where another algorithm sends it, every further one to the same backend. If that
 * may not be used, the session is bound anew (HAProxy's `option redispatch`). Requests without a session always go where
 * the wrapped algorithm says, which runs with its own defaults.
 *
 * Bindings are this instance's own, as in a proxy that learns them; with a cookie that names the backend, all instances
 * would share them.
 */
import { type BuiltIn, defaultValues } from '../../core/parameters.ts';
import { MINUTE } from '../../core/time.ts';
import type { Backend, BalancingAlgorithm } from './balancer.ts';
import { previousPositions } from './parts/backend-records.ts';
import { createSessionTable } from './parts/session-table.ts';
import { wrappedIgnoresWeights } from './parts/wrapped-weights.ts';

/** `inner`: the algorithms that may choose for new sessions, by name. It includes `round-robin`, and may grow later. */
export const stickySessions = (inner: ReadonlyMap<string, BalancingAlgorithm>): BuiltIn<BalancingAlgorithm> => ({
  name: 'sticky-sessions',
  knownAs: 'sticky ip-hash client-ip source cookie session-affinity',
  summary: 'sends each session to the backend that served it before',
  source: 'NGINX Plus sticky learn, HAProxy stick-table',
  caveat:
    'Each balancer instance has its own table, like a stick table without peers. Behind two load balancers, a session therefore has two servers. A hashing balancer needs no table. A server that returns after a fault gets only new sessions.',
  complexity:
    'pick O(1) for a known session, else the cost of the algorithm that the parameter `over` names; update O(n + sessions)',
  keepsSessions: true,
  memory: ({ expiry }) => Number(expiry),
  options: {
    over: {
      get type() {
        return { oneOf: [...inner.keys()] };
      },
      doc: 'the wrapped algorithm, which chooses a backend for a new session',
      default: 'round-robin',
      source: 'nginx 1.28, HAProxy 3.2',
      swarm: ['round-robin', 'power-of-two'],
    },
    expiry: {
      type: 'duration',
      tunable: true,
      doc: 'a session that is unused for this long is forgotten, and its next request is balanced like that of a new session',
      default: 10 * MINUTE,
      source: 'NGINX Plus R33, sticky learn: timeout',
      min: 1,
      swarm: [10 * MINUTE],
    },
    sessions: {
      type: 'integer',
      doc: 'the number of sessions that a balancer instance remembers; the least recently used one is evicted',
      default: 100_000,
      source: 'a choice: about 10 MB',
      min: 1,
      max: 10_000_000,
      swarm: [100_000, 10],
    },
  },
  ignoresWeights: wrappedIgnoresWeights(inner),
  create(environment, { over, expiry, sessions }) {
    const algorithm = inner.get(over as string) as BalancingAlgorithm;
    const chooser = algorithm.create(environment, defaultValues(algorithm.options));
    const table = createSessionTable(sessions as number, expiry as number);
    let backends: readonly Backend[] = [];
    return {
      update(list) {
        table.renumber(previousPositions(list, backends));
        backends = list;
        chooser.update(list);
      },
      pick(request) {
        const { session } = request;
        if (session < 0) return chooser.pick(request);
        const now = environment.now();
        const bound = table.find(session, now);
        if (bound >= 0 && environment.available(bound)) return bound;
        const chosen = chooser.pick(request);
        if (chosen >= 0) table.bind(session, chosen, now);
        return chosen;
      },
      sent: (backend) => chooser.sent(backend),
      ended: (backend, latency, ok) => chooser.ended(backend, latency, ok),
      reported: (backend, report) => chooser.reported?.(backend, report),
      replied: chooser.replied?.bind(chooser),
      idle: chooser.idle?.bind(chooser),
    };
  },
});
