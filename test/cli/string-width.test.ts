import { join } from 'node:path';
import stringWidth from 'string-width';
import { expect, it } from 'vitest';
import { PROJECT } from './fivenines.ts';

it('takes for one column only what is one', async () => {
  const { NARROW } = await import(join(PROJECT, 'src/cli/string-width.mjs'));
  const narrow = Array.from({ length: 0x3000 }, (_, code) => String.fromCharCode(code)).filter((c) => NARROW.test(c));
  expect(narrow).toContain('±');
  expect(narrow.filter((each) => stringWidth(each) !== 1)).toEqual([]);
});
