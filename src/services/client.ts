/** An installed client, whatever it calls. */

import type { ProcessId } from '../algorithms/environment.ts';
import type { OperationObservation } from '../kernel/observation.ts';
import type { Load } from '../workload/load.ts';

export interface Client {
  readonly name: string;
  readonly processes: readonly ProcessId[];
  /** Where its requests come from, by machine; empty for a closed loop, whose callers wait for their answers, and for a script. */
  readonly loads: readonly Load[];
  /** Operations in flight on all machines. */
  pending(): number;
  /** The same one by one, but of pools, with what each has waited for whoever had answered its machine last. */
  waiting(): readonly WaitingOperation[];
}

export type WaitingOperation = Required<
  Pick<OperationObservation, 'service' | 'client' | 'node' | 'f' | 'invokedAt' | 'waited'>
>;
