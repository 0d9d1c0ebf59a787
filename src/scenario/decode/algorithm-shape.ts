/** An algorithm by its name, or as a mapping from its name to its options: `power-of-two`, `{power-of-d-choices: {d: 3}}`. */

import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import type {
  AlgorithmChoice,
  OptionConflict,
  Parameter,
  Parameters,
  ParameterValue,
  ParameterValues,
  Range,
} from '../../core/parameters.ts';
import { messages } from '../messages.ts';
import { printAlgorithm } from '../print/print-algorithm.ts';
import { inBrackets, same } from '../print/yaml-layout.ts';
import type { Reporter } from '../problems/reporter.ts';
import type { Span } from '../problems/source-text.ts';
import { asOneTarget } from '../spelling/nodes.ts';
import { childPath, entryOf, isNothing, type MapNode, type ScalarNode, type TreeNode } from '../yaml/tree.ts';
import { orNone } from './alternatives.ts';
import { noneAs } from './none.ts';
import { quantity, quantityKinds, quantityRange } from './quantity.ts';
import { randomDuration, randomQuantity } from './random-quantity.ts';
import { type Field, record } from './record.ts';
import { choice, text, trueOrFalse } from './scalars.ts';
import { titled, withDeclaration } from './setting.ts';
import { type JsonSchema, type JsonValue, printWith, reportWrongType, type Shape } from './shape.ts';
import { suggestKey } from './suggest-key.ts';
import { isKindEntry, type KnownName, nameMeant } from './usual-words.ts';

const targetText = text('a target such as n1 or zone a');
const target: Shape<string> = {
  ...targetText,
  decode: (node, reporter) => targetText.decode(asOneTarget(node, false, reporter), reporter),
};

/** The shape of one option's value, from the descriptor with which an algorithm or a fault declares it (`core/parameters.ts`). */
const parameterShape = (parameter: Parameter): Shape<ParameterValue> => {
  const { type } = parameter;
  // Pass only the declared bounds, so that the others keep the defaults of the quantity's kind.
  const bounds = {
    ...(parameter.min === undefined ? {} : { min: parameter.min }),
    ...(parameter.max === undefined ? {} : { max: parameter.max }),
  };
  if (typeof type === 'object') return choice('value', type.oneOf);
  switch (type) {
    case 'boolean':
      return trueOrFalse;
    case 'text':
      return text('a text');
    case 'target':
      return target;
    case 'duration-range':
      return quantityRange('duration', bounds);
    case 'random-duration':
      return Object.keys(bounds).length === 0
        ? randomDuration
        : randomQuantity(`randomDuration ${bounds.min ?? ''}..${bounds.max ?? ''}`, 'duration', bounds);
    default:
      return quantity(type, bounds);
  }
};

const isRange = (value: ParameterValue): value is Range => typeof value === 'object' && !('kind' in value);

const formatDistribution = (spec: DistributionSpec): string =>
  spec.kind === 'constant' ? quantityKinds.duration.format(spec.value) : `a ${spec.kind} distribution`;

/** A value of a parameter as people would write it. */
const formatParameterValue = (parameter: Parameter, value: ParameterValue): string => {
  const { type } = parameter;
  if (isRange(value)) return `${quantityKinds.duration.format(value.min)}..${quantityKinds.duration.format(value.max)}`;
  if (typeof value === 'object') return formatDistribution(value);
  if (typeof value !== 'number' || typeof type === 'object') return String(value);
  return type in quantityKinds ? quantityKinds[type as keyof typeof quantityKinds].format(value) : String(value);
};

const describe = (parameter: Parameter): string => {
  if (parameter.default === undefined) return parameter.doc;
  const value = formatParameterValue(parameter, parameter.default);
  return `${parameter.doc} (default ${value}${parameter.source === undefined ? '' : `; source: ${parameter.source}`})`;
};

function orNoneIfOff(parameter: Parameter): Shape<ParameterValue> {
  const shape = parameterShape(parameter);
  if (parameter.offIfAbsent) return orNone(shape);
  const isZero = parameter.default === 0 || same(parameter.default, { kind: 'constant', value: 0 });
  return isZero ? noneAs(formatParameterValue(parameter, parameter.default!), shape) : shape;
}

/** A value of a parameter as one line of YAML. */
export const printParameter = (parameter: Parameter, value: ParameterValue): string =>
  inBrackets(printWith(orNoneIfOff(parameter), value));

/** A parameter as a key of a record: required unless it is optional or has a default. */
const parameterField = (parameter: Parameter): Field<ParameterValue | undefined> => {
  const { title } = parameter;
  const valued = orNoneIfOff(parameter);
  const shape = title === undefined ? valued : titled(title, valued);
  const required = parameter.default === undefined && !parameter.optional;
  return {
    what: shape.what,
    required,
    print: (value) => (same(value, parameter.default) ? undefined : printWith(shape, value)),
    schema: (definitions): { readonly [keyword: string]: JsonValue } => {
      const schema = shape.schema(definitions);
      const described = '$ref' in schema ? { allOf: [schema] } : schema;
      return withDeclaration(
        { ...described, description: describe(parameter) },
        {
          knownAs: parameter.knownAs,
          isTunable: parameter.tunable,
          default: parameter.default === undefined ? undefined : printParameter(parameter, parameter.default),
        },
      );
    },
    decode: (node: TreeNode | undefined, reporter: Reporter) => {
      const value = node === undefined ? undefined : shape.decode(node, reporter);
      if (value === undefined && required) return undefined;
      return { value: parameter.offIfAbsent && value === 'none' ? undefined : (value ?? parameter.default) };
    },
  };
};

export const parameterFields = (parameters: Parameters): Readonly<Record<string, Field<ParameterValue | undefined>>> =>
  Object.fromEntries(Object.entries(parameters).map(([name, parameter]) => [name, parameterField(parameter)]));

/** Without the options that are absent and have no default. */
export const definedValues = (values: Readonly<Record<string, ParameterValue | undefined>>): ParameterValues =>
  Object.fromEntries(
    Object.entries(values).filter((entry): entry is [string, ParameterValue] => entry[1] !== undefined),
  );

interface Described extends KnownName {
  readonly summary: string;
  readonly options: Parameters;
  /** Finds a conflict between options that are valid on their own. */
  check?(options: ParameterValues): OptionConflict | undefined;
}

/** Matches the header that a hunt writes on a finding if the protocol came from a plug-in. */
const REPLAY = /^(?:#.*\n)*# Replay: (.* --plugin .*)/;

export const replayWithPlugins = (file: string): string | undefined => REPLAY.exec(file)?.[1];

/** The shape of an algorithm's name, where its options are under another key. */
export const algorithmName = (what: string, algorithms: readonly KnownName[]): Shape<string> => {
  const names = algorithms.map(({ name }) => name);
  const known = choice(what, names, Object.fromEntries(algorithms.map(({ name, knownAs }) => [name, knownAs])));
  return {
    ...known,
    decode: (node, reporter) => {
      if (node.type !== 'scalar' || isNothing(node) || names.includes(node.text)) return known.decode(node, reporter);
      const near = nameMeant(node.text, algorithms);
      const replay = replayWithPlugins(node.source.text);
      return reporter.report(node, messages.unknownAlgorithm(what, node.text, near, names, { replay }));
    },
  };
};

/** Reports a conflict at the option that has to change, or at `place` if the file does not set that option. */
export function reportConflict(
  conflict: OptionConflict | undefined,
  options: TreeNode | undefined,
  place: Span,
  reporter: Reporter,
): void {
  if (conflict === undefined) return;
  const value = options?.type === 'map' ? entryOf(options, conflict.option)?.value : undefined;
  const unwritten = value === undefined ? conflict.option : undefined;
  reporter.report(value ?? place, messages.optionConflict(conflict.message, conflict.expected, unwritten));
}

/**
 * `what` names the algorithms in messages, and in the plural for `fivenines list`: `balancer`. `pluggable`: whether plug-ins can
 * bring more of them.
 */
export const algorithmShape = (
  what: string,
  algorithms: ReadonlyMap<string, Described>,
  { pluggable = true }: { readonly pluggable?: boolean } = {},
): Shape<AlgorithmChoice> => {
  const [first = what] = algorithms.keys();
  const expected = `the name of a ${what}, or its name with options such as {${first}: {…}}`;
  const optionsOf = ({ name, options }: Described) => record(`options of ${name}`, parameterFields(options));

  const decode = (written: ScalarNode, options: TreeNode | undefined, reporter: Reporter) => {
    const algorithm = algorithms.get(written.text);
    if (algorithm === undefined) {
      // Plug-ins may have registered more since the shape was built.
      const names = [...algorithms.keys()];
      return reporter.report(
        written,
        messages.unknownAlgorithm(what, written.text, nameMeant(written.text, [...algorithms.values()]), names, {
          topic: what.endsWith('y') ? `${what.replaceAll(' ', '-').slice(0, -1)}ies` : `${what.replaceAll(' ', '-')}s`,
          replay: replayWithPlugins(written.source.text),
          pluggable,
        }),
      );
    }
    const path = childPath(written.path, written.text);
    const absent: MapNode = { ...written, type: 'map', entries: [], path, key: written };
    const before = reporter.problems.length;
    const values = optionsOf(algorithm).decode(options ?? absent, reporter);
    if (values === undefined) return undefined;
    const chosen = { name: algorithm.name, options: definedValues(values) };
    // An invalid option was replaced by its default, so a conflict with the others would be spurious.
    if (reporter.problems.length === before)
      reportConflict(algorithm.check?.(chosen.options), options, written, reporter);
    return chosen;
  };

  return {
    what: expected,
    print: ({ name, options }: AlgorithmChoice) => printAlgorithm(what, name, options, algorithms),
    schema: (definitions) => ({
      oneOf: [...algorithms.values()].flatMap((algorithm): JsonSchema[] => [
        withDeclaration({ const: algorithm.name, description: algorithm.summary }, { knownAs: algorithm.knownAs }),
        {
          type: 'object',
          additionalProperties: false,
          required: [algorithm.name],
          properties: {
            [algorithm.name]: withDeclaration(
              { ...optionsOf(algorithm).schema(definitions), description: algorithm.summary },
              { isName: true },
            ),
          },
        },
      ]),
    }),
    decode: (node, reporter) => {
      if (node.type === 'list' || isNothing(node)) return reportWrongType(node, expected, reporter);
      if (node.type === 'scalar') return decode(node, undefined, reporter);
      const [entry, second] = node.entries;
      if (entry === undefined) return reportWrongType(node, expected, reporter);
      const naming = algorithms.has(entry.key.text) ? undefined : node.entries.find(isKindEntry)?.value;
      const named = naming?.type === 'scalar' ? nameMeant(naming.text, [...algorithms.values()]) : undefined;
      if (named !== undefined) {
        const example = node.key && `${node.key.text}: ${named}`;
        return reporter.report(entry.key, messages.unknownVariant(what, entry.key.text, { path: named, example }, []));
      }
      // The mapping may hold options without their algorithm, or keys that belong beside it.
      const isName = algorithms.has(entry.key.text) || entry.value.type === 'map' || isNothing(entry.value);
      const hint = isName ? undefined : suggestKey(entry, reporter);
      if (hint !== undefined) {
        for (const each of node.entries.filter(({ key }) => !algorithms.has(key.text))) {
          const own = each === entry ? hint : suggestKey(each, reporter);
          reporter.report(each.key, messages.unknownVariant(what, each.key.text, own, [...algorithms.keys()]));
        }
        return undefined;
      }
      if (second !== undefined && algorithms.has(entry.key.text))
        return reporter.report(second.key, messages.onlyOneOf(what, entry.key.text));
      return decode(entry.key, isNothing(entry.value) ? undefined : entry.value, reporter);
    },
  };
};
