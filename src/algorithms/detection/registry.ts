/** The failure detectors by name. Plug-ins add theirs before a scenario is read. */

import { type BuiltIn, builtInsByName } from '../../core/parameters.ts';
import { addWithMetrics, whileWithMetrics } from '../metric-registry.ts';
import type { DetectionAlgorithm } from './detector.ts';
import { fixedTimeout } from './fixed-timeout.ts';
import { lifeguard } from './lifeguard.ts';
import { phiAccrual } from './phi-accrual/phi-accrual.ts';
import { swim } from './swim/swim.ts';

const builtIn: readonly BuiltIn<DetectionAlgorithm>[] = [fixedTimeout, phiAccrual, swim, lifeguard];
const algorithms = builtInsByName<DetectionAlgorithm>(builtIn);

export const detectionAlgorithms: ReadonlyMap<string, DetectionAlgorithm> = algorithms;

/** Registers `algorithm` under its name. Throws if the name is taken or a required member is missing. */
export const registerDetection = (algorithm: DetectionAlgorithm): void =>
  addWithMetrics(algorithms, algorithm, {
    called: 'a failure detector',
    needs: ['options', 'create(environment, options)'],
  });

/**
 * Calls `act` with `algorithm` registered, replacing any detector of that name. The registration ends when `act`
 * returns.
 */
export const withDetection = <T>(algorithm: DetectionAlgorithm, act: () => T): T =>
  whileWithMetrics(algorithms, algorithm, act);
