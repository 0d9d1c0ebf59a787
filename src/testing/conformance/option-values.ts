/** Generates the options of an algorithm, each from its list of values to try. */
import * as fc from 'fast-check';
import {
  defaultValues,
  type Parameter,
  type Parameters,
  type ParameterValue,
  type ParameterValues,
} from '../../core/parameters.ts';
import type { ConformanceOptions } from './run-conformance-tests.ts';

/** Optional ones are left out half of the time. Throws a TypeError if nothing is known to try. */
export const optionValues = (
  parameters: Parameters,
  given: ConformanceOptions['options'] = {},
): fc.Arbitrary<ParameterValues> =>
  fc
    .tuple(
      ...Object.entries(parameters).map(([name, parameter]) => {
        const values = given[name] ?? valuesOf(name, parameter);
        const value = fc.constantFrom(...values);
        const perhaps = parameter.optional ? fc.option(value, { nil: undefined }) : value;
        return perhaps.map((chosen) => [name, chosen] as const);
      }),
    )
    .map((pairs) => Object.fromEntries(pairs.filter(([, value]) => value !== undefined)) as ParameterValues);

/** The defaults, and the first of those that were given. */
export const usualValues = (parameters: Parameters, given: ConformanceOptions['options'] = {}): ParameterValues => ({
  ...defaultValues(parameters),
  ...Object.fromEntries(Object.entries(given).map(([name, [first]]) => [name, first])),
});

function valuesOf(
  name: string,
  { type, swarm, default: usual, optional, min = 0 }: Parameter,
): readonly ParameterValue[] {
  if (typeof type === 'object') return type.oneOf;
  if (swarm !== undefined) return swarm;
  if (usual !== undefined) return [usual];
  if (optional && type !== 'text') return [Math.max(min, 20)];
  throw new TypeError(`the option ${name} has no default: say what to try, as in { options: { ${name}: [value] } }`);
}
