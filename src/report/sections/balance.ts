/** How evenly each service spreads its load. */

import { findingsOf } from '../findings/findings.ts';
import { loadClause } from '../findings/load-messages.ts';
import { holdNumbers } from '../format.ts';
import { type ReportSection, tableOf } from '../table.ts';

export const balanceSection: ReportSection = {
  heading: 'Load',
  topic: 'Load',
  blocks(result, medium) {
    /** A leader has more than the mean by design, a single server is the mean, and idle servers all have room. */
    const ratio = (verdict: string, value: number): string =>
      verdict === 'leader' || verdict === 'single' || verdict === 'idle' ? '' : value.toFixed(2);
    return [
      tableOf(medium, findingsOf(result).load, [
        [null, 'service', ({ service }) => service],
        [null, '', (finding) => holdNumbers(loadClause(finding, result)), 'text'],
        [null, 'busiest ÷ mean', ({ verdict, imbalance }) => ratio(verdict, imbalance)],
        [null, 'in the worst twentieth', ({ verdict, worstImbalance }) => ratio(verdict, worstImbalance)],
      ]),
    ];
  },
};
