/**
 * A doubly linked list of requests, through their own records. Every operation is O(1) and allocates nothing. The first
 * request's `previous` is meaningless: setting it would load a request that is not needed yet.
 */
import type { QueuedRequest, RequestRecords } from '../discipline.ts';

export const NO_REQUEST: QueuedRequest = -1;

export class RequestList {
  private readonly requests: RequestRecords;
  length = 0;
  first = NO_REQUEST;
  last = NO_REQUEST;

  constructor(requests: RequestRecords) {
    this.requests = requests;
  }

  append(request: QueuedRequest): void {
    const { last, requests } = this;
    requests.setPrevious(request, last);
    requests.setNext(request, NO_REQUEST);
    if (last === NO_REQUEST) this.first = request;
    else requests.setNext(last, request);
    this.last = request;
    this.length++;
  }

  /** `request` must be in this list, or `NO_REQUEST`. Returns it. */
  remove(request: QueuedRequest): QueuedRequest {
    if (request === NO_REQUEST) return request;
    const { requests } = this;
    const next = requests.next(request);
    this.length--;
    if (request === this.first) {
      this.first = next;
      if (next === NO_REQUEST) this.last = NO_REQUEST;
    } else {
      const previous = requests.previous(request);
      requests.setNext(previous, next);
      if (next === NO_REQUEST) this.last = previous;
      else requests.setPrevious(next, previous);
    }
    return request;
  }
}
