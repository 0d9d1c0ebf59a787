/**
 * The highest priority first, first in, first out among equals, without preemption. For one more than `limit` the lowest has
 * to go, the latest of equals, which may be the one that arrives. O(number of different priorities).
 */
import type { BuiltIn } from '../../core/parameters.ts';
import type { QueuedRequest, QueueEnvironment, QueueingDiscipline, RequestQueue } from './discipline.ts';
import { NO_REQUEST, RequestList } from './parts/request-list.ts';

interface PriorityLevel {
  readonly priority: number;
  readonly list: RequestList;
}

function createPriorityQueue({ requests, limit }: QueueEnvironment): RequestQueue {
  /** Every priority ever seen, the highest first. */
  const levels: PriorityLevel[] = [];
  let length = 0;

  function levelOf(priority: number): RequestList {
    let at = 0;
    while (at < levels.length && levels[at].priority > priority) at++;
    if (levels[at]?.priority === priority) return levels[at].list;
    const list = new RequestList(requests);
    levels.splice(at, 0, { priority, list });
    return list;
  }

  function remove(request: QueuedRequest): QueuedRequest {
    length--;
    return levelOf(requests.priority(request)).remove(request);
  }

  /** The last request of the lowest priority. The queue must not be empty. */
  function lowest(): QueuedRequest {
    let at = levels.length - 1;
    while (levels[at].list.length === 0) at--;
    return levels[at].list.last;
  }

  return {
    get length() {
      return length;
    },
    push(request) {
      levelOf(requests.priority(request)).append(request);
      length++;
      return length <= limit ? NO_REQUEST : remove(lowest());
    },
    shift() {
      for (const { list } of levels) if (list.length > 0) return remove(list.first);
      return NO_REQUEST;
    },
    remove,
    ahead(priority) {
      let before = 0;
      for (const level of levels) if (level.priority >= priority) before += level.list.length;
      return before;
    },
  };
}

export const priority: BuiltIn<QueueingDiscipline> = {
  name: 'priority',
  summary: 'serves the highest priority first without preemption, and drops the lowest when the queue is full',
  source: 'A. Cobham, "Priority assignment in waiting line problems", 1954',
  byPriority: true,
  memory: 0,
  options: {},
  create: createPriorityQueue,
};
