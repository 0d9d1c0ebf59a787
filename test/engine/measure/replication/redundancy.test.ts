import { expect, it } from 'vitest';
import type { NodeObservation } from '../../../../src/engine/kernel/observation.ts';
import { createTrace } from '../../../../src/engine/kernel/trace.ts';
import { watchRedundancy } from '../../../../src/engine/measure/replication/redundancy.ts';
import { changeNode } from '../script.ts';

const MINUTE = 60e6;

/** Seconds of ten minutes in which one copy at most was there. */
function singleCopySeconds(
  copies: number,
  changes: readonly (Omit<NodeObservation, 'kind'> & { service?: string })[],
): number | undefined {
  const trace = createTrace();
  const voters = [0, 1, 2];
  const finish = watchRedundancy(trace, { name: 'store', voters, copies, period: { start: 0, end: 10 * MINUTE } });
  for (const { service = 'store', time, node, change } of changes) changeNode(trace, service, time, node, change);
  return finish().singleCopySeconds;
}

it('has nothing to fall back on where there is but one copy, though nothing ever happens', () => {
  expect(singleCopySeconds(1, [])).toBe(600);
  expect(singleCopySeconds(2, [])).toBe(0);
});

it('loses a copy with its machine or its process, and not with another service on the machine', () => {
  const halts = (service: string) => ({ time: MINUTE, node: 0, change: 'halt', service }) as const;
  expect(singleCopySeconds(2, [{ time: MINUTE, node: 0, change: 'crash' }])).toBe(540);
  expect(singleCopySeconds(2, [halts('store')])).toBe(540);
  expect(singleCopySeconds(2, [halts('queue')])).toBe(0);
});
