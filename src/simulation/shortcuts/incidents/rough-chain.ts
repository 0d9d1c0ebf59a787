/**
 * A rough answer for a scenario that rules out an estimate. Chains have a few incidents of each stratum, and each link stands for its
 * share of the stratum, as a sample does. A link after which the system goes on losing counts for the rest of its run.
 */

import { getOrCreate } from '../../../core/get-or-create.ts';
import { murmur3 } from '../../../core/hash.ts';
import type { Micros } from '../../../core/time.ts';
import { toSeconds } from '../../../core/time.ts';
import { kindOf } from '../../../engine/service-runtime/registry.ts';
import type { ClientSpec } from '../../../engine/workload/client.ts';
import { memoryOf } from '../../../scenario/memory/shortcuts.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { CountedStratum } from './census.ts';
import { GROUPS } from './census.ts';
import { rareTriggers } from './check-triggers.ts';
import type { DrawnSample } from './draw-sample.ts';
import { drawCandidates } from './draw-sample.ts';
import { endOf } from './episodes.ts';
import type { Estimation, FinishedSample } from './estimation.ts';
import { hasTooManyDisturbances } from './obstacles.ts';
import { repairMemory } from './recovery-times.ts';
import type { Amounts } from './sample-amounts.ts';
import { wholeOf } from './sample-amounts.ts';
import { sumOf } from './sums.ts';
import type { Sampling, WantedChain } from './survey.ts';
import { Survey } from './survey.ts';

/** In events: all runs together, each trial chain, and each sample of steady time. A run that exceeds its share costs twice as much. */
const BUDGET = { all: 1_500_000, trial: 500_000, steady: 300_000 };
const LINKS_MAX = 40;
/** While a link still loses at the end of its gap, the trial is repeated with this many times that gap, at most that often. */
const LONGER = { factor: 12, times: 2 };
/** The census draws about this many disturbances, in at most that many runs. */
const CENSUS = { disturbances: 20_000, runs: 1000 };
/** The system goes on losing if the end of a gap loses this factor of what the time before the link lost, plus this share. */
const STILL_LOSING = { factor: 3, share: 0.02 };

/** Undefined if the scenario has parts that no schedule can move, or too many disturbances. */
export function* planRoughChain(given: Scenario, forcesTriggers: boolean): Sampling<Estimation | undefined> {
  if (!canBeChained(given)) return undefined;
  const { countMessages, rareEvents, ...rest } = given;
  // A forced trigger needs no simulation of every request to occur.
  const fastForward = forcesTriggers ? undefined : given.fastForward;
  const scenario = { ...rest, fastForward, verify: { logs: given.verify.logs, linearizability: false } };
  let survey = new Survey(scenario, { triggers: [] });
  const steady = (yield* survey.samplePilot(BUDGET.steady)).flat().map(({ outcome }) => outcome);
  if (forcesTriggers) {
    survey = new Survey(scenario, { triggers: rareTriggers(scenario, steady) });
    yield* survey.samplePilot(BUDGET.steady);
  }
  const perRun = survey.schedule.draw(0).length + scenario.topology.nodes.length / 4;
  survey.census.extend(GROUPS * Math.ceil(Math.min(CENSUS.runs, CENSUS.disturbances / perRun) / GROUPS));
  const strata = [...survey.census.strata.values()];
  const order = linkOrder(strata.filter(isMovable), survey.census.runs);
  const drawn = drawLinks(order, scenario.seed);
  const trialLength = new Set(order).size;
  const gaps = new Map<CountedStratum, Micros>();
  const spent = (): number => survey.events;
  const chainOf = (from: number, to: number, eventsMax: number): WantedChain => ({
    twins: drawn.slice(from, to).map((each) => ({ drawn: each })),
    gaps: order
      .slice(from, to)
      .map((stratum, i) => Math.max(gaps.get(stratum) ?? 0, keptGap(survey, drawn[from + i + 1]))),
    seed: from,
    eventsMax,
  });
  let links: FinishedSample[] = [];
  let cost = 0;
  for (let trials = 0; trialLength > 0; trials++) {
    const before = spent();
    [links] = yield* survey.sampleChains([chainOf(0, trialLength, BUDGET.trial)]);
    cost = (spent() - before) / links.length;
    const losing = links.findIndex(isStillLosing);
    if (losing < 0 || trials === LONGER.times || spent() > BUDGET.all) break;
    const { window } = links[losing].outcome;
    gaps.set(order[losing], Math.min(scenario.duration / 2, LONGER.factor * (window.to - window.from)));
  }
  const left = BUDGET.all - spent();
  const more = Math.min(order.length - links.length, Math.floor(left / cost));
  if (more > 0) {
    const [later] = yield* survey.sampleChains([chainOf(links.length, links.length + more, left)]);
    links = [...links, ...later];
  }
  const pinned = strata.filter((stratum) => stratum.label.order === 1 && !isMovable(stratum));
  const samples = new Map(yield* survey.sampleAlone(pinned, BUDGET.steady));
  links.forEach((link, i) => {
    const stratum = order[i];
    const peers = order.slice(0, links.length).filter((each) => each === stratum).length;
    const share = Math.min(1, (peers * survey.census.runs) / stratum.count);
    const remaining = share * toSeconds(scenario.duration - endOf(drawn[i].disturbances));
    const sample = isStillLosing(link)
      ? withLastingLoss(link, (remaining * link.drawn.size * stratum.count) / sumOf([...stratum.sizes], (size) => size))
      : link;
    getOrCreate(samples, stratum.label.key, (): FinishedSample[] => []).push(sample);
  });
  return yield* survey.estimateFrom(samples, BUDGET.steady);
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

/**
 * The stratum of each link. Each stratum of incidents comes once, and so does each overlap with a predicted outage: first those that most
 * runs have, since a rare one might change the system for all that follow. Further links go to the strata that most runs have.
 */
function linkOrder(strata: readonly CountedStratum[], runs: number): CountedStratum[] {
  const timeOf = ({ label, sizes, outage }: CountedStratum): number =>
    label.order === 1 ? sumOf([...sizes], (size) => size) : outage;
  const isUsual = ({ count }: CountedStratum): boolean => 2 * count >= runs;
  const isRoutine = ({ candidates }: CountedStratum): boolean =>
    candidates[0].disturbances.every(({ type }) => type.isRoutine);
  const first = strata
    .filter((stratum) => timeOf(stratum) > 0)
    .sort((a, b) => Number(isRoutine(a)) - Number(isRoutine(b)) || timeOf(b) - timeOf(a))
    .slice(0, LINKS_MAX)
    .sort((a, b) => Number(isUsual(b)) - Number(isUsual(a)));
  const later = first.flatMap((stratum) =>
    Array.from({ length: Math.min(LINKS_MAX, Math.round(stratum.count / runs)) }, (_, pass) => {
      // The order within a pass is random, or each class would always follow the same other one.
      const turn = pass + (murmur3(`${stratum.label.key} ${pass}`) >>> 0) / 0x8000_0000;
      return { stratum, turn };
    }),
  );
  const rest = later.sort((a, b) => a.turn - b.turn).map(({ stratum }) => stratum);
  return [...first, ...rest].slice(0, LINKS_MAX);
}

function drawLinks(order: readonly CountedStratum[], seed: number): DrawnSample[] {
  const byStratum = new Map<CountedStratum, DrawnSample[]>();
  return order.map((stratum) => {
    const count = order.filter((each) => each === stratum).length;
    return getOrCreate(byStratum, stratum, () =>
      drawCandidates(stratum.candidates, count, seed),
    ).shift() as DrawnSample;
  });
}

/** The quiet time before an incident in its own run, as far as the declared memory reaches. */
function keptGap({ scenario, schedule }: Survey, next: DrawnSample | undefined): Micros {
  const memory = memoryOf(scenario) + repairMemory(scenario);
  if (next === undefined || memory === 0) return 0;
  const earlier = schedule.draw(next.run).filter(({ start }) => start < next.moment);
  return Math.max(0, Math.min(memory, next.moment - endOf(earlier)));
}

const lostShare = ({ lost = 0, made }: Amounts): number => lost / made || 0;

function isStillLosing({ outcome: { around } }: FinishedSample): boolean {
  if (around === undefined) return false;
  const { factor, share } = STILL_LOSING;
  return (
    lostShare(around.after) > Math.min(factor * lostShare(around.before), 0.5 + lostShare(around.before) / 2) + share
  );
}

/** Adds what the end of its gap has lost beyond the time before it, for that many further seconds. */
function withLastingLoss(link: FinishedSample, seconds: number): FinishedSample {
  const { amounts, around } = link.outcome;
  const { before, after } = around as NonNullable<typeof around>;
  const raised = Object.entries(after).flatMap(([name, amount]) => {
    const added = seconds * (amount / after.seconds - (before[name] ?? 0) / before.seconds);
    return isLoss(name) ? [[name, (amounts[name] ?? 0) + Math.max(0, added)]] : [];
  });
  return { ...link, outcome: { ...link.outcome, amounts: { ...amounts, ...Object.fromEntries(raised) } } };
}

const isLoss = (amount: string): boolean => wholeOf(amount) !== undefined || /^(failed|unanswered|down\n)/.test(amount);
