/** A new default must not decide results in silence: it declares a counter and an alternative, or sourced-defaults.yaml says why it need not. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { schemaWithDeclarations } from '../../../src/scenario/json-schema.ts';
import { limitingDefaults } from '../../../src/simulation/defaults/evidence.ts';

type Keys = Record<string, string>;

const { declared, exempt } = parse(readFileSync(new URL('sourced-defaults.yaml', import.meta.url), 'utf8')) as {
  declared: Record<string, Keys>;
  exempt: { reason: string; keys: Keys }[];
};

/** As `mapping.key`. The mapping of a service goes by its kind. */
function sourcedKeys(schema: unknown, mapping = '', key = 'scenario'): string[] {
  if (typeof schema !== 'object' || schema === null) return [];
  const { description, properties = {}, definitions = {}, ...rest } = schema as Record<string, Record<string, unknown>>;
  const kind = (properties.kind as { const?: string } | undefined)?.const;
  return [
    ...(/\(default:? .*; source: /s.test(String(description)) ? [`${mapping}.${key}`] : []),
    ...Object.entries(properties).flatMap(([name, each]) => sourcedKeys(each, kind ?? key, name)),
    ...Object.entries(definitions).flatMap(([name, each]) => sourcedKeys(each, '', name)),
    ...Object.values(rest).flatMap((each) => sourcedKeys(each, mapping, key)),
  ];
}

const spelledOut = (keys: Keys): string[] =>
  Object.entries(keys).flatMap(([mapping, names]) => names.split(' ').map((name) => `${mapping}.${name}`));

describe('the defaults that have a source', () => {
  it('are each declared or exempt, once', () => {
    const listed = [...Object.values(declared), ...exempt.map(({ keys }) => keys)].flatMap(spelledOut);
    const sourced = [...new Set(sourcedKeys(schemaWithDeclarations()))];
    expect(sourced.length).toBeGreaterThan(400);
    expect(listed.sort()).toEqual(sourced.sort());
  });

  it('are declared under a name that the search knows', () => {
    expect(limitingDefaults().map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(declared)));
  });

  it('are exempt for a reason', () => {
    for (const { reason } of exempt) expect(reason).toMatch(/^[A-Z].{30,}\.$/);
  });
});
