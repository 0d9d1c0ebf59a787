/**
 * When a replicated store is idle. With a leader: every running member has the leader's log and nothing in flight, and replicas outside
 * the membership are silent. Without one: see `idle-ring.ts`.
 */

import type { ConsensusStatus, Quiescence } from '../../algorithms/consensus/consensus.ts';
import type { ProcessId } from '../../algorithms/environment.ts';
import type { Membership } from '../../algorithms/protocol-event.ts';
import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import { listed } from '../../core/list-text.ts';
import { type Micros, SECOND } from '../../core/time.ts';
import type { Cluster } from '../../engine/cluster/cluster.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import type { InstallContext } from '../../engine/service-runtime/service-kind.ts';
import type { IdleServers, IdleState, SteadyState } from '../../engine/service-runtime/steady-state.ts';
import { votesAmong } from '../../engine/verify/quorums.ts';
import { entryPointsOf } from './entry-points.ts';
import { ringSteadyState } from './idle-ring.ts';
import type { ReplicatedStore } from './replicated-store.ts';
import { costsOf, runningOf } from './server-costs.ts';
import { createWriteSkipper } from './skipped-writes.ts';

export function storeSteadyState(context: InstallContext, shards: readonly ReplicatedStore[]): SteadyState {
  const { cluster } = context;
  const common = {
    costs: shards.map(costsOf),
    stalled: () => (shards.every((shard) => isStalled(cluster, shard)) ? runningOf(cluster, shards[0]) : undefined),
    laggingConnections: () => shards.reduce((name, { callers }) => name + callers.lag(), ''),
    skipWrites: createWriteSkipper(context, shards),
  };
  const isRing = replicationSchemes.get(shards[0].spec.consensus)?.steadyCopies !== undefined;
  if (isRing) return { ...common, ...ringSteadyState(context, shards[0]) };
  /** The values of all shards, if each has one. */
  const ofAll = <T>(of: (shard: ReplicatedStore) => T | undefined): T[] | undefined => {
    const values: T[] = [];
    for (const shard of shards) {
      const value = of(shard);
      if (value === undefined) return undefined;
      values.push(value);
    }
    return values;
  };
  return {
    idle() {
      const states = ofAll((shard) => idleShard(context, shard));
      if (states === undefined || states.length === 1) return states?.[0];
      return {
        name: states.map(({ name }) => name).join('; '),
        periods: states.flatMap(({ periods = [] }) => periods),
        phases: states.flatMap(({ phases = [] }) => phases),
        servers: states.flatMap(({ servers = [] }) => servers),
        calls: states.flatMap(({ calls = [] }) => calls),
        leases: states.flatMap(({ leases = [] }) => leases),
      };
    },
    converged: () => ofAll((shard) => convergedShard(cluster, shard))?.join('; '),
    obstacle: () => shards.flatMap((shard) => obstacleOf(cluster, shard) ?? [])[0],
    ...common,
  };
}

interface Leadership {
  readonly name: string;
  readonly leader: NodeId;
  readonly status: ConsensusStatus;
  /** The members that run. */
  readonly members: readonly NodeId[];
}

/** Defined if every running member follows the same leader, and the other replicas are silent. */
function leadershipOf(cluster: Cluster, store: ReplicatedStore): Leadership | undefined {
  const leader = store.leader();
  const status = leader === undefined ? undefined : store.status(leader);
  if (leader === undefined || status === undefined) return undefined;
  // A Sentinel that is cut off from the leader is about to take it for down.
  const isCutOff = (node: NodeId): boolean =>
    cluster.isRunning(node) && !(cluster.connected(leader, node) && cluster.connected(node, leader));
  if (store.spec.sentinels?.nodes.some(isCutOff) || !store.areSentinelsIdle()) return undefined;
  const members: NodeId[] = [];
  for (const node of runningOf(cluster, store)) {
    if (isMember(status.membership, store.processOn(node))) {
      const own = store.status(node);
      if (own?.term !== status.term || own.leader !== status.leader) return undefined;
      members.push(node);
    } else if (!isSilent(store, node)) return undefined;
  }
  // In a chain the order of the members decides who serves what.
  const position = (node: NodeId): number => status.membership.voters.indexOf(store.processOn(node));
  if (entryPointsOf(store.spec) !== 'one') members.sort((a, b) => position(a) - position(b));
  return { name: `${leader} of ${members.join()}${store.callers.entryPoints()}`, leader, status, members };
}

function idleShard(context: InstallContext, store: ReplicatedStore): IdleState | undefined {
  const leadership = store.pending() > 0 ? undefined : leadershipOf(context.cluster, store);
  if (leadership === undefined) return undefined;
  const { name, leader, status, members } = leadership;
  const periods: Micros[] = [];
  for (const node of members) {
    const quiescence = store.quiescence(node);
    if (quiescence === undefined || store.status(node)?.lastIndex !== status.lastIndex) return undefined;
    periods.push(quiescence.period);
  }
  const quiescence = store.quiescence(leader);
  if (quiescence === undefined) return undefined;
  const { keepAliveInterval: interval, toleratedSilence, readsAppend, waitsForEach, order, lease } = quiescence;
  const voters = members.map(store.processOn).filter((process) => status.membership.voters.includes(process));
  // The spread comes last: V8 is slow to add keys to an object that begins as a copy, and every idle check gets here.
  const servers: IdleServers = {
    leader,
    readsAnywhere: entryPointsOf(store.spec) !== 'one',
    forwards: store.spec.forwarding !== undefined,
    running: members,
    runningVoters: voters.length,
    spareVoters: waitsForEach ? 1 : spareVoters(status.membership, voters),
    keepAlives: { interval, toleratedSilence },
    syncs: readsAppend ? 'all' : 'writes',
    order,
    deadline: quiescence.deadline,
    ...costsOf(store),
  };
  // The time of a failover depends on the phase of a replication scheme's beacons.
  const phases = waitsForEach ? [quiescence.period] : [];
  return { name, periods, phases, servers: [servers], ...(lease && renewalsOf(context, store, members, lease)) };
}

/** How the members renew their leases: at the store's own configuration service, or through the store that keeps its configuration. */
function renewalsOf(
  { auxiliaryNode }: InstallContext,
  { spec, processes }: ReplicatedStore,
  members: readonly NodeId[],
  { interval, lasts }: NonNullable<Quiescence['lease']>,
): Pick<IdleState, 'calls' | 'leases'> {
  const { configuration: target, transport, messageCost } = spec;
  if (target === undefined) {
    const grantor = auxiliaryNode(spec) as NodeId;
    return { leases: members.map((holder) => ({ holder, grantor, interval, lasts, transport, messageCost })) };
  }
  // An agent writes its lease, reads the configuration, and then reads the other leases at once (`configuration-agent.ts`).
  const count = 1 + processes.length;
  const inSeries = 3;
  const each = { target, perSecond: (count * SECOND) / interval, readShare: 1 - 1 / count };
  return { calls: members.map((node) => ({ ...each, node, timeout: Math.floor((lasts - interval) / inSeries) })) };
}

/** Under load a follower trails its leader. One that lacks more committed entries than this is catching up. */
const LAG_MAX = 1000;

function convergedShard(cluster: Cluster, store: ReplicatedStore): string | undefined {
  const leadership = leadershipOf(cluster, store);
  if (leadership === undefined) return undefined;
  const { name, status, members } = leadership;
  const { voters, outgoing } = status.membership;
  const running = members.map(store.processOn).filter((process) => voters.includes(process));
  // A replication scheme drops the members that are down. A consensus protocol goes on with a majority.
  const canCommit = replicationSchemes.has(store.spec.consensus)
    ? running.length === voters.length
    : 2 * votesAmong(status.membership, running) > votesAmong(status.membership, voters);
  const lags = (node: NodeId): boolean => (store.status(node)?.lastIndex ?? 0) < status.commitIndex - LAG_MAX;
  return canCommit && outgoing.length === 0 && !members.some(lags) ? name : undefined;
}

/** How many of the running voters, those with most votes first, must be missing for the rest to be no quorum. */
function spareVoters(membership: Membership, running: readonly ProcessId[]): number {
  const votes = running.map((voter) => votesAmong(membership, [voter])).sort((a, b) => a - b);
  const all = votesAmong(membership, membership.voters);
  let left = votesAmong(membership, running);
  while (2 * left > all) left -= votes.pop()!;
  return running.length - votes.length;
}

const isMember = ({ voters, learners }: Membership, process: ProcessId): boolean =>
  voters.includes(process) || learners.includes(process);

/** A replica that knows that it is outside the membership: a spare, or one that was removed and told so. Others campaign. */
function isSilent(store: ReplicatedStore, node: NodeId): boolean {
  const own = store.status(node)?.membership;
  return own !== undefined && !isMember(own, store.processOn(node)) && store.quiescence(node) !== undefined;
}

/** Most voters are down, and the others have given up on their leader. */
function isStalled(cluster: Cluster, store: ReplicatedStore): boolean {
  const running = runningOf(cluster, store).map(store.processOn);
  const scheme = replicationSchemes.get(store.spec.consensus);
  // Most replication schemes need no majority: any running replica may still serve some keys, or hand hints over.
  if (scheme !== undefined && running.length > 0 && (!scheme.ordersByDependencies || store.pending() > 0)) return false;
  const isMinority = (membership: Membership, half: Membership['voters']): boolean => {
    const present = half.filter((member) => running.includes(member));
    return 2 * votesAmong(membership, present) <= votesAmong(membership, half);
  };
  return store
    .replicas()
    .flatMap((node) => store.status(node) ?? [])
    .every(
      ({ leader, role, membership }) =>
        leader === undefined &&
        role !== 'leader' &&
        isMinority(membership, membership.voters) &&
        isMinority(membership, membership.outgoing),
    );
}

function obstacleOf(cluster: Cluster, store: ReplicatedStore): string | undefined {
  const nameOf = (node: NodeId): string => cluster.topology.nodes[node].name;
  const running = runningOf(cluster, store);
  if (store.leader() === undefined) {
    const areAllRunning = running.length === store.replicas().length;
    return `${store.name} has no leader${areAllRunning ? '' : `, while ${describeRunning(running.map(nameOf))}`}`;
  }
  if (store.callers.lag() !== '') return `the connections to ${store.name} have yet to follow a fault`;
  const busy = running.find((node) => store.quiescence(node) === undefined);
  return busy === undefined ? undefined : `${store.name} always has work on ${nameOf(busy)}`;
}

function describeRunning(nodes: readonly string[]): string {
  if (nodes.length === 0) return 'no replica runs';
  return `only ${listed(nodes)} ${nodes.length === 1 ? 'runs' : 'run'}`;
}
