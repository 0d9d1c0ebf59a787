import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { FEATURE_NAMES } from '../../../bench/estimates/generate/hard-features.ts';
import { KINDS, longScenario, sourceOf } from '../../../bench/estimates/generate/long-scenarios.ts';
import { parseOptions } from '../../../bench/estimates/options.ts';
import { PLANTED_ERRORS } from '../../../bench/estimates/planted-errors.ts';
import { compile } from '../../../bench/estimates/reference.ts';
import { applyPatches } from '../../../bench/zoo/apply-patches.ts';
import { breadth } from '../../full.ts';

describe('the campaign of estimates', () => {
  const scenarios = parseOptions([])
    .numbers.slice(0, breadth({ ci: 70, full: 200 }))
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

  it.each(PLANTED_ERRORS)('can plant $id', ({ patches }) => {
    for (const { file } of patches)
      expect(() => applyPatches(readFileSync(`src/${file}`, 'utf8'), file, patches)).not.toThrow();
  });

  it.each(['--only=1,x', '--jobs=0', '--plant=unknown'])('refuses %s', (flag) => {
    expect(() => parseOptions([flag])).toThrow(flag.split('=')[0]);
  });
});
