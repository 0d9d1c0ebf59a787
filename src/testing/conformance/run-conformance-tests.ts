/** Holds an algorithm against the laws of its kind, one after the other. */
import * as fc from 'fast-check';
import type { ParameterValue } from '../../core/parameters.ts';

/** By name: a property over cases, or a single case. Each fails by an exception whose message says what is wrong. */
// biome-ignore lint/suspicious/noExplicitAny: each law draws other cases.
export type ConformanceTests = Readonly<Record<string, fc.IProperty<any> | (() => void)>>;

const RUNS = 100;

/** Throws an Error that names the law, what happened, and the smallest case that was found for it. */
export function runConformanceTests(
  name: string,
  laws: ConformanceTests,
  { numRuns = RUNS, seed = 0, ignore = [] }: ConformanceOptions,
): void {
  for (const [law, held] of Object.entries(laws)) {
    if (ignore.includes(law)) continue;
    const property = typeof held === 'function' ? fc.property(fc.constant(law), held) : held;
    const { failed, errorInstance, counterexample } = fc.check(property, {
      numRuns: typeof held === 'function' ? 1 : numRuns,
      seed,
    });
    if (!failed) continue;
    const what = errorInstance instanceof Error ? errorInstance.message : 'no case for it was found';
    const story = typeof held === 'function' || counterexample === null ? [] : ['', ...linesOf(counterexample)];
    throw new Error([`${name} breaks the law of ${law}: ${what}`, ...story].join('\n'), { cause: errorInstance });
  }
}

/** Steps one a line. */
const linesOf = (parts: readonly unknown[]): readonly string[] =>
  parts.flatMap((part) =>
    Array.isArray(part) && part.length > 0
      ? part.map((step) => `  ${fc.stringify(step)}`)
      : [`  ${fc.stringify(part)}`],
  );

/** Ends a case that breaks the law. `what`: one sentence without a full stop. */
export function demand(holds: boolean, what: string): asserts holds {
  if (!holds) throw new Error(what);
}

/** What the checks of laws have in common. */
export interface ConformanceOptions {
  /** Cases for each law. Default 100. */
  readonly numRuns?: number;
  /** Of the drawing of cases. Default 0: every call tries the same ones. */
  readonly seed?: number;
  /** Names of laws that are broken on purpose. Default none. */
  readonly ignore?: readonly string[];
  /**
   * Values to try, by option of the algorithm. Default: every word that it may be, its `swarm`, or its default; an option
   * without any of these must be here.
   */
  readonly options?: Readonly<Record<string, readonly ParameterValue[]>>;
}

/** @deprecated Use `ConformanceOptions`. */
export type LawOptions = ConformanceOptions;
