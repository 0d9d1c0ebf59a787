/** The counters choose the defaults that get an experiment: those that the file does not state, and that acted often. */

import { mean, sum } from '../../../engine/measure/aggregate-runs.ts';
import type { ActiveDefault } from '../../../engine/measure/defaults-result.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { type DefaultsEvidence, idOf, limitingDefaults } from '../../defaults/evidence.ts';
import type { DefaultKey, LimitingDefault } from '../../defaults/limiting-default.ts';
import type { ChangeSettings } from '../remedies/candidate.ts';
import { isWithin } from '../remedies/present-values.ts';
import { changedScenario, fileOf, identityOf, type RemedySubject } from '../remedies/subject.ts';

/** A default acts often if one run has this count, and all runs together have this share of their lost requests. */
export const OFTEN = { count: 10, share: 0.2 };

export interface ChosenDefault {
  readonly declared: LimitingDefault;
  readonly active: ActiveDefault;
  readonly alternative: string;
  /** The alternative at all of its keys, and the scenario with it. */
  readonly settings: ChangeSettings;
  readonly scenario: Scenario;
  /** In the order of the runs. */
  readonly counts: readonly number[];
}

const settingsOf = (keys: readonly DefaultKey[], value?: string): ChangeSettings =>
  keys.flatMap((key) => key.settings?.(value ?? key.value) ?? [[key.path, value ?? key.value] as const]);

/** Those that neither the file nor a product sets, and whose values can be written without any effect. */
function unstatedKeys(subject: RemedySubject, keys: readonly DefaultKey[]): DefaultKey[] {
  const { written, products, identity } = fileOf(subject);
  const ofProducts = products.flatMap(({ service, keys: own }) =>
    own.map((each) => `${each.service ?? service}.${each.key}`),
  );
  const isStated = ({ path }: DefaultKey): boolean =>
    written(path) !== undefined || ofProducts.some((key) => isWithin(path.slice(path.indexOf('.') + 1), key));
  const changeNothing = (some: readonly DefaultKey[]): boolean => {
    const same = changedScenario(subject, settingsOf(some));
    return same !== undefined && identityOf(same) === identity;
  };
  const absent = [...new Map(keys.map((key) => [key.path, key])).values()].filter((key) => !isStated(key));
  // Each test compiles the scenario, and usually all keys pass.
  return absent.length === 0 || changeNothing(absent) ? absent : absent.filter((key) => changeNothing([key]));
}

const countsOf = (
  declared: LimitingDefault,
  runs: readonly DefaultsEvidence[],
  subjects: readonly string[],
): number[] => runs.map(({ counts }) => sum(subjects.map((subject) => counts[idOf(declared)]?.[subject] ?? 0)));

const subjectsOf = (declared: LimitingDefault, runs: readonly DefaultsEvidence[]): string[] => [
  ...new Set(runs.flatMap(({ counts }) => Object.keys(counts[idOf(declared)] ?? {}))),
];

function actsOften({ delays }: LimitingDefault, runs: readonly DefaultsEvidence[], counts: readonly number[]): boolean {
  const isLossless = runs.every(({ answer }) => answer.lost < OFTEN.count);
  const compared = runs.map(
    ({ answer, simulatedShare }) => simulatedShare * (delays && isLossless ? answer.requests : answer.lost),
  );
  return counts.some((count) => count >= OFTEN.count) && sum(counts) >= OFTEN.share * sum(compared);
}

function alternativeOf(declared: LimitingDefault, runs: readonly DefaultsEvidence[]): string {
  const lossOf = (some: readonly DefaultsEvidence[]): number => sum(some.map(({ answer }) => answer.lost));
  const isMild = 2 * lossOf(runs.filter(({ needsMildAlternative }) => needsMildAlternative)) >= lossOf(runs);
  return (isMild && declared.mildAlternative) || declared.alternative;
}

/** Undefined if it is not valid. */
export function scenarioWith(subject: RemedySubject, settings: ChangeSettings): Scenario | undefined {
  const changed = changedScenario(subject, settings);
  // A command can set these without an override.
  const { runs, seed } = subject.scenario;
  return changed && { ...changed, runs, seed };
}

/** The default with `alternative` wherever it acted in these runs. Undefined if the file states all of those keys. */
export function withAlternative(
  subject: RemedySubject,
  declared: LimitingDefault,
  runs: readonly DefaultsEvidence[],
  alternative: string,
): ChosenDefault | undefined {
  const acted = subjectsOf(declared, runs);
  if (acted.length === 0) return undefined;
  const context = { scenario: subject.scenario, written: fileOf(subject).written };
  const keysOf = new Map(acted.map((name) => [name, declared.keys(name, context)]));
  const keys = unstatedKeys(subject, [...keysOf.values()].flat());
  const settings = settingsOf(keys, alternative);
  const scenario = keys.length === 0 ? undefined : scenarioWith(subject, settings);
  if (scenario === undefined) return undefined;
  const values = Object.fromEntries(keys.map(({ path, value }) => [path, value]));
  const subjects = acted.filter((name) => keysOf.get(name)?.some(({ path }) => Object.hasOwn(values, path)));
  const counts = countsOf(declared, runs, subjects);
  return {
    declared,
    active: { name: declared.name, values, counter: declared.counter, count: mean(counts) },
    alternative,
    settings,
    scenario,
    counts,
  };
}

/** Undefined unless it acted often in these runs, at keys that the file does not state. */
export function chooseDefault(
  subject: RemedySubject,
  declared: LimitingDefault,
  runs: readonly DefaultsEvidence[],
): ChosenDefault | undefined {
  if (!actsOften(declared, runs, countsOf(declared, runs, subjectsOf(declared, runs)))) return undefined;
  const chosen = withAlternative(subject, declared, runs, alternativeOf(declared, runs));
  return chosen && actsOften(declared, runs, chosen.counts) ? chosen : undefined;
}

export interface CountedVariant<Run> {
  readonly subject: RemedySubject;
  readonly runs: readonly (Run & { readonly defaults: DefaultsEvidence })[];
}

export interface DefaultOfVariant<Variant> extends ChosenDefault {
  readonly variant: Variant;
}

/** Each default in the variant in which it acted most. The highest count comes first. A run has one variant, whose index is left out. */
export function chooseDefaults<Variant extends CountedVariant<unknown>>(
  variants: readonly Variant[],
): DefaultOfVariant<Variant>[] {
  const evidence = variants.map(({ runs }) => runs.map(({ defaults }) => defaults));
  const chosen = limitingDefaults().flatMap((declared) => {
    const totals = evidence.map((runs) => mean(countsOf(declared, runs, subjectsOf(declared, runs))) || 0);
    for (const index of [...variants.keys()].sort((a, b) => totals[b] - totals[a])) {
      const found = chooseDefault(variants[index].subject, declared, evidence[index]);
      if (found === undefined) continue;
      const active = variants.length > 1 ? { ...found.active, variant: index } : found.active;
      return { ...found, active, variant: variants[index] };
    }
    return [];
  });
  return chosen.sort((a, b) => b.active.count - a.active.count);
}
