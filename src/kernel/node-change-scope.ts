/** Whom a change of a node concerns: others on the node may go on. */
import type { ProcessId } from '../algorithms/environment.ts';
import type { NodeId, NodeObservation } from './observation.ts';

/** Whether a change is one for this process, which is on the node `home`. */
export const affectsProcess = ({ node, processes }: NodeObservation, process: ProcessId, home: NodeId): boolean =>
  node === home && (processes === undefined || processes.includes(process));

/** Whether it is another service's process that gave up. The name of who halts comes first in the detail: `service@node`. */
export const haltsAnother = ({ change, detail }: NodeObservation, service: string): boolean =>
  change === 'halt' && detail !== undefined && !detail.startsWith(`${service}@`);
