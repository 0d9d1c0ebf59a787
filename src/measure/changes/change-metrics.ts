/** The metrics of planned changes by name (`changes.<change>.<metric>`), over runs. */

import { groupByName, meanOverRuns } from '../aggregate-runs.ts';
import { type MetricMeaning, means } from '../metric-meaning.ts';
import type { ChangeSummary, RunChange, RunResult } from '../result.ts';
import type { OccurrenceCounts } from './change-result.ts';

export const CHANGE_METRICS = {
  /** Up to the end of the run where it was not over. */
  time: means('seconds', 'lower'),
  /** Runs in which it was not done, of all: not over, rolled back, given up, or replaced by another. */
  undone: means('share', 'lower'),
  lostRequests: means('count', 'lower'),
  downtime: means('seconds', 'lower'),
  machineHours: means('number', 'lower'),
  /** These are measured for a change that recurs or is bad by chance; see `OccurrenceCounts`. */
  count: means('count', 'neither'),
  bad: means('count', 'neither'),
  rolledBack: means('count', 'neither'),
  reverted: means('count', 'lower'),
  skipped: means('count', 'lower'),
} as const satisfies Readonly<Record<string, MetricMeaning>>;

const mapCounts = <T>(of: (name: keyof OccurrenceCounts) => T): OccurrenceCounts<T> => ({
  count: of('count'),
  bad: of('bad'),
  rolledBack: of('rolledBack'),
  reverted: of('reverted'),
  skipped: of('skipped'),
});

export const changeMetrics = (change: ChangeSummary): Record<keyof typeof CHANGE_METRICS, number | undefined> => ({
  time: change.seconds.mean,
  undone: change.undone,
  lostRequests: change.lostRequests.mean,
  downtime: change.downSeconds?.mean,
  machineHours: change.machineHours.mean,
  ...mapCounts((name) => change.occurrences?.[name].mean),
});

/** Undefined where nothing was changed. */
export function summarizeChanges(runs: readonly RunResult[]): Readonly<Record<string, ChangeSummary>> | undefined {
  const groups = [...groupByName(runs.map(({ changes }) => changes))];
  if (groups.length === 0) return undefined;
  return Object.fromEntries(groups.map(([name, of]) => [name, summarizeChange(of)]));
}

function summarizeChange(runs: readonly RunChange[]): ChangeSummary {
  const outcomes: Partial<Record<RunChange['outcome'], number>> = {};
  for (const { outcome } of runs) outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
  const waitsFor = runs.find((run) => run.outcome === 'not over' && run.waitsFor !== undefined)?.waitsFor;
  const down = runs.flatMap(({ downSeconds }) => downSeconds ?? []);
  const counts = runs.flatMap(({ occurrences }) => occurrences ?? []);
  return {
    what: runs[0].what,
    outcomes,
    undone: 1 - (outcomes.done ?? 0) / runs.length,
    ...(waitsFor === undefined ? {} : { waitsFor }),
    seconds: meanOverRuns(runs.map(({ seconds }) => seconds)),
    requests: meanOverRuns(runs.map(({ requests }) => requests)),
    lostRequests: meanOverRuns(runs.map(({ lostRequests }) => lostRequests)),
    ...(down.length === 0 ? {} : { downSeconds: meanOverRuns(down) }),
    machineHours: meanOverRuns(runs.map(({ machineHours }) => machineHours)),
    ...(counts.length === 0 ? {} : { occurrences: mapCounts((name) => meanOverRuns(counts.map((run) => run[name]))) }),
  };
}
