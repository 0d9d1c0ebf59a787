import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Check } from '../../../bench/validation/check.ts';
import { allChecks } from '../../../bench/validation/checks/all-checks.ts';
import { formatValue } from '../../../bench/validation/format-value.ts';
import { projectRoot } from '../../../bench/validation/project-root.ts';
import { dataOf, filesOf, recordedResults } from '../../../bench/validation/recorded.ts';
import { replaceBlock } from '../../../bench/validation/replace-block.ts';
import { allRows, type CheckResult, headline, summary } from '../../../bench/validation/table.ts';
import { verdict } from '../../../bench/validation/verdict.ts';

const check: Check = {
  name: 'a/b',
  title: 'A thing',
  source: 'a paper',
  exercised: 'core',
  nullModel: 'nothing happens',
  figures: [
    {
      quantity: 'mean, ms',
      expected: 430,
      nullValue: 350,
      tolerance: { kind: 'band', below: 0.01, above: 0.06 },
      knownMiss: { value: 500, reason: 'It is slow.' },
    },
    { quantity: '|a − b|', expected: 0, nullValue: 0.95, tolerance: { kind: 'below', by: 0.21 } },
  ],
  trials: { full: 1, short: 1 },
  simulate: () => [],
};
const resultOf = (values: readonly number[], of = check): CheckResult => ({
  check: of,
  verdicts: of.figures.map((figure, i) => verdict(figure, { value: values[i] })),
});

describe('the pages', () => {
  it('have a row for each value', () => {
    expect(allRows([resultOf([433.04, 0.3])])).toContain(`
A thing\ta/b\texternal\ta paper\tcore\tnothing happens\tmean, ms\t430\t433\t−1…+6 %\t350\tpass
A thing\ta/b\texternal\ta paper\tcore\tnothing happens\t|a − b|\t< 0.21\t0.3\tbelow\t0.95\tmiss
`);
  });

  it('count a known miss as missed, and give its reason', () => {
    const text = summary([resultOf([500, 0.19])], ['a later thing']);
    expect(text).toContain('1 of 2 values are within their tolerance, and 1 are missed.');
    expect(text).toContain('Source: a paper. It is slow.');
    expect(text).toContain('| mean, ms | 430 | 500 | −1…+6 % |');
    expect(text).not.toContain('0.19');
    expect(text).toContain('- a later thing');
  });

  it('count internal comparisons separately, and uninformative rows not at all', () => {
    const vacuous = { ...check, figures: [{ ...check.figures[0], nullValue: 430 }] };
    const results = [resultOf([430, 0]), resultOf([430, 1], { ...check, internal: true }), resultOf([430], vacuous)];
    expect(headline(results)).toMatch(/^2 of 2 values .* Of 2 internal comparisons, .* 1 agree/);
  });
});

describe('the recorded values', () => {
  const results = recordedResults(allChecks);

  it('are read as they were written, and a row without one is a miss', () => {
    const data = dataOf([resultOf([1 / 3, 0.19])]);
    const [{ verdicts }, other] = recordedResults([check, { ...check, name: 'a/c' }], data);
    expect(verdicts.map(({ simulated }) => simulated)).toEqual([{ value: 1 / 3 }, { value: 0.19 }]);
    expect(other.verdicts.map(({ outcome }) => outcome)).toEqual(['new miss', 'new miss']);
  });

  it('pass an informative tolerance, or are known misses', () => {
    for (const { check, verdicts } of results) {
      for (const { figure, outcome } of verdicts)
        expect.soft(outcome, `${check.name}: ${figure.quantity}`).toBe(figure.knownMiss ? 'known miss' : 'pass');
    }
  });

  it('would all be missed by the null model', () => {
    for (const { check, verdicts } of results) {
      for (const { figure, simulated } of verdicts)
        expect
          .soft(verdict(figure, { ...simulated, value: figure.nullValue }).pass, `${check.name}: ${figure.quantity}`)
          .toBe(false);
    }
  });

  it('have one row for each metric', () => {
    for (const { name, figures } of allChecks)
      expect(new Set(figures.map(({ quantity }) => quantity)).size, name).toBe(figures.length);
  });

  it('are those of the pages (`npm run validate -- references --recorded` writes them)', () => {
    for (const [path, text] of filesOf(results))
      expect(readFileSync(join(projectRoot(), path), 'utf8'), path).toBe(text);
  });
});

describe('metrics', () => {
  it.each([
    [430, '430'],
    [409.501, '409.5'],
    [0.0052921, '0.005292'],
    [0.999702, '0.999702'],
    [0.999990149, '0.999990149'],
    [0.9755859375, '0.9756'],
    [31.536, '31.54'],
    [0, '0'],
  ])('%d is %s', (value, text) => expect(formatValue(value)).toBe(text));
});

describe('replaceBlock', () => {
  const text = 'a\n<!-- x:begin -->\nold\n<!-- x:end -->\nb\n';

  it('replaces what lies between the marks', () => {
    expect(replaceBlock(text, 'x', 'new')).toBe('a\n<!-- x:begin -->\nnew\n<!-- x:end -->\nb\n');
  });

  it('refuses a text without them', () => {
    expect(() => replaceBlock(text, 'y', 'new')).toThrow('y:begin');
  });
});
