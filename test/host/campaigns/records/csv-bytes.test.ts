import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { csvField } from '../../../../src/core/sanitize-text.ts';
import { CsvBytes } from '../../../../src/host/campaigns/records/csv-bytes.ts';

const cells = fc.oneof(
  fc.double(),
  fc.integer(),
  fc.nat({ max: 2 ** 50 }).map((micros) => micros / 1e6),
  fc.nat({ max: 2e6 }).map((micros) => micros / 1e6),
  fc.string({ unit: 'grapheme', size: 'large' }),
  fc.string(),
  fc.constantFrom(undefined, true, false, '', '-x', '-1', '=SUM(A1)', 'web-1', 'x'.repeat(10_000)),
);

describe('CsvBytes', () => {
  it('writes the same fields as csvField', () => {
    const property = fc.property(fc.array(fc.array(cells, { minLength: 1 })), (rows) => {
      const csv = new CsvBytes();
      for (const row of rows) {
        for (const cell of row) csv.add(cell);
        csv.endLine();
      }
      expect(Buffer.from(csv.drain()).toString()).toBe(rows.map((row) => `${row.map(csvField).join(',')}\n`).join(''));
    });
    fc.assert(property, { seed: 1, numRuns: 300 });
  });
});
