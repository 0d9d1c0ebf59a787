/**
 * Predicts the time that idle skipping will refuse, which the scenario's settings do not show. A pilot boots the cluster without
 * requests, and asks for the skipper's own bound on the risk: with all nodes running, and with one node of each service down.
 */

import { CONNECTION_BACKOFF_MAX } from '../../../algorithms/retry/connection-backoff.ts';
import { MINUTE, type Micros, SECOND, toSeconds } from '../../../core/time.ts';
import { TCP_TIMEOUT } from '../../../engine/cluster/network/retransmission.ts';
import { kindOf } from '../../../engine/service-runtime/registry.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { AROUND_CHANGE, timeWithNodesDown } from '../../../scenario/simulated-seconds.ts';
import { buildSimulation, type Simulation } from '../../build-simulation.ts';
import { findIdle, type IdleCluster } from './idle-check.ts';
import { LOOK_EVERY, SKIP_CHANCE_MAX } from './time-skipper.ts';
import { createRisk, isTooBusy, type Risk } from './timeout-risk.ts';

/** The pilot waits this long for an idle cluster, which covers the usual failovers. Its events take less than a second. */
const PILOT = { wait: 2 * MINUTE, events: 200_000 };

/** The share of a run that is simulated in full although no fault begins or ends. */
export function predictUnskippedShare(scenario: Scenario): number {
  const { duration, seed } = scenario;
  const simulation = buildSimulation({ ...scenario, faults: [], maintenance: undefined }, seed);
  const { clients, cluster, services } = simulation;
  if (isTooBusy(simulation)) return 1;
  for (const load of clients.flatMap(({ loads }) => loads)) load.suspend();
  const riskOf = createRisk(simulation);
  const healthy = runUntilIdle(simulation);
  // A large cluster may use up the pilot's events while it boots, which says nothing about the rest of the run.
  if (healthy === undefined) return simulation.kernel.events < PILOT.events ? 1 : 0;
  const whileHealthy = refusedTime(duration, riskOf(healthy));

  const downTime = timeWithNodesDown(scenario);
  if (downTime === 0) return whileHealthy / duration;
  for (const { view } of services.values()) {
    const nodes = view.replicas();
    if (nodes.length > 0 && nodes.every(cluster.isRunning)) cluster.crash(nodes[nodes.length - 1]);
  }
  const degraded = runUntilIdle(simulation);
  const whileDegraded = degraded === undefined ? downTime : refusedTime(downTime, riskOf(degraded));
  return Math.min(1, (whileHealthy + whileDegraded + laggingTime(scenario)) / duration);
}

/** A connection keeps a silent replica until TCP gives up, and then backs off for up to as long as the fault has lasted. */
function laggingTime(scenario: Scenario): Micros {
  if (!scenario.services.some((spec) => kindOf(spec).idle?.connectionsLag?.(spec))) return 0;
  return timeWithNodesDown(
    scenario,
    (length) => Math.min(length, TCP_TIMEOUT) + Math.min(length, CONNECTION_BACKOFF_MAX) / 2,
  );
}

function runUntilIdle(simulation: Simulation): IdleCluster | undefined {
  const { kernel } = simulation;
  const end = kernel.now + PILOT.wait;
  while (kernel.now < end && kernel.events < PILOT.events) {
    kernel.run(kernel.now + LOOK_EVERY, PILOT.events - kernel.events);
    const idle = findIdle(simulation);
    if (idle !== undefined) return idle;
  }
  return undefined;
}

/** The part of `time` that exceeds the risk budget, or lies around a slow sync. */
function refusedTime(time: Micros, { keepAlives, requestsOtherwise, slowSyncs }: Risk): Micros {
  const affordable = (SKIP_CHANCE_MAX / (keepAlives + requestsOtherwise)) * SECOND;
  const syncs = slowSyncs.reduce((sum, { perSecond }) => sum + perSecond * toSeconds(time), 0);
  return Math.min(time, Math.max(0, time - affordable) + syncs * AROUND_CHANGE);
}
