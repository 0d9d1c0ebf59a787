import { expect, it } from 'vitest';
import { constantSpec } from '../../../../src/core/distributions/distribution.ts';
import { type RepairAction, repairActions } from '../../../../src/engine/service-runtime/repair/actions.ts';
import { checkRepairAction } from '../../../../src/testing/conformance/check-repair-action.ts';
import { breadth } from '../../../full.ts';

const SOON = { takes: [constantSpec(60_000_000)], reacts: [constantSpec(60_000_000)] };

it.each([...repairActions.values()])('$name passes the conformance tests of repair actions', (action) =>
  checkRepairAction(action, { numRuns: breadth({ ci: 1, full: 4 }), options: SOON }),
);

const restart = repairActions.get('restart') as RepairAction;

it.each([
  ['never says that it is done', () => {}, /completion: what was begun at .* s is not done at 1200 s/],
  [
    'leaves the machine off',
    ({ nodes, world, done }) => {
      world.machines.turnOff(nodes[0]);
      done(world.machines.cure(nodes[0], 'restart'));
    },
    /no harm: n\d has no fault any more and does not run/,
  ],
] satisfies [string, RepairAction['run'], RegExp][])('one that %s is found out', (_, run, message) => {
  expect(() => checkRepairAction({ ...restart, name: 'mine', run }, { numRuns: 4, options: SOON })).toThrow(message);
});
