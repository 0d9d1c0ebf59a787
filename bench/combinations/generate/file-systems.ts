/** A file system, with replicas or an erasure code. Its timers are short, so that repairs happen within an experiment. */
import { blockPlacements } from '../../../src/algorithms/block-placement/registry.ts';
import { blockRepairs } from '../../../src/algorithms/block-repair/registry.ts';
import { type Draw, drawAlgorithm } from './draw.ts';
import { placeService } from './machines.ts';
import type { Constraints, System } from './system.ts';

export function addFileSystem(draw: Draw, system: System, { harsh }: Constraints): void {
  const size = draw.integer(5, 7);
  const { nodes, keys } = placeService(draw, system.machines, 'files', size, draw.chance(0.25));
  const entry = {
    kind: 'file-system',
    ...keys,
    blocks: draw.pick([60, 300]),
    blockSize: draw.pick(['1MB', '16MB']),
    ...draw.pick([{}, { replicas: harsh ? 1 : 2 }, { code: { data: 2, parity: 2 } }]),
    placement: drawAlgorithm(draw, blockPlacements),
    // The first nodes are the same in every order of the file.
    metadata: { consensus: draw.pick(['raft', 'multi-paxos']), nodes: nodes.slice(0, 3) },
    heartbeat: draw.maybe(0.7, () => ({
      every: '1s',
      staleAfter: draw.pick(['4s', '4s', 'unlimited']),
      deadAfter: '10s',
    })),
    repair: { order: drawAlgorithm(draw, blockRepairs), bandwidth: draw.pick(['20MB/s', '1GB/s']) },
    joins: draw.maybe(0.3, () => [{ at: draw.seconds(0, 60), nodes: nodes.slice(-1) }]),
    rebalance: draw.maybe(0.2, () => false),
    server: draw.maybe(0.3, () => ({ capacity: '100GB', diskBandwidth: harsh ? '100kB/s' : '100MB/s' })),
    ...draw.maybe(0.3, () => ({ scrub: '1min', lease: '10s', replaceLostAfter: '20s' })),
  };
  system.services.push({ name: 'files', kind: 'file-system', nodes, entry, hasLeader: true });
}
