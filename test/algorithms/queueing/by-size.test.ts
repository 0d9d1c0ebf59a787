import { expect, it } from 'vitest';
import type { QueueEnvironment } from '../../../src/algorithms/queueing/discipline.ts';
import { processorSharing } from '../../../src/algorithms/queueing/processor-sharing.ts';
import { srpt } from '../../../src/algorithms/queueing/srpt.ts';
import { runText } from '../../engine/service-runtime/run-text.ts';

/** By request. Requests arrive in the order of their numbers. */
const WORK = [20, 90, 10, 20];

function srptQueue(preemptive: boolean) {
  const requests = { work: (request: number) => WORK[request], arrivedAt: (request: number) => request };
  return srpt.create({ requests, limit: 3, record() {} } as unknown as QueueEnvironment, { preemptive });
}

it('srpt drops the longest request, and serves the shortest first and equal ones in order', () => {
  const queue = srptQueue(true);
  expect([0, 1, 2, 3].map((request) => queue.push(request))).toEqual([-1, -1, -1, 1]);
  expect(WORK.map(() => queue.shift(0))).toEqual([2, 0, 3, -1]);
});

it('srpt interrupts the longest request for a shorter one, if it is preemptive', () => {
  expect(srptQueue(true).preempt?.(2, [0, 1, 3])).toBe(1);
  expect(srptQueue(true).preempt?.(3, [0, 2])).toBe(-1);
  expect(srptQueue(false).preempt).toBeUndefined();
});

it('processor sharing takes 2 s for each of two nearly simultaneous requests of 1 s', () => {
  const client = '{target: web, arrivals: {constant: 100/s}, timeout: 9s, retry: none}';
  const { latency } = runText(`duration: 25ms
warmup: 0s
topology: {nodes: 1, node: {cores: 1}}
services: {web: {kind: pool, serviceTime: 1s, concurrency: 2, queue: ${processorSharing.name}}}
clients: {users: ${client}}`);
  expect(latency['users.call']).toMatchObject({ count: 2, sum: expect.closeTo(4, 1) });
});
