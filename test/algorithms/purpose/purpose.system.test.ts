/**
 * Every registered algorithm does its job inside the simulator: in a neutral setting, in the setting for which it was invented, and
 * after a healed fault. `tables/` has the settings, in one file for each folder of `src/algorithms/` with a registry.
 *
 * `SHOW_VALUES=1` prints what was measured.
 *
 * @overBudget Every registered algorithm runs in several settings.
 */
import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { breadth, sampled } from '../../full.ts';
import { type Experiment, runExperiment, type Values } from './experiment.ts';
import { folders, registryOf } from './registries.ts';
import { shareOf } from './share-of.ts';

interface Table {
  readonly scenario: object;
  /** Where the scenario names the algorithm. */
  readonly path: string;
  /** These hold for every algorithm. */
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

/** One variation of an experiment. */
interface Case {
  readonly setting: 'neutral' | 'own' | 'healed';
  readonly title: string;
  readonly experiment: Experiment;
  readonly varied: Values;
}

const casesOf = (setting: Case['setting'], experiment: Experiment): Case[] =>
  Object.entries(experiment.sweep ?? { '': {} }).map(([variation, varied]) => {
    const title = variation === '' ? experiment.title : `${experiment.title}, ${variation}`;
    return { setting, title, experiment, varied };
  });

/** An algorithm's own experiments and its weaknesses always run. It shares the other common cases with the rest of the table. */
function casesFor({ neutral, healed, algorithms }: Table, name: string): Case[] {
  const { own, weaknesses = {} } = algorithms[name];
  const common = [
    ...neutral.flatMap((each) => casesOf('neutral', each)),
    ...healed.flatMap((each) => casesOf('healed', each)),
  ];
  const names = Object.keys(algorithms);
  const isWeak = ({ title, experiment }: Case, at = {}): boolean => title in at || experiment.title in at;
  const isTurnOf = (each: Case, other: string): boolean =>
    shareOf(common, names.indexOf(other), names.length).includes(each);
  const runs = (each: Case): boolean => {
    // A weakness replaces the expectations, so one algorithm without it must run the case too.
    const strong = names.filter((other) => !isWeak(each, algorithms[other].weaknesses));
    const standsIn = name === strong[0] && !strong.some((other) => isTurnOf(each, other));
    return isWeak(each, weaknesses) || isTurnOf(each, name) || standsIn;
  };
  return [...own.flatMap((each) => sampled(casesOf('own', each), 2)), ...common.filter(runs)];
}

function testAlgorithm(table: Table, name: string): void {
  const { set = {}, weaknesses = {} } = table.algorithms[name];
  for (const { setting, title, experiment, varied } of casesFor(table, name)) {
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

  describe.each(Object.keys(table.algorithms))('%s', (name) => testAlgorithm(table, name));
});
