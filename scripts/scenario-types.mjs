/**
 * Writes the type of a scenario as an object, from the JSON Schema of the format's shapes. Equal parts become one type, because the
 * schema repeats them for megabytes. Every key is optional, since `extends`, `product` or `set` may supply it.
 */
import { writeFileSync } from 'node:fs';
import '../dist/service-kinds/registry.js';
import { jsonSchema } from '../dist/scenario/json-schema.js';

const { definitions, ...root } = jsonSchema();
/** The name of each declared type, by its text. */
const declared = new Map();
const uses = new Map();

const pascalCase = (key) => key.replace(/(?:^|\W+)(\w?)/g, (_, letter) => letter.toUpperCase());
const union = (types) => [...new Set(types)].join(' | ');

function named(text, key) {
  if (!declared.has(text)) {
    const stem = `${pascalCase(key)}Keys`;
    uses.set(stem, (uses.get(stem) ?? 0) + 1);
    declared.set(text, uses.get(stem) === 1 ? stem : stem + uses.get(stem));
  }
  return declared.get(text);
}

function mappingOf({ properties, patternProperties, additionalProperties = {} }, key) {
  if (properties === undefined) {
    const entries = patternProperties ? Object.values(patternProperties) : [additionalProperties];
    return `{ [name: string]: ${union(entries.flatMap((entry) => typesOf(entry, key)))} }`;
  }
  const members = Object.entries(properties).map(([name, schema]) => {
    const doc = schema.description ? `  /** ${schema.description.replaceAll('*/', '*\\/')} */\n` : '';
    return `${doc}  ${JSON.stringify(name)}?: ${union(typesOf(schema, name))};\n`;
  });
  // The type {} would accept any value.
  if (members.length === 0) return 'Record<string, never>';
  return named(`{\n${members.join('')}}`, properties.kind?.const ?? key);
}

/** The alternatives of a schema's type. `key`: the key whose value it describes. */
function typesOf(schema, key) {
  if (schema.$ref) return [pascalCase(schema.$ref.split('/').at(-1))];
  if ('const' in schema || schema.enum) return (schema.enum ?? [schema.const]).map((value) => JSON.stringify(value));
  // The shapes use `allOf` only to describe a single reference.
  const alternatives = schema.anyOf ?? schema.oneOf ?? schema.allOf;
  if (alternatives) return alternatives.flatMap((each) => typesOf(each, key));
  return [schema.type ?? 'unknown'].flat().map((type) => {
    if (type === 'object') return mappingOf(schema, key);
    if (type === 'array') return `ReadonlyArray<${union(typesOf(schema.items ?? {}, key))}>`;
    return type === 'integer' ? 'number' : type;
  });
}

const lines = [
  "/** The contents of a scenario file as an object. Quantities are strings with a unit, such as `'150ms'`. */",
  `export type ScenarioInput = ${mappingOf(root, 'scenario')};`,
  ...Object.entries(definitions).map(([name, schema]) => `type ${pascalCase(name)} = ${union(typesOf(schema, name))};`),
  ...[...declared].map(([text, name]) => `type ${name} = ${text};`),
];
writeFileSync(new URL('../dist/scenario/scenario-input.d.ts', import.meta.url), `${lines.join('\n')}\n`);
