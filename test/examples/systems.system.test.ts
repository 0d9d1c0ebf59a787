import '../../examples/systems/systems.test.ts';
import { beforeEach, vi } from 'vitest';
import { IS_FULL } from '../full.ts';

/** The checks that make 5,000 runs of a correct protocol. */
const LONG_PASS = /^(two-phase commit|ABD|Paxos) > passes$/;

beforeEach(({ task }) => {
  if (!IS_FULL && LONG_PASS.test(task.fullTestName)) vi.stubEnv('FIVENINES_RUNS', '300');
  return () => void vi.unstubAllEnvs();
});
