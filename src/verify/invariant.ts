/** The contract of an invariant: a statement about every run, its source, and an observer that reports violations. */
import type { LogStructure } from '../algorithms/consensus/consensus.ts';
import type { Micros } from '../core/time.ts';
import type { NodeId } from '../kernel/observation.ts';
import type { Trace } from '../kernel/trace.ts';
import type { CheckedService } from './checked-service.ts';
import type { Replicas } from './replicas.ts';
import type { ServerCompletions } from './server-completions.ts';
import type { ServerFlow } from './server-flow.ts';

export interface InvariantContext {
  nodeName(node: NodeId): string;
  /**
   * The state that replicas have reported so far, including the current observation. Created on first use and shared by
   * all invariants.
   */
  replicas(): Replicas;
  /** The static description of a service. */
  service(name: string): CheckedService | undefined;
  /** The current counters of every pool server. */
  flows(): readonly ServerFlow[];
  /** The observed completions at pool servers. Shared by all invariants; call it before the run starts. */
  ends(): (service: string, node: NodeId) => ServerCompletions;
  /** Reports a violation at the simulated time `time`. May be called any number of times. */
  report(time: Micros, detail: string): void;
}

/**
 * The algorithms that an invariant applies to: consensus protocols with the given log structure, `logs` for all
 * consensus protocols, or `schemes` for replication schemes.
 */
export type InvariantScope = LogStructure | 'logs' | 'schemes';

export interface Invariant {
  /**
   * A kebab-case name, which becomes `Violation.property`. Two invariants share a name if they state the same property
   * for different log structures.
   */
  readonly name: string;
  /** One sentence that is true of every correct run, under any faults. */
  readonly statement: string;
  /** The paper and section that state the invariant. */
  readonly source: string;
  /**
   * `always`: cheap enough for every run. `logs`: inspects every entry of every log, so it is checked only on request.
   */
  readonly cost: 'always' | 'logs';
  /** The algorithms that must satisfy the invariant. Default: all. */
  readonly of?: InvariantScope | readonly InvariantScope[];
  /**
   * Subscribes to the trace and must not influence the run. The returned function is called once, with the simulated
   * time at which the run ended.
   */
  watch(trace: Pick<Trace, 'subscribe' | 'attempts'>, context: InvariantContext): (end: Micros) => void;
}
