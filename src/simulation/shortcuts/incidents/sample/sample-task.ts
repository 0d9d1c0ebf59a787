/** Turns a drawn sample into a short run. Its disturbances keep their true times, so they meet the true load and the true probes. */

import { autoscalingAlgorithms } from '../../../../algorithms/autoscaling/registry.ts';
import { createDistribution } from '../../../../core/distributions/create-distribution.ts';
import { leastCommonMultiple } from '../../../../core/least-common-multiple.ts';
import { randomStream } from '../../../../core/random/random-stream.ts';
import { HOUR, MINUTE, type Micros } from '../../../../core/time.ts';
import { algorithmsOf, memoryOf, whyEveryRequest, whyNoFastForward } from '../../../../scenario/memory/shortcuts.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import type { CalmPeriod } from '../../fast-forward/fast-forward.ts';
import { type Disturbance, FIXED_TIMES, failsAtRandom } from '../../fault-schedule/disturbance.ts';
import { type Schedule, START } from '../../fault-schedule/schedule.ts';
import { endOf } from '../count/episodes.ts';
import type { RecoveryTimes } from '../count/recovery-times.ts';
import type { PlacedPhase } from './chain.ts';
import type { DrawnSample } from './draw-sample.ts';
import { exposuresOf } from './exposures.ts';
import { historyOf } from './history.ts';
import { reducibleShare } from './reduce-load.ts';
import type { SampleOutcome, SampleTask } from './run-sample.ts';
import { fullLoadOf, hasCaches, scalesOf, withSampleLoad, withShareUntil } from './sample-load.ts';
import type { UsualLevels } from './watch-recovery.ts';

export interface SampleSetting {
  readonly scenario: Scenario;
  readonly schedule: Schedule;
  readonly rates: SampleTask['rates'];
  readonly times: RecoveryTimes;
  readonly lengths: SampleLengths;
}

export interface SampleLengths {
  /** Before a sample is measured, for the system to reach its steady state. */
  readonly lead: Micros;
  /** After an episode, at first. */
  readonly tail: Micros;
  readonly steady: Micros;
  /** The lead varies by this much. */
  readonly memory: Micros;
}

export interface PlacedTask {
  readonly task: SampleTask;
  /** The time in the long run that time 0 of the task stands for. */
  readonly shift: Micros;
}

/** Time costs little if it is fast-forwarded. */
const LENGTHS = {
  forwarded: { margin: 20 * MINUTE, steady: HOUR },
  inFull: { margin: 4 * MINUTE, steady: 10 * MINUTE },
};
/** The requests that a fast-forward samples of each regime: around an incident, and in the first and the later steady samples. */
const REQUESTS = { incident: 150, steady: 1000, steadyLater: 8000 };
const COUNTED_REQUESTS = 200;

export const probeInterval = ({ clients }: Scenario): Micros =>
  Math.max(0, ...clients.map((client) => (client.kind === 'probe' ? client.every : 0)));

/** Requests can fail in an incident that begins this long after them, and then belong to it. */
export const reachOf = (scenario: Scenario): Micros =>
  Math.max(...scenario.clients.map(({ timeout }) => timeout)) + probeInterval(scenario);

export function firstLengths(scenario: Scenario, schedule: Schedule, isRough = false): SampleLengths {
  const undisturbed = schedule.excerpt([], HOUR, { shift: 0, isStart: false, isPrinted: false });
  const obstacle = isRough ? whyEveryRequest(undisturbed) : whyNoFastForward(undisturbed);
  const { margin, steady } = LENGTHS[obstacle === undefined ? 'forwarded' : 'inFull'];
  const memory = Math.min(memoryOf(scenario), isRough ? margin / 2 : Infinity);
  // The requests of a closed loop have to be counted, since its rate is not known.
  const counted = scenario.clients.map((client) =>
    client.kind === 'closed'
      ? Math.ceil((COUNTED_REQUESTS * createDistribution(client.think).mean) / client.concurrency)
      : 0,
  );
  const least = 2 * Math.max(memory, probeInterval(scenario));
  return {
    lead: Math.max(margin, least),
    tail: Math.max(margin, least),
    memory,
    steady: Math.max(Math.min(Math.max(steady, ...counted), Math.ceil(scenario.duration / 8)), least),
  };
}

/** Probes and the timers of whole minutes tick as in the long run if a sample begins at a multiple of their periods. */
function alignedShift({ clients }: Scenario, time: Micros): Micros {
  const periods = clients.flatMap((client) => (client.kind === 'probe' ? [client.every] : [])).sort((a, b) => b - a);
  const period = [...periods, MINUTE].reduce((a, b) =>
    leastCommonMultiple(a, b) <= HOUR ? leastCommonMultiple(a, b) : a,
  );
  return Math.floor(time / period) * period;
}

/** What a service renews periodically, such as a cached permission, must not have the same age in every sample. */
const leadOf = ({ lengths }: SampleSetting, { seed }: Pick<DrawnSample, 'seed'>): Micros =>
  lengths.lead + Math.round(lengths.memory * randomStream(seed, 'incidents/lead')());

/** A scenario with a longer warm-up than this needs its requests, or its author would not have chosen it. */
const IDLE_WARMUP_MAX: Micros = MINUTE;

/**
 * Whether a sample boots without load, which saves time if there is much. To most services that is like extrapolated time, but an
 * autoscaler would scale in, and the entries of a cache would expire.
 */
export function bootsIdle(scenario: Scenario): boolean {
  if (reducibleShare(scenario) === 1 || scenario.warmup > IDLE_WARMUP_MAX) return false;
  const autoscalers = new Set<unknown>(autoscalingAlgorithms.values());
  const followsLoad = hasCaches(scenario) || algorithmsOf(scenario).some(({ entry }) => autoscalers.has(entry));
  return !followsLoad || memoryOf(scenario) === 0;
}

/** A task is identified by what it simulates, so it has no name. */
function runOf(
  short: Scenario,
  long: Scenario,
  seed: number,
  loadShare: number,
): Pick<SampleTask, 'scenario' | 'loadShare' | 'scales' | 'fullLoad'> {
  return {
    scenario: { ...short, name: '', description: '', sha256: '', seed },
    loadShare,
    scales: scalesOf(short, long, loadShare),
    ...(loadShare < 1 && { fullLoad: fullLoadOf(short, long, loadShare) }),
  };
}

/** `isLater`: it follows the small samples, and looks for rare failures. */
export function steadyTask(setting: SampleSetting, drawn: DrawnSample, isLater: boolean): PlacedTask {
  const { scenario, schedule, lengths } = setting;
  const from = Math.round(drawn.moment - lengths.steady / 2);
  const history = historyOf(setting, drawn, from, lengths.tail);
  const shift = alignedShift(scenario, (history[0]?.start ?? from) - leadOf(setting, drawn));
  const end = from - shift + lengths.steady;
  const short = schedule.excerpt(history, end, { shift, isStart: false, isPrinted: false });
  const isBusy = reducibleShare(scenario) < 1;
  const loaded = withSampleLoad(short, scenario, 1, history, true);
  const thinsHistory = history.length > 0 && isBusy && memoryOf(scenario) === 0 && !hasCaches(scenario);
  const thinnedUntil = from - shift - lengths.tail / 2;
  const run = thinsHistory ? withShareUntil(loaded, reducibleShare(scenario), thinnedUntil) : loaded;
  const task = {
    ...runOf(run, scenario, drawn.seed, 1),
    ...(thinsHistory && { thinnedUntil }),
    rates: setting.rates,
    start: from - shift,
    end,
    horizon: end,
    requests: isLater || isBusy ? REQUESTS.steadyLater : REQUESTS.steady,
    standsFor: scenario.duration / end,
    bootsIdle: bootsIdle(scenario),
  };
  return { task, shift };
}

export interface EpisodeLoad {
  readonly loadShare: number;
  readonly usual: UsualLevels;
  /** See `SampleFocus.isClean`. */
  readonly isClean: boolean;
  /** See `OutageHints`. Default: 0. */
  readonly background?: number;
}

export function episodeTask(
  setting: SampleSetting,
  drawn: DrawnSample,
  { loadShare, usual, isClean, background = 0 }: EpisodeLoad,
): PlacedTask {
  const { scenario, schedule, lengths } = setting;
  const { disturbances, moment, seed } = drawn;
  const isStart = disturbances[0].type === START;
  const all = [...historyOf(setting, drawn, moment, lengths.tail), ...disturbances];
  const shift = isStart ? 0 : alignedShift(scenario, all[0].start - leadOf(setting, drawn));
  const end = endOf(disturbances) - shift;
  const horizon = scenario.duration - shift;
  const short = schedule.excerpt(all, Math.min(horizon, end + lengths.tail), { shift, isStart, isPrinted: false });
  // In a partial outage, chance decides which probes fail, and not their fixed offset from it.
  const mayAddProbes =
    disturbances.every(({ type }) => type.family !== FIXED_TIMES) || disturbances.some(failsAtRandom);
  const task = {
    ...runOf(withSampleLoad(short, scenario, loadShare, all, mayAddProbes), scenario, seed, loadShare),
    rates: setting.rates,
    start: moment - shift,
    end,
    horizon,
    requests: REQUESTS.incident,
    hints: { exposures: exposuresOf(scenario, disturbances, { shift, until: scenario.duration }), background },
    // The start of the run may lose what steady time does not.
    isClean: isClean && !isStart,
    ...(isClean &&
      !isStart &&
      hasCaches(scenario) && { calm: calmPeriodsOf({ disturbances, start: moment, until: scenario.duration }, shift) }),
    bootsIdle: !isStart && bootsIdle(scenario),
    ...(!isStart && { disturbed: [...new Set(all.flatMap(({ type }) => type.services))] }),
    usual,
    lasting: defectWindow(disturbances, shift),
  };
  return { task, shift };
}

/** A change such as a release goes on disturbing until its end. */
const lastStepOf = (disturbances: readonly Disturbance[]): Micros =>
  Math.max(...disturbances.map(({ type, start, end }) => (type.length === 'expected' ? end : start)));

/** One period after each disturbance, or the whole of a phase without any. */
function calmPeriodsOf({ disturbances, start, until }: Omit<PlacedPhase, 'end'>, shift: Micros): CalmPeriod[] {
  return Array.from({ length: Math.max(1, disturbances.length) }, (_, i) => ({
    from: Math.max(start, lastStepOf(disturbances.slice(0, i + 1))) - shift,
    to: (disturbances[i + 1]?.start ?? until) - shift,
    isFirst: i === 0,
    isLast: i + 1 >= disturbances.length,
  }));
}

/** See `SampleTask.lasting`. */
const defectWindow = (disturbances: readonly Disturbance[], shift: Micros): SampleTask['lasting'] =>
  disturbances.flatMap(({ type: { defect }, start }) => {
    const from = start - shift + (defect?.after ?? 0);
    return defect?.length ? [{ from, to: from + defect.length }] : [];
  })[0];

/** The phases have times of the long run, but may reach beyond its end. */
export function chainTask(
  setting: SampleSetting,
  phases: readonly (PlacedPhase & Pick<SampleOutcome, 'hasWaited'>)[],
  seed: number,
  { loadShare, usual, isClean, background = 0 }: EpisodeLoad,
): PlacedTask {
  const { scenario, schedule } = setting;
  const all = phases.flatMap(({ disturbances }) => disturbances);
  const shift = alignedShift(scenario, phases[0].start - leadOf(setting, { seed }));
  const { end, until } = phases[phases.length - 1];
  const short = schedule.excerpt(all, until - shift, { shift, isStart: false, isPrinted: false, keepsRoles: true });
  const loaded = withSampleLoad(short, scenario, loadShare, all, true);
  const exposures = phases.flatMap((phase) => exposuresOf(scenario, phase.disturbances, { shift, until: phase.until }));
  const calm = phases.filter(({ hasWaited }) => !hasWaited).flatMap((phase) => calmPeriodsOf(phase, shift));
  const task = {
    ...runOf(loaded, scenario, seed, loadShare),
    rates: setting.rates,
    start: phases[0].start - shift,
    end: end - shift,
    horizon: Number.MAX_SAFE_INTEGER,
    repeatsMax: 0,
    requests: REQUESTS.incident,
    hints: { exposures, background },
    isClean,
    ...(isClean && hasCaches(scenario) && { calm }),
    bootsIdle: bootsIdle(scenario),
    disturbed: [...new Set(all.flatMap(({ type }) => type.services))],
    usual,
    phases: phases.map((phase) => ({
      start: phase.start - shift,
      end: phase.end - shift,
      until: phase.until - Math.min(reachOf(scenario), Math.floor((phase.until - phase.end) / 2)) - shift,
      lasting: defectWindow(phase.disturbances, shift),
    })),
  };
  return { task, shift };
}
