/** Shrinks a plan: fewer faults and operations, constant delays and rounder times, as long as it fails in the same way. */
import type { Range } from '../../core/parameters.ts';
import { MILLISECOND, type Micros } from '../../core/time.ts';
import type { PlannedFault } from '../../hunt/plan.ts';
import { ddmin } from '../../hunt/shrink/ddmin.ts';
import type { Violation } from '../../measure/result.ts';
import type { ScriptedOperation } from '../../workload/client.ts';
import { endOf } from './draw-program-plan.ts';
import type { ProgramPlan, ProgramSpace } from './program-plan.ts';
import { runProgramPlan } from './run-program-plan.ts';

export interface FailedPlan {
  readonly plan: ProgramPlan;
  readonly violation: Violation;
}

/** Runs at most. A count, and not a time, so that the result is the same on every machine. */
const CANDIDATES_MAX = 150;

const RESTARTS: ReadonlySet<string> = new Set(['crash', 'torn-write', 'kill', 'stop', 'wipe']);

/**
 * Failures with equal keys count as one bug. Without a stack trace, those that involve a restart are kept apart from the others,
 * so that a bug in recovery does not hide one in replication.
 */
export function bugKeyOf({ plan, violation }: FailedPlan): string {
  const signature = signatureOf(violation);
  const restarts = signature === violation.property && plan.faults.some(({ kind }) => RESTARTS.has(kind));
  return restarts ? `${signature} after a restart` : signature;
}

/** The property and, for an error, its top frame. */
function signatureOf({ property, detail }: Violation): string {
  const [, place] = /\n +at (?:.*\()?(.*:\d+):\d+/.exec(detail) ?? [];
  return place === undefined ? property : `${property} at ${place}`;
}

export function shrinkProgramPlan(space: ProgramSpace, found: FailedPlan, isStopped: () => boolean): FailedPlan {
  const signature = signatureOf(found.violation);
  let best = found;
  let tried = 0;
  const accept = (change: Partial<ProgramPlan>): boolean => {
    if (tried++ >= CANDIDATES_MAX || isStopped()) return false;
    const plan = { ...best.plan, ...change };
    // A candidate that fails much later than the original is no simpler, and the rest of its run would cost most of the time.
    const { violation } = runProgramPlan(space, plan, {
      until: Math.ceil(best.violation.atSeconds * 1e6) + space.startup,
    });
    if (violation === undefined || signatureOf(violation) !== signature) return false;
    best = { plan, violation };
    return true;
  };
  const removeSteps = (): void => {
    ddmin(best.plan.faults, (faults) => accept({ faults }));
    ddmin(best.plan.operations, (operations) => accept({ operations }));
  };
  const isBefore = ({ at }: { at: Micros }): boolean => at <= found.violation.atSeconds * 1e6;
  accept({ faults: found.plan.faults.filter(isBefore), operations: found.plan.operations.filter(isBefore) });
  // With constant delays, removing one step no longer shifts the random draws of the others.
  accept({ latency: constantOf(best.plan.latency), fsync: constantOf(best.plan.fsync) });
  removeSteps();
  accept({ healAt: endOf(best.plan) });
  for (const unit of [100 * MILLISECOND, 10 * MILLISECOND]) if (accept(rounded(best.plan, unit))) break;
  removeSteps();
  return best;
}

function constantOf({ min, max }: Range): Range {
  const mean = Math.ceil((min + max) / 200) * 100;
  return { min: mean, max: mean };
}

function rounded({ faults, operations, healAt }: ProgramPlan, unit: Micros): Partial<ProgramPlan> {
  const round = (time: Micros): Micros => Math.max(unit, Math.round(time / unit) * unit);
  const steps = {
    faults: faults.map(
      (fault): PlannedFault => ({ ...fault, at: round(fault.at), ...(fault.for && { for: round(fault.for) }) }),
    ),
    operations: operations.map((operation): ScriptedOperation => ({ ...operation, at: round(operation.at) })),
  };
  return { ...steps, healAt: Math.ceil(Math.max(healAt, endOf(steps)) / unit) * unit };
}
