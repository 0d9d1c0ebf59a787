/** From the causes of a scenario's losses to the changes that are worth trying, the most promising first. */

import type { Attribution } from '../../../engine/measure/causes/attribution.ts';
import { findActivity } from '../../../engine/measure/causes/watch-mechanisms.ts';
import { isSaturation } from '../../../engine/measure/incidents/causes.ts';
import { kindOf } from '../../../engine/service-runtime/registry.ts';
import type { CompareChange } from '../../../scenario/compare-spec.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { calledBy } from '../../written-calls.ts';
import { callerCandidates } from './caller-candidates.ts';
import {
  type ChangeSettings,
  OUTAGES,
  type RemediedKind,
  type RemedyCandidate,
  type RemedyContext,
} from './candidate.ts';
import { allRedundancy, type CandidatePart, type Combination, withCompanion } from './combinations.ts';
import type { LossDiagnosis, LossShare } from './diagnose.ts';
import {
  backupCandidates,
  configChangeCandidates,
  limitCandidates,
  maintenanceCandidates,
  repairCandidates,
  repairRuleCandidates,
} from './operation-candidates.ts';
import { candidateForProducts } from './product-words.ts';
import { applyChange, changedScenario, fileOf, identityOf, type RemedySubject } from './subject.ts';
import type { Variation } from './varied-settings.ts';

export interface ReadyCandidate extends CompareChange, Pick<RemedyCandidate, 'caveat'>, Pick<CandidatePart, 'touches'> {
  readonly scenario: Scenario;
  readonly combination: Combination;
  /** A guess at the share of all losses that it prevents. */
  readonly score: number;
}

type ScoredCandidate = Pick<ReadyCandidate, 'combination' | 'score' | 'caveat'> &
  Pick<RemedyCandidate, 'addsRedundancy'>;

/** Each costs a compilation of the scenario. */
const CANDIDATES_MAX = 24;
const SCORE_MIN = 0.005;
/** See `RemedyCandidate.promise`. */
const PROMISE = { repair: 0.45, redundancy: 0.9 };

const shareOf = ({ losses }: LossDiagnosis, test: (loss: LossShare) => boolean): number =>
  losses.reduce((sum, loss) => (test(loss) ? sum + loss.share : sum), 0);

export function touchedBy(service: string, settings: ChangeSettings): CandidatePart['touches'] {
  const paths = settings.map(([path]) => path.split('.'));
  const isOwn = paths.every(([section]) => section === 'services');
  return isOwn ? [...new Set([service, ...paths.map(([, name]) => name)])] : undefined;
}

/** A candidate of a service that changes something. */
export interface DeclaredCandidate extends RemedyCandidate {
  readonly service: string;
  readonly settings: ChangeSettings;
}

/** Without those whose mechanism never acted. */
export function declaredCandidates(subject: RemedySubject, diagnosis: LossDiagnosis): DeclaredCandidate[] {
  const { scenario } = subject;
  const { written } = fileOf(subject);
  const { activity, services } = diagnosis;
  return scenario.services.flatMap((spec) => {
    const context: RemedyContext = {
      scenario,
      written,
      observed: services[spec.name] ?? {},
      allObserved: services,
      mayHave: (subject, action) => activity === undefined || findActivity(activity, subject, action) !== undefined,
      lostTo: (...kinds) =>
        shareOf(diagnosis, ({ service, sourceKind }) => service === spec.name && kinds.includes(sourceKind)),
    };
    const all = [
      ...((kindOf(spec) as RemediedKind).remedies?.(spec, context) ?? []),
      ...callerCandidates(spec, context),
      ...limitCandidates(spec, context),
      ...maintenanceCandidates(spec, context),
      ...configChangeCandidates(spec, context),
      ...backupCandidates(spec, context),
      ...repairRuleCandidates(spec, context),
    ];
    return all.flatMap((declared) => {
      const candidate = declared && candidateForProducts(subject, declared);
      if (!candidate || candidate.settings === undefined) return [];
      const needed = candidate.relaxes?.activity;
      if (needed && !context.mayHave(needed.subject, needed.action)) return [];
      return { ...candidate, service: spec.name, settings: candidate.settings };
    });
  });
}

export const mayPrevent = (
  { service, at = service, against }: DeclaredCandidate,
  loss: Pick<Attribution, 'service' | 'cause'>,
): boolean => against.includes(loss.cause) && [at].flat().includes(loss.service);

function withScore(candidate: DeclaredCandidate, diagnosis: LossDiagnosis): ScoredCandidate {
  const { name, service, settings, size, companion, promise, caveat, relaxes } = candidate;
  const main = { name, service, settings, size, touches: touchedBy(service, settings) };
  // Without the reports of mechanisms, only an overload hints that one did harm.
  const isGuess = relaxes?.activity !== undefined && diagnosis.activity === undefined;
  const share = shareOf(diagnosis, (loss) => mayPrevent(candidate, loss) && (!isGuess || isSaturation(loss.cause)));
  return { combination: withCompanion(main, companion), score: promise * share, caveat };
}

function redundancyCandidate(candidates: readonly ScoredCandidate[], diagnosis: LossDiagnosis): ScoredCandidate[] {
  const redundant = candidates.filter(({ addsRedundancy }) => addsRedundancy);
  if (redundant.length < 2) return [];
  const scores = new Map(redundant.flatMap(({ combination, score }) => combination.parts.map((part) => [part, score])));
  const companions = redundant.flatMap(({ combination }) => combination.untested);
  const parts = [...new Map([...scores.keys()].map((part) => [part.name, part])).values()];
  const combination = allRedundancy(parts, (part) => (companions.includes(part) ? 0 : (scores.get(part) ?? 0)));
  return [{ combination, score: PROMISE.redundancy * shareOf(diagnosis, ({ cause }) => OUTAGES.includes(cause)) }];
}

function scoredCandidates(subject: RemedySubject, diagnosis: LossDiagnosis): ScoredCandidate[] {
  const { scenario } = subject;
  const { written } = fileOf(subject);
  const reached = new Set(scenario.clients.flatMap(({ target }) => [...calledBy(scenario, target)]));
  const ofServices = declaredCandidates(subject, diagnosis).map((candidate) => ({
    ...withScore(candidate, diagnosis),
    addsRedundancy: reached.has(candidate.service) ? candidate.addsRedundancy : undefined,
  }));
  const repairs = repairCandidates({ written }).map(({ fault, keys, name, settings }): ScoredCandidate => {
    const share = shareOf(diagnosis, (loss) => (fault ? loss.source === fault : keys.includes(loss.sourceKind)));
    const combination = withCompanion({ name, service: '', settings, touches: [] }, undefined);
    return { combination, caveat: 'assumes faster people', score: PROMISE.repair * share };
  });
  return [...ofServices, ...repairs, ...redundancyCandidate(ofServices, diagnosis)];
}

const settingsOf = ({ parts }: Combination): ChangeSettings => [...new Map(parts.flatMap((part) => part.settings))];

/** Undefined if the changed scenario is not valid. */
export function compileCandidate(
  subject: RemedySubject,
  { combination, score, caveat }: ScoredCandidate,
): ReadyCandidate | undefined {
  const { parts } = combination;
  const settings = settingsOf(combination);
  const scenario = changedScenario(subject, settings);
  if (scenario === undefined) return undefined;
  const touches = parts.every((part) => part.touches) ? parts.flatMap((part) => part.touches ?? []) : undefined;
  const name = combination.nameOf(parts);
  return { name, settings, scenario, touches, combination, score, ...(caveat && { caveat }) };
}

/** A declared candidate that makes the scenario invalid, which is a bug in its declaration. */
export interface InvalidCandidate extends CompareChange {
  readonly problem: string;
}

export interface DerivedCandidates {
  /** Each simulates something else than the scenario and the candidates before it. */
  readonly ready: ReadyCandidate[];
  readonly invalid: InvalidCandidate[];
}

export function deriveCandidates(subject: RemedySubject, diagnosis: LossDiagnosis): DerivedCandidates {
  const seen = new Set([identityOf(subject.scenario)]);
  const ready: ReadyCandidate[] = [];
  const invalid: InvalidCandidate[] = [];
  const ranked = scoredCandidates(subject, diagnosis).sort((a, b) => b.score - a.score);
  for (const scored of ranked) {
    if (ready.length === CANDIDATES_MAX || scored.score < SCORE_MIN) break;
    const name = scored.combination.nameOf(scored.combination.parts);
    if ([...ready, ...invalid].some((other) => other.name === name)) continue;
    const candidate = compileCandidate(subject, scored);
    if (candidate === undefined) {
      const settings = settingsOf(scored.combination);
      invalid.push({ name, settings, problem: String(applyChange(subject, settings)) });
    } else if (!seen.has(identityOf(candidate.scenario))) {
      seen.add(identityOf(candidate.scenario));
      ready.push(candidate);
    }
  }
  return { ready, invalid };
}

/** Nothing is known of its promise. */
export function variedCandidate({ name, settings, scenario }: Variation): ReadyCandidate {
  const [section, owner] = settings[0][0].split('.');
  const service = section === 'services' ? owner : '';
  const touches = touchedBy(service, settings);
  return {
    name,
    settings,
    scenario,
    touches,
    combination: withCompanion({ name, service, settings, touches }, undefined),
    score: SCORE_MIN,
  };
}

/** The two ways on from the test of a combination's next part. `reduced` is undefined if the other parts are not valid without it. */
export function leaveOutNext(
  subject: RemedySubject,
  candidate: ReadyCandidate,
): { readonly part: CandidatePart; readonly kept: ReadyCandidate; readonly reduced: ReadyCandidate | undefined } {
  const { combination } = candidate;
  const [part, ...untested] = combination.untested;
  const parts = combination.parts.filter((each) => each !== part);
  const reduced =
    parts.length === 0
      ? undefined
      : compileCandidate(subject, { ...candidate, combination: { ...combination, parts, untested } });
  return { part, kept: { ...candidate, combination: { ...combination, untested } }, reduced };
}
