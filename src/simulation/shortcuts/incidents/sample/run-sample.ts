/** Runs one sample, which is an ordinary run, for as long as its episode needs to be really over. */

import type { HistogramData } from '../../../../core/statistics/histogram.ts';
import { MINUTE, type Micros } from '../../../../core/time.ts';
import type { Kernel } from '../../../../engine/kernel/kernel.ts';
import type { RunSystem } from '../../../../engine/measure/causes/attribution.ts';
import { unfinishedChanges } from '../../../../engine/measure/changes/unfinished-changes.ts';
import type { SampledOutages, SlowRequests } from '../../../../engine/measure/fast-forward/fast-forward-result.ts';
import type { Failover, RunResult, Violation } from '../../../../engine/measure/result.ts';
import { whyEveryRequest, whyNoFastForward } from '../../../../scenario/memory/shortcuts.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import { type DefaultsEvidence, defaultsEvidenceOf } from '../../../defaults/evidence.ts';
import { runScenario } from '../../../run-scenario.ts';
import { type FaultEvidence, faultNames } from '../../../untouched-faults.ts';
import type { CalmPeriod } from '../../fast-forward/fast-forward.ts';
import type { OutageHints } from '../../fast-forward/partial-outages.ts';
import type { CallRates } from './reduce-load.ts';
import type { Amounts } from './sample-amounts.ts';
import { type MeasuredSample, type SampleMeter, timesOf, watchSample } from './sample-meter.ts';
import { type SampleLoad, Snapshots } from './snapshots.ts';
import { type FullLoad, watchLimits } from './watch-limits.ts';
import type { UsualLevels } from './watch-recovery.ts';
import type { TimeWindow } from './watch-windows.ts';

/** Plain data. The seed is that of the scenario. */
export interface SampleTask {
  readonly scenario: Scenario;
  /** When the first disturbance begins, and when the cause of the last one is expected to end. A steady sample measures this time. */
  readonly start: Micros;
  readonly end: Micros;
  /** The end of the long run, beyond which nothing is lost. */
  readonly horizon: Micros;
  /** See `SampleOptions`. */
  readonly requests: number;
  readonly standsFor?: number;
  readonly isClean?: boolean;
  readonly calm?: readonly CalmPeriod[];
  readonly bootsIdle?: boolean;
  readonly hints?: OutageHints;
  /** The services that its disturbances act on. Absent in a sample of steady time, and in one of the start of the run. */
  readonly disturbed?: readonly string[];
  /** What the system has to return to. Absent in a sample of steady time. */
  readonly usual?: UsualLevels;
  /** For a bad change: the time that a later revert would extend. Absent: from `start` to `end`. */
  readonly lasting?: TimeWindow;
  /** The share of the load that the scenario has, and by client, the requests that each of its own stands for. */
  readonly loadShare: number;
  readonly scales: Readonly<Record<string, number>>;
  /** Its history has a part of the load until then, and those requests do not count as simulated. */
  readonly thinnedUntil?: Micros;
  /** Present if it has a part of the load. */
  readonly fullLoad?: FullLoad;
  /** See `meanRatesOf`. Absent: all requests are counted. */
  readonly rates?: readonly (number | null)[];
  /** For a chain: its phases, each of which is measured as a sample of its own. */
  readonly phases?: readonly MeasuredPhase[];
  /** How often it may be repeated with a longer time after its episode. Default: see `LONGER`. */
  readonly repeatsMax?: number;
  /** A run that needs more events is cut short. */
  readonly eventsMax?: number;
  /** A sample that needs more events is given up, even before it has measured anything. Default: `SAMPLE_EVENTS_LIMIT`. */
  readonly eventsLimit?: number;
  /** See `SampleOptions`. */
  readonly isRough?: boolean;
}

/** The phase is measured until the next one begins. */
export type MeasuredPhase = Pick<SampleTask, 'start' | 'end' | 'lasting'> & { readonly until: Micros };

/** Plain data. */
export interface SampleOutcome extends FaultEvidence {
  /** See `RunResult.blindSafeguards`. */
  readonly blindSafeguards?: readonly string[];
  /** It covers the whole run, and is absent in a phase of a chain. */
  readonly defaults?: DefaultsEvidence;
  /** The time that the amounts cover. */
  readonly window: TimeWindow;
  readonly amounts: Amounts;
  /** What the last quarter of the incident lost, times four: the loss that grows with its length. */
  readonly lasting: { readonly down: number; readonly lost: number; readonly seconds: number };
  /** Whether no request of the whole run was lost, however early. */
  readonly isClean: boolean;
  /** From `start` until the last fault or change had ended, and from `end` until the system had recovered. */
  readonly lengthSeconds: number;
  readonly recoverySeconds: number;
  /** False if the system did not recover. For steady time: if it collapsed, or a backlog grew. */
  readonly hasReturned: boolean;
  readonly levels: UsualLevels;
  /** In `window`. */
  readonly calls: CallRates;
  /** The repair actions that began. */
  readonly repairs: number;
  readonly latency: Readonly<Record<string, HistogramData>>;
  /** By `client.operation`: the requests that were simulated in the run. */
  readonly simulated: Readonly<Record<string, number>>;
  /** By service: the utilization of its slots, that or the utilization of its busiest node if it is higher, and its mean number of servers. */
  readonly utilization: Readonly<
    Record<string, { readonly slots: number; readonly busy: number; readonly servers: number }>
  >;
  /** From `start` to `end`. */
  readonly load: SampleLoad;
  /** A service that a burst could tip into a retry storm in the time that a steady sample stands for. */
  readonly mayTip?: string;
  /** In the whole run of a steady sample. Absent without a fast-forward, or without a latency in the objective. */
  readonly slow?: SlowRequests;
  /** In the whole run. Absent without a fast-forward. */
  readonly outages?: SampledOutages;
  /** A bound on the share of a client's requests that fail in outages too rare for the sample: see `ClientSampling.unmeasuredFailures`. */
  readonly unmeasuredShare?: number;
  /** See `unfinishedChanges`. Absent if there are none. */
  readonly unfinished?: readonly string[];
  readonly failovers: readonly Failover[];
  readonly violations: readonly Violation[];
  readonly system: RunSystem | undefined;
  readonly events: number;
  readonly fingerprint: string;
  /** For a chain: the phases that ended within its events. */
  readonly phases?: readonly SampleOutcome[];
  /** A resource that would have been near its limit at the full load. The sample is then void. */
  readonly nearLimit?: string;
  /** It was cut short, and has only what it had measured by then. */
  readonly isCut?: true;
  /** It was made without `calm`, because a cache that had not settled kept it from returning. */
  readonly hasWaited?: true;
}

/** A sample that has not returned is repeated with this many times its time after the episode, at most that often. */
const LONGER = { factor: 6, times: 4 };
/** A sample is not cut short before this time of its first incident has passed. */
const BEFORE_CUT: Micros = MINUTE;

/** About five CPU-minutes. */
export const SAMPLE_EVENTS_LIMIT = 100_000_000;

/** A sample has exceeded its `eventsLimit`. */
export class SampleTooCostly extends Error {}

/** Undefined if the sample was given up. */
export type SampleAnswer = SampleOutcome | undefined;

export function trySample(task: SampleTask): SampleAnswer {
  try {
    return runSample(task);
  } catch (error) {
    if (error instanceof SampleTooCostly) return undefined;
    throw error;
  }
}

/** Throws SampleTooCostly. */
export function runSample(task: SampleTask): SampleOutcome {
  const { eventsMax = Infinity, eventsLimit = SAMPLE_EVENTS_LIMIT, repeatsMax = LONGER.times } = task;
  let tail = task.scenario.duration - task.end;
  let events = 0;
  for (let attempts = 0; ; attempts++) {
    const longer = lastingUntil(task, Math.min(task.horizon, task.end + tail));
    const made = attempt({ ...longer, eventsLimit: eventsLimit - events }, eventsMax - events);
    if ('cutAt' in made) return cutShort(task, made.cutAt, events + made.events);
    const { outcome, isStuck } = made;
    events += outcome.events;
    if (outcome.nearLimit !== undefined) return { ...outcome, events };
    if (!outcome.hasReturned && task.calm !== undefined && task.phases === undefined) {
      const waited = runSample({ ...waiting(task), eventsMax: eventsMax - events, eventsLimit: eventsLimit - events });
      return { ...waited, events: events + waited.events, hasWaited: true };
    }
    const isLast = tail === 0 || attempts === repeatsMax;
    if (outcome.hasReturned || isLast || (isStuck && attempts > 0)) return { ...outcome, events };
    tail *= LONGER.factor;
  }
}

/** The same sample, in which caches settle before time is extrapolated. */
export const waiting = (task: SampleTask): SampleTask => ({ ...task, calm: undefined });

const isCheck = (task: SampleTask): task is SampleTask & Required<Pick<SampleTask, 'phases'>> =>
  task.phases !== undefined && !task.isRough;

const lastingUntil = (task: SampleTask, duration: Micros): SampleTask => ({
  ...task,
  scenario: { ...task.scenario, duration },
});

/**
 * A run has no result before its end, so it is repeated with an earlier one. A chain that checks an estimate keeps what its unfinished
 * phase has lost, since a collapse may be the reason for its cost. Other runs end with their last whole phase, or half way into their first.
 */
function cutShort(task: SampleTask, cutAt: Micros, events: number): SampleOutcome {
  const whole = task.phases?.filter(({ until }) => until <= cutAt) ?? [];
  const unfinished = task.phases?.[whole.length] ?? task;
  const keepsPart =
    whole.length === 0 ||
    (isCheck(task) && whole.length < task.phases.length && unfinished.start + BEFORE_CUT <= cutAt);
  const partUntil = isCheck(task) ? cutAt : Math.round((task.start + cutAt) / 2);
  const until = keepsPart ? partUntil : whole[whole.length - 1].until;
  const part = { start: unfinished.start, end: Math.min(unfinished.end, until), until };
  const phases = task.phases && (keepsPart ? [...whole, part] : whole);
  const short = { ...lastingUntil(task, until), end: Math.min(task.end, until), lasting: undefined, phases };
  const { outcome } = attempt(short) as Attempt;
  return {
    ...outcome,
    isCut: true,
    phases: outcome.phases?.map((phase, i) => (i < whole.length ? phase : { ...phase, isCut: true })),
    events: events + outcome.events,
  };
}

/** Runs a sample that ended at `until` again, event for event, to see it over time. */
export const overviewOfSample = (task: SampleTask, until: Micros): RunResult['overview'] =>
  (attempt(lastingUntil(task, until), Infinity, true) as Attempt).overview;

interface Attempt extends MeasuredSample, Pick<RunResult, 'overview'> {}

type CutAttempt = { readonly cutAt: Micros; readonly events: number };

function attempt(task: SampleTask, eventsMax = Infinity, keepsOverview = false): Attempt | CutAttempt {
  const { scenario, isRough, phases = [], eventsLimit = SAMPLE_EVENTS_LIMIT } = task;
  const parts = [task, ...phases.map(({ until, ...phase }) => ({ ...lastingUntil(task, until), ...phase }))];
  const snapshots = new Snapshots(parts.flatMap((part) => timesOf(part).looks));
  let meters: SampleMeter[] = [];
  let kernel!: Kernel;
  let nearLimit: (() => string | undefined) | undefined;
  // Cutting a check short repeats nearly all of it. In its second half, it is likely to end with fewer events than that.
  const limit = (): number => (isCheck(task) && 2 * kernel.now > task.start + scenario.duration ? 2 : 1) * eventsMax;
  const mayGoOn = (): boolean => {
    if (kernel.events > eventsLimit) throw new SampleTooCostly();
    return kernel.events <= limit() || kernel.now < task.start + BEFORE_CUT || kernel.now >= scenario.duration;
  };
  const result = runScenario(scenario, scenario.seed, {
    skip: (isRough ? whyEveryRequest(scenario) : whyNoFastForward(scenario)) === undefined,
    fastForward: scenario.fastForward ?? 'always',
    sample: {
      requests: task.requests,
      standsFor: task.standsFor,
      bootsIdle: task.bootsIdle,
      isRough,
      focus: {
        from: timesOf(task).from,
        isClean: task.isClean === true,
        calm: task.calm,
        isReduced: task.loadShare < 1,
        hints: task.hints,
      },
    },
    inspector: {
      get nextLook() {
        return snapshots.nextLook;
      },
      look(simulation, served) {
        nearLimit ??= task.fullLoad && watchLimits(simulation, served, task.fullLoad);
        snapshots.look(simulation, served);
      },
    },
    overview: keepsOverview,
    onProgress: mayGoOn,
    watch(trace, own) {
      kernel = own;
      meters = parts.map((part) => watchSample(trace, part, part !== task));
    },
  });
  if (result === undefined) return { cutAt: kernel.now, events: kernel.events };
  const [{ outcome, isStuck }, ...ofPhases] = meters.map((read) => read(result, snapshots));
  const measuredPhases = task.phases && { phases: ofPhases.map((phase) => phase.outcome) };
  const unfinished = unfinishedChanges(result.changes);
  const evidence = {
    faults: faultNames(scenario),
    defaults: defaultsEvidenceOf(result),
    untouchedFaults: result.untouchedFaults,
    ...(result.blindSafeguards && { blindSafeguards: result.blindSafeguards }),
    nearLimit: nearLimit?.(),
    ...(unfinished.length > 0 && { unfinished }),
  };
  return { outcome: { ...outcome, ...measuredPhases, ...evidence }, isStuck, overview: result.overview };
}
