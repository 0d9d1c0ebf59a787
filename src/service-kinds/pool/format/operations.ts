/** The key `operations` of a pool: an operator sets its number of servers at given times. */

import { warnIfOutside } from '../../../scenario/compile/run-period.ts';
import type { ServiceContext } from '../../../scenario/compile/service-context.ts';
import { listOf } from '../../../scenario/decode/collections.ts';
import { duration, quantity } from '../../../scenario/decode/quantity.ts';
import { record, required } from '../../../scenario/decode/record.ts';
import { type Decoded, located } from '../../../scenario/decode/shape.ts';
import type { PoolSpec } from '../pool.ts';
import { poolMessages } from './messages.ts';

export const operationsShape = listOf(
  'a list of operations such as {at: 2min, scale: 2}',
  record('an operation such as {at: 2min, scale: 2}', {
    at: required(located(duration), 'the time, counted from the end of the warm-up'),
    scale: required(
      located(quantity('integer', { min: 0, max: 1e6 })),
      'the number of servers from then on, as with `kubectl scale` or a manifest that has `replicas`. Surplus servers drain. Without an autoscaler, new servers start at once. An autoscaler provisions them as usual and continues from this number; if that is outside its bounds, its next decision is the nearer bound',
    ),
  }),
);

/** `nodes`: how many the pool has. */
export function compileOperations(
  written: Decoded<typeof operationsShape> | undefined,
  nodes: number,
  { runPeriod, reporter }: ServiceContext,
): Pick<PoolSpec, 'operations'> {
  if (written === undefined || written.length === 0) return {};
  for (const { at, scale } of written) {
    warnIfOutside(at.value, at.node, runPeriod, reporter);
    if (nodes > 0 && scale.value > nodes) reporter.report(scale.node, poolMessages.scaleAboveNodes(scale.value, nodes));
  }
  const operations = written.map(({ at, scale }) => ({ at: at.value, scale: scale.value }));
  return { operations: operations.sort((a, b) => a.at - b.at) };
}
