/**
 * A rough answer for a scenario that rules out an estimate. Chains have a few incidents of each stratum, and each phase stands for its
 * share of the stratum, as a sample does. That assumes that the system recovers between incidents, and that nothing happens after that.
 */

import { getOrCreate } from '../../../../core/get-or-create.ts';
import type { Micros } from '../../../../core/time.ts';
import type { Obstacle } from '../../../../engine/measure/estimate-result.ts';
import { kindOf } from '../../../../engine/service-runtime/registry.ts';
import type { ClientSpec } from '../../../../engine/workload/client.ts';
import { obstacles as ofSettings } from '../../../../scenario/memory/messages.ts';
import { memoryOf, whyTimeMatters } from '../../../../scenario/memory/shortcuts.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import { whyUnstable } from '../check/check-assumptions.ts';
import { rareTriggers } from '../check/check-triggers.ts';
import { whyCrowded } from '../check/obstacles.ts';
import { type CountedStratum, GROUPS } from '../count/episode-counts.ts';
import { endOf } from '../count/episodes.ts';
import { RecoveryTimes, repairMemory } from '../count/recovery-times.ts';
import { obstacles } from '../messages.ts';
import type { DrawnSample } from '../sample/draw-sample.ts';
import { IncidentSampler, type Sampling, unlessTooCostly } from '../sample/incident-sampler.ts';
import type { Estimation, FinishedSample } from '../summarize/estimation.ts';
import { type FinishedPhase, type PlannedPhase, planRoughPhases } from './rough-phases.ts';

/** In events: all runs together, each trial chain, and each sample that is no part of a chain. A run that exceeds its share costs twice as much. */
const BUDGET = { all: 1_500_000, trial: 500_000, alone: 300_000 };
/** While the system has not recovered at the end of a phase, its chain is repeated with this many times that gap, at most that often. */
const LONGER = { factor: 12, times: 2 };
/** About this many disturbances are counted, in at most that many runs. */
const DRAWN = { disturbances: 20_000, runs: 1000 };

/** Returns an obstacle if the scenario or its samples contradict the assumption. */
export const planRoughChain = (scenario: Scenario, forcesTriggers: boolean): Sampling<Estimation | Obstacle> =>
  unlessTooCostly(estimateByChains(scenario, forcesTriggers));

function* estimateByChains(scenario: Scenario, forcesTriggers: boolean): Sampling<Estimation | Obstacle> {
  const refusal = whyNoChain(scenario);
  if (refusal !== undefined) return { reason: refusal };
  const sampler = yield* roughSampler(scenario, forcesTriggers);
  const unsteady = whyNoSteadyRate(sampler);
  if (unsteady !== undefined) return { reason: unsteady };

  const { strata, runs } = sampler.episodes;
  const all = [...strata.values()];
  const phases = yield* runChains(sampler, planRoughPhases(all.filter(isMovable), runs, scenario));
  const stuck = phases.find(hasNotRecovered);
  if (stuck !== undefined) return { reason: obstacles.noRecoveryInChain(stuck.stratum.label.name) };
  const immovable = all.filter((stratum) => stratum.label.order === 1 && !isMovable(stratum));
  const alone = yield* sampler.sampleStrata(immovable, () => 1, BUDGET.alone);
  const samples = new Map(immovable.map(({ label }, i) => [label.key, alone[i]]));
  for (const { stratum, sample } of phases)
    getOrCreate(samples, stratum.label.key, (): FinishedSample[] => []).push(sample);

  // The schedule does not know how long repairs and recoveries take, so more incidents may overlap than were counted.
  const recovered = phases.filter(({ stratum, sample }) => stratum.label.order === 1 && !sample.outcome.isCut);
  if (sampler.learnRecoveries(recovered.map(({ sample }) => sample))) {
    const crowded = whyCrowded(scenario, sampler.times);
    if (crowded !== undefined) return { reason: crowded };
    sampler.episodes.extend(runs);
  }
  return yield* sampler.estimateFrom(samples, BUDGET.alone);
}

const hasNotRecovered = ({ sample: { outcome } }: FinishedPhase): boolean => !outcome.hasReturned && !outcome.isCut;

function whyNoSteadyRate({ pilot }: IncidentSampler): string | undefined {
  const isPartlyMeasured = pilot.some(({ isCut, amounts }) => isCut && (amounts.lost > 0 || amounts.down > 0));
  return whyUnstable(pilot) ?? (isPartlyMeasured ? obstacles.costlySteadyLoss : undefined);
}

/** It has its samples of steady time, and has counted the episodes. */
function* roughSampler(given: Scenario, forcesTriggers: boolean): Sampling<IncidentSampler> {
  const { countMessages, rareEvents, ...rest } = given;
  const scenario: Scenario = {
    ...rest,
    // A forced trigger needs no simulation of every request to occur.
    fastForward: forcesTriggers ? undefined : given.fastForward,
    verify: { logs: given.verify.logs, linearizability: false },
  };
  let sampler = new IncidentSampler(scenario, { triggers: [] });
  const steady = (yield* sampler.samplePilot(BUDGET.alone)).flat().map(({ outcome }) => outcome);
  if (forcesTriggers) {
    sampler = new IncidentSampler(scenario, { triggers: rareTriggers(scenario, steady) });
    yield* sampler.samplePilot(BUDGET.alone);
  }
  sampler.episodes.extend(GROUPS * Math.ceil(Math.min(DRAWN.runs, DRAWN.disturbances / sampler.workOfRun()) / GROUPS));
  return sampler;
}

/** A trial chain has each stratum once, and shows which gaps must be longer and what a phase costs. A second chain uses the rest of the budget. */
function* runChains(sampler: IncidentSampler, planned: readonly PlannedPhase[]): Sampling<FinishedPhase[]> {
  if (planned.length === 0) return [];
  const longerGaps = new Map<CountedStratum, Micros>();
  let cost = 0;
  function* run(phases: readonly PlannedPhase[], seed: number, eventsMax: number): Sampling<FinishedPhase[]> {
    for (let repeats = 0; ; repeats++) {
      const before = sampler.events;
      const gaps = phases.map(({ stratum }, i) =>
        Math.max(longerGaps.get(stratum) ?? 0, keptGap(sampler, phases[(i + 1) % phases.length].drawn)),
      );
      const [samples] = yield* sampler.sampleChains([{ references: phases, gaps, seed, eventsMax }]);
      const finished = samples.map((sample, i) => ({ ...phases[i], sample }));
      cost = (sampler.events - before) / samples.length;
      const stuck = finished.find(hasNotRecovered);
      if (stuck === undefined || repeats === LONGER.times || sampler.events >= BUDGET.all) return finished;
      const { from, to } = stuck.sample.outcome.window;
      longerGaps.set(stuck.stratum, Math.min(sampler.scenario.duration / 2, LONGER.factor * (to - from)));
    }
  }
  const trial = yield* run(planned.slice(0, new Set(planned.map(({ stratum }) => stratum)).size), 0, BUDGET.trial);
  const left = BUDGET.all - sampler.events;
  const more = planned.slice(trial.length, trial.length + Math.max(0, Math.floor(left / cost)));
  return more.length === 0 || trial.some(hasNotRecovered) ? trial : [...trial, ...(yield* run(more, 1, left))];
}

function whyNoChain(scenario: Scenario): string | undefined {
  const { clients, jobs = [], services, security, duration } = scenario;
  const isListed = (client: ClientSpec): boolean =>
    client.kind === 'scripted' || (client.kind === 'open' && client.arrivals.kind === 'timestamps');
  const hasDates =
    services.some((spec) => kindOf(spec).adminOperations?.(spec).length) ||
    security?.access.some(({ grants }) => grants.some(({ until = duration }) => until < duration));
  const hasListedWork = jobs.length > 0 || clients.some(isListed) || hasDates;
  if (hasListedWork) return obstacles.listedWork;
  if (clients.length === 0) return ofSettings.noClients;
  return whyTimeMatters(scenario) ?? whyCrowded(scenario, new RecoveryTimes(scenario, true));
}

const isMovable = ({ candidates }: CountedStratum): boolean =>
  candidates.every(({ disturbances }) => disturbances.every(({ type }) => !type.isImmovable));

/** The quiet time before an incident in its own run, as far as the declared memory reaches. */
function keptGap({ scenario, schedule }: IncidentSampler, next: DrawnSample): Micros {
  const memory = memoryOf(scenario) + repairMemory(scenario);
  if (memory === 0) return 0;
  const earlier = schedule.draw(next.run).filter(({ start }) => start < next.moment);
  return Math.max(0, Math.min(memory, next.moment - endOf(earlier)));
}
