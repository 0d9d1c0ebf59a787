/**
 * Who repairs machines, and by which rules: plain data. What a rule goes by is a *signal*: something says that a machine, or a
 * service, is not well. Who says so does not matter to what is done about it.
 */
import type { AlgorithmChoice } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';

/** What says that a machine is not well, besides alerts and groups of members by their names. */
export const SIGNALS = {
  silent: 'the control plane gets no heartbeats from the node, or has declared it gone',
  gone: 'the control plane has declared the node gone',
  unhealthy: 'a caller has taken the node out of rotation, because its health checks or requests fail',
} as const;

export interface RepairRule {
  readonly name: string;
  /** A signal, or the name of an alert or of a group of members. */
  readonly when: string;
  /** Absent: machines of all services. */
  readonly service?: string;
  /** Machines that it is about. */
  readonly nodes: readonly NodeId[];
  /** In the registry of actions; the next is taken where one has not helped. */
  readonly do: readonly AlgorithmChoice[];
  readonly limits: RepairLimits;
}

/** What automation may do. People know their limits. */
export interface RepairLimits {
  /** At most so many actions within any `budgetPeriod`. */
  readonly budget: number;
  readonly budgetPeriod: Micros;
  /** Nothing more is done to a machine for so long after an action. */
  readonly coolDown: Micros;
  /** Nothing is done while more than this share of the machines looks broken or is being repaired, and more than one. */
  readonly maxBroken: number;
}
