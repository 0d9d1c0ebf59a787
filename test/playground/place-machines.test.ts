import { expect, it } from 'vitest';
import type { ShownMachine } from '../../src/playground/engine/trace-segment.ts';
import { placeMachines } from '../../src/playground/page/place-machines.ts';

it('groups servers by zone on the circle even if their order alternates between zones', () => {
  const spotsOf = (zones: string) =>
    placeMachines({ machines: [...zones].map((zone) => ({ zone, isServer: true }) as ShownMachine) });
  const [mixed, sorted] = [spotsOf('ababc'), spotsOf('aabbc')];
  expect([0, 2, 1, 3, 4].map((index) => mixed.spots[index])).toEqual(sorted.spots);
  expect(mixed.arcs).toEqual(sorted.arcs);
});
