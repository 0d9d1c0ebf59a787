/** Work on machines that is planned, such as a new kernel for all of them: plain data. */
import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import type { Micros } from '../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { ServerAmount } from '../pool/releases/release.ts';

export const MAINTENANCE_ORDERS = {
  'leader-last':
    'nodes are drained first, stores transfer leadership, leaders go last, and the next node waits until the ' +
    'others have caught up',
  'as-listed': 'nodes are switched off in the listed order without draining, each when the previous one is back',
} as const;

export interface MaintenanceSpec {
  readonly name: string;
  readonly at: Micros;
  readonly nodes: readonly NodeId[];
  /** How long a machine is off. */
  readonly takes: DistributionSpec;
  readonly order: keyof typeof MAINTENANCE_ORDERS;
  /**
   * The disruption budget: of each service, so many of its machines may be out at a time, whatever the reason; a share is
   * rounded up. `as-listed` looks at its own machines only.
   */
  readonly unavailable: ServerAmount;
  /** Tasks of batch clusters have so long to end, then they are started elsewhere; Infinity: they are waited for. */
  readonly grace: Micros;
  /** Of the cores, as in `MachineSpec`, from then on; absent: as before. */
  readonly speed?: number;
  /**
   * What the machines get meanwhile: a version of the protocol that a store on them is replicated by. It is finalized once
   * all its replicas run it, unless it is to be rolled back.
   */
  readonly version?: string;
  /** Calendar time at which that is rolled back: nobody gets the version any more, and who has it gets the former one. */
  readonly rollback?: Micros;
}
