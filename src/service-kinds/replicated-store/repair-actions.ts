/** The repair actions for replicated stores. */

import type { Micros } from '../../core/time.ts';
import { MINUTE } from '../../core/time.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import type { RepairAction, RepairWorld } from '../../engine/service-runtime/repair/actions.ts';
import type { ReplicatedStore } from './replicated-store.ts';
import { isStore } from './store-spec.ts';

declare module '../../engine/service-runtime/repair/actions.ts' {
  interface RepairWorld {
    readonly stores: readonly ReplicatedStore[];
  }
}

/** How long an operator retries an admin operation. */
const RETRY_TIME: Micros = 10 * MINUTE;

const isLedFrom = (store: ReplicatedStore, nodes: readonly NodeId[]): boolean => {
  const leader = store.leader();
  return leader !== undefined && nodes.includes(leader);
};

export const failOver: RepairAction = {
  name: 'fail-over',
  summary: 'for each store that the broken node leads, transfers the leadership to another running voter',
  findsMachine: true,
  sparesMachine: true,
  options: {},
  suits: isStore,
  applies: (nodes, { stores }) => stores.some((store) => isLedFrom(store, nodes)),
  run({ nodes, world: { stores, isRunning, now }, done }) {
    const led = stores.filter((store) => isLedFrom(store, nodes));
    let left = led.length;
    for (const store of led) {
      const leader = store.leader();
      const heir = store.spec.voters.find((voter) => voter !== leader && isRunning(voter));
      const over = (): void => {
        if (--left === 0) done();
      };
      if (heir === undefined) over();
      else store.order({ type: 'transfer-leadership', node: heir, at: now(), for: RETRY_TIME }, over);
    }
  },
};

/** Whether the leader's configuration has the replica of that machine. */
const hasMember = (store: ReplicatedStore, node: NodeId): boolean | undefined => {
  const leader = store.leader();
  const membership = leader === undefined ? undefined : store.status(leader)?.membership;
  if (membership === undefined || !store.replicas().includes(node)) return undefined;
  return [...membership.voters, ...membership.learners].includes(store.processOn(node));
};

/** A machine that is ready to take a copy. */
const spareOf = (store: ReplicatedStore, { isRunning }: RepairWorld): NodeId | undefined =>
  store.replicas().find((node) => isRunning(node) && hasMember(store, node) === false);

export const reReplicate: RepairAction = {
  name: 're-replicate',
  summary:
    "adds one of a store's `spares` as a voter, and then removes the broken node's replica from that store. With `strictReconfiguration`, it removes the replica first",
  sparesMachine: true,
  options: {},
  suits: (service) => isStore(service) && service.spares.length > 0,
  applies: ([node], world) =>
    world.stores.some((store) => hasMember(store, node) === true && spareOf(store, world) !== undefined),
  run({ nodes: [node], world, done }) {
    const { now } = world;
    const lacking = world.stores.filter((store) => hasMember(store, node) === true);
    let left = lacking.length;
    const over = (): void => {
      if (--left === 0) done();
    };
    for (const store of lacking) {
      const spare = spareOf(store, world);
      if (spare === undefined) over();
      else if (store.spec.strictReconfiguration) {
        store.order({ type: 'remove', node, at: now(), for: RETRY_TIME }, () => {
          if (hasMember(store, node) === true) over();
          else store.order({ type: 'add-voter', node: spare, at: now(), for: RETRY_TIME }, over);
        });
      } else {
        // One after the other, so that a majority of the old set is one of the new set too.
        store.order({ type: 'add-voter', node: spare, at: now(), for: RETRY_TIME }, () => {
          if (hasMember(store, spare) === true) store.order({ type: 'remove', node, at: now(), for: RETRY_TIME }, over);
          else over();
        });
      }
    }
  },
};
