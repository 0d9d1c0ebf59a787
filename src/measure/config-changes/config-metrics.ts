/** The metrics `configChanges.<name>.*`: how often a configuration was changed, and what became of the bad changes. */
import type { DeclaredMetric, MetricFamily } from '../metric-family.ts';
import { means } from '../metric-meaning.ts';

export interface RunRollback {
  readonly by: 'analysis' | 'operator';
  /** From the start of the change until no node has it. */
  readonly seconds: number;
  /** The share of the nodes that had it, in 0..1. */
  readonly reach: number;
}

export interface RunConfigChanges {
  readonly begun: number;
  readonly skipped: number;
  readonly bad: number;
  /** For each change that was not rolled back before: the seconds until all nodes had it. */
  readonly rollouts: readonly number[];
  readonly rollbacks: readonly RunRollback[];
}

const METRICS = {
  begun: { ...means('count', 'neither'), title: 'changes begun' },
  skipped: { ...means('count', 'lower'), title: 'changes skipped' },
  bad: { ...means('count', 'lower'), title: 'bad changes' },
  caught: { ...means('count', 'higher'), title: 'rolled back by analysis' },
  reverted: { ...means('count', 'lower'), title: 'rolled back by operator' },
  rolloutTime: { ...means('seconds', 'lower'), title: 'time to all nodes' },
  timeToRollBack: { ...means('seconds', 'lower'), title: 'time until rolled back' },
  reach: { ...means('share', 'lower'), title: 'nodes that got a bad one' },
} as const satisfies Readonly<Record<string, DeclaredMetric>>;

type ConfigSummary = Partial<Record<keyof typeof METRICS, number>>;

const total = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);
const mean = (values: readonly number[]): number => total(values) / values.length;

/** Counts are totals over all runs. The others are means, and are absent without a case. */
export const configFamily: MetricFamily<RunConfigChanges, ConfigSummary> = {
  section: 'configChanges',
  title: 'Configuration changes',
  metrics: METRICS,
  summarize(runs) {
    const count = (key: 'begun' | 'skipped' | 'bad'): number => total(runs.map((run) => run[key]));
    const rollouts = runs.flatMap((run) => run.rollouts);
    const rollbacks = runs.flatMap((run) => run.rollbacks);
    const caught = rollbacks.filter(({ by }) => by === 'analysis').length;
    return {
      ...{ begun: count('begun'), skipped: count('skipped'), bad: count('bad') },
      ...{ caught, reverted: rollbacks.length - caught },
      ...(rollouts.length > 0 && { rolloutTime: mean(rollouts) }),
      ...(rollbacks.length > 0 && {
        timeToRollBack: mean(rollbacks.map(({ seconds }) => seconds)),
        reach: mean(rollbacks.map(({ reach }) => reach)),
      }),
    };
  },
  values: (summary) => Object.entries(summary),
};
