import type { CatchUp } from './simulate-catch-up.ts';

/**
 * `npm run validate -- etcd-catch-up` with etcd 3.4.16 from conda-forge: loopback, data in memory, 2 cores with a load average of 12.
 * In the last trial, the other follower was killed 10 s before the returned one had caught up.
 */
export const MEASURED_CATCH_UPS: readonly CatchUp[] = [
  { snapshots: 1, seconds: 65.6, failedWrites: 0 },
  { snapshots: 1, seconds: 70.8, failedWrites: 0 },
  { snapshots: 1, seconds: 78.7, failedWrites: 784 },
];
