/** Runs a plan until a property is violated, or until the healed program has answered again. */
import { MILLISECOND, type Micros } from '../../core/time.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { Violation } from '../../measure/result.ts';
import { buildSimulation, type Simulation } from '../../simulation/build-simulation.ts';
import { checkScenario } from '../../simulation/check-scenario.ts';
import type { RunCheck } from '../../verify/check-run.ts';
import type { InstalledProgram } from '../service/install-program.ts';
import { type ProgramPlan, type ProgramSpace, programScenario } from './program-plan.ts';

export interface ProgramOutcome {
  /** The earliest. Undefined if the run violated nothing. */
  readonly violation: Violation | undefined;
  readonly fingerprint: string;
  readonly events: number;
  /** The linearizability check ran out of its budget. */
  readonly isUndecided: boolean;
}

const SLICE = 50 * MILLISECOND;
/** The step limit of the linearizability check: about a tenth of a second. */
const HISTORY_STEPS = 20_000_000;

export interface PlanRunOptions {
  /** Ends the run by this time. */
  readonly until?: Micros;
  watch?(trace: Trace): void;
}

export function runProgramPlan(
  space: ProgramSpace,
  plan: ProgramPlan,
  { until = Infinity, watch }: PlanRunOptions = {},
): ProgramOutcome {
  const scenario = programScenario(space, plan);
  let simulation: Simulation | undefined;
  let check!: RunCheck;
  let hasRecovered = (): boolean => false;
  simulation = buildSimulation(scenario, plan.seed, (trace) => {
    watch?.(trace);
    hasRecovered = watchRecovery(trace, plan.healAt);
    check = checkScenario(scenario, plan.seed, trace, { simulation: () => simulation, historySteps: HISTORY_STEPS });
  });
  const { kernel, services, clients } = simulation;
  const [{ judge }] = (services.get(space.service.name)?.groups ?? []) as InstalledProgram[];
  const isOver = (): boolean => judge.violations.length > 0 || (hasRecovered() && clients[0].pending() === 0);
  const end = Math.min(scenario.duration, until);
  while (kernel.now < end && !isOver()) kernel.run(Math.min(end, kernel.now + SLICE));
  const [violation] = check.finish(kernel.now);
  const isUndecided = check.histories.some(({ verdict }) => verdict === 'unknown');
  return { violation, fingerprint: kernel.fingerprint.toString(), events: kernel.events, isUndecided };
}

/** Whether a write has succeeded after the healing, and then a read that started after that write. */
function watchRecovery(trace: Trace, healAt: Micros): () => boolean {
  let written = Number.POSITIVE_INFINITY;
  let hasRecovered = false;
  trace.subscribe('operation', ({ type, f, invokedAt, time }) => {
    if (type !== 'ok' || invokedAt < healAt) return;
    if (f !== 'read') written = Math.min(written, time);
    else if (invokedAt >= written) hasRecovered = true;
  });
  return () => hasRecovered;
}
