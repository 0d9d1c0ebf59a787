/** What groups of members that watch over each other came to: undefined where there are none. */
import type { Result } from '../../measure/result.ts';
import { formatCount, quantileTexts, timeText } from '../format.ts';
import { type Html, html, numbers, renderTable } from './html.ts';

export function detectionTable(result: Result): Html | undefined {
  const groups = Object.entries(result.summary.detection ?? {});
  if (groups.length === 0) return undefined;
  const times = groups.flatMap(([name, { firstSuspicion, everybodyKnows }]) =>
    firstSuspicion.count === 0 && everybodyKnows.count === 0
      ? []
      : [
          { what: `${name}: crash to the first suspicion`, of: firstSuspicion },
          { what: `${name}: crash to detection by all members`, of: everybodyKnows },
        ],
  );
  return html`<p>Means over runs. A false alarm is a member that holds another for failed which is well; it counts once for each who believes it. Messages and bytes are those that a member sends in a second.</p>${renderTable(
    [
      { title: 'group' },
      ...numbers(
        'false alarms',
        'of healthy members',
        'their duration in seconds',
        'flaps',
        'crashes missed',
        'messages',
        'bytes',
      ),
    ],
    groups.map(([name, detection]) => [
      name,
      ...[
        detection.falsePositives,
        detection.falsePositivesByHealthy,
        detection.wrongedSeconds,
        detection.flaps,
        detection.undetected,
        detection.messages,
        detection.bytes,
      ].map(({ mean }) => formatCount(Math.round(mean * 10) / 10)),
    ]),
  )}${
    times.length > 0 &&
    renderTable(
      [{ title: 'time' }, ...numbers('count', 'mean', 'p50', 'p90', 'p99', 'p99.9', 'longest')],
      times.map(({ what, of }) => [what, formatCount(of.count), timeText(of, 'mean'), ...quantileTexts(of)]),
    )
  }`;
}
