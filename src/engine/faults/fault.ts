/**
 * A fault is a plain record of what breaks, where, when and for how long. Scenario files, random generators, the hunter
 * and unit tests all use these records.
 */
import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import type { ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';

/**
 * The scenario keys for when a fault is injected and for how long. Every kind takes them, so no parameter may have one
 * of these names.
 */
export const TIMING_KEYS = [
  ...(['name', 'at', 'every', 'mtbf', 'repair', 'for', 'until', 'from', 'to', 'limit', 'burst'] as const),
  'repairConcurrency' as const,
];

/** When a fault is injected, in simulated time. */
export type FaultSchedule =
  | { readonly type: 'at'; readonly times: readonly Micros[] }
  /** Repeats. Each gap is drawn separately and counted from the start of the previous occurrence. */
  | { readonly type: 'every'; readonly gap: DistributionSpec }
  /**
   * Each target (`each node`, `each zone`, …) independently alternates between up for `mtbf` and down for `repair`.
   * Without `repair`, it stays down until a repair rule fixes it. With `repairConcurrency`, the targets are not
   * independent: a repair begins only when fewer than that many are in progress.
   */
  | {
      readonly type: 'mtbf';
      readonly mtbf: DistributionSpec;
      readonly repair?: DistributionSpec;
      readonly repairConcurrency?: number;
    };

export interface FaultSpec {
  /** The name used by `heal` and in reports; unique in a scenario. Default `kind#position`. */
  readonly name: string;
  /** In a sample of an estimate: the name of the fault of which this is one injection, under which it is reported. */
  readonly partOf?: string;
  readonly kind: string;
  /**
   * Selector expressions, see `engine/faults/target.ts`: `n1`, `leader of store`, `a follower of store`,
   * `2 random nodes in zone a`, `each node`, `each rack`, `rest`, … One for most kinds; several groups for a partition.
   */
  readonly targets: readonly string[];
  readonly schedule: FaultSchedule;
  /** How long it lasts; absent: until healed by name, or for ever. Ignored by `mtbf`, which has `repair`. */
  readonly length?: DistributionSpec;
  /** Correlated bursts: the probability that a node fault also affects neighbours in the same rack, zone or region. */
  readonly burst?: { readonly share: number; readonly within: 'rack' | 'zone' | 'region'; readonly spread: Micros };
  /** The earliest and the latest simulated time of an injection. */
  readonly from?: Micros;
  readonly to?: Micros;
  /** The maximum number of occurrences. */
  readonly limit?: number;
  /** Values for the kind's own parameters, defaults filled in. */
  readonly parameters: ParameterValues;
}

/** Whether the scenario gives the fault a name. The default is the identifier `kind#position`. */
export const isNamed = ({ name, kind }: Pick<FaultSpec, 'name' | 'kind'>): boolean => !name.startsWith(`${kind}#`);

export const hasFixedTimes = ({ schedule }: FaultSpec): boolean =>
  schedule.type === 'at' ||
  (schedule.type === 'every' ? [schedule.gap] : [schedule.mtbf, schedule.repair]).every(
    (each) => (each?.kind ?? 'constant') === 'constant',
  );
