/** Presents the server slots of a pool in the form that releases work with. */
import type { Micros } from '../../../core/time.ts';
import type { Pool } from '../install-pool.ts';
import { isWanted, type ServerSlot } from '../server-slot.ts';
import type { ReplaceablePool } from './replace-servers.ts';
import type { RestartedPool } from './restart-in-batches.ts';

/** The internals of a pool that releases need. `server` is an index into `slots`. */
export interface SlotControls {
  readonly slots: readonly ServerSlot[];
  /** By machine: its first server. */
  readonly first: Int32Array;
  secondOf(machine: number): number;
  /** Machines under maintenance. */
  readonly drained: ReadonlySet<number>;
  /** The disruption budgets of maintenance in progress. */
  readonly limits: ReadonlySet<{ readonly servers: number }>;
  start(server: number): void;
  stop(server: number, preStop: Micros): void;
  /** Brings service discovery up to date. */
  list(server: number): void;
  /** Tells the autoscaler, if this is the first server of its machine. */
  tell(server: number, state: 'starting' | 'ready'): void;
}

export function releasedPool(pool: Pool, controls: SlotControls): RestartedPool & ReplaceablePool {
  const { slots, first, secondOf, drained, limits } = controls;
  const firstOf = (machine: number): ServerSlot => slots[first[machine]];
  return {
    size: first.length,
    wanted: pool.wanted,
    toUpdate: pool.placement.toUpdate,
    ready: (machine) => firstOf(machine).listed,
    restart: pool.restart,
    down: (machine) => firstOf(machine).living === undefined || drained.has(machine),
    mayMiss: () => Math.min(Number.POSITIVE_INFINITY, ...[...limits].map(({ servers }) => servers)),
    install(machine, version) {
      firstOf(machine).version = version;
    },
    first: firstOf,
    second(machine) {
      const slot = slots[secondOf(machine)];
      return isWanted(slot) ? slot : undefined;
    },
    startSecond(machine, version, hidden) {
      const server = secondOf(machine);
      Object.assign(slots[server], { version, hidden });
      controls.start(server);
    },
    swap(machine, hidden) {
      const [old, next] = [first[machine], secondOf(machine)];
      first[machine] = next;
      slots[old].hidden = hidden;
      slots[next].hidden = false;
      controls.list(next);
      controls.list(old);
      controls.tell(next, 'starting');
      if (slots[next].living?.state === 'ready') controls.tell(next, 'ready');
    },
    stopSecond: (machine, preStop) => controls.stop(secondOf(machine), preStop),
    route(version, share) {
      if (pool.trafficSplit === undefined) return;
      pool.trafficSplit.share = share;
      pool.trafficSplit.isCanary = (server) => slots[server].version === version;
    },
  };
}
