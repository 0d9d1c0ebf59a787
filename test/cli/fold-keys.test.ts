import { expect, it } from 'vitest';
import { foldKeys } from '../../src/cli/fold-keys.ts';

const group = (prefix: string, size: number) =>
  Array.from({ length: size }, (_, i) => ({ path: `${prefix}.k${i}`, required: false, doc: `key ${i}` }));

it('lists a large group once, and keeps the keys that differ', () => {
  const own = { path: 'calls.fallback.k0', required: false, doc: 'another meaning' };
  const folded = foldKeys([...group('calls.fallback', 25).slice(1), own, ...group('calls', 25)]);
  const reference = {
    path: 'calls.fallback.…',
    required: false,
    doc: expect.stringMatching(/^k1, k2, .*k24: as in calls$/),
  };
  expect(folded).toEqual([reference, own, ...group('calls', 25)]);
});

it('repeats a small group', () => {
  const keys = [...group('a', 5), ...group('b', 5)];
  expect(foldKeys(keys)).toEqual(keys);
});
