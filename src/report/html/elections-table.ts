/** What groups of workers came to: undefined where there are none. */
import type { Result } from '../../measure/result.ts';
import { formatCount, formatSeconds, quantileTexts } from '../format.ts';
import { type Html, html, numbers, renderTable } from './html.ts';

export function electionsTable(result: Result): Html | undefined {
  const groups = Object.entries(result.summary.elections ?? {});
  if (groups.length === 0) return undefined;
  const crashed = groups.filter(([, { takeover }]) => takeover.count > 0);
  return html`<p>Means over runs. A write is stale if it took effect after one of a later leader, which it overwrote.</p>${renderTable(
    [
      { title: 'group' },
      ...numbers('elections', 'without a leader', 'two leaders', 'writes', 'rejected by fencing', 'stale writes'),
    ],
    groups.map(([name, election]) => [
      name,
      formatCount(election.elections.mean),
      ...[election.leaderless, election.twoLeaders].map(({ mean }) => formatSeconds(mean)),
      ...[election.writes, election.refusedWrites, election.staleWrites].map(({ mean }) => formatCount(mean)),
    ]),
  )}${
    crashed.length > 0 &&
    renderTable(
      [{ title: 'crash to next leader' }, ...numbers('count', 'mean', 'p50', 'p90', 'p99', 'p99.9', 'longest')],
      crashed.map(([name, { takeover }]) => [
        name,
        formatCount(takeover.count),
        formatSeconds(takeover.mean),
        ...quantileTexts(takeover),
      ]),
    )
  }`;
}
