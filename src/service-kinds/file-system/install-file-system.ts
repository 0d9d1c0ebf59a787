/** Assembles a file system from its metadata store, its block layer and the processes of its data servers. */

import type { ClientFactory } from '../../algorithms/client-library/registry.ts';
import type { ProcessId } from '../../algorithms/environment.ts';
import { hashKey, hashSaltOf } from '../../core/random/hash-salt.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import { type Micros, SECOND } from '../../core/time.ts';
import type { NodePlan } from '../../engine/cluster/topology.ts';
import type { NodeObservation } from '../../engine/kernel/observation.ts';
import { affectsProcess } from '../../engine/kernel/observations/node-change-scope.ts';
import type { RequestGate } from '../../engine/service-runtime/request-gate/request-gate.ts';
import { installReplicatedStore, type ReplicatedStore } from '../replicated-store/replicated-store.ts';
import { type AttachedBlocks, attachBlocks, type BlockWorld } from './attach-blocks.ts';
import { ACCESS_TIME, DataServerProcess, type DataServerTotals } from './data-server.ts';
import { FileClient, type FileDirectory } from './file-client.ts';
import type { FileSystemSpec } from './file-system.ts';
import { WriteLeases } from './write-leases.ts';

const STOPS_PROCESSES: ReadonlySet<NodeObservation['change']> = new Set(['crash', 'stop', 'halt', 'pause']);

export interface FileSystem {
  readonly spec: FileSystemSpec;
  readonly metadata: ReplicatedStore;
  readonly blocks: AttachedBlocks;
  readonly leases: WriteLeases;
  /** Absent if no fault or change can make its servers reject requests. */
  readonly gate?: RequestGate;
  /** The file system as the installers of store clients need it. */
  readonly called: ReplicatedStore;
  /** Undefined for a node that is no data server. */
  totalsOf(node: number): DataServerTotals | undefined;
  /** The longest queue of a data server. */
  backlog(): Micros;
}

/** The longest time that a healthy server takes for so many bytes, without its queue. */
export const transferTime = ({ server, repair }: FileSystemSpec, bytes: number): Micros =>
  Math.ceil(
    ACCESS_TIME +
      (SECOND * bytes * (repair.copiesPerServer + 1)) / Math.min(server.diskBandwidth, server.linkBandwidth),
  );

const LEVELS = ['id', 'rack', 'zone', 'region'] as const;
const distance = (a: NodePlan, b: NodePlan): number => LEVELS.filter((level) => a[level] !== b[level]).length;

/** Call before `cluster.boot`. */
export function installFileSystem(spec: FileSystemSpec, world: BlockWorld): FileSystem {
  const { cluster, kernel, trace, seed } = world;
  const { name } = spec;
  const metadata = installReplicatedStore({ cluster, kernel, trace }, spec.metadata, seed);
  const blocks = attachBlocks(spec, world, metadata.leader);
  const leases = new WriteLeases(spec.lease, () => kernel.now);
  const totals = spec.nodes.map(() => ({ requests: 0, busy: 0, waited: 0 }));
  const serverOf = new Map(spec.nodes.map((node, server) => [node, server]));
  const processes = spec.nodes.map((node, server) =>
    cluster.addProcess({
      name: `${name}/data@${cluster.topology.nodes[node].name}`,
      service: `${name}/data`,
      node,
      transport: 'stream',
      create: (environment) => new DataServerProcess(environment, server, blocks.current, totals[server]),
    }),
  );
  const running = (server: number) => cluster.processAt(processes[server]) as DataServerProcess | undefined;
  cluster.watchControls((change) => {
    const server = change.type === 'disk' ? serverOf.get(change.node) : undefined;
    if (server !== undefined) running(server)?.diskChanged();
  });
  const writers = new WeakMap<object, ProcessId>();
  trace.subscribe('node', (observation) => {
    // A node's event comes before its processes end.
    const isStopping = STOPS_PROCESSES.has(observation.change);
    leases.orphan((writer) => {
      const process = writers.get(writer) as ProcessId;
      return (
        cluster.processAt(process) !== writer ||
        (isStopping && affectsProcess(observation, process, cluster.nodeOf(process)))
      );
    });
  });
  const random = randomStream(seed, `files/${name}/clients`);
  const salt = hashSaltOf(seed);
  const directoryAt = (place: NodePlan): FileDirectory => ({
    needed: spec.needed,
    leases,
    blockOf: (file) => hashKey(file, salt) % spec.blocks,
    transferTime: (bytes) => transferTime(spec, bytes),
    locate(block) {
      const { map, servers } = blocks.current().state;
      const rankOf = (server: number): number =>
        (servers[server].status === 'live' ? 0 : LEVELS.length + 1) +
        distance(place, cluster.topology.nodes[spec.nodes[server]]) +
        random();
      return map
        .holdersOf(block)
        .filter((server) => servers[server].status !== 'dead')
        .map((server) => ({ server, rank: rankOf(server) }))
        .sort((a, b) => a.rank - b.rank)
        .map(({ server }) => processes[server]);
    },
    allocate(excluded) {
      const { state } = blocks.current();
      const accepts = (server: number): boolean =>
        state.servers[server].status === 'live' && !excluded.includes(processes[server]);
      return state.chooseAll(accepts, random).map((server) => processes[server]);
    },
  });
  const createClient: ClientFactory = (environment, plan, observer) => {
    const directory = directoryAt(cluster.topology.nodes[cluster.nodeOf(environment.self)]);
    const client = new FileClient(directory, metadata.createClient, environment, plan, observer);
    writers.set(client, environment.self);
    return client;
  };
  const backlogOf = (process: ProcessId): Micros => (cluster.processAt(process) as DataServerProcess)?.backlog ?? 0;
  const backlog = (): Micros => processes.reduce((most, process) => Math.max(most, backlogOf(process)), 0);
  return {
    spec,
    metadata,
    blocks,
    leases,
    gate: world.gates?.get(name),
    called: { ...metadata, createClient },
    totalsOf(node) {
      const server = serverOf.get(node);
      if (server === undefined) return undefined;
      running(server)?.count();
      return totals[server];
    },
    backlog,
  };
}
