/**
 * Shortest remaining processing time: the server works on the requests that need the least CPU time, and knows that time exactly. With
 * several slots, a new request interrupts the one with the most work left (SRPT-k). Equal requests are served in the order of their
 * arrival, and a full queue drops its longest request.
 *
 * Source: L. Schrage, L. Miller, "The queue M/G/1 with the shortest remaining processing time discipline", Operations Research 14 (1966).
 */

import { firstIndex } from '../../core/first-index.ts';
import type { BuiltIn } from '../../core/parameters.ts';
import type { QueuedRequest, QueueEnvironment, QueueingDiscipline, RequestQueue } from './discipline.ts';
import { NO_REQUEST } from './parts/request-list.ts';

function createSrpt({ requests, limit, record }: QueueEnvironment, isPreemptive: boolean): RequestQueue {
  /** The next one is last. */
  const waiting: QueuedRequest[] = [];
  const precedes = (a: QueuedRequest, b: QueuedRequest): boolean =>
    (requests.work(a) - requests.work(b) || requests.arrivedAt(a) - requests.arrivedAt(b)) < 0;

  function preempt(arrived: QueuedRequest, computing: readonly QueuedRequest[]): QueuedRequest {
    const longest = computing.reduce((last, each) => (precedes(last, each) ? each : last), arrived);
    if (longest === arrived) return NO_REQUEST;
    record('preemptions', 1);
    return longest;
  }

  return {
    get length() {
      return waiting.length;
    },
    push(request) {
      const place = firstIndex(waiting, (other) => !precedes(request, other));
      waiting.splice(place, 0, request);
      return waiting.length > limit ? (waiting.shift() as QueuedRequest) : NO_REQUEST;
    },
    shift: () => waiting.pop() ?? NO_REQUEST,
    remove: (request) => waiting.splice(waiting.lastIndexOf(request), 1),
    ahead: () => waiting.length,
    preempt: isPreemptive ? preempt : undefined,
  };
}

export const srpt: BuiltIn<QueueingDiscipline> = {
  name: 'srpt',
  knownAs: 'sjf shortest-job-first',
  summary: 'serves the request with the shortest remaining CPU time, and interrupts a longer one for it',
  source: 'L. Schrage, L. Miller, Operations Research 14, 1966',
  bySize: true,
  memory: 0,
  options: {
    preemptive: {
      type: 'boolean',
      doc: 'with false, no request is interrupted, which is shortest job first',
      default: true,
      source: 'the definition of SRPT',
      swarm: [true, false],
    },
  },
  metrics: { preemptions: { title: 'preemptions', measures: 'sum', unit: 'count' } },
  create: (environment, { preemptive }) => createSrpt(environment, preemptive === true),
};
