/**
 * Every registered algorithm does its job inside the simulator: in a neutral setting, in the setting for which it was invented, and
 * after a healed fault. `tables/` has the settings, in one file for each folder of `src/algorithms/` with a registry.
 *
 * `SHOW_VALUES=1` prints what was measured.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { AlgorithmEntry } from '../../../src/core/parameters.ts';
import { breadth } from '../../full.ts';
import { type Experiment, runExperiment, type Values } from './experiment.ts';

interface Table {
  readonly scenario: object;
  /** Where the scenario names the algorithm. */
  readonly path: string;
  /** These run for every algorithm. */
  readonly neutral: readonly Experiment[];
  readonly healed: readonly Experiment[];
  readonly algorithms: Readonly<Record<string, Row>>;
}

interface Row {
  /** What all its experiments need, such as required options. */
  readonly set?: Values;
  /** What its source claims. At least one has a control run, in which the advantage is gone. */
  readonly own: readonly Experiment[];
  /** By the title of a common experiment: what to expect instead, because the source has that weakness. It needs a `caveat`. */
  readonly weaknesses?: Readonly<Record<string, readonly string[]>>;
}

const SEEDS = breadth({ ci: [1], full: [1, 2, 3] });
const ALGORITHMS = new URL('../../../src/algorithms/', import.meta.url);

const folders = readdirSync(ALGORITHMS).filter((name) => existsSync(new URL(`${name}/registry.ts`, ALGORITHMS)));

async function registryOf(folder: string): Promise<ReadonlyMap<string, AlgorithmEntry>> {
  const url = new URL(`../../../dist/algorithms/${folder}/registry.js`, import.meta.url);
  return Object.values(await import(url.href)).find((each) => each instanceof Map) as Map<string, AlgorithmEntry>;
}

function testExperiment(table: Table, name: string, setting: string, experiment: Experiment): void {
  const { set = {}, weaknesses = {} } = table.algorithms[name];
  for (const [variation, varied] of Object.entries(experiment.sweep ?? { '': {} })) {
    const title = variation === '' ? experiment.title : `${experiment.title}, ${variation}`;
    const judged = { ...experiment, expect: weaknesses[title] ?? weaknesses[experiment.title] ?? experiment.expect };
    const layers = [{ [table.path]: name }, set, experiment.set ?? {}, varied];
    it(`${setting}: ${title}`, () => {
      const outcomes = SEEDS.flatMap((seed) =>
        runExperiment(judged, experiment.scenario ?? table.scenario, layers, seed),
      );
      if (process.env.SHOW_VALUES)
        process.stdout.write(`${name}: ${title}\n${outcomes.map(({ text }) => `  ${text}\n`).join('')}`);
      expect(outcomes.filter(({ pass }) => !pass).map(({ text }) => text)).toEqual([]);
    });
  }
}

describe.each(folders)('%s', async (folder) => {
  const file = new URL(`tables/${folder}.yaml`, import.meta.url);
  const table: Table | undefined = existsSync(file) ? parse(readFileSync(file, 'utf8'), { merge: true }) : undefined;
  const registry = await registryOf(folder);

  it('has the three settings for every registered algorithm', () => {
    expect(Object.keys(table?.algorithms ?? {}).sort()).toEqual([...registry.keys()].sort());
    expect(table?.neutral.length).toBeGreaterThan(0);
    expect(table?.healed.length).toBeGreaterThan(0);
    for (const [name, { own, weaknesses }] of Object.entries(table?.algorithms ?? {})) {
      expect(
        own.some(({ control }) => control !== undefined),
        `${name} has a control run`,
      ).toBe(true);
      if (weaknesses) expect(registry.get(name)?.caveat, `the caveat of ${name}`).toBeTypeOf('string');
    }
  });
  if (table === undefined) return;

  describe.each(Object.keys(table.algorithms))('%s', (name) => {
    for (const experiment of table.neutral) testExperiment(table, name, 'neutral', experiment);
    for (const experiment of table.algorithms[name].own) testExperiment(table, name, 'own', experiment);
    for (const experiment of table.healed) testExperiment(table, name, 'healed', experiment);
  });
});
