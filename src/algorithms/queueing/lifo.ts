/**
 * Last in, first out: under overload the newest requests, whose callers still wait, are served, and the oldest one has to
 * go for one more than `limit` (B. Maurer, "Fail at scale", ACM Queue 13, 2015: adaptive LIFO, here without the adapting).
 */
import type { BuiltIn } from '../../core/parameters.ts';
import type { QueueEnvironment, QueueingDiscipline, RequestQueue } from './discipline.ts';
import { NO_REQUEST, RequestList } from './parts/request-list.ts';

function createLifo({ requests, limit }: QueueEnvironment): RequestQueue {
  const list = new RequestList(requests);
  return {
    get length() {
      return list.length;
    },
    push(request) {
      if (limit <= 0) return request;
      const oldest = list.length >= limit ? list.remove(list.first) : NO_REQUEST;
      list.append(request);
      return oldest;
    },
    shift: () => list.remove(list.last),
    remove: (request) => list.remove(request),
    ahead: () => 0,
  };
}

export const lifo: BuiltIn<QueueingDiscipline> = {
  name: 'lifo',
  knownAs: 'stack lcfs',
  summary: 'serves the newest request first, and drops the oldest when the queue is full',
  source: 'B. Maurer, "Fail at scale", ACM Queue 13, 2015',
  memory: 0,
  options: {},
  create: createLifo,
};
