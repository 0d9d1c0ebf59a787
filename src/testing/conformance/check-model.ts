/**
 * Conformance tests for models: a model accepts every history of an object that follows it, however the calls overlap.
 */
import * as fc from 'fast-check';
import type { HistoryValue } from '../../engine/verify/history/history-value.ts';
import type { Operation } from '../../engine/verify/history/operation.ts';
import { checkLinearizability } from '../../engine/verify/linearizability/check-linearizability.ts';
import { modelOf } from '../../engine/verify/linearizability/model-of.ts';
import type { SequentialSpecification } from '../../engine/verify/linearizability/sequential-specification.ts';
import { type ConformanceOptions, demand, runConformanceTests } from './run-conformance-tests.ts';

export interface ModelConformanceOptions extends Omit<ConformanceOptions, 'options'> {
  /** Arguments to try, by operation. Default: 1, 2 and 3, or null where an operation takes none. */
  readonly values?: Readonly<Record<string, readonly HistoryValue[]>>;
}

interface Call {
  readonly f: string;
  readonly value: HistoryValue;
  /** Ticks before its effect at which it is called, and after it at which it returns. */
  readonly before: number;
  readonly after: number;
  /** Whether the caller learns the outcome. */
  readonly heard: boolean;
}

/**
 * Checks a model. Throws an Error that names the failed test and shows a small case:
 *
 * - `repeatability`: an operation always has the same effect in the same state;
 * - `acceptance`: the model accepts every history of an object that follows the specification.
 *
 * States that are mutated in place, or are not plain data, fail both tests.
 *
 * @example
 * it('conforms', () => checkModel(stack));
 */
export function checkModel<State extends HistoryValue>(
  specification: SequentialSpecification<State>,
  options: ModelConformanceOptions = {},
): void {
  const { name, operations, queries = {} } = specification;
  const model = modelOf(specification);
  const calls = fc.array(
    fc.oneof(
      ...Object.entries({ ...operations, ...queries }).map(([f, act]) =>
        fc.record<Call>({
          f: fc.constant(f),
          value: fc.constantFrom(...(options.values?.[f] ?? (act.length < 2 ? [null] : [1, 2, 3]))),
          before: fc.nat(8),
          after: fc.nat(8),
          heard: fc.integer({ min: 0, max: 4 }).map((n) => n > 0),
        }),
      ),
    ),
    { minLength: 1, maxLength: 8 },
  );
  const tests = {
    repeatability: fc.property(calls, (script) => {
      const [once, again] = [1, 2].map(() => perform(specification, script));
      const at = once.findIndex(({ result }, i) => JSON.stringify(result) !== JSON.stringify(again[i].result));
      if (at < 0) return;
      const [first, second] = [once, again].map((done) => JSON.stringify(done[at].result));
      demand(false, `${once[at].f} answered ${first}, and ${second} when the same input was repeated`);
    }),
    acceptance: fc.property(calls, (script) => {
      const { verdict } = checkLinearizability(perform(specification, script), model);
      demand(verdict === 'linearizable', `a history that follows the model is judged ${verdict}`);
    }),
  };
  runConformanceTests(name, tests, options);
}

/** Applies the operations sequentially, and places each call and return around its effect. */
function perform<State extends HistoryValue>(
  { initial, operations, queries = {} }: SequentialSpecification<State>,
  script: readonly Call[],
): readonly Operation[] {
  let state = initial;
  return script.map(({ f, value, before, after, heard }, i) => {
    const effect = Object.hasOwn(queries, f)
      ? { state, answer: queries[f](state, value) }
      : operations[f](state, value);
    state = effect?.state ?? state;
    // An operation that is impossible in this state never returns.
    const told = heard && effect !== undefined;
    return {
      process: i,
      f,
      key: undefined,
      value,
      outcome: told ? 'ok' : 'info',
      result: told ? (effect.answer ?? null) : undefined,
      // Positions are all different.
      call: (i - before) * 100 + i,
      return: told ? (i + after + 1) * 100 + 50 + i : Number.POSITIVE_INFINITY,
    };
  });
}

/** @deprecated Use `ModelConformanceOptions`. */
export type ModelLawOptions = ModelConformanceOptions;
