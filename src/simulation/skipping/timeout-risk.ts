/**
 * What could go wrong by itself while a cluster is idle: a keep-alive that is so late that a process reacts, or a
 * request that is not answered within its timeout. Bounded from above, per second, by the tails of the distributions
 * (union bound over what happens in a second): Infinity where no bound is known.
 *
 * Every budget of time is split among the steps that it pays for; it can only be exceeded if one of the steps exceeds
 * its part. Work is counted as if all services stood on the same machines, each with one core and one disk.
 */

import { linkBetween } from '../../cluster/network/link.ts';
import type { DiskSpec, LinkSpec } from '../../cluster/topology.ts';
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import { getOrCreate } from '../../core/get-or-create.ts';
import { type Micros, SECOND } from '../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import { exchangedSpeeds } from '../../scenario/scenario.ts';
import type { IdleDetectors } from '../../services/steady-state.ts';
import type { Simulation } from '../build-simulation.ts';
import { type CallingClient, demandOf, type MachineDemand, perSecond, type Served, serve } from './demand.ts';
import { type IdleCluster, steadyStatesOf } from './idle-check.ts';
import { isLate, type Passage } from './late-message.ts';
import { type SlowSyncs, slowSyncsOf } from './slow-syncs.ts';
import { sumExceeds, underWay, utilization, type Work, waitsLonger } from './waiting-time.ts';

/** Of the time for a sync; writing has the rest. */
const OF_SYNCS = 0.95;
/** Above this share of a CPU or a disk in use nothing is claimed. */
const UTILIZATION_MAX = 0.25;

interface KnownDemand extends MachineDemand {
  readonly known: Known;
}

/** Chances of single steps, by link or disk and by what else they depend on: they are the same whoever leads. */
type Known = Map<LinkSpec | DiskSpec, Map<string, number>>;

export type IdleServices = Pick<IdleCluster, 'servers' | 'detectors'>;

/** Chances per second. */
export interface Risk {
  /** A keep-alive is late. */
  readonly keepAlives: number;
  /** A request is late. */
  readonly requests: number;
  /** A request is late though no sync is among `slowSyncs`. */
  readonly requestsOtherwise: number;
  /** Syncs that could make a request late by themselves. */
  readonly slowSyncs: readonly SlowSyncs[];
}

/** It depends on who leads, runs and votes, of which a run has few cases. */
export function createRisk(simulation: Simulation): (idle: IdleServices) => Risk {
  const cases = new Map<string, Risk>();
  const known: Known = new Map();
  return ({ servers, detectors }) =>
    getOrCreate(cases, JSON.stringify([servers, detectors]), () => riskOf(simulation, { servers, detectors }, known));
}

/** Whether there can be no bound, however quiet the replicas are: a first look that needs no idle cluster. */
export function isTooBusy(simulation: Simulation): boolean {
  const costs = steadyStatesOf(simulation).flatMap(({ costs = [] }) => costs);
  const keepAlives = { interval: SECOND, toleratedSilence: 0 };
  const served = costs.map((servers) => serve(simulation, { ...servers, keepAlives, syncs: 'writes' }));
  return !isLight(simulation, demandOf(served));
}

function riskOf(simulation: Simulation, { servers, detectors }: IdleServices, known: Known): Risk {
  const served = servers.map((service) => serve(simulation, service));
  const watches = detectors.map(watchOf);
  const demand: KnownDemand = {
    ...demandOf(
      served,
      watches.map(({ work }) => work),
    ),
    known,
  };
  if (!isLight(simulation, demand)) return UNBOUNDED;
  const lateOnes = (some: readonly Served[]): number =>
    some
      .flatMap((service) => service.callers.map((caller) => lateRequests(simulation, service, demand, caller)))
      .reduce((sum, chance) => sum + chance, 0);
  return {
    keepAlives:
      served.reduce((sum, service) => sum + lateKeepAlives(simulation, service, demand), 0) +
      watches.reduce((sum, watch) => sum + lateSigns(simulation, watch, demand), 0) +
      lateReports(simulation, demand),
    requests: lateOnes(served),
    requestsOtherwise: lateOnes(served.map((service) => ({ ...service, quickSyncs: service.spareVoters === 1 }))),
    slowSyncs: slowSyncsOf(
      simulation,
      served.filter((service) => service.spareVoters === 1),
      QUICK_SYNC,
    ),
  };
}

const UNBOUNDED: Risk = {
  keepAlives: Number.POSITIVE_INFINITY,
  requests: Number.POSITIVE_INFINITY,
  requestsOtherwise: Number.POSITIVE_INFINITY,
  slowSyncs: [],
};

/** Whether there is a bound for queues, and disks have neither an end nor a speed that sizes matter for. */
function isLight({ scenario }: Simulation, { cpu, syncs }: MachineDemand): boolean {
  const exchanged = exchangedSpeeds(scenario);
  return scenario.topology.nodes
    .filter(({ role }) => role === 'server')
    .every(({ machine: { disk, speed: own } }) => {
      const speed = Math.min(own, ...exchanged);
      if (Number.isFinite(disk.bandwidth) || Number.isFinite(disk.capacity) || !disk.groupCommit) return false;
      const sync = createDistribution(disk.fsync).mean + createDistribution(disk.write).mean;
      return utilization(cpu) / speed < UTILIZATION_MAX && (2 * syncs * sync) / SECOND < UTILIZATION_MAX;
    });
}

/** The slowest machine's time at nominal speed: what fits into `time` there. */
const nominal = ({ scenario }: Simulation, time: Micros): Micros =>
  time * Math.min(1, ...exchangedSpeeds(scenario), ...scenario.topology.nodes.map(({ machine }) => machine.speed));

/** Handling a message of the protocol takes longer than `limit`, with the wait for the CPU. */
function slowHandling(
  simulation: Simulation,
  { messageCost }: { readonly messageCost: DistributionSpec },
  { cpu }: KnownDemand,
  limit: Micros,
): number {
  const half = nominal(simulation, limit) / 2;
  return createDistribution(messageCost).survival(half) + waitsLonger(cpu, half);
}

/** How far apart signs that come every `interval` may be, and by how much one may be late: who is fast waits for who is slow. */
function paceOf(
  { scenario }: Simulation,
  every: Micros,
  toleratedSilence: Micros,
): { interval: Micros; slack: Micros } {
  const drift = Math.max(...scenario.topology.nodes.map(({ machine }) => machine.clock.drift)) / 1e6;
  const interval = every / (1 - drift);
  return { interval, slack: toleratedSilence / (1 + drift) - interval };
}

/** A heartbeat and its answer: two messages and the CPU at both ends, for every follower that runs. */
function lateKeepAlives(simulation: Simulation, service: Served, demand: KnownDemand): number {
  const { leader, running, keepAlives } = service;
  if (keepAlives === undefined) return 0;
  const { interval, slack } = paceOf(simulation, keepAlives.interval, keepAlives.toleratedSilence);
  if (!(slack > 0)) return Number.POSITIVE_INFINITY;
  const handling = slowHandling(simulation, service, demand, 0.1 * slack);
  // Losses may use what is left when the other messages take their parts.
  const lossesToNotice = 1 + Math.floor((0.4 * slack) / interval);
  let chance = 0;
  for (const node of running) {
    if (node === leader) continue;
    const there = passage(simulation, service, leader, node, lossesToNotice);
    const back = passage(simulation, service, node, leader, lossesToNotice);
    chance += lateOn(there, 0.4 * slack, demand) + lateOn(back, 0.4 * slack, demand) + 2 * handling;
  }
  return (chance * SECOND) / keepAlives.interval;
}

interface Watch extends IdleDetectors {
  /** Of one member: the probes that it gets, and the answers to its own. */
  readonly work: Work;
}

const watchOf = (group: IdleDetectors): Watch => ({
  ...group,
  work: { perSecond: 2 * group.signsPerSecond, time: createDistribution(group.messageCost) },
});

/** A sign of life that a member waits for, from whomever it takes longest: asked for and answered, with the CPU at both ends. */
function lateSigns(simulation: Simulation, watch: Watch, demand: KnownDemand): number {
  const { running, signsPerSecond, transport, work } = watch;
  if (running.length < 2) return 0;
  const { interval, slack } = paceOf(simulation, watch.interval, watch.toleratedSilence);
  if (!(slack > 0)) return Number.POSITIVE_INFINITY;
  const lossesToNotice = interval === 0 ? 1 : 1 + Math.floor((0.4 * slack) / interval);
  const links = new Set(running.flatMap((a) => running.flatMap((b) => (a === b ? [] : linkOf(simulation, a, b)))));
  const late = [...links].map((link) =>
    lateOn({ link, transport, perSecond: work.perSecond, lossesToNotice }, 0.4 * slack, demand),
  );
  const handling = slowHandling(simulation, watch, demand, 0.1 * slack);
  return running.length * signsPerSecond * 2 * (Math.max(...late) + handling);
}

/** A machine's report to the control plane comes so late that it is taken to be silent. */
function lateReports(simulation: Simulation, demand: KnownDemand): number {
  const { controlPlane } = simulation;
  if (controlPlane?.reports === undefined) return 0;
  const { machines, node } = controlPlane;
  const { every, patience } = controlPlane.reports;
  if (!(patience > 0)) return Number.POSITIVE_INFINITY;
  const perSecond = SECOND / every;
  let chance = 0;
  for (const machine of machines) {
    const link = linkOf(simulation, machine, node);
    chance += lateOn({ link, transport: 'stream', perSecond, lossesToNotice: 1 }, patience, demand);
  }
  return chance * perSecond;
}

/** From one replica to another. */
const passage = (
  simulation: Simulation,
  { transport, messages }: Served,
  from: NodeId,
  to: NodeId,
  lossesToNotice = 1,
): Passage => ({
  link: linkOf(simulation, from, to),
  transport,
  perSecond: messages,
  lossesToNotice,
});

/** To the leader and back, a quorum of followers, with their syncs for a write, and the CPU on the way. */
function lateRequests(
  simulation: Simulation,
  service: Served,
  demand: KnownDemand,
  { spec, loads }: CallingClient,
): number {
  const { nodes } = simulation.scenario.topology;
  let chance = 0;
  for (const load of loads) {
    const machine = nodes.find(({ role, name }) => role === 'client' && name === `${load.client}@${load.zone}`);
    if (machine === undefined) return Number.POSITIVE_INFINITY;
    const timeout = spec.timeout - (service.delay ?? 0);
    if (!(timeout > 0)) return Number.POSITIVE_INFINITY;
    const bound = (syncs: boolean): number =>
      lateRequest(simulation, service, demand, { machine: machine.id, timeout, perSecond: perSecond(load), syncs });
    const reads = load.mix.read ?? 0;
    if (reads > 0) chance += perSecond(load) * reads * bound(service.syncs === 'all');
    if (reads < 1) chance += perSecond(load) * (1 - reads) * bound(service.syncs !== 'none');
  }
  return chance;
}

interface Call {
  readonly machine: NodeId;
  readonly timeout: Micros;
  /** Calls from this machine. */
  readonly perSecond: number;
  readonly syncs: boolean;
}

/** Shares of the timeout for each message to and from the client, and to and from a follower. The sync has the rest. */
const SPLITS = [
  [0.02, 0.02],
  [0.03, 0.03],
  [0.05, 0.05],
  [0.1, 0.02],
  [0.1, 0.05],
  [0.1, 0.1],
  [0.2, 0.1],
] as const;
const CPU_SHARE = 0.01;

const syncShare = ([outer, inner]: (typeof SPLITS)[number]): number => 1 - 2 * outer - 2 * inner - 4 * CPU_SHARE;

/** The split where no sync is slow, and of its sync's share what the request's own may take, and the one in progress before it. */
const QUICK_SPLIT = SPLITS[5];
const QUICK_SYNC = (OF_SYNCS / 2) * syncShare(QUICK_SPLIT);

/** Every split gives a bound, so the best of some does. A read may wait for another round: it has the sync's time. */
function lateRequest(simulation: Simulation, service: Served, demand: KnownDemand, call: Call): number {
  const { leader, requestCost, running } = service;
  const { machine, timeout, syncs } = call;
  const cpu = CPU_SHARE * timeout;
  const half = nominal(simulation, cpu) / 2;
  const handling = slowHandling(simulation, service, demand, cpu);
  // The answers of all followers pass the same CPU, one at a time.
  const atLeader =
    createDistribution(requestCost).survival(half) + waitsLonger(demand.cpu, half) + running.length * handling;
  const client = { transport: 'stream', perSecond: call.perSecond, lossesToNotice: 1 } as const;
  const bounds = (service.quickSyncs ? [QUICK_SPLIT] : SPLITS).map((split) => {
    const [outer, inner] = split;
    const there = lateOn({ ...client, link: linkOf(simulation, machine, leader) }, outer * timeout, demand);
    const back = lateOn({ ...client, link: linkOf(simulation, leader, machine) }, outer * timeout, demand);
    const sync = syncShare(split) * timeout;
    const parts = { hop: inner * timeout, sync: syncs ? sync : undefined, handling };
    return there + back + atLeader + slowQuorum(simulation, service, demand, parts);
  });
  return Math.min(...bounds);
}

interface Parts {
  readonly hop: Micros;
  /** Time for a sync; undefined for a call without one. */
  readonly sync: Micros | undefined;
  /** The chance that handling a message takes longer than it may. */
  readonly handling: number;
}

/** So many of the running voters are slow to append that the others are no quorum. */
function slowQuorum(
  simulation: Simulation,
  service: Served,
  demand: KnownDemand,
  { hop, sync, handling }: Parts,
): number {
  const { leader, running, runningVoters, spareVoters } = service;
  let slowest = 0;
  for (const node of running) {
    const { disk } = simulation.scenario.topology.nodes[node].machine;
    const links =
      node === leader
        ? 0
        : lateOn(passage(simulation, service, leader, node), hop, demand) +
          lateOn(passage(simulation, service, node, leader), hop, demand);
    slowest = Math.max(
      slowest,
      (sync === undefined ? 0 : slowSync(disk, sync, demand, service.quickSyncs)) + links + handling,
    );
  }
  let chance = 1;
  for (let i = 0; i < spareVoters; i++) chance *= (slowest * (runningVoters - i)) / (i + 1);
  return Math.min(1, chance);
}

const chanceIn = (known: Known, of: LinkSpec | DiskSpec, key: string, compute: () => number): number =>
  getOrCreate(
    getOrCreate(known, of, () => new Map()),
    key,
    compute,
  );

const lateOn = (passage: Passage, budget: Micros, { known }: KnownDemand): number => {
  const { link, transport, perSecond, lossesToNotice } = passage;
  return chanceIn(known, link, `${transport}/${perSecond}/${lossesToNotice}/${budget}`, () => isLate(passage, budget));
};

const slowSync = (disk: DiskSpec, limit: Micros, { syncs, known }: KnownDemand, areQuick: boolean): number =>
  chanceIn(known, disk, `${syncs}/${limit}/${areQuick}`, () => boundSlowSync(disk, limit, syncs, areQuick));

/** A sync of its own, after what is left of one in progress. `areQuick`: these two take no longer than they may. */
function boundSlowSync(disk: DiskSpec, limit: Micros, syncs: number, areQuick: boolean): number {
  const fsync = createDistribution(disk.fsync);
  const write = createDistribution(disk.write);
  const left = (time: Micros): number => underWay({ perSecond: syncs, time: fsync }, time);
  // What the sync in progress and its own have to write.
  const writing = write.survival(0.02 * limit) + waitsLonger([{ perSecond: syncs, time: write }], 0.03 * limit);
  return (areQuick ? 0 : sumExceeds(OF_SYNCS * limit, fsync.survival, left)) + 2 * writing;
}

const linkOf = ({ scenario }: Simulation, from: NodeId, to: NodeId): LinkSpec =>
  linkBetween(scenario.topology.links, scenario.topology.nodes[from], scenario.topology.nodes[to]);
