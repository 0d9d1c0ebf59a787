/** A service whose nodes run a user's Node.js program. */
import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import type { ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { BaseSpec } from '../../services/service.ts';

export interface ProgramSpec {
  readonly kind: 'program';
  readonly name: string;
  readonly nodes: readonly NodeId[];
  /** The name under which a plug-in has registered the program. */
  readonly program: string;
  readonly options: ParameterValues;
  /** A hash of the program, its dependencies and its adapter. Stored runs of other code are then never reused. */
  readonly code: string;
  /** From the end of a process to its next start, while its machine runs. */
  readonly restartAfter: Micros;
  readonly messageCost: DistributionSpec;
}

export const isProgram = (spec: BaseSpec): spec is ProgramSpec => spec.kind === 'program';
