/**
 * Runs a plan and checks all properties, without measuring anything. The run ends at its first violation. Otherwise it
 * ends when nothing new can happen, which its search space decides.
 */

import { defaultValues } from '../../core/parameters.ts';
import { MILLISECOND, type Micros, toSeconds } from '../../core/time.ts';
import { traitsOfFault } from '../../engine/faults/registry.ts';
import type { Kernel } from '../../engine/kernel/kernel.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import type { Trace } from '../../engine/kernel/trace.ts';
import type { Violation } from '../../engine/measure/result.ts';
import type { RunCheck } from '../../engine/verify/check-run.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { assembleSimulation, type Simulation } from '../../simulation/build-simulation.ts';
import { checkScenario } from '../../simulation/check-scenario.ts';
import { stormViolation } from '../../simulation/event-limit.ts';
import { markOf } from './coverage/corpus.ts';
import { watchingBranches } from './coverage/watch-branches.ts';
import { timingOf } from './draw/protocol-timing.ts';
import { endOfFaults } from './enforce-fault-model.ts';
import { huntedAlgorithm } from './hunted-algorithm.ts';
import type { Plan } from './plan.ts';
import type { PlanOutcome } from './plan-outcome.ts';
import { planToScenario } from './plan-to-scenario.ts';
import type { RunEnd } from './search-space.ts';
import { NOT_YET } from './search-space.ts';
import { searchSpaceOf } from './search-spaces.ts';

export interface RunPlanOptions {
  /** Attaches further observers, which cannot change the run. */
  readonly watch?: (trace: Trace, kernel: Kernel) => void;
  /**
   * Whether violations of a property count. Default: all do. Ignored violations neither end the run nor are reported.
   * `UNFINISHED` is always reported.
   */
  readonly counts?: (property: string) => boolean;
  /**
   * The number of events after which a run is aborted. The default is far above any generated run of a protocol that
   * makes progress.
   */
  readonly storm?: number;
  /** Reports an aborted run as `message-storm`, whatever counts. Default: as `liveness` if that is required, else `UNFINISHED`. */
  readonly reportsStorms?: boolean;
  /** Whether `states` also has the branches that replicas took, which costs a tenth of the CPU time. Default: true. */
  readonly coversBranches?: boolean;
}

/** The property that is broken when a protocol throws. */
export const EXCEPTION = 'exception';
/** The property reported for an aborted run. It is never ignored, because the run might have violated any property. */
export const UNFINISHED = 'unfinished';

/** The interval at which a run is tested for its end, once the faults are over. */
const SLICE = 50 * MILLISECOND;
/**
 * The step limit of a history check, about 20 ms. A longer check is left undecided, because the next run is a better
 * use of the time.
 */
const HISTORY_STEPS = 100_000;
/** Thrown through the protocol's code. That is safe, because the run is over and its state is not used again. */
const VIOLATED = new Error('a property was broken');
/** Generated runs of a protocol that makes progress have about 2000 events, and few have more than 20 000. */
const STORM = 300_000;
/**
 * Raises the limit if the user has fixed heartbeats that are far shorter than the timeout. Five replicas cause about
 * 100 events per heartbeat.
 */
const EVENTS_A_BEAT = 300;

/** A pure function of the plan. RangeError for a plan that is no run: an unknown protocol, fault or target. */
export function runPlan(plan: Plan, options: RunPlanOptions = {}): PlanOutcome {
  const scenario = planToScenario(plan);
  const run = prepare(plan, scenario, options);
  const { kernel, check, counts } = run;
  const { storm = stormOf(plan) } = options;
  const thrown = advance(run, plan, storm);
  const aborted = (): Violation[] => {
    if (kernel.events <= storm) return [];
    return [options.reportsStorms ? stormViolation(plan.seed, kernel.now, storm) : cutOff(plan, kernel, counts)];
  };
  const violations =
    thrown === undefined
      ? [...check.finish(kernel.now).filter(({ property }) => counts(property)), ...aborted()]
      : [thrown];
  return {
    violations,
    states: [...run.met.values()],
    fingerprint: kernel.fingerprint.toString(),
    events: kernel.events,
    ...(check.histories.some(({ verdict }) => verdict === 'unknown') && { isUndecided: true }),
  };
}

interface Run {
  readonly kernel: Kernel;
  /** Starts every replica. */
  readonly boot: () => void;
  /** Runs until that time, for at most `atMost` events. Throws `VIOLATED` at the first violation. */
  readonly run: (until: number, atMost: number) => void;
  readonly check: RunCheck;
  /** Marks of what was met first, by its hash. */
  readonly met: ReadonlyMap<number, number>;
  readonly settled: RunEnd;
  /** The run is not looked at before this time. */
  readonly firstLook: Micros;
  /** Whether violations of a property count, as things stand. */
  readonly counts: (property: string) => boolean;
  /** Some violation counts. */
  readonly broken: () => boolean;
  readonly seed: number;
}

function prepare(plan: Plan, scenario: Scenario, options: RunPlanOptions): Run {
  const { seed } = plan;
  const space = searchSpaceOf(plan);
  let built: Simulation | undefined;
  let check: RunCheck | undefined;
  const met = new Map<number, number>();
  const end = Math.max(1, endOfFaults(plan));
  let now = (): Micros => 0;
  const note = (hash: number): void => {
    if (!met.has(hash)) met.set(hash, markOf(hash, now(), end));
  };
  let broken = false;
  let advancing = false;
  // A process may halt over a full disk after that fault has ended, and nothing restarts it then.
  const givenUp = new Set<NodeId>();
  const counts = (property: string): boolean =>
    options.counts?.(property) !== false && (property !== 'liveness' || givenUp.size === 0);
  const assemble = () =>
    assembleSimulation(scenario, seed, (trace, kernel) => {
      now = () => kernel.now;
      check = checkScenario(scenario, seed, trace, {
        simulation: () => built,
        excusesStrandedStores: true,
        historySteps: space.limits?.(plan).historySteps ?? HISTORY_STEPS,
        onViolation: ({ property }) => {
          if (!counts(property)) return;
          broken = true;
          // A kernel that is told to stop would wait for the handler, which may never come to its end.
          if (advancing) throw VIOLATED;
        },
      });
      if (plan.faults.some(({ kind }) => traitsOfFault({ kind })?.mayHalt)) {
        trace.subscribe('node', ({ node, change }) => {
          if (change === 'halt') givenUp.add(node);
          else if (change === 'restart') givenUp.delete(node);
        });
      }
      space.cover({ plan, trace, simulation: () => built }, note);
      options.watch?.(trace, kernel);
    });
  const versions = new Set([plan.protocol, ...plan.adminOperations.flatMap(({ version }) => version ?? [])]);
  const watchingAll = [...versions].reduce(
    (act: () => Simulation, version) => () => watchingBranches(version, note, act),
    assemble,
  );
  const simulation = options.coversBranches === false ? assemble() : watchingAll();
  built = simulation;
  if (check === undefined) throw new Error('the simulation was not watched');
  const { kernel, cluster } = simulation;
  const run: Run['run'] = (until, atMost) => {
    advancing = true;
    try {
      kernel.run(Math.ceil(until), atMost);
    } finally {
      advancing = false;
    }
  };
  const { isPending } = check;
  const watched = space.watchEnd?.(plan, simulation);
  const settled = (): Micros => {
    const time = watched?.() ?? NOT_YET;
    return time === NOT_YET || isPending() ? NOT_YET : time;
  };
  // Only a violation ends a run before its faults do.
  const firstLook = space.hasFailed === undefined ? endOfFaults(plan) : 0;
  const isBroken = (): boolean => broken || space.hasFailed?.(plan, simulation, counts) === true;
  return { kernel, boot: cluster.boot, run, check, met, settled, firstLook, counts, broken: isBroken, seed };
}

/** The default of `RunPlanOptions.storm`. */
export function stormOf(plan: Plan): number {
  const own = searchSpaceOf(plan).limits?.(plan).events;
  if (own !== undefined) return Math.max(STORM, own);
  const options = defaultValues(huntedAlgorithm(plan.protocol).options, plan.options);
  return Math.max(STORM, Math.floor((EVENTS_A_BEAT * plan.duration) / timingOf(options, plan).heartbeat));
}

/** To the end, to the first violation or to what the protocol threw. */
function advance(prepared: Run, plan: Plan, storm: number): Violation | undefined {
  const { kernel, boot, run, broken, settled, firstLook, seed } = prepared;
  const { duration } = plan;
  try {
    boot();
    if (!broken()) run(Math.min(duration, firstLook), storm + 1);
    for (;;) {
      const end = Math.min(duration, settled());
      if (kernel.now >= end || kernel.events > storm || broken()) return undefined;
      run(Math.min(end, kernel.now + SLICE), storm + 1 - kernel.events);
    }
  } catch (error) {
    if (error === VIOLATED) return undefined;
    return { property: EXCEPTION, seed, atSeconds: toSeconds(kernel.now), detail: describe(error) };
  }
}

/**
 * The violation for an aborted run. If liveness is required, endless sending counts as no progress, although the run
 * ends before the bound.
 */
function cutOff(
  { healing, seed, duration }: Plan,
  { events, now }: Kernel,
  counts: (property: string) => boolean,
): Violation {
  const atSeconds = toSeconds(now);
  const reached = `${events} events by ${atSeconds} s`;
  if (healing !== undefined && counts('liveness'))
    return {
      property: 'liveness',
      seed,
      atSeconds,
      detail: `a storm of messages or timers that does not end: ${reached}`,
    };
  const detail = `cut off after ${reached} of ${toSeconds(duration)} s: a storm of messages or timers, or a plan too long for the limit, \`storm\``;
  return { property: UNFINISHED, seed, atSeconds, detail };
}

/** What was thrown and where, without the folders of the machine at hand. */
function describe(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const [what, where = ''] = (error.stack ?? error.message).split('\n');
  return `${what} ${where.trim().replace(/(?:file:\/\/)?\/\S*\//, '')}`.trim();
}
