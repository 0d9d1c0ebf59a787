/**
 * A rough answer for a scenario that rules out an estimate. Chains have a few incidents of each stratum, and each link stands for its
 * share of the stratum, as a sample does.
 */

import { getOrCreate } from '../../../core/get-or-create.ts';
import type { Micros } from '../../../core/time.ts';
import { kindOf } from '../../../engine/service-runtime/registry.ts';
import type { ClientSpec } from '../../../engine/workload/client.ts';
import { memoryOf } from '../../../scenario/memory/shortcuts.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { CountedStratum } from './census.ts';
import { GROUPS } from './census.ts';
import { rareTriggers } from './check-triggers.ts';
import type { DrawnSample } from './draw-sample.ts';
import { endOf } from './episodes.ts';
import type { Estimation, FinishedSample } from './estimation.ts';
import { isStillLosing, lastingSeconds, withLastingLoss } from './lasting-loss.ts';
import { hasTooManyDisturbances } from './obstacles.ts';
import { repairMemory } from './recovery-times.ts';
import type { FinishedLink, PlannedLink } from './rough-links.ts';
import { planRoughLinks } from './rough-links.ts';
import type { Sampling } from './survey.ts';
import { Survey } from './survey.ts';

/** In events: all runs together, each trial chain, and each sample of steady time. A run that exceeds its share costs twice as much. */
const BUDGET = { all: 1_500_000, trial: 500_000, steady: 300_000 };
/** While a link still loses at the end of its gap, its chain is repeated with this many times that gap, at most that often. */
const LONGER = { factor: 12, times: 2 };
/** The census draws about this many disturbances, in at most that many runs. */
const CENSUS = { disturbances: 20_000, runs: 1000 };
/** Undefined if the scenario has parts that no schedule can move, or too many disturbances. */
export function* planRoughChain(scenario: Scenario, forcesTriggers: boolean): Sampling<Estimation | undefined> {
  if (!canBeChained(scenario)) return undefined;
  const survey = yield* roughSurvey(scenario, forcesTriggers);
  const { census } = survey;
  const strata = [...census.strata.values()];
  const chains = yield* runChains(survey, planRoughLinks(strata.filter(isMovable), census.runs, scenario));
  const pinned = strata.filter((stratum) => stratum.label.order === 1 && !isMovable(stratum));
  const samples = new Map(yield* survey.sampleAlone(pinned, BUDGET.steady));
  for (const chain of chains) {
    for (const link of chain) {
      const sample = isStillLosing(link.sample)
        ? withLastingLoss(link.sample, lastingSeconds(survey, chains, chain, link))
        : link.sample;
      getOrCreate(samples, link.stratum.label.key, (): FinishedSample[] => []).push(sample);
    }
  }
  return yield* survey.estimateFrom(samples, BUDGET.steady);
}

/** It has its samples of steady time and its census. */
function* roughSurvey(given: Scenario, forcesTriggers: boolean): Sampling<Survey> {
  const { countMessages, rareEvents, ...rest } = given;
  const scenario: Scenario = {
    ...rest,
    // A forced trigger needs no simulation of every request to occur.
    fastForward: forcesTriggers ? undefined : given.fastForward,
    verify: { logs: given.verify.logs, linearizability: false },
  };
  let survey = new Survey(scenario, { triggers: [] });
  const steady = (yield* survey.samplePilot(BUDGET.steady)).flat().map(({ outcome }) => outcome);
  if (forcesTriggers) {
    survey = new Survey(scenario, { triggers: rareTriggers(scenario, steady) });
    yield* survey.samplePilot(BUDGET.steady);
  }
  const perRun = survey.schedule.draw(0).length + scenario.topology.nodes.length / 4;
  survey.census.extend(GROUPS * Math.ceil(Math.min(CENSUS.runs, CENSUS.disturbances / perRun) / GROUPS));
  return survey;
}

/** A trial chain has each stratum once, and shows which gaps must be longer and what a link costs. A second chain uses the rest of the budget. */
function* runChains(survey: Survey, planned: readonly PlannedLink[]): Sampling<FinishedLink[][]> {
  if (planned.length === 0) return [];
  const longer = new Map<CountedStratum, { readonly gap: Micros; readonly times: number }>();
  let cost = 0;
  function* run(links: readonly PlannedLink[], seed: number, eventsMax: number): Sampling<FinishedLink[]> {
    for (let repeats = 0; ; repeats++) {
      const before = survey.events;
      const gaps = links.map(({ stratum }, i) =>
        Math.max(longer.get(stratum)?.gap ?? 0, keptGap(survey, links[(i + 1) % links.length].drawn)),
      );
      const [samples] = yield* survey.sampleChains([{ twins: links, gaps, seed, eventsMax }]);
      const finished = samples.map((sample, i) => ({ ...links[i], sample }));
      cost = (survey.events - before) / samples.length;
      const timesOf = ({ stratum }: PlannedLink): number => longer.get(stratum)?.times ?? 0;
      const losing = finished.find((link) => isStillLosing(link.sample) && timesOf(link) < LONGER.times);
      if (losing === undefined || repeats === LONGER.times || survey.events >= BUDGET.all) return finished;
      const { from, to } = losing.sample.outcome.window;
      const gap = Math.min(survey.scenario.duration / 2, LONGER.factor * (to - from));
      longer.set(losing.stratum, { gap, times: timesOf(losing) + 1 });
    }
  }
  const trial = yield* run(planned.slice(0, new Set(planned.map(({ stratum }) => stratum)).size), 0, BUDGET.trial);
  const left = BUDGET.all - survey.events;
  const more = planned.slice(trial.length, trial.length + Math.max(0, Math.floor(left / cost)));
  return more.length === 0 ? [trial] : [trial, yield* run(more, 1, left)];
}

function canBeChained(scenario: Scenario): boolean {
  const { clients, jobs = [], services, security, duration } = scenario;
  const isListed = (client: ClientSpec): boolean =>
    client.kind === 'scripted' || (client.kind === 'open' && client.arrivals.kind === 'timestamps');
  const hasDates =
    services.some((spec) => kindOf(spec).adminOperations?.(spec).length) ||
    security?.access.some(({ grants }) => grants.some(({ until = duration }) => until < duration));
  return (
    clients.length > 0 && jobs.length === 0 && !clients.some(isListed) && !hasDates && !hasTooManyDisturbances(scenario)
  );
}

const isMovable = ({ candidates }: CountedStratum): boolean =>
  candidates.every(({ disturbances }) => disturbances.every(({ type }) => !type.isPinned));

/** The quiet time before an incident in its own run, as far as the declared memory reaches. */
function keptGap({ scenario, schedule }: Survey, next: DrawnSample): Micros {
  const memory = memoryOf(scenario) + repairMemory(scenario);
  if (memory === 0) return 0;
  const earlier = schedule.draw(next.run).filter(({ start }) => start < next.moment);
  return Math.max(0, Math.min(memory, next.moment - endOf(earlier)));
}
