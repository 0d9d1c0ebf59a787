import { createContext, runInContext } from 'node:vm';
import { expect, it, vi } from 'vitest';
import { forbidAsync } from '../../../src/host/plugins/forbid-async.ts';

function countStackTraces(work: () => unknown): number {
  const { prepareStackTrace } = Error;
  const prepare = vi.fn(() => '');
  Error.prepareStackTrace = prepare;
  try {
    forbidAsync(['missing-plugin.mjs'], work);
  } finally {
    Error.prepareStackTrace = prepareStackTrace;
  }
  return prepare.mock.calls.length;
}

it('looks for the origin of a promise, unless it belongs to the realm of an async node', () => {
  const realm = createContext();
  expect(countStackTraces(() => Promise.resolve())).toBe(1);
  expect(countStackTraces(() => runInContext('Promise.resolve()', realm))).toBe(0);
});
