/** Checks what samples assume: that there is a steady state, that they begin in it and return to it, and that they may be reduced. */

import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import { DAY, toSeconds } from '../../../core/time.ts';
import { obstacles as ofSettings } from '../../../scenario/memory/messages.ts';
import { memoryOf } from '../../../scenario/memory/shortcuts.ts';
import { isOpenEnded, preparedFaults } from '../../../scenario/prepared-faults.ts';
import type { Estimation, FinishedSample, Stratum } from './estimation.ts';
import { obstacles } from './messages.ts';
import { repairMemory } from './recovery-times.ts';
import { agreeInOnset, hitsCache } from './reduce-load.ts';
import type { SampleOutcome } from './run-sample.ts';
import { COLLAPSE_SHARE } from './sample-meter.ts';
import { onsetTask, probeInterval, steadyTask } from './sample-task.ts';
import { meanOf, sumOf } from './sums.ts';
import type { Sampling, Survey } from './survey.ts';

/** The lead of the samples grows by this factor, up to that length, until a longer one makes no difference. */
const LEAD = { factor: 4, longest: DAY };
/** Two samples agree if their servers differ by at most one or by this share, and their losses by this factor plus chance. */
const AGREEMENT = { servers: 0.2, losses: 2, requests: 10 };
/** The prediction of a retry storm from one small sample is rough, so a share of them must agree. */
const TIPPING_SHARE = 1 / 4;
/** Schedules leave out the time that repair rules take. Unless failures are exponential, it may be this share of the time between them. */
const REPAIR_SHARE_MAX = 0.02;
const ONSETS_MAX = 3;
/** Outages that samples of steady time cannot measure may take this share of the time. */
const UNMEASURED_SHARE_MAX = 1e-7;

const lostShare = ({ amounts: { lost = 0, made } }: SampleOutcome): number => lost / made || 0;

/** Samples steady time, with a lead after which the system has forgotten how it booted. Returns an obstacle if there is no steady state. */
export function* findSteadyState(survey: Survey): Sampling<string | undefined> {
  for (;;) {
    const byLevel = yield* survey.samplePilot();
    const lengths = { ...survey.lengths, lead: LEAD.factor * survey.lengths.lead };
    const worstOf = (samples: readonly FinishedSample[]): FinishedSample =>
      samples.reduce((a, b) => (lostShare(b.outcome) > lostShare(a.outcome) ? b : a));
    // The boot is furthest from the steady state at the lowest and at the highest load.
    const checked =
      memoryOf(survey.scenario) === 0
        ? []
        : byLevel.map(worstOf).filter(({ outcome }, i) => i === 0 || i === byLevel.length - 1 || !outcome.isClean);
    const later = yield* survey.run(checked.map(({ drawn }) => steadyTask({ ...survey, lengths }, drawn, false).task));
    if (checked.every(({ outcome }, i) => agree(outcome, later[i]))) return whyUnsteady(survey, byLevel.flat());
    if (lengths.lead > LEAD.longest) return obstacles.slowStart;
    survey.lengths = lengths;
  }
}

function agree(a: SampleOutcome, b: SampleOutcome): boolean {
  const haveSameServers = Object.entries(a.utilization).every(([service, { servers }]) => {
    const other = b.utilization[service].servers;
    return Math.abs(servers - other) <= Math.max(1.01, AGREEMENT.servers * Math.max(servers, other));
  });
  const simulated = sumOf(Object.values(a.simulated), (count) => count);
  const haveSameLosses = ['lost', 'bad'].every((loss) => {
    const [less, more] = [a, b].map(({ amounts }) => amounts[loss] / amounts.made || 0).sort((x, y) => x - y);
    return more <= AGREEMENT.losses * less + AGREEMENT.requests / simulated;
  });
  return haveSameServers && haveSameLosses;
}

function whyUnsteady({ scenario, lengths }: Survey, samples: readonly FinishedSample[]): string | undefined {
  const outcomes = samples.map(({ outcome }) => outcome);
  const shares = outcomes.map(lostShare);
  // A collapse at the peak may outlast it, which a sample that begins at a lower load would not show.
  if (outcomes.some(({ hasReturned }) => !hasReturned) || Math.max(...shares) > Math.min(...shares) + COLLAPSE_SHARE)
    return obstacles.unsteady;
  if (outcomes.some(({ repairs }) => repairs > 0) && repairMemory(scenario) > lengths.steady)
    return obstacles.steadyRepairs;
  const tipping = outcomes.flatMap(({ mayTip }) => mayTip ?? []);
  return tipping.length >= TIPPING_SHARE * outcomes.length ? obstacles.mayTip(tipping[0]) : undefined;
}

/** Why the samples so far rule out an estimate. */
export function whyNoReturn({ strata, scenario }: Estimation): string | undefined {
  const stuck = strata.find(({ samples }) => samples.some(({ outcome }) => !outcome.hasReturned));
  if (stuck !== undefined) return stuck.order === 0 ? obstacles.unsteady : obstacles.noReturn(stuck.name);
  const steady = strata.flatMap(({ order, samples }) => (order === 0 ? samples : []));
  if (steady.some(({ outcome }) => (outcome.unmeasuredShare ?? 0) > UNMEASURED_SHARE_MAX)) return obstacles.allEjected;
  const repaired = strata
    .flatMap(({ order, samples }) => (order === 1 ? samples : []))
    .filter(({ drawn }) => drawn.disturbances[0].type.length === 'open');
  if (repaired.length === 0) return undefined;
  const repairSeconds = meanOf(repaired, ({ outcome }) => outcome.lengthSeconds);
  const delayed = preparedFaults(scenario)
    .filter(isOpenEnded)
    .find(
      ({ spec: { schedule } }) =>
        schedule.type === 'mtbf' &&
        schedule.mtbf.kind !== 'exponential' &&
        repairSeconds > REPAIR_SHARE_MAX * toSeconds(createDistribution(schedule.mtbf).mean),
    );
  return delayed && ofSettings.followsSystem(ofSettings.fault(delayed.spec.name));
}

/** Repeats the onsets of a few reduced faults with the whole system: those of caches, then the costliest, and one of each sort. */
export function* checkReduction(survey: Survey, estimation: Estimation): Sampling<NonNullable<Survey['reducible']>> {
  const { scenario, headline } = estimation;
  const typeOf = ({ samples }: Stratum) => samples[0].drawn.disturbances[0].type;
  const reduced = estimation.strata.filter(
    (stratum) => stratum.order === 1 && stratum.samples[0].task.loadShare < 1 && typeOf(stratum).length !== 'expected',
  );
  const rankOf = (stratum: Stratum): number =>
    hitsCache(scenario, typeOf(stratum)) ? Number.MAX_VALUE : estimation.sumOver(estimation.peersOf(stratum), headline);
  const checked = reduced
    .filter((stratum) => reduced.find(({ sort }) => sort === stratum.sort) === stratum)
    .sort((a, b) => rankOf(b) - rankOf(a))
    .slice(0, ONSETS_MAX);
  const tasks = checked.flatMap(({ samples: [{ drawn, task }] }) =>
    [task.loadShare, 1].map((share) => onsetTask(survey, drawn, share)),
  );
  const outcomes = yield* survey.run(tasks);
  const failed = checked.filter((stratum, i) => {
    const units = { down: toSeconds(probeInterval(tasks[2 * i].scenario)), lost: 1 / tasks[2 * i].loadShare };
    return !agreeInOnset(scenario, typeOf(stratum), outcomes.slice(2 * i, 2 * i + 2), units);
  });
  if (failed.length === 0) return 'all';
  return failed.every((stratum) => hitsCache(scenario, typeOf(stratum))) ? 'all but caches' : 'none';
}
