import { expect, it } from 'vitest';
import { MEASURED_CATCH_UPS } from '../../../bench/validation/etcd/measured-catch-ups.ts';
import { disagreements, simulateCatchUp } from '../../../bench/validation/etcd/simulate-catch-up.ts';

it('a returning follower needs one snapshot, as in a real etcd, but catches up sooner', () => {
  const simulated = simulateCatchUp(1);
  // The known misses of docs/validation.md.
  expect(disagreements(simulated, MEASURED_CATCH_UPS)).toEqual(['seconds', 'failedWrites']);
  expect(simulated.seconds).toBeLessThan(Math.min(...MEASURED_CATCH_UPS.map(({ seconds }) => seconds)));
  expect(simulated.failedWrites).toBe(0);
});
