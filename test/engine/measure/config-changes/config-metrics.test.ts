import { expect, it } from 'vitest';
import { configFamily, type RunConfigChanges } from '../../../../src/engine/measure/config-changes/config-metrics.ts';
import { near } from '../sparse-script.ts';

const QUIET: RunConfigChanges = { begun: 5, skipped: 1, bad: 3, rollouts: [], rollbacks: [] };

it('averages over all changes, including a bad one that outlasts its run', () => {
  const caught = { by: 'analysis', seconds: 10, reach: 0.1 } as const;
  const runs: RunConfigChanges[] = [
    { ...QUIET, rollouts: [1, 2], rollbacks: [caught, caught], unfinished: { seconds: 40, reach: 0.4 } },
    { ...QUIET, rollouts: [9], rollbacks: [{ by: 'operator', seconds: 100, reach: 1 }] },
  ];
  expect(configFamily.summarize?.(runs, [1, 1])).toEqual({
    begun: 10,
    skipped: 2,
    bad: 6,
    caught: 2,
    reverted: 1,
    rolloutTime: near(12 / 3),
    timeToRollBack: near(160 / 4),
    reach: near(1.6 / 4),
  });
  expect(runs.map((run) => configFamily.censored?.(run))).toEqual([['timeToRollBack'], []]);
});

it('has no means without a case', () => {
  expect(configFamily.summarize?.([QUIET], [1])).toEqual({ begun: 5, skipped: 1, bad: 3, caught: 0, reverted: 0 });
});
