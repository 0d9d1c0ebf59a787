/** What an event keeps when it changes its place in the queue. `event-queue.test.ts` checks the order. */
import { expect, it } from 'vitest';
import { EventQueue } from '../../../../src/engine/kernel/queue/event-queue.ts';

const pop = (queue: EventQueue) =>
  queue.pop() && [queue.poppedTime, queue.poppedHandler, queue.poppedA, queue.poppedB, queue.poppedPayload];

it.each([[[70]], [[20]], [[20, 30]], [[70, 20, 10]], [[20, 90]]])(
  'an event at 50 that moves to %j keeps its contents',
  (times) => {
    const queue = new EventQueue();
    const handle = queue.push(50, 0, 1, 2, 3, 'payload');
    queue.disarm(handle);
    expect([queue.disarm(handle), queue.isPending(handle), queue.timeOf(handle)]).toEqual([true, false, Infinity]);
    for (const time of times) {
      queue.rearm(handle, time);
      expect([queue.isPending(handle), queue.timeOf(handle)]).toEqual([true, time]);
    }
    expect(pop(queue)).toEqual([times.at(-1), 1, 2, 3, 'payload']);
    queue.post(0, 0, 4, 5, 6);
    expect(pop(queue)).toEqual([0, 4, 5, 6, undefined]);
    expect([queue.isPending(handle), queue.pop()]).toEqual([false, false]);
  },
);

it('the front event yields to one with a smaller priority that moves to its instant', () => {
  const queue = new EventQueue();
  const handle = queue.push(50, 0, 1, 2, 3, undefined);
  queue.post(20, 1, 4, 5, 6);
  const order = queue.peekOrder();
  queue.rearm(handle, 20);
  expect(pop(queue)).toEqual([20, 1, 2, 3, undefined]);
  expect([queue.peekTime(), queue.peekOrder()]).toEqual([20, order]);
  expect(pop(queue)).toEqual([20, 4, 5, 6, undefined]);
});
