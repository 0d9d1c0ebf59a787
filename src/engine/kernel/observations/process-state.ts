/** Whether a service runs on a node. `cluster/process-tracker.ts` decides that, and observers do not derive it from node events. */

import type { NodeObservation, OfServiceOnNode } from '../observation.ts';
import { subscribeTo } from '../subscribe-to.ts';
import type { Trace } from '../trace.ts';

/** `down`: the machine has failed or was stopped, or a process has halted. `off`: an operator or autoscaler has switched the service off. */
export type ProcessState = 'running' | 'paused' | 'down' | 'off';

/** A part such as `files/metadata` is reported under its own name and as `files`. */
export interface ProcessObservation extends OfServiceOnNode {
  readonly kind: 'process';
  readonly state: ProcessState;
  /** What has led to the state. It can repeat a state, as when the machine of a halted process crashes. */
  readonly change: Exclude<NodeObservation['change'], 'wipe'>;
}

/** The processes have lost their memory, unlike paused ones. */
export const hasEnded = (state: ProcessState): boolean => state === 'down' || state === 'off';

export function watchProcesses(
  trace: Pick<Trace, 'subscribe'>,
  service: string,
  watcher: (observation: ProcessObservation) => void,
): void {
  subscribeTo(trace, service, 'process', watcher);
}
