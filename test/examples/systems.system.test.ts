import '../../examples/systems/systems.test.ts';
import { beforeEach, vi } from 'vitest';
import { disableShrinking } from '../disable-shrinking.ts';
import { breadth } from '../full.ts';

/** The checks that make 5,000 runs of a correct protocol. */
const LONG_PASS = /^(two-phase commit|ABD|Paxos) > passes$/;

beforeEach(({ task }) => {
  if (LONG_PASS.test(task.fullTestName)) vi.stubEnv('FIVENINES_RUNS', breadth({ ci: '300', full: undefined }));
  // The examples assert only which property is violated, so their counterexamples need no shrinking.
  disableShrinking();
  return () => void vi.unstubAllEnvs();
});
