/** `compare.tipping`: finds when the trigger begins, and checks that the run is long enough to see a recovery. */

import type { Micros } from '../../core/time.ts';
import { formatDuration } from '../../core/units/format-quantity.ts';
import type { TippingSpec } from '../compare-spec.ts';
import { duration } from '../decode/quantity.ts';
import type { AxisDraft } from '../format/compare-shape.ts';
import { say } from '../problems/phrases.ts';
import type { Reporter } from '../problems/reporter.ts';
import type { Scenario } from '../scenario.ts';
import { entryOf, type TreeNode } from '../yaml/tree.ts';

/** The longest trigger must leave this share of the run for the recovery. */
const RECOVERY_SHARE = 0.25;

const messages = {
  noTrigger: (path: string) =>
    say('conflict', `${path} is not the length of a fault or an outage that begins at a set time`, {
      expected: 'a path such as faults.0.for, to an entry such as {slow-cpu: each node, factor: 3, at: 10s, for: 5s}',
    }),
  notAscending: () => say('out-of-range', 'the lengths of the trigger must ascend', { expected: 'such as 1s..16s:16' }),
  tooShort: (end: Micros) =>
    say(
      'out-of-range',
      `the longest trigger ends at ${formatDuration(end)}, which leaves too little of the run to see a recovery`,
      {
        expected: `a duration of at least ${formatDuration(Math.ceil(end / (1 - RECOVERY_SHARE)))}, or shorter triggers`,
      },
    ),
  noRequests: () =>
    say('missing-key', 'a recovery is measured by requests, and no client makes any', {
      expected: 'at least one client',
    }),
};

export const segmentsOfPath = (path: string): string[] => path.replace(/\[(\d+)\]/g, '.$1').split('.');

const nodeAt = (tree: TreeNode, segments: readonly string[]): TreeNode | undefined =>
  segments.reduce((node: TreeNode | undefined, segment) => {
    if (node?.type === 'list') return node.items[Number(segment)];
    return node?.type === 'map' ? entryOf(node, segment)?.value : undefined;
  }, tree);

/** Undefined after it has reported a problem. */
export function compileTrigger(
  { path, key, values }: AxisDraft,
  tree: TreeNode,
  scenario: Scenario | undefined,
  reporter: Reporter,
): Pick<TippingSpec, 'start' | 'lengths'> | undefined {
  const segments = segmentsOfPath(path);
  const at = segments.at(-1) === 'for' ? nodeAt(tree, segments.with(-1, 'at')) : undefined;
  if (at?.type !== 'scalar') return reporter.report(key, messages.noTrigger(path));
  const start = duration.decode(at, reporter);
  const lengths = values.flatMap(({ node }) => duration.decode(node, reporter) ?? []);
  if (start === undefined || lengths.length === 0 || lengths.length < values.length) return undefined;
  if (lengths.some((length, i) => i > 0 && length <= lengths[i - 1])) reporter.report(key, messages.notAscending());
  const end = start + Math.max(...lengths);
  if (scenario !== undefined && end > (1 - RECOVERY_SHARE) * scenario.duration)
    reporter.report(key, messages.tooShort(end));
  if (scenario?.clients.length === 0) reporter.report(key, messages.noRequests());
  return { start, lengths };
}
