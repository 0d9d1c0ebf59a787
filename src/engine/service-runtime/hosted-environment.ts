/** The environment of an algorithm that runs outside a process, such as a scheduler or an alerting rule. */

import type { AlgorithmEnvironment } from '../../algorithms/algorithm-environment.ts';
import type { MeteredAlgorithm } from '../../algorithms/own-metrics.ts';
import type { RandomStream } from '../../core/random/random-stream.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { policyMetersOf } from '../measure/policy-metrics.ts';

/** Its clock shows simulated time, and its metrics are `policies.<owner>.<metric>`. */
export const hostedEnvironment = (
  kernel: Kernel,
  owner: string,
  algorithm: MeteredAlgorithm,
  random: RandomStream,
): AlgorithmEnvironment => ({
  now: () => kernel.now,
  random,
  record: policyMetersOf(kernel).recordOf(owner, algorithm),
});
