/** Every store delivers what its capacity allows in the settings of `loaded-stores.yaml`. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { breadth } from '../../full.ts';
import { runExperiment, type Values } from './experiment.ts';
import { registryOf } from './registries.ts';

interface Setting {
  readonly set: Values;
  /** By store: further values. */
  readonly setFor?: Record<string, Values>;
  readonly expect: readonly string[];
  /** By store: the expectations, where its design gives other arithmetic. */
  readonly instead?: Record<string, readonly string[]>;
  /** By mechanism and store: the values that remove the mechanism. */
  readonly failsWithout?: Record<string, Record<string, Values>>;
}

const table: { scenario: object; stores: Record<string, object>; settings: Record<string, Setting> } = parse(
  readFileSync(new URL('loaded-stores.yaml', import.meta.url), 'utf8'),
  { merge: true },
);
const stores = Object.keys(table.stores);

it('has every protocol and scheme', async () => {
  const registries = await Promise.all(['consensus', 'replication'].map(registryOf));
  expect(stores).toEqual(expect.arrayContaining(registries.flatMap((registry) => [...registry.keys()])));
});

describe.each(Object.entries(table.settings))('%s', (title, setting) => {
  const failures = (store: string, seed: number, removed: Values = {}): string[] => {
    const experiment = { title, expect: setting.instead?.[store] ?? setting.expect };
    const scenario = { ...table.scenario, services: { store: table.stores[store] } };
    const outcomes = runExperiment(experiment, scenario, [setting.set, setting.setFor?.[store] ?? {}, removed], seed);
    return outcomes.filter(({ pass }) => !pass).map(({ text }) => text);
  };

  it.each(stores)('%s', (store) => {
    expect(breadth({ ci: [1], full: [1, 2, 3] }).flatMap((seed) => failures(store, seed))).toEqual([]);
  });

  for (const [mechanism, removals] of Object.entries(setting.failsWithout ?? {}))
    it.each(Object.entries(removals))(`%s fails without ${mechanism}`, (store, removed) => {
      expect(failures(store, 1, removed)).not.toEqual([]);
    });
});
