/** First in, first out; one more than `limit` is refused. */
import type { BuiltIn } from '../../core/parameters.ts';
import type { QueuedRequest, QueueingDiscipline, RequestQueue, RequestRecords } from './discipline.ts';
import { NO_REQUEST, RequestList } from './parts/request-list.ts';

class Fifo extends RequestList implements RequestQueue {
  private readonly limit: number;

  constructor(requests: RequestRecords, limit: number) {
    super(requests);
    this.limit = limit;
  }

  push(request: QueuedRequest): QueuedRequest {
    if (this.length >= this.limit) return request;
    this.append(request);
    return NO_REQUEST;
  }

  shift(): QueuedRequest {
    return this.remove(this.first);
  }

  ahead(): number {
    return this.length;
  }
}

export const fifo: BuiltIn<QueueingDiscipline> = {
  name: 'fifo',
  knownAs: 'fcfs first-come-first-served',
  summary: 'serves requests in the order of their arrival, and refuses a new one when the queue is full',
  source: 'the accept queue of TCP, and most thread pools',
  memory: 0,
  options: {},
  create: ({ requests, limit }) => new Fifo(requests, limit),
};
