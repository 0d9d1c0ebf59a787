/**
 * A queueing discipline: earliest deadline first, without preemption. A full queue drops the request with the latest deadline.
 * A pool chooses it with `queue: earliest-deadline`.
 */
import type { Plugin } from 'fivenines';
import type { QueuedRequest, QueueingDiscipline } from 'fivenines/algorithms';

const NONE = -1;

export const earliestDeadline: QueueingDiscipline = {
  name: 'earliest-deadline',
  summary: 'serves the request whose caller will time out first',
  source: 'J. Jackson, "Scheduling a production line to minimize maximum tardiness", 1955',
  memory: 0,
  options: {},
  metrics: { overtakes: { title: 'overtakes', measures: 'sum', unit: 'count' } },
  create({ requests, limit, now, record }) {
    /** The most urgent first. */
    const waiting: QueuedRequest[] = [];
    const timeLeft = (request: QueuedRequest): number => requests.timeLeft(request, now());
    return {
      get length() {
        return waiting.length;
      },
      push(request) {
        const place = waiting.findLastIndex((other) => timeLeft(other) <= timeLeft(request)) + 1;
        record('overtakes', waiting.length - place);
        waiting.splice(place, 0, request);
        return waiting.length > limit ? (waiting.pop() ?? NONE) : NONE;
      },
      shift: () => waiting.shift() ?? NONE,
      remove: (request) => waiting.splice(waiting.indexOf(request), 1),
      ahead: () => waiting.length,
    };
  },
};

export default (({ registerQueueing }) => registerQueueing(earliestDeadline)) satisfies Plugin;
