/** The scenarios of the index, and the command that answers each. */

import { readdirSync } from 'node:fs';
import { join, sep } from 'node:path';
import type { Scenario } from '../../../scenario/scenario.ts';
import { sequentialCpuSeconds } from '../../../simulation/sequential-cost.ts';
import { chooseMethod } from '../../../simulation/shortcuts/choose-method.ts';
import { loadScenario } from '../../files/load-scenario.ts';
import type { CommonCallOptions } from '../../library/options.ts';
import { TOPICS } from './topics.ts';

export interface ListedScenario {
  /** Within the folder of the scenarios, with `/`. */
  readonly file: string;
  readonly topic: string;
  readonly scenario: Scenario;
  /** Estimated for all variants, to an order of magnitude. */
  readonly cpuSeconds: number;
  /** The options that shorten a long scenario. Empty: it runs as written. */
  readonly shortening: CommonCallOptions;
}

/** The inputs of `npm run validate`, which the index leaves out. */
const FIXTURES = 'validation/';

/** A scenario that is estimated to take longer is shortened. A time limit would make the answer depend on the machine. */
const CPU_SECONDS_MAX = 120;
/** With fewer runs, even a large difference is rarely significant. */
const RUNS_MIN = 5;
/** In nines. The default of 0.1 needs up to nine times as many samples. */
const ROUGH_PRECISION = 0.3;

function shorteningOf(scenario: Scenario, cpuSeconds: number): CommonCallOptions {
  if (cpuSeconds <= CPU_SECONDS_MAX) return {};
  if (chooseMethod(scenario).name === 'incidents') return { precision: ROUGH_PRECISION };
  const runs = Math.max(RUNS_MIN, Math.floor((scenario.runs * CPU_SECONDS_MAX) / cpuSeconds));
  return runs < scenario.runs ? { runs } : {};
}

const variantsOf = ({ compare }: Scenario): number =>
  compare?.vary.reduce((count, { values }) => count * values.length, 1 + (compare.changes?.length ?? 0)) ?? 1;

/** In the order of the topics. `problems`: a line for each file that has no topic, has several, is missing or is invalid. */
export function listScenarios(folder: string, topics = TOPICS): { listed: ListedScenario[]; problems: string[] } {
  const entries = Object.entries(topics).flatMap(([topic, names]) =>
    names.map((name) => ({ topic, file: `${name}.yaml` })),
  );
  const problems = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => name.replaceAll(sep, '/'))
    .filter((name) => !name.startsWith(FIXTURES))
    .filter((name) => /\.ya?ml$/.test(name) && entries.filter(({ file }) => file === name).length !== 1)
    .map((name) => `${name} needs exactly one topic in src/host/gallery/scenario-index/topics.ts`);
  const listed = entries.flatMap(({ topic, file }): ListedScenario | [] => {
    const loaded = loadScenario(join(folder, file), {});
    if (!loaded.ok) {
      problems.push('unreadable' in loaded ? loaded.unreadable : `${file}: ${loaded.problems[0].message}`);
      return [];
    }
    const { scenario } = loaded;
    const cpuSeconds = sequentialCpuSeconds(scenario) * variantsOf(scenario);
    return { file, topic, scenario, cpuSeconds, shortening: shorteningOf(scenario, cpuSeconds) };
  });
  return { listed, problems };
}
