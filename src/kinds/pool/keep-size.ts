/** Keeps the number of servers of a pool when machines fail or are drained, as a Kubernetes ReplicaSet does. */
import type { Pool } from './install-pool.ts';
import type { ServerWatcher } from './scaling/server-watcher.ts';

const freeMachines = (pool: Pool): number[] =>
  pool.placement.machines.filter((machine) => !pool.wanted(machine) && pool.heard(machine));

/** For a pool without an autoscaler: starts servers on free machines until it has its initial size again. */
export function fillUp(pool: Pool): void {
  const { placement, spec } = pool;
  const occupied = placement.machines.filter(pool.wanted);
  const missing = spec.initial - occupied.length;
  for (const machine of placement.toStart(freeMachines(pool), occupied, missing)) pool.start(machine);
}

/**
 * Moves the servers of `drained` machines to free machines, where they stay. A server with nowhere to go waits for its own machine.
 * A drain is planned, so the free machine is taken to be provisioned in advance.
 */
export function moveServers(pool: Pool, drained: Iterable<number>, autoscaler: ServerWatcher | undefined): void {
  if (!pool.steered()) return;
  const { placement } = pool;
  for (const from of drained) {
    if (!pool.wanted(from)) continue;
    const free = freeMachines(pool).filter((machine) => autoscaler?.isReserved?.(machine) !== true);
    const occupied = placement.machines.filter((machine) => machine !== from && pool.wanted(machine));
    const [to] = placement.toStart(free, occupied, 1);
    if (to === undefined) return;
    autoscaler?.moved?.(from, to);
    pool.drainAndStop(from);
    pool.start(to);
  }
}
