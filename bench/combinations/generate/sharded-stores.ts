/** Sharded stores, with thresholds so low that a short run splits, merges and moves their ranges. */
import { rangePlacements } from '../../../src/algorithms/range-placement/registry.ts';
import { type Draw, drawAlgorithm, type Mapping } from './draw.ts';
import { placeService } from './machines.ts';
import type { Constraints, System } from './system.ts';

/** Two in each of three failure domains, so that any one of them can join or be drained. */
const NODES = 6;

export function addShardedStore(draw: Draw, system: System, name: string, { harsh, redundant }: Constraints): void {
  const { nodes, keys: placement } = placeService(draw, system.machines, name, NODES, draw.chance(0.3));
  const isScaled = draw.chance(0.15);
  const ranges = draw.pick([1, 4, 12]);
  const entry: Mapping = {
    kind: 'sharded-store',
    ...placement,
    ranges,
    consensus: draw.pick(['raft', 'multi-paxos']),
    options: draw.maybe(0.3, () => ({ readMode: draw.pick(['lease', 'log']), snapshotEvery: 20, snapshotKeep: 5 })),
    partitioning: draw.maybe(0.4, () => 'hash'),
    placement: draw.maybe(0.6, () => drawAlgorithm(draw, rangePlacements)),
    hibernate: draw.maybe(ranges < 12 ? 0.2 : 0, () => false),
    replicas: draw.maybe(harsh && !redundant ? 0.3 : 0, () => draw.pick([1, 2, 5])),
    ...draw.maybe(0.2, () => ({ spreadOver: 'node', keyCount: 1000, data: '150MiB' })),
    ...draw.maybe(0.4, () => ({ split: { load: '1/s' }, merge: { after: '20s' } })),
    driver: draw.maybe(0.5, () => ({
      interval: '5s',
      lostAfter: '15s',
      moves: draw.pick([1, 4]),
      storeLimit: draw.maybe(0.3, () => '30/min'),
    })),
    ...draw.maybe(0.2, () => ({ transport: 'datagram', cpu: { request: '1ms' }, queueLimit: harsh ? 2 : 100 })),
    ...(isScaled ? { autoscaler: 'target-tracking', scaling: { min: 5, max: NODES, startup: '10s' } } : {}),
    operations: draw.maybe(0.6, () => draw.list(1, 4, () => drawOperation(draw, nodes))),
  };
  system.services.push({ name, kind: 'sharded-store', nodes, entry, hasLeader: true });
}

function drawOperation(draw: Draw, nodes: readonly string[]): Mapping {
  const [at, key] = [draw.seconds(1, 60), `k${draw.integer(1, 99)}`];
  const changes = [
    { split: key },
    { merge: key },
    { move: key, to: draw.pick(nodes) },
    { join: nodes[4] },
    { drain: nodes[0] },
  ];
  return { at, ...draw.pick(changes) };
}
