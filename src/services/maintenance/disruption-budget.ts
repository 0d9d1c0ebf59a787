/**
 * How many machines of a service may be out at a time, whatever the reason. Those that have failed by themselves, that are
 * being released to or have not caught up count as well. A machine is never held up by what is wrong with itself: the work
 * on it may be the cure. Nor is one whose server has not worked for long, whatever else is out: nothing is lost with it
 * (kubernetes#72320).
 */

import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { shareOf } from '../../core/maths/share-of.ts';
import { MINUTE, type Micros } from '../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { Pool } from '../pool/install-pool.ts';
import type { ServerAmount } from '../pool/releases/release.ts';
import type { ReplicatedStore } from '../replicated-store/replicated-store.ts';

/** A service as a disruption budget sees it. */
export interface Disrupted {
  readonly name: string;
  readonly nodes: readonly NodeId[];
  isWell(node: NodeId): boolean;
  /** Nobody would miss it there, nor soon. Absent: nowhere. */
  isHopeless?(node: NodeId): boolean;
  /** Takes note of how things are. */
  look?(): void;
}

export interface DisruptionBudget {
  /** Takes note of how things are; before each round of questions. */
  look(): void;
  /** The service that does not work there as it should; undefined for none. */
  ailing(node: NodeId): string | undefined;
  /** What keeps a machine from being taken out of service; undefined for nothing. `isOut`: somebody works on it. */
  obstacle(
    node: NodeId,
    isOut: (node: NodeId) => boolean,
  ): { readonly service: string; readonly out: NodeId } | undefined;
}

export const allowedOut = (unavailable: ServerAmount, machines: number): number =>
  'share' in unavailable ? Math.ceil(shareOf(unavailable.share, machines)) : unavailable.value;

export function createDisruptionBudget(unavailable: ServerAmount, services: readonly Disrupted[]): DisruptionBudget {
  return {
    look() {
      for (const service of services) service.look?.();
    },
    ailing: (node) => services.find(({ nodes, isWell }) => nodes.includes(node) && !isWell(node))?.name,
    obstacle(node, isOut) {
      for (const { name, nodes, isWell, isHopeless } of services) {
        if (!nodes.includes(node) || isHopeless?.(node) === true) continue;
        const out = nodes.filter((other) => other !== node && (isOut(other) || !isWell(other)));
        if (out.length >= allowedOut(unavailable, nodes.length)) return { service: name, out: out[0] };
      }
      return undefined;
    },
  };
}

/** Kubernetes 1.37, progressDeadlineSeconds: a server that has not become ready by then is not expected to. */
const HOPELESS_AFTER: Micros = 10 * MINUTE;

/**
 * The budget holds twice for a pool: for its machines, and for its servers. A share of many free machines could otherwise cover all
 * servers at once. A machine without a server is healthy.
 */
export function poolAsDisrupted(pool: Pool, now: () => Micros): readonly Disrupted[] {
  const nodes = pool.replicas();
  /** Of those that do not work: since when. */
  const failing = new Map<NodeId, Micros>();
  const isWell = (node: NodeId): boolean => {
    const machine = nodes.indexOf(node);
    return !pool.wanted(machine) || pool.state(machine) === 'ready';
  };
  const machines: Disrupted = {
    ...{ name: pool.name, nodes, isWell },
    isHopeless: (node) => now() - (failing.get(node) ?? now()) >= HOPELESS_AFTER,
    look() {
      for (const node of nodes) {
        if (isWell(node)) failing.delete(node);
        else if (!failing.has(node)) failing.set(node, now());
      }
    },
  };
  const servers: Disrupted = {
    ...{ name: pool.name, isWell, isHopeless: machines.isHopeless },
    get nodes() {
      return nodes.filter((_, machine) => pool.wanted(machine));
    },
  };
  return [machines, servers];
}

/**
 * Whoever was down owes what was committed when it is seen again, until it has applied that. Those that are switched off
 * since an order has taken the store elsewhere are missed by nobody. A store without a leader has no common log, so its replica
 * counts as soon as it runs. A replica that a replication scheme has dropped counts once it is a member again.
 */
export function storeAsDisrupted(cluster: Cluster, store: ReplicatedStore): Disrupted {
  const debts = new Map<NodeId, number>();
  const scheme = replicationSchemes.get(store.spec.consensus);
  const isDropped = (node: NodeId, leader: NodeId | undefined): boolean =>
    scheme?.configured === true &&
    (leader === undefined || store.status(leader)?.membership.voters.includes(store.processOn(node)) !== true);
  return {
    name: store.name,
    nodes: store.replicas(),
    isWell: (node) => !store.isStarted(node) || (cluster.isRunning(node) && (debts.get(node) ?? 0) === 0),
    look() {
      const leader = store.leader();
      for (const node of store.replicas()) {
        if (!cluster.isRunning(node)) debts.set(node, Number.POSITIVE_INFINITY);
        const debt = debts.get(node) ?? 0;
        if (debt === 0 || !cluster.isRunning(node)) continue;
        const committed = leader === undefined ? undefined : store.status(leader)?.commitIndex;
        const applied = store.status(node)?.appliedIndex;
        if (applied === undefined || scheme?.writesNeed !== undefined) debts.delete(node);
        else if (debt === Number.POSITIVE_INFINITY) {
          if (committed !== undefined) debts.set(node, committed);
        } else if (applied >= debt && !isDropped(node, leader)) debts.delete(node);
      }
    },
  };
}
