import { expect, it } from 'vitest';
import { Fingerprint, hashText } from '../../../src/engine/kernel/fingerprint.ts';
import { Kernel, PRIORITY } from '../../../src/engine/kernel/kernel.ts';

/** A kernel at simulated time 100 and machine time 20. */
function afterSkips() {
  const kernel = new Kernel(-50);
  const times: number[] = [];
  const note = kernel.register(() => times.push(kernel.now));
  kernel.run(-30);
  kernel.fastForward(40);
  kernel.skip(60);
  kernel.fastForward(30);
  return { kernel, times, note };
}

it('converts between the clocks in every way to add an event', () => {
  const { kernel, times, note } = afterSkips();
  expect([kernel.skipped, kernel.fastForwarded, kernel.machineNow]).toEqual([130, 70, 20]);
  const timer = kernel.after(50, note);
  kernel.disarm(timer);
  kernel.rearm(timer, 8.6);
  expect([kernel.timeLeft(timer), kernel.nextEvent]).toEqual([9, 109]);
  kernel.postScheduled(101.6, PRIORITY.workload, note);
  expect(kernel.nextEvent).toBe(102);
  kernel.post(2.6, note, 0, 0);
  kernel.post(-4, note, 0, 0);
  kernel.postAt(25, note, 0, 0);
  kernel.at(106.6, PRIORITY.fault, note);
  expect([kernel.pending, kernel.run(200)]).toEqual([6, 6]);
  expect(times).toEqual([100, 102, 103, 105, 107, 109]);
});

it('never goes back in time', () => {
  const { kernel, times, note } = afterSkips();
  kernel.at(7, PRIORITY.fault, note);
  kernel.postScheduled(7, PRIORITY.workload, note);
  kernel.rearm(kernel.after(5, note), -3);
  kernel.run(110);
  expect([kernel.run(50), kernel.now, times]).toEqual([0, 110, [100, 100, 100]]);
  expect(() => kernel.skip(-1)).toThrow(RangeError);
});

it('plans only the events that are not routine', () => {
  const { kernel, note } = afterSkips();
  kernel.at(
    110,
    PRIORITY.workload,
    kernel.register(() => {}, { name: 'tick', routine: true }),
  );
  const [first, second] = [120, 130, 140].map((time) => kernel.at(time, PRIORITY.fault, note));
  expect([kernel.nextScheduled, kernel.nextPlanned]).toEqual([110, 120]);
  kernel.makeRoutine(first);
  expect(kernel.nextPlanned).toBe(130);
  kernel.cancelScheduled(second);
  expect([kernel.nextPlanned, kernel.run(140), kernel.nextPlanned]).toEqual([140, 3, Infinity]);
});

it('has a fingerprint of 16 digits that depends on both halves of a time or a number', () => {
  const prints = Array.from({ length: 20 }, (_, i) => {
    const [event, low, high] = [new Fingerprint(), new Fingerprint(), new Fingerprint()];
    event.mixEvent(i * 2 ** 32, 1, 2, 3);
    low.mixNumber(1 + i * Number.EPSILON);
    high.mixNumber(2 + i);
    return [event, low, high].map(String);
  }).flat();
  expect(new Set(prints).size).toBe(60);
  expect(prints.join('')).toMatch(/^[0-9a-f]{960}$/);
  // A test vector of FNV-1a.
  expect(hashText('foobar') >>> 0).toBe(0xbf9cf968);
});
