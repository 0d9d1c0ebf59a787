/** Conformance tests for queueing disciplines. The built-in ones pass the same tests. */
import * as fc from 'fast-check';
import { createCheckedQueue } from '../../algorithms/queueing/checked-queue.ts';
import type { QueuedRequest, QueueingDiscipline, RequestRecords } from '../../algorithms/queueing/discipline.ts';
import { NO_REQUEST } from '../../algorithms/queueing/parts/request-list.ts';
import { MILLISECOND, type Micros, SECOND } from '../../core/time.ts';
import { type Drive, pauses, policyTests, stepsOf } from './fake-policy-site.ts';
import { type ConformanceOptions, demand, runConformanceTests } from './run-conformance-tests.ts';

interface Step {
  readonly op: 'arrive' | 'complete' | 'cancel';
  readonly after: Micros;
  readonly priority: number;
  readonly work: Micros;
}

interface Case {
  readonly limit: number;
  readonly slots: number;
  readonly steps: readonly Step[];
}

const cases: fc.Arbitrary<Case> = fc.record({
  limit: fc.constantFrom(0, 1, 5, 1000),
  slots: fc.integer({ min: 1, max: 3 }),
  steps: stepsOf(
    fc.record({
      op: fc.constantFrom('arrive', 'arrive', 'arrive', 'complete', 'cancel'),
      after: pauses,
      priority: fc.integer({ min: -1, max: 2 }),
      work: fc.nat(5).map((count) => count * MILLISECOND),
    }),
  ),
});

interface FakeRequest extends Pick<Step, 'priority' | 'work'> {
  readonly arrivedAt: Micros;
  next: QueuedRequest;
  previous: QueuedRequest;
}

const recordsOf = (all: readonly FakeRequest[]): RequestRecords => ({
  arrivedAt: (request) => all[request].arrivedAt,
  priority: (request) => all[request].priority,
  work: (request) => all[request].work,
  timeLeft: (request, now) => all[request].arrivedAt + SECOND - now,
  key: (request) => all[request].work,
  session: (request) => all[request].priority,
  next: (request) => all[request].next,
  previous: (request) => all[request].previous,
  setNext(request, next) {
    all[request].next = next;
  },
  setPrevious(request, previous) {
    all[request].previous = previous;
  },
});

/** Acts as a server, which reuses the numbers of requests. At the end it serves all that wait. */
const driverOf =
  (discipline: QueueingDiscipline): Drive<Case> =>
  (site, options, { limit, slots, steps }) => {
    const all: FakeRequest[] = [];
    const waiting = new Set<QueuedRequest>();
    const computing: QueuedRequest[] = [];
    const decisions: QueuedRequest[] = [];
    const out = (request: QueuedRequest): QueuedRequest => {
      waiting.delete(request);
      decisions.push(request);
      return request;
    };
    const settings = { limit, target: 5 * MILLISECOND, interval: 100 * MILLISECOND, drop: out };
    const queue = createCheckedQueue(
      discipline,
      { ...site.environment, ...settings, requests: recordsOf(all) },
      options,
    );

    function arrive({ priority, work }: Step, now: Micros): void {
      let request = 0;
      while (waiting.has(request) || computing.includes(request)) request++;
      all[request] = { priority, work, arrivedAt: now, next: request, previous: request };
      const ahead = queue.ahead(priority);
      demand(ahead >= 0 && ahead <= queue.length, `it counts ${ahead} requests ahead in a queue of ${queue.length}`);
      if (computing.length < slots) {
        computing.push(request);
        return;
      }
      const interrupted = queue.preempt?.(request, [...computing]) ?? NO_REQUEST;
      if (interrupted !== NO_REQUEST) computing[computing.indexOf(interrupted)] = request;
      const pushed = interrupted === NO_REQUEST ? request : interrupted;
      waiting.add(pushed);
      out(queue.push(pushed));
    }

    function complete(now: Micros): void {
      computing.shift();
      const next = out(queue.shift(now));
      if (next !== NO_REQUEST) computing.push(next);
    }

    for (const step of steps) {
      const now = site.wait(step.after);
      if (step.op === 'arrive') arrive(step, now);
      else if (step.op === 'complete') complete(now);
      else if (waiting.size > 0) queue.remove(out([...waiting][(step.work / MILLISECOND) % waiting.size]));
    }
    while (waiting.size > 0) complete(site.wait(MILLISECOND));
    return decisions;
  };

/** Throws an Error that names the failed test and its smallest case. */
export function checkQueueingDiscipline(discipline: QueueingDiscipline, settings: ConformanceOptions = {}): void {
  runConformanceTests(discipline.name, policyTests(discipline, settings, cases, driverOf(discipline)), settings);
}
