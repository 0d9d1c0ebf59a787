/**
 * An upper bound on the chance that a request to idle servers is not answered within its timeout. The messages and disk syncs on its
 * path are added up as independent delays. Each visit to a CPU gets a fixed share of the timeout.
 */

import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import type { DistributionSpec } from '../../../core/distributions/distribution.ts';
import { getOrCreate } from '../../../core/get-or-create.ts';
import type { Micros } from '../../../core/time.ts';
import { linkBetween } from '../../../engine/cluster/network/link.ts';
import type { DiskSpec, LinkSpec, Transport } from '../../../engine/cluster/topology.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { createDelayBounds, type DelayBound, type DelayBounds } from './delay-bound.ts';
import { type CallingMachine, type MachineDemand, type Served, slowCpu, slowMessage } from './demand.ts';
import { isLate } from './late-message.ts';
import { residualShare, waitsLonger } from './waiting-time.ts';

/** Late requests per second. `syncMax`: no sync takes longer, because longer ones are simulated. */
export type LateRequests = (servers: Served, demand: MachineDemand, syncMax?: Micros) => number;

const CPU_SHARE = 0.01;
/** A forwarded request also visits the CPU for its arrival, and for its way to the leader and back. */
const RELAY_VISITS = 3;

export function createLateRequests(scenario: Scenario): LateRequests {
  const byTimeout = new Map<Micros, DelayBounds>();
  return (servers, demand, syncMax = Number.POSITIVE_INFINITY) => {
    const cpuChances = new Map<Micros, { request: number; message: number }>();
    let late = 0;
    for (const caller of servers.callers) {
      const { timeout, perSecond, readShare } = caller;
      if (perSecond === 0) continue;
      if (!(timeout > 0) || !Number.isFinite(perSecond)) return Number.POSITIVE_INFINITY;
      const bounds = getOrCreate(byTimeout, timeout, () => createDelayBounds(timeout));
      const slow = (cost: DistributionSpec): number => slowCpu(scenario, cost, demand, CPU_SHARE * timeout);
      const cpu = getOrCreate(cpuChances, timeout, () => ({
        request: slow(servers.requestCost),
        message: slowMessage(scenario, servers, demand, CPU_SHARE * timeout),
      }));
      const paths = new RequestPaths(scenario, servers, bounds, { syncs: demand.syncs, syncMax });
      const relays = servers.forwards ? 1 : 0;
      const onCpus = (1 + relays) * cpu.request + 2 * (servers.running.length + relays) * cpu.message;
      const chanceOf = ({ delay, cpuVisits }: Path): number =>
        bounds.exceeds(delay, 1 - (cpuVisits + RELAY_VISITS * relays) * CPU_SHARE) + onCpus;
      if (readShare > 0) late += perSecond * readShare * chanceOf(paths.read(caller));
      if (readShare < 1) late += perSecond * (1 - readShare) * chanceOf(paths.write(caller));
    }
    return late;
  };
}

interface Path {
  readonly delay: DelayBound;
  readonly cpuVisits: number;
}

interface DiskDemand {
  /** Per second. */
  readonly syncs: number;
  readonly syncMax: Micros;
}

class RequestPaths {
  private readonly topology: Scenario['topology'];
  private readonly servers: Served;
  private readonly bounds: DelayBounds;
  private readonly disks: DiskDemand;

  constructor({ topology }: Scenario, servers: Served, bounds: DelayBounds, disks: DiskDemand) {
    this.topology = topology;
    this.servers = servers;
    this.bounds = bounds;
    this.disks = disks;
  }

  /** A read may have to wait for the round in flight, and then for its own. */
  read(caller: CallingMachine): Path {
    const { leader, running, syncs, readsAnywhere } = this.servers;
    if (syncs === 'all') return this.write(caller);
    const entries = leader === undefined || readsAnywhere ? running : [leader];
    const round = this.round(entries, []);
    const client = this.clientHop(caller, entries);
    return { delay: this.bounds.sum([client, round, round, client]), cpuVisits: 6 };
  }

  write(caller: CallingMachine): Path {
    const { leader, running, syncs, order } = this.servers;
    const syncOn = (nodes: readonly NodeId[]): DelayBound[] => (syncs === 'none' ? [] : [this.sync(nodes)]);
    if (order === 'chain') {
      const links = running.flatMap((node, i) => [
        ...(i === 0 ? [] : [this.hop([running[i - 1]], [node])]),
        ...syncOn([node]),
      ]);
      const ends = [this.clientHop(caller, running.slice(0, 1)), this.clientHop(caller, running.slice(-1))];
      return { delay: this.bounds.sum([...links, ...ends]), cpuVisits: running.length + 1 };
    }
    const entries = leader === undefined ? running : [leader];
    const client = this.clientHop(caller, entries);
    const first = order === 'leader-first' ? syncOn(entries) : [];
    return { delay: this.bounds.sum([...first, this.round(entries, syncOn(running)), client, client]), cpuVisits: 4 };
  }

  /** From one of `entries` to enough of the others, and back. */
  private round(entries: readonly NodeId[], work: readonly DelayBound[]): DelayBound {
    const { running, runningVoters, spareVoters } = this.servers;
    const hop = this.hop(entries, running);
    return this.bounds.quorum(this.bounds.sum([hop, ...work, hop]), runningVoters, spareVoters);
  }

  private hop(from: readonly NodeId[], to: readonly NodeId[]): DelayBound {
    return this.message(from, to, this.servers.transport, this.servers.messages);
  }

  private clientHop({ node, perSecond }: CallingMachine, servers: readonly NodeId[]): DelayBound {
    const { forwards, running } = this.servers;
    if (!forwards) return this.message([node], servers, 'stream', perSecond);
    return this.bounds.sum([this.message([node], running, 'stream', perSecond), this.hop(running, servers)]);
  }

  /** One message, in either direction, over the worst link between the two groups. */
  private message(
    some: readonly NodeId[],
    others: readonly NodeId[],
    transport: Transport,
    perSecond: number,
  ): DelayBound {
    const { nodes, links: all } = this.topology;
    const links = new Set<LinkSpec>();
    for (const a of some) {
      for (const b of others) {
        if (a !== b) links.add(linkBetween(all, nodes[a], nodes[b])).add(linkBetween(all, nodes[b], nodes[a]));
      }
    }
    const boundOf = (link: LinkSpec): DelayBound =>
      this.bounds.of(link, `${transport}/${perSecond}`, (time) =>
        isLate({ link, transport, perSecond, lossesToNotice: 1 }, time),
      );
    return this.bounds.worst([...links].map(boundOf));
  }

  /** The rest of the sync in progress, then a sync of its own, and the writes before each. */
  private sync(nodes: readonly NodeId[]): DelayBound {
    const { bounds } = this;
    const { syncs: perSecond, syncMax } = this.disks;
    const boundOf = (disk: DiskSpec): DelayBound => {
      const fsync = createDistribution(disk.fsync);
      const write = createDistribution(disk.write);
      const writing = bounds.of(
        disk,
        `write/${perSecond}`,
        (time) => 2 * (write.survival(0.2 * time) + waitsLonger([{ perSecond, time: write }], 0.3 * time)),
      );
      const rest = bounds.of(disk, `rest/${perSecond}`, (time) => residualShare({ perSecond, time: fsync }, time));
      const own = bounds.of(disk, 'own', (time) => fsync.survival(time));
      return bounds.sum([writing, bounds.truncated(rest, syncMax), bounds.truncated(own, syncMax)]);
    };
    return bounds.worst([...new Set(nodes.map((node) => this.topology.nodes[node].machine.disk))].map(boundOf));
  }
}
