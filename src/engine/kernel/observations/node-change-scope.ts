/** Determines which processes a node event affects. Other processes on the node may keep running. */
import type { ProcessId } from '../../../algorithms/environment.ts';
import type { NodeId, NodeObservation } from '../observation.ts';

/** Whether the event affects this process, which runs on the node `home`. */
export const affectsProcess = ({ node, processes }: NodeObservation, process: ProcessId, home: NodeId): boolean =>
  node === home && (processes === undefined || processes.includes(process));
