/** The blocks of a file system alone, for failure biasing. The metadata servers have a leader whenever a majority of them runs. */
import type { NodeId } from '../../kernel/observation.ts';
import type { DurabilityModel } from '../../services/durability-model.ts';
import { attachBlocks, type BlockWorld } from './attach-blocks.ts';
import { allNodes, type FileSystemSpec } from './file-system.ts';

/** `leader of`, `a follower of` and `a majority of` mean metadata servers. */
export function viewOfFiles(spec: FileSystemSpec, leader: () => NodeId | undefined): DurabilityModel['view'] {
  const nodes = allNodes(spec);
  return { name: spec.name, replicas: () => nodes, leader, electorate: () => spec.metadata.voters };
}

export function fileDurability(spec: FileSystemSpec, world: BlockWorld): DurabilityModel {
  const leader = (): NodeId | undefined => spec.metadata.voters.find(world.cluster.isRunning);
  // Cycles sample the time after all servers have joined. `reset` takes the place of rebalancing.
  const { current, flush } = attachBlocks({ ...spec, joins: [], rebalance: false }, world, leader);
  const { map } = current().state;
  map.checkpoint();
  return {
    view: viewOfFiles(spec, leader),
    failuresToLose: spec.width - spec.needed + 1,
    lost: () => current().blocksLost,
    nextEvent: () => current().state.clock.nextAppointment,
    isSettled: () => current().incomplete === 0 && current().copies.count === 0,
    reset: () => map.rollBack(),
    exposure() {
      flush();
      return current().exposure();
    },
  };
}
