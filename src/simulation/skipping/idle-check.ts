/**
 * Is the cluster at rest? That is: no fault is in force that could change anything by itself, no request and no message
 * that a fault held up is in flight, a control plane has found out what there is, every living member is caught up and has nothing
 * under way, one of them leads, all that reach each other are those that run, whoever is no member keeps quiet, and those that watch
 * over each other know who is down. Then nothing but keep-alives happens until the next appointment of the calendar, as long as no
 * message is too late: how likely that is, is said in `timeout-risk.ts`.
 */

import type { Watchfulness } from '../../algorithms/detection/detector.ts';
import type { ProcessId } from '../../algorithms/environment.ts';
import type { Membership } from '../../algorithms/protocol-event.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { Micros } from '../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { MembershipGroup } from '../../services/membership/member-group.ts';
import type { ReplicatedStore } from '../../services/replicated-store/replicated-store.ts';
import { votesAmong } from '../../verify/quorums.ts';
import type { Simulation } from '../build-simulation.ts';
import { membershipsOf, storesOf } from '../groups.ts';
import { commonPeriod } from './is-periodic.ts';

export interface ServiceAtRest {
  readonly name: string;
  readonly leader: NodeId;
  /** Nodes whose replica runs, and how many of them vote. */
  readonly running: readonly NodeId[];
  readonly runningVoters: number;
  /** So many of them must be slow for a request to be: 1 where they are just a quorum. */
  readonly spareVoters: number;
  readonly keepAliveInterval: Micros;
  readonly toleratedSilence: Micros;
  readonly readsAppend: boolean;
}

/** Members that watch over each other, and agree on who runs. */
export interface GroupAtRest extends Watchfulness {
  readonly name: string;
  readonly running: readonly NodeId[];
}

export interface Rest {
  readonly groups: readonly GroupAtRest[];
  readonly services: readonly ServiceAtRest[];
  /** Names the steady state: who leads, and who runs. */
  readonly state: string;
  /** Everything that happens repeats itself after this long; undefined if that is no useful length. */
  readonly period: Micros | undefined;
  /**
   * The beacons of a replication scheme keep the same phase for every seed, and the time of a failover depends on it. A skip
   * preserves that phase if its length is a multiple of this. 1 without such a store.
   */
  readonly beaconPeriod: Micros;
}

export function atRest({ faults, clients, cluster, controlPlane, services: installed }: Simulation): Rest | undefined {
  const stores = storesOf(installed);
  const memberships = membershipsOf(installed, controlPlane);
  if (!faults.inert() || cluster.lateMessages() > 0 || controlPlane?.settled() === false) return undefined;
  for (const client of clients) if (client.pending() > 0) return undefined;
  const services: ServiceAtRest[] = [];
  let period: Micros | undefined = 1;
  let beaconPeriod: Micros = 1;
  for (const store of stores) {
    if (store.pending() > 0) return undefined;
    const leader = store.leader();
    const membership = leader === undefined ? undefined : store.status(leader)?.membership;
    if (leader === undefined || membership === undefined) return undefined;
    const running = store.replicas().filter((node) => cluster.isRunning(node));
    const members = running.filter((node) => isMember(membership, store.processOn(node)));
    for (const node of running) if (!members.includes(node) && !keepsQuiet(store, node)) return undefined;
    const leads = store.status(leader);
    for (const node of members) {
      const quiescence = store.quiescence(node);
      const status = store.status(node);
      if (quiescence === undefined || status === undefined || leads === undefined) return undefined;
      if (status.term !== leads.term || status.lastIndex !== leads.lastIndex || status.leader !== leads.leader)
        return undefined;
      period = commonPeriod(period, quiescence.period);
      if (node !== leader) continue;
      const { keepAliveInterval, toleratedSilence, readsAppend, waitsForEach } = quiescence;
      if (waitsForEach) beaconPeriod = commonPeriod(beaconPeriod, quiescence.period) ?? beaconPeriod;
      const runningVoters = members.map(store.processOn).filter((process) => membership.voters.includes(process));
      services.push({
        name: store.name,
        leader,
        running: members,
        runningVoters: runningVoters.length,
        spareVoters: waitsForEach ? 1 : spareVoters(membership, runningVoters),
        keepAliveInterval,
        toleratedSilence,
        readsAppend,
      });
    }
  }
  for (const { loads } of clients) {
    for (const load of loads) if (load.period !== undefined) period = commonPeriod(period, load.period);
  }
  for (const rhythm of controlPlane?.rhythms ?? []) period = commonPeriod(period, rhythm);
  const groups: GroupAtRest[] = [];
  for (const group of memberships) {
    const found = groupAtRest(group, cluster);
    if (found === undefined) return undefined;
    groups.push(found);
  }
  const state = [
    ...services.map(({ leader, running }) => `${leader} of ${running.join()}`),
    ...groups.map(({ running }) => running.join()),
  ].join('; ');
  return { services, groups, state, period, beaconPeriod };
}

/** As watchful as the one of them that waits for most, and as impatient as the least patient. */
function groupAtRest(group: MembershipGroup, cluster: Cluster): GroupAtRest | undefined {
  const running = group.replicas().filter((node) => cluster.isRunning(node));
  const all = running.map(group.quiescence).filter((one) => one !== undefined);
  if (all.length < running.length) return undefined;
  return {
    name: group.name,
    running,
    signsPerSecond: Math.max(0, ...all.map(({ signsPerSecond }) => signsPerSecond)),
    interval: Math.max(0, ...all.map(({ interval }) => interval)),
    toleratedSilence: Math.min(...all.map(({ toleratedSilence }) => toleratedSilence)),
  };
}

/** Without as many of those that run, if they are the ones with most votes, the others are no quorum. */
function spareVoters(membership: Membership, running: readonly ProcessId[]): number {
  const votes = running.map((voter) => votesAmong(membership, [voter])).sort((a, b) => a - b);
  const all = votesAmong(membership, membership.voters);
  let left = votesAmong(membership, running);
  while (2 * left > all) left -= votes.pop()!;
  return running.length - votes.length;
}

const isMember = ({ voters, learners }: Membership, process: ProcessId): boolean =>
  voters.includes(process) || learners.includes(process);

/** A replica outside the membership that knows it is: a spare, or one that was removed and told so. Others campaign. */
function keepsQuiet(store: ReplicatedStore, node: NodeId): boolean {
  const own = store.status(node)?.membership;
  return own !== undefined && !isMember(own, store.processOn(node)) && store.quiescence(node) !== undefined;
}
