/**
 * The scenarios of a comparison: the file as it is, then once for each combination of values. Everything that is wrong with
 * any of them is found before the first run; what is wrong with a varied value is placed in it.
 */

import { getOrCreate } from '../../core/get-or-create.ts';
import type { CompareAxis } from '../../scenario/compare-spec.ts';
import type { ScenarioSource } from '../../scenario/files/scenario-source.ts';
import { type Override, type ParseOptions, parseScenario } from '../../scenario/parse-scenario.ts';
import type { Problem } from '../../scenario/problems/problem.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { gridOf } from './grid.ts';

export interface Variants {
  /** By variant; complete only if there are no problems. */
  readonly scenarios: readonly Scenario[];
  readonly problems: readonly VariantProblem[];
  readonly warnings: readonly Problem[];
  /** The warnings that every variant has. */
  readonly commonWarnings: readonly Problem[];
  /** Names of those that any of the variants may have. */
  readonly metrics: readonly string[];
  /** Whether the file or an override sets `runs`. */
  readonly statesRuns: boolean;
}

export interface VariantProblem {
  readonly problem: Problem;
  /** Values of the first variant that has it: `path=value`. */
  readonly first: readonly string[];
  /** How many variants have it. */
  readonly variants: number;
}

/** More are the same mistake again. */
const PROBLEMS_MAX = 20;

/** Sentences about one place that are listed in full. */
const SENTENCES_MAX = 2;

/** What is said of one place for several variants is said once. */
const together = (warnings: readonly Problem[]): Problem[] => {
  const byPlace = new Map<string, Problem[]>();
  for (const warning of warnings) {
    const { code, file, line, column, sourceLine } = warning;
    getOrCreate(byPlace, JSON.stringify([code, file, line, column, sourceLine]), () => []).push(warning);
  }
  return [...byPlace.values()].map((alike) => {
    const sentences = alike.slice(0, SENTENCES_MAX).map(({ message }) => message);
    if (alike.length > SENTENCES_MAX) sentences.push(`and ${alike.length - SENTENCES_MAX} more such variants`);
    return { ...alike[0], message: sentences.join('; ') };
  });
};

/** By variant. `origin`: what messages call the place where the values of a path were written. */
export const overridesOfGrid = (axes: readonly CompareAxis[], origin: (path: string) => string): Override[][] =>
  gridOf(axes.map(({ values }) => values.length)).map((point) =>
    point.map((value, axis): Override => [axes[axis].path, axes[axis].values[value], origin(axes[axis].path)]),
  );

/** Those of the file's `warnings` that concern `compare:` itself, which a variant does not check. */
export function warningsOfCompare(
  source: ScenarioSource,
  options: ParseOptions,
  warnings: readonly Problem[],
): Problem[] {
  if (warnings.length === 0) return [];
  const others = new Set(
    parseScenario(source, { ...options, variant: true }).warnings.map((each) => JSON.stringify(each)),
  );
  return warnings.filter((each) => !others.has(JSON.stringify(each)));
}

/** One variant for each list of overrides. */
export function loadVariants(
  source: ScenarioSource,
  overridesByVariant: readonly (readonly Override[])[],
  options: ParseOptions,
): Variants {
  const scenarios: Scenario[] = [];
  const problems = new Map<string, VariantProblem>();
  const warnings = new Map<string, { readonly warning: Problem; readonly variants: number }>();
  let tried = 0;
  let statesRuns = false;
  const metrics = new Set<string>();
  for (const values of overridesByVariant) {
    if (problems.size >= PROBLEMS_MAX) break;
    const overrides = [...(options.overrides ?? []), ...values];
    const parsed = parseScenario(source, { ...options, overrides, variant: true });
    tried++;
    for (const warning of parsed.warnings) {
      const key = JSON.stringify(warning);
      warnings.set(key, { warning, variants: (warnings.get(key)?.variants ?? 0) + 1 });
    }
    if (parsed.ok) {
      scenarios.push(parsed.scenario);
      statesRuns = parsed.statesRuns === true;
      for (const name of parsed.metrics.keys()) metrics.add(name);
    } else {
      for (const problem of parsed.problems) {
        const key = JSON.stringify(problem);
        const { first, variants } = problems.get(key) ?? {
          first: values.map(([path, value]) => `${path}=${value}`),
          variants: 0,
        };
        problems.set(key, { problem, first, variants: variants + 1 });
      }
    }
  }
  /** What is common to all variants may be there for the sake of some. */
  const forOthers = ({ code, file }: Problem) => code === 'no-effect' && file === source.name;
  return {
    scenarios,
    problems: [...problems.values()],
    warnings: together(
      [...warnings.values()]
        .filter((each) => each.variants === tried || !forOthers(each.warning))
        .map(({ warning, variants }) =>
          variants === tried
            ? warning
            : { ...warning, message: `${warning.message} (in ${variants} of ${tried} variants)` },
        ),
    ),
    commonWarnings: [...warnings.values()].flatMap(({ warning, variants }) => (variants === tried ? warning : [])),
    metrics: [...metrics],
    statesRuns,
  };
}
