/** When was it lost? The past stays, and what was decided by then shows in the share of futures that break the same property. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { countViolations } from '../../src/playground/engine/count-violations.ts';
import { createOverviewBuilder } from '../../src/playground/engine/run-overview.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { PROJECT } from '../cli/fivenines.ts';

const PROPERTY = 'linearizability';
const RUNS = 30;

it('rises from chance to certainty as a write gets lost', () => {
  const text = readFileSync(join(PROJECT, 'scenarios/scenes/12-lying-disks.yaml'), 'utf8');
  const parsed = parseScenario({ name: 'scene', text, sha256: '' });
  if (!parsed.ok) throw new Error('the scene is not valid');
  const run = { scenario: parsed.scenario, seed: parsed.scenario.seed };
  const { violations, lines } = createOverviewBuilder(run.scenario, run.seed).advance(1e6);
  const { event: last } = violations.find(({ property }) => property === PROPERTY)!;
  const { event: elected } = lines.findLast(({ text: line }) => /becomes leader of term 1/.test(line))!;
  const [first, after] = [0, elected].map((event) => countViolations(run, PROPERTY, event, 0, RUNS));
  // Fixed seeds: the shares are what they are, and far apart.
  expect(first.broken).toBeGreaterThan(0);
  expect(first.broken).toBeLessThan(RUNS / 2);
  expect(after.broken).toBe(RUNS);
  expect(elected).toBeLessThan(last);
  expect(countViolations(run, PROPERTY, 0, 0, RUNS)).toEqual(first);
});
