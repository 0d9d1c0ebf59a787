/** Runs the conformance tests of an algorithm's kind, one after another. */
import * as fc from 'fast-check';
import type { ParameterValue } from '../../core/parameters.ts';

/** Tests by name: a fast-check property or a single case. A test fails by throwing an error that says what is wrong. */
// biome-ignore lint/suspicious/noExplicitAny: each test generates cases of a different type.
export type ConformanceTests = Readonly<Record<string, fc.IProperty<any> | (() => void)>>;

const RUNS = 100;

/** Throws an Error that names the failed test, what happened, and the smallest failing case found. */
export function runConformanceTests(
  name: string,
  tests: ConformanceTests,
  { numRuns = RUNS, seed = 0, ignore = [] }: ConformanceOptions,
): void {
  for (const [test, held] of Object.entries(tests)) {
    if (ignore.includes(test)) continue;
    const property = typeof held === 'function' ? fc.property(fc.constant(test), held) : held;
    const { failed, errorInstance, counterexample } = fc.check(property, {
      numRuns: typeof held === 'function' ? 1 : numRuns,
      seed,
    });
    if (!failed) continue;
    const what = errorInstance instanceof Error ? errorInstance.message : 'no case for it was found';
    const annotatedTrace =
      typeof held === 'function' || counterexample === null ? [] : ['', ...linesOf(counterexample)];
    throw new Error([`${name} fails the conformance test of ${test}: ${what}`, ...annotatedTrace].join('\n'), {
      cause: errorInstance,
    });
  }
}

/** Formats the steps, one per line. */
const linesOf = (parts: readonly unknown[]): readonly string[] =>
  parts.flatMap((part) =>
    Array.isArray(part) && part.length > 0
      ? part.map((step) => `  ${fc.stringify(step)}`)
      : [`  ${fc.stringify(part)}`],
  );

/** Fails the current case unless `holds`. `what` is one sentence without a full stop. */
export function demand(holds: boolean, what: string): asserts holds {
  if (!holds) throw new Error(what);
}

/** Options that all conformance checks share. */
export interface ConformanceOptions {
  /** The number of cases per test. Default 100. */
  readonly numRuns?: number;
  /** The seed from which cases are generated. Default 0, so every call tries the same cases. */
  readonly seed?: number;
  /** Names of tests to skip because the algorithm fails them by design. Default none. */
  readonly ignore?: readonly string[];
  /**
   * Values to try for each option of the algorithm. Default: all of the option's allowed words, its `swarm` values, or
   * its default. An option that has none of these must be listed here.
   */
  readonly options?: Readonly<Record<string, readonly ParameterValue[]>>;
}

/** @deprecated Use `ConformanceOptions`. */
export type LawOptions = ConformanceOptions;
