import { expect, it } from 'vitest';
import { EventQueue } from '../../../../src/engine/kernel/queue/event-queue.ts';
import { PlannedEvents } from '../../../../src/engine/kernel/queue/planned-events.ts';

it('knows the earliest event that is neither delivered, cancelled nor removed', () => {
  const queue = new EventQueue();
  const planned = new PlannedEvents(queue);
  const handles: number[] = [];
  for (let time = 100; time > 0; time--) {
    handles[time] = queue.push(time, 0, 0, 0, 0, undefined);
    planned.add(handles[time], time);
    expect(planned.next).toBe(time);
  }
  queue.pop();
  expect(planned.next).toBe(2);
  queue.cancel(handles[2]);
  expect(planned.next).toBe(3);
  planned.remove(handles[3]);
  expect(planned.next).toBe(4);
  while (queue.pop());
  expect(planned.next).toBe(Infinity);
});
