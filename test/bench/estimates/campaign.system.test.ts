import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkScenario } from '../../../bench/estimates/check-scenario.ts';
import { FEATURE_NAMES } from '../../../bench/estimates/generate/hard-features.ts';
import { KINDS, type LongScenario, longScenario, sourceOf } from '../../../bench/estimates/generate/long-scenarios.ts';
import { parseOptions } from '../../../bench/estimates/options.ts';
import { PLANTED_ERRORS } from '../../../bench/estimates/planted-errors.ts';
import { compile, makeReference } from '../../../bench/estimates/reference.ts';
import { applyPatches } from '../../../bench/mutants/apply-patches.ts';
import { getOrCreate } from '../../../src/core/get-or-create.ts';
import { breadth } from '../../full.ts';

const NUMBERS = parseOptions([]).numbers.slice(0, 200);
/** Together these have every hard feature, kind and key. Further scenarios are generated only while one is missing. */
const VARIED = [1, 2, 4, 5, 6, 8, 10, 11, 13, 14, 15, 29, 36, 56, 57, 71, 76, 84];

const scenarios = new Map<number, LongScenario>();
const scenarioNumber = (number: number): LongScenario => getOrCreate(scenarios, number, () => longScenario(number));

describe('the campaign of estimates', () => {
  it('generates only valid scenarios', () => {
    for (const generated of breadth({ ci: VARIED, full: NUMBERS }).map(scenarioNumber))
      expect.soft(() => compile(generated), generated.name).not.toThrow();
  });

  it('has the hard features, the kinds and the keys with a long memory', () => {
    const keys = [
      ...KINDS.map((kind) => `kind: ${kind}`),
      'backups:',
      'certificates:',
      'maintenance:',
      'configChanges:',
      'autoscaler:',
      'maxConnections:',
      'on-off:',
    ];
    let missing = [...FEATURE_NAMES.map((name) => `, ${name}"`), ...keys];
    for (const number of [...VARIED, ...NUMBERS]) {
      const { text } = sourceOf(scenarioNumber(number));
      missing = missing.filter((word) => !text.includes(word));
      if (missing.length === 0) break;
    }
    expect(missing).toEqual([]);
  });

  it('has intervals that cover the sequential runs of its cheapest scenarios', () => {
    const numbers = breadth({ ci: [48], full: [48, 66, 69, 80, 83, 88, 90, 103] });
    const verdicts = numbers.map(longScenario).flatMap((generated) => {
      const outcome = checkScenario(generated, makeReference(generated, 1));
      expect(outcome.kind, generated.name).toBe('compared');
      return outcome.kind === 'compared' ? outcome.comparisons.map(({ verdict }) => verdict) : [];
    });
    const count = (verdict: string) => verdicts.filter((each) => each === verdict).length;
    expect(count('far')).toBe(0);
    // A single scenario has five comparisons.
    expect(count('covers')).toBeGreaterThanOrEqual(Math.min(21, 5 * numbers.length));
    expect(count('covers')).toBeGreaterThanOrEqual(9 * count('misses'));
  });

  it.each(PLANTED_ERRORS)('can plant $id', ({ patches }) => {
    for (const { file } of patches)
      expect(() => applyPatches(readFileSync(`src/${file}`, 'utf8'), file, patches)).not.toThrow();
  });

  it.each(['--only=1,x', '--jobs=0', '--plant=unknown'])('refuses %s', (flag) => {
    expect(() => parseOptions([flag])).toThrow(flag.split('=')[0]);
  });
});
