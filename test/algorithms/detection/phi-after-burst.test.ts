import { expect, it } from 'vitest';
import { phiAccrual } from '../../../src/algorithms/detection/phi-accrual/phi-accrual.ts';
import { defaultValues } from '../../../src/core/parameters.ts';
import { SECOND } from '../../../src/core/time.ts';

it('the exponential estimate recovers after a burst of heartbeats has filled its window', () => {
  let [now, timeout] = [0, 0];
  const detector = phiAccrual.create(
    {
      self: 0,
      peers: [1],
      now: () => now,
      random: () => 0,
      send() {},
      cancelTimer() {},
      judge() {},
      setTimer(timer, delay) {
        if (timer === 1) timeout = delay;
      },
    },
    defaultValues(phiAccrual.options, { estimate: 'exponential', window: 4 }),
  );
  const heartbeatAfter = (interval: number): void => {
    now += interval;
    if (timeout < interval) detector.timeout(1);
    detector.receive(1, { kind: 'detector/heartbeat' });
  };
  detector.start();
  for (let i = 0; i < 5; i++) heartbeatAfter(1);
  expect(timeout).toBeLessThan(SECOND);
  for (let i = 0; i < 3; i++) heartbeatAfter(SECOND);
  expect(timeout).toBeGreaterThan(SECOND);
});
