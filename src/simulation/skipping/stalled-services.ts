/**
 * A stalled service, such as a store without a quorum, makes no progress until a fault ends. The time between two requests may then be
 * skipped. The requests are simulated, and fail.
 */

import type { Micros } from '../../core/time.ts';
import type { Simulation } from '../build-simulation.ts';
import { isUndisturbed, steadyStatesOf } from './idle-check.ts';

/** Machine time after which replicas have given up on their leader, and streams on the nodes that are down. */
const SETTLING: Micros = 15_000_000;

/** The returned function names the state while every service is stalled and no request is in flight. */
export function watchStalls(simulation: Simulation): () => string | undefined {
  const { kernel, trace } = simulation;
  const services = steadyStatesOf(simulation);
  let disturbedAt: Micros = kernel.machineNow;
  for (const kind of ['node', 'fault'] as const) {
    trace.subscribe(kind, () => {
      disturbedAt = kernel.machineNow;
    });
  }
  return () => {
    if (kernel.machineNow - disturbedAt < SETTLING || !isUndisturbed(simulation)) return undefined;
    const running = services.map((service) => service.stalled?.());
    return running.includes(undefined) ? undefined : `no quorum of ${running.flat().join()}`;
  };
}
