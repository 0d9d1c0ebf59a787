import { expect, it } from 'vitest';
import { readSavedTable } from '../../src/cli/grade/saved-table.ts';

it('keeps a note to the right of the last heading', () => {
  const table = readSavedTable(Buffer.from('name,verdict\na.js,passed\nb.js,failed,handed in late\n'));
  expect(table).toMatchObject({ added: [''], rows: [{ added: [''] }, { added: ['handed in late'] }] });
});
