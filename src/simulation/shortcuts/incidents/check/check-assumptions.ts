/** Checks what samples assume: that there is a steady state, and that they begin in it and return to it. */

import { createDistribution } from '../../../../core/distributions/create-distribution.ts';
import { DAY, toSeconds } from '../../../../core/time.ts';
import { obstacles as ofSettings } from '../../../../scenario/memory/messages.ts';
import { memoryOf } from '../../../../scenario/memory/shortcuts.ts';
import { isOpenEnded, preparedFaults } from '../../../../scenario/prepared-faults.ts';
import { repairMemory } from '../count/recovery-times.ts';
import { obstacles } from '../messages.ts';
import type { IncidentSampler, Sampling } from '../sample/incident-sampler.ts';
import type { SampleOutcome } from '../sample/run-sample.ts';
import { COLLAPSE_SHARE } from '../sample/sample-meter.ts';
import { steadyTask } from '../sample/sample-task.ts';
import type { Estimation, FinishedSample } from '../summarize/estimation.ts';
import { burstLossOf, steadyOutcomes, unseenShare } from '../summarize/unseen-losses.ts';
import { meanOf, sumOf } from '../sums.ts';

/** The lead of the samples grows by this factor, up to that length, until a longer one makes no difference. */
const LEAD = { factor: 4, longest: DAY };
/** Two samples agree if their servers differ by at most one or by this share, and their losses by this factor plus chance. */
const AGREEMENT = { servers: 0.2, losses: 2, requests: 10 };
/** The prediction of a retry storm from one small sample is rough, so a share of them must agree. */
const TIPPING_SHARE = 1 / 4;
/** Schedules leave out the time that repair rules take. Unless failures are exponential, it may be this share of the time between them. */
const REPAIR_SHARE_MAX = 0.02;
/** Outages that samples of steady time cannot measure may take this share of the time. */
const UNMEASURED_SHARE_MAX = 1e-7;

/** Bursts that no sample has had may add this share to the loss. They need not be rarer than that share of the requests. */
const UNSEEN_BURSTS = { ofLoss: 0.25, ofRequests: 1e-9 };

const lostShare = ({ amounts: { lost = 0, made } }: SampleOutcome): number => lost / made || 0;

/** Samples steady time, with a lead after which the system has forgotten how it booted. Returns an obstacle if there is no steady state. */
export function* findSteadyState(sampler: IncidentSampler): Sampling<string | undefined> {
  for (;;) {
    const byLevel = yield* sampler.samplePilot();
    const lengths = { ...sampler.lengths, lead: LEAD.factor * sampler.lengths.lead };
    const worstOf = (samples: readonly FinishedSample[]): FinishedSample =>
      samples.reduce((a, b) => (lostShare(b.outcome) > lostShare(a.outcome) ? b : a));
    // The boot is furthest from the steady state at the lowest and at the highest load.
    const checked =
      memoryOf(sampler.scenario) === 0
        ? []
        : byLevel.map(worstOf).filter(({ outcome }, i) => i === 0 || i === byLevel.length - 1 || !outcome.isClean);
    const later = yield* sampler.run(
      checked.map(({ drawn }) => steadyTask({ ...sampler, lengths }, drawn, false).task),
    );
    if (checked.every(({ outcome }, i) => agree(outcome, later[i]))) return whyUnsteady(sampler, byLevel.flat());
    if (lengths.lead > LEAD.longest) return obstacles.slowStart;
    sampler.lengths = lengths;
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

function whyUnsteady({ scenario, lengths }: IncidentSampler, samples: readonly FinishedSample[]): string | undefined {
  const outcomes = samples.map(({ outcome }) => outcome);
  const shares = outcomes.map(lostShare);
  // A collapse at the peak may outlast it, which a sample that begins at a lower load would not show.
  if (Math.max(...shares) > Math.min(...shares) + COLLAPSE_SHARE) return obstacles.unsteady;
  const usesRepairBudget = outcomes.some(({ repairs }) => repairs > 0) && repairMemory(scenario) > lengths.steady;
  return whyUnstable(outcomes) ?? (usesRepairBudget ? obstacles.steadyRepairs : undefined);
}

/** Why these samples of steady time show that the system can leave that state by itself. */
export function whyUnstable(outcomes: readonly SampleOutcome[]): string | undefined {
  if (outcomes.some(({ hasReturned }) => !hasReturned)) return obstacles.unsteady;
  if (outcomes.some(({ unmeasuredShare = 0 }) => unmeasuredShare > UNMEASURED_SHARE_MAX)) return obstacles.allEjected;
  const tipping = outcomes.flatMap(({ mayTip }) => mayTip ?? []);
  return tipping.length >= TIPPING_SHARE * outcomes.length ? obstacles.mayTip(tipping[0]) : undefined;
}

/** Why the samples so far rule out an estimate. */
export function whyNoReturn({ strata, scenario }: Estimation): string | undefined {
  const stuck = strata.find(({ samples }) => samples.some(({ outcome }) => !outcome.hasReturned && !outcome.isCut));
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

/** Why the estimate may lack a good part of its loss: a setting is predicted to lose it in steady time, and no sample has measured that. */
export function whyBurstsAreMissed(estimation: Estimation): string | undefined {
  const { scenario, headline } = estimation;
  const losses = [headline, 'lost'];
  if (losses.some((loss) => estimation.sumOver(estimation.steady, loss) > 0)) return undefined;
  const worst = Math.max(...losses.map((loss) => estimation.total(loss) / estimation.whole(loss) || 0));
  const allowed = Math.max(UNSEEN_BURSTS.ofRequests, UNSEEN_BURSTS.ofLoss * worst);
  if (losses.every((loss) => unseenShare(estimation, loss) <= allowed)) return undefined;
  for (const spec of scenario.services) {
    const loss = burstLossOf(scenario, steadyOutcomes(estimation), spec);
    if (loss !== undefined && loss.share > allowed) return obstacles.unseenLoss(spec.name, loss.key);
  }
  return undefined;
}
