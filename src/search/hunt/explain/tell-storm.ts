/** What a storm consists of: the kinds of messages that were sent after the recording was full. */

import { listed } from '../../../core/list-text.ts';
import { SECOND } from '../../../core/time.ts';
import { MESSAGE_STORM } from '../../../simulation/event-limit.ts';
import type { RecordedRun } from './recorded-run.ts';
import type { TraceLine } from './trace-line.ts';

const KINDS_TOLD = 3;

export function tellStorm({ unrecorded = new Map(), violation, observations }: RecordedRun): TraceLine[] {
  const counts = [...unrecorded].sort(([, a], [, b]) => b - a);
  const total = counts.reduce((sum, [, count]) => sum + count, 0);
  if (total === 0 && violation.property !== MESSAGE_STORM) return [];
  const kinds = listed(counts.slice(0, KINDS_TOLD).map(([kind, count]) => `${count} are ${kind}`));
  const text =
    total === 0
      ? 'few of the events are messages, so timers or disk operations make the storm'
      : `${total} more messages follow, of which ${kinds}`;
  const last = observations.findLast(({ kind }) => kind === 'message');
  const time = total > 0 && last !== undefined ? last.time : Math.round(violation.atSeconds * SECOND);
  return [{ time, node: undefined, subject: 'message', text, routine: false }];
}
