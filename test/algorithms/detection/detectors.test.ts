/** When the first member marks a member as failed that has crashed. */
import { expect, it } from 'vitest';
import { toSeconds } from '../../../src/core/time.ts';
import { runText } from '../../engine/service-runtime/run-text.ts';

it.each([
  // The timeout of 10 s began with the last heartbeat, up to 2 s before the crash.
  ['fixed-timeout', 8, 10.1],
  // Akka: heartbeats of 1 s, a pause of 3 s, and φ = 8 at five to six times the least deviation of 0.1 s.
  ['phi-accrual', 3.5, 5.7],
  // A probe begins within 1 s and fails after 1 s. The suspicion lasts four or five periods.
  ['swim', 5, 7.1],
  ['lifeguard', 5, 7.1],
])('%s finds the crash of its only peer after %d to %d s', (detector, least, most) => {
  const seconds: number[] = [];
  const text = `duration: 45s
topology: {nodes: 2}
services: {members: {kind: membership, detector: ${detector}}}
faults: [{crash: n1, at: 30s}]`;
  runText(text, 1, {
    watch: (trace) =>
      trace.subscribe('suspicion', ({ change, time }) => change === 'failed' && seconds.push(toSeconds(time) - 30)),
  });
  expect(seconds).toHaveLength(1);
  expect(seconds[0]).toBeGreaterThanOrEqual(least);
  expect(seconds[0]).toBeLessThanOrEqual(most);
});
