/** Runs a plan with a protocol that need not be registered, and tells what came of it. */

import { MILLISECOND, SECOND } from '../core/time.ts';
import { narrate } from '../hunt/explain/narrate.ts';
import { recordRun } from '../hunt/explain/record-run.ts';
import { formatLine } from '../hunt/explain/trace-line.ts';
import { type StoreAlgorithm, withAlgorithm } from '../hunt/hunted-algorithm.ts';
import type { Plan } from '../hunt/plan.ts';
import type { PlanOutcome } from '../hunt/plan-outcome.ts';
import { type RunPlanOptions, runPlan, UNFINISHED } from '../hunt/run-plan.ts';
import type { HistoryEvent } from '../verify/history/history-event.ts';
import { recordHistory } from '../verify/history/record-history.ts';

/** A pure function of its arguments. RangeError for a plan that is no run: an unknown fault or target. */
export const runCluster = (protocol: StoreAlgorithm, plan: Plan, options: RunPlanOptions = {}): PlanOutcome =>
  withAlgorithm(protocol, () => runPlan({ ...plan, protocol: protocol.name }, options));

const PLAIN: Omit<Plan, 'protocol'> = {
  seed: 1,
  options: {},
  voters: 3,
  spares: 0,
  transport: 'stream',
  latency: { min: MILLISECOND, max: MILLISECOND },
  fsync: { min: MILLISECOND, max: MILLISECOND },
  duration: 8 * SECOND,
  operations: [],
  orders: [],
  faults: [],
  healing: undefined,
};

/**
 * A plan from its parts: what is not given is plain. Three voters on streams, 1 ms for a message and for an fsync, 8 s,
 * nothing happens: but for what `parts` says. The drawn times of `faultSchedules` and `workloads` end at 6 s, so that
 * something is left for what comes of them.
 */
export const planOf = (protocol: StoreAlgorithm, parts: Partial<Omit<Plan, 'protocol'>> = {}): Plan => ({
  ...PLAIN,
  ...parts,
  protocol: protocol.name,
});

/**
 * What the clients of a run did, for `toBeLinearizable` and `fivenines linearizable`. In order of time. The run goes on
 * past violations; throws if it had to be cut off.
 */
export function historyOf(protocol: StoreAlgorithm, plan: Plan): readonly HistoryEvent[] {
  let recorded: () => readonly HistoryEvent[] = () => [];
  const outcome = runCluster(protocol, plan, {
    counts: () => false,
    watch(trace) {
      recorded = recordHistory(trace);
    },
  });
  finished(outcome);
  return recorded();
}

/**
 * For checks that look at a whole run and not at its violations: what is missing at the end must not pass for right. The
 * outcome; throws if the run was cut off.
 */
export function finished(outcome: PlanOutcome): PlanOutcome {
  const cut = outcome.violations.find(({ property }) => property === UNFINISHED);
  if (cut !== undefined) throw new Error(`the run was ${cut.detail}`);
  return outcome;
}

/**
 * Why a run of a plan went wrong, as lines of text. What is broken, then the story. Empty if the run breaks nothing that
 * `counts`.
 */
export function explainRun(
  protocol: StoreAlgorithm,
  plan: Plan,
  counts: (property: string) => boolean = () => true,
): readonly string[] {
  const run = withAlgorithm(protocol, () => recordRun({ ...plan, protocol: protocol.name }, { counts }));
  if (run === undefined) return [];
  const { property, detail } = run.violation;
  return [`${protocol.name} breaks ${property}: ${detail}`, '', ...narrate(run).map(formatLine)];
}
