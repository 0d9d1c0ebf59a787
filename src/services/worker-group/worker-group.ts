/** A group of workers of which one leads: plain data, and what the leader and the storage say to each other. */

import type { Message } from '../../algorithms/environment.ts';
import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import type { ParameterValues } from '../../core/parameters.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { BaseSpec } from '../service.ts';

export interface WorkerGroupSpec {
  readonly kind: 'worker-group';
  readonly name: string;
  /** One worker on each. */
  readonly nodes: readonly NodeId[];
  /** The replicated store that holds the lock. */
  readonly store: string;
  /** Name of the election recipe in the registry. */
  readonly election: string;
  readonly options: ParameterValues;
  /** From one write of the leader to the next. */
  readonly writeEvery: DistributionSpec;
  /** Whether the storage that the leader writes to checks fencing tokens. */
  readonly fence: boolean;
}

/** From a worker that acts as the leader. */
export interface StorageWrite extends Message {
  readonly kind: 'storage/write';
  readonly token: number;
}

/** On the wire: an RPC with a small body. */
export const STORAGE_WRITE_BYTES = 256;

export const isWorkerGroup = (spec: BaseSpec): spec is WorkerGroupSpec => spec.kind === 'worker-group';
