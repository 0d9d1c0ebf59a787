/** What a hunt may draw from: plain data. */

import type { AlgorithmChoice, ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { HuntedScenario } from './general/hunted-scenario.ts';
import type { Restrictions } from './restrictions.ts';

export type Upgrade = readonly [from: string, to: string];

export interface HuntSpace {
  /** Name in the registry. */
  readonly protocol: string;
  /** Options that every run has; the others are drawn. */
  readonly options: ParameterValues;
  /** The store's state machine. Absent: the default. */
  readonly stateMachine?: AlgorithmChoice;
  /** The clients' library. Absent: the default. */
  readonly clientLibrary?: AlgorithmChoice;
  /** Present if the replicas forward requests. */
  readonly forwarding?: { readonly timeout: Micros };
  /** Present in the general space. */
  readonly scenario?: HuntedScenario;
  /** The protocol, and its next version, which machines are brought to and back from. Absent: there is no upgrade. */
  readonly upgrade?: Upgrade;
  /** The message kinds that may be dropped, delayed or duplicated individually; see `discoverMessageKinds`. */
  readonly messageKinds: readonly string[];
  /** Those among them that carry commands; absent: not known. */
  readonly carriers?: readonly string[];
  /**
   * Also inject lost fsyncs, bit rot and disk wipes. No consensus protocol tolerates them, so violations are expected.
   */
  readonly beyond: boolean;
  /** How far clocks may run fast or slow where no option of the protocol says it, in parts per million. Default 0. */
  readonly driftBound?: number;
  /** Absent: none. */
  readonly restrictions?: Restrictions;
}
