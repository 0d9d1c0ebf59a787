import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkScenario } from '../../../bench/estimates/check-scenario.ts';
import { FEATURE_NAMES } from '../../../bench/estimates/generate/hard-features.ts';
import { KINDS, longScenario, sourceOf } from '../../../bench/estimates/generate/long-scenarios.ts';
import { parseOptions } from '../../../bench/estimates/options.ts';
import { PLANTED_ERRORS } from '../../../bench/estimates/planted-errors.ts';
import { compile, makeReference } from '../../../bench/estimates/reference.ts';
import { applyPatches } from '../../../bench/mutants/apply-patches.ts';
import { breadth } from '../../full.ts';

describe('the campaign of estimates', () => {
  const scenarios = parseOptions([])
    .numbers.slice(0, breadth({ ci: 85, full: 200 }))
    .map(longScenario);

  it('generates only valid scenarios', () => {
    for (const generated of scenarios) expect.soft(() => compile(generated), generated.name).not.toThrow();
  });

  it('has the hard features, the kinds and the keys with a long memory', () => {
    const texts = scenarios.map((generated) => sourceOf(generated).text);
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
    for (const word of [...FEATURE_NAMES.map((name) => `, ${name}"`), ...keys])
      expect.soft(texts.filter((text) => text.includes(word)).length, word).toBeGreaterThan(0);
  });

  it('has intervals that cover the sequential runs of its cheapest scenarios', () => {
    const numbers = breadth({ ci: [48, 80, 90, 103], full: [48, 66, 69, 80, 83, 88, 90, 103] });
    const verdicts = numbers.map(longScenario).flatMap((generated) => {
      const outcome = checkScenario(generated, makeReference(generated, 1));
      expect(outcome.kind, generated.name).toBe('compared');
      return outcome.kind === 'compared' ? outcome.comparisons.map(({ verdict }) => verdict) : [];
    });
    const count = (verdict: string) => verdicts.filter((each) => each === verdict).length;
    expect(count('far')).toBe(0);
    expect(count('covers')).toBeGreaterThan(20);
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
