import { expect, it } from 'vitest';
import { type HuntArguments, readHuntRequest } from '../../src/cli/hunt/hunt-arguments.ts';

it.each([
  [undefined, undefined],
  ['0s', 0],
  ['3min', 180],
])('limits shrinking by time only on request: --shrink-time %s', (shrinkTime, seconds) => {
  expect(readHuntRequest({ file: 'raft.yaml', shrinkTime } as HuntArguments).shrinkSeconds).toBe(seconds);
});
