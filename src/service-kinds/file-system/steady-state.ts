/**
 * When a file system is idle: its metadata store is, and every request that clients make would succeed. Repairs do not prevent that,
 * because the block layer keeps its own time. They make a steady state of their own, in which requests are slower.
 */
import { safeLatency } from '../../algorithms/retry/next-attempt.ts';
import { type Micros, SECOND } from '../../core/time.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import type { InstallContext } from '../../engine/service-runtime/service-kind.ts';
import type { IdleServers, SteadyState } from '../../engine/service-runtime/steady-state.ts';
import type { ClientSpec } from '../../engine/workload/client.ts';
import { costsOf } from '../replicated-store/server-costs.ts';
import { storeSteadyState } from '../replicated-store/steady-state.ts';
import type { BlockLayer } from './blocks/block-layer.ts';
import { ENTRY_BYTES } from './file-client.ts';
import type { FileSystemSpec } from './file-system.ts';
import { type FileSystem, transferTime } from './install-file-system.ts';

/** For the risk bound: the share of a timeout that the data servers get. The metadata store gets the rest. */
const DATA_SHARE = 0.25;
/** A request may find this many others in a server's queue, and the servers may be this busy. A longer queue is then negligible. */
const QUEUE_MAX = 16;
const UTILIZATION_MAX = 0.05;

function rateOf(client: ClientSpec): number {
  if (client.kind === 'probe') return (client.zones.length * SECOND) / client.every;
  return client.kind === 'open' && 'rate' in client.arrivals ? client.arrivals.rate : Number.POSITIVE_INFINITY;
}

/** What the scenario's clients ask of the data servers. */
function demandOn(spec: FileSystemSpec, all: readonly ClientSpec[]) {
  const clients = all.filter(({ target }) => target === spec.name);
  const timeOf = ({ valueBytes }: ClientSpec): Micros => transferTime(spec, valueBytes / spec.needed);
  const writeShare = ({ kind, mix }: ClientSpec): number => (kind === 'probe' ? 1 : 1 - (mix.read ?? 0));
  // Reads may all go to one server, while writes are spread by the placement.
  const share = (client: ClientSpec): number => 1 - writeShare(client) * (1 - spec.width / spec.nodes.length);
  const busy = clients.reduce((sum, client) => sum + (rateOf(client) * share(client) * timeOf(client)) / SECOND, 0);
  const timeout = Math.min(...clients.map(safeLatency));
  const delay = QUEUE_MAX * Math.max(0, ...clients.map(timeOf));
  return {
    isCalled: clients.length > 0,
    reads: clients.some((client) => writeShare(client) < 1),
    isLight: busy < UTILIZATION_MAX && delay < DATA_SHARE * timeout,
    timeout,
    delay,
  };
}

/** A pipeline that takes the slowest links: each server is in another zone than the one before, if there is one. */
function widestPipeline({ nodes, width, needed }: FileSystemSpec, { cluster }: InstallContext): NodeId[] {
  const zones = [...new Map(nodes.map((node) => [cluster.topology.nodes[node].zone, node])).values()];
  return [...new Set([...zones, ...nodes])].slice(0, Math.max(zones.length, needed === 1 ? width : 1));
}

export interface FileSteadyState extends SteadyState {
  /** It is converged, and has no request in flight. Unlike `idle`, this does not say that a request would succeed. */
  isDrained(): boolean;
}

export function fileSteadyState(files: FileSystem, context: InstallContext): FileSteadyState {
  const { spec, metadata, blocks, leases } = files;
  const { kernel, system } = context;
  const store = storeSteadyState(context, [metadata]);
  const { isCalled, reads, isLight, timeout, delay } = demandOn(spec, system.clients);
  const free = { kind: 'constant', value: 0 } as const;
  const pipeline = widestPipeline(spec, context);
  const dataServers: IdleServers = {
    ...costsOf(metadata),
    name: `${spec.name}/data`,
    requestCost: free,
    messageCost: free,
    peers: 0,
    running: pipeline,
    runningVoters: pipeline.length,
    spareVoters: 1,
    syncs: 'none',
    order: 'chain',
    deadline: DATA_SHARE * timeout,
    delay,
  };
  const unsettled = (layer: BlockLayer): string | undefined => {
    if (layer.suspects.size > 0) return `clients of ${spec.name} still try a data server that is silent`;
    return leases.orphanedUntil > kernel.now ? `a writer of ${spec.name} has died with a lease` : undefined;
  };
  const obstacle = (layer: BlockLayer): string | undefined => {
    if (!isCalled) return undefined;
    if (!isLight) return `the data servers of ${spec.name} are too busy to rule out a timeout`;
    if (reads && layer.unreadable > 0) return `${spec.name} has blocks that cannot be read`;
    return layer.writable < spec.needed ? `${spec.name} has too few data servers for a write` : unsettled(layer);
  };
  const nameOf = (ofStore: string, { copies, unreadable, writable }: BlockLayer): string =>
    `${ofStore}${copies.count > 0 ? ', copying' : ''}${unreadable > 0 ? `, ${unreadable} unreadable` : ''}${
      writable < spec.width ? `, ${writable} writable` : ''
    }`;
  return {
    ...store,
    skipWrites: (writes) => store.skipWrites?.({ ...writes, valueBytes: ENTRY_BYTES }),
    idle() {
      const layer = blocks.current();
      const state = obstacle(layer) === undefined ? store.idle() : undefined;
      if (state === undefined || !isCalled) return state;
      const servers = (state.servers ?? []).map((each) => ({ ...each, deadline: (1 - DATA_SHARE) * timeout }));
      const lengthMax = layer.nextChange() - kernel.now;
      return { ...state, name: nameOf(state.name, layer), lengthMax, servers: [...servers, dataServers] };
    },
    converged() {
      const name = store.converged?.();
      const layer = blocks.current();
      return name === undefined || unsettled(layer) !== undefined ? undefined : nameOf(name, layer);
    },
    isDrained: () => store.idle() !== undefined && unsettled(blocks.current()) === undefined && files.backlog() === 0,
    obstacle: () => store.obstacle?.() ?? obstacle(blocks.current()),
  };
}
