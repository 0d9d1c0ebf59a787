/** The environments of algorithms that are started only to be looked at or tested. */

import { randomStream } from '../core/random/random-stream.ts';
import type { AlgorithmEnvironment } from './algorithm-environment.ts';
import type { Environment, ProcessId } from './environment.ts';
import { checkingRecord } from './metric-registry.ts';
import type { MeteredAlgorithm } from './own-metrics.ts';

export const ignore = (): void => {};

/** Its clock stands still, and its `record` checks the values and keeps none. */
export const detachedEnvironment = (algorithm: MeteredAlgorithm): AlgorithmEnvironment => ({
  now: () => 0,
  random: randomStream(1, 'detached'),
  record: checkingRecord(algorithm),
});

export const inertEnvironment = (self: ProcessId, incarnation: number) =>
  ({
    self,
    incarnation,
    now: () => 0,
    wallClock: () => 0,
    random: () => 0,
    setTimer: ignore,
    cancelTimer: ignore,
    send: ignore,
    storage: { append: ignore, rewrite: ignore, sync: ignore },
    observe: ignore,
    record: ignore,
    halt: ignore,
  }) satisfies Environment;
