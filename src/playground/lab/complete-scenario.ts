/** Completes keys and values of a scenario from its JSON Schema, and the paths and metrics of its `compare`. */
import type { JsonSchema } from '../../scenario/decode/shape.ts';
import { jsonSchema } from '../../scenario/json-schema.ts';
import { type YamlPosition, yamlPosition } from './yaml-position.ts';

export interface Suggestion {
  readonly label: string;
  /** What is inserted, if that is more than the label. */
  readonly apply?: string;
  readonly info?: string;
}

export interface Suggestions {
  /** How many characters before the cursor they replace. */
  readonly replaces: number;
  readonly options: readonly Suggestion[];
}

type Properties = Readonly<Record<string, JsonSchema>>;

let root: JsonSchema | undefined;

const listOf = <T>(value: unknown): readonly T[] => (Array.isArray(value) ? value : []);
const propertiesOf = (schema: JsonSchema): Properties => (schema.properties ?? {}) as Properties;

function alternatives(schema: unknown): JsonSchema[] {
  if (typeof schema !== 'object' || schema === null) return [];
  const { $ref, anyOf, oneOf, allOf } = schema as JsonSchema;
  const target = typeof $ref === 'string' && (root?.definitions as Properties | undefined)?.[$ref.replace(/.*\//, '')];
  return [schema as JsonSchema, ...[target, ...[anyOf, oneOf, allOf].flatMap(listOf)].flatMap(alternatives)];
}

/** A service's `kind` rules out the schemas of the other kinds. */
function schemasAt(path: readonly string[], known: YamlPosition['known']): JsonSchema[] {
  root ??= jsonSchema();
  let schemas = alternatives(root);
  for (const [depth, key] of path.entries()) {
    const kind = known.get([...path.slice(0, depth + 1), 'kind'].join('.'));
    const inner = (schema: JsonSchema): unknown =>
      /^\d+$/.test(key) && schema.items ? schema.items : (propertiesOf(schema)[key] ?? schema.additionalProperties);
    schemas = schemas
      .flatMap((schema) => alternatives(inner(schema)))
      .filter((schema) => !kind || (propertiesOf(schema).kind?.const ?? kind) === kind);
  }
  return schemas;
}

const keysOf = (schemas: readonly JsonSchema[]): Suggestion[] =>
  schemas.flatMap((schema) =>
    Object.entries(propertiesOf(schema)).map(([label, { description }]) => ({ label, info: description as string })),
  );

const valuesOf = (schemas: readonly JsonSchema[]): Suggestion[] =>
  schemas
    .flatMap((schema) => [
      ...listOf(schema.enum),
      ...listOf(schema.examples),
      schema.const ?? [],
      schema.type === 'boolean' ? [true, false] : [],
    ])
    .flat()
    .map((value) => ({ label: String(value) }));

/** The names that the text has given to services, clients and the like. */
function namesAt(path: readonly string[], known: YamlPosition['known']): Suggestion[] {
  const prefix = path.map((key) => `${key}.`).join('');
  return [...known.keys()].flatMap((each) =>
    each.startsWith(prefix) ? { label: each.slice(prefix.length).split('.')[0] } : [],
  );
}

function suggest({ path, expects, typed, known }: YamlPosition, metrics: () => readonly string[]): Suggestions {
  const [section, part, setting, ...rest] = path;
  const whole = (options: Suggestion[]): Suggestions => ({ replaces: typed.length, options });
  if ((section === 'compare' && part === 'metrics') || section === 'expect')
    return whole(metrics().map((label) => ({ label })));
  const isAxis = section === 'compare' && (part === 'vary' || part === 'controls');
  if (isAxis && setting === undefined) {
    const parents = typed.split('.');
    const replaces = (parents.pop() as string).length;
    return { replaces, options: [...keysOf(schemasAt(parents, known)), ...namesAt(parents, known)] };
  }
  if (isAxis && rest.length === 0 && expects === 'key') return whole([{ label: 'values' }, { label: 'label' }]);
  const inValue = rest.slice(rest[0] === 'values' ? 2 : 1);
  const schemas = schemasAt(isAxis ? [...setting.split('.'), ...inValue] : path, known);
  const keys = expects === 'value' ? [] : keysOf(schemas).map((key) => ({ ...key, apply: `${key.label}: ` }));
  return whole([...(expects === 'key' ? [] : valuesOf(schemas)), ...keys]);
}

/** `before`: the text up to the cursor. `metrics`: those that the scenario had when it was last valid. */
export function completeScenario(before: string, metrics: () => readonly string[]): Suggestions {
  const { replaces, options } = suggest(yamlPosition(before), metrics);
  return {
    replaces,
    options: options.filter(({ label }, i) => options.findIndex((each) => each.label === label) === i),
  };
}
