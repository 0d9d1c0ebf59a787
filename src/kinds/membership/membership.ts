/** A group of members that monitor each other: plain data. */

import type { Transport } from '../../cluster/topology.ts';
import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import type { ParameterValues } from '../../core/parameters.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { BaseSpec } from '../../services/service.ts';

/** A failure detector, and how its messages travel. */
export interface DetectorSpec {
  /** Name of the failure detector in the registry. */
  readonly detector: string;
  readonly options: ParameterValues;
  readonly transport: Transport;
  /** CPU time for a message, one at a time for each member. */
  readonly messageCost: DistributionSpec;
}

export interface MembershipSpec extends DetectorSpec {
  readonly kind: 'membership';
  readonly name: string;
  /** The nodes, each of which runs one member. */
  readonly nodes: readonly NodeId[];
}

export const isMembership = (spec: BaseSpec): spec is MembershipSpec => spec.kind === 'membership';
