/** Findings of hunts of the built-in algorithms: each was a bug in the algorithm or in a check. Their names say what must hold. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../src/simulation/run-scenario.ts';

const FILES = readdirSync(import.meta.dirname, { recursive: true, encoding: 'utf8' }).filter(
  (file) => basename(dirname(file)) === 'found',
);

it.each(FILES)('%s breaks nothing', (name) => {
  const parsed = parseScenario({ name, text: readFileSync(join(import.meta.dirname, name), 'utf8'), sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  // Hunts skip no time, and a skip would change the run.
  expect(runScenario(parsed.scenario, parsed.scenario.seed, { skip: false })?.violations).toEqual([]);
});
