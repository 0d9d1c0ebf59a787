/** A pool as its callers and observers know it. */
import type { ProcessId } from '../../algorithms/environment.ts';
import type { Micros } from '../../core/time.ts';
import type { CallFailure, Symptom } from '../../kernel/call-failure.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { PoolOutcome } from './caller/pool-call.ts';
import type { PoolSpec } from './pool.ts';
import type { ServerFailure } from './pool-messages.ts';

/** A place where a server of the pool may run. They are numbered from 0, in the order of `PoolSpec.nodes`. */
export interface ServerPlace {
  readonly process: ProcessId;
  readonly node: NodeId;
  /** Of the machine: `n1`. */
  readonly name: string;
  readonly zone: string;
  readonly weight: number;
}

/** Set by a canary release with traffic routing. */
export interface TrafficSplit {
  /** The share of requests that goes to canary servers; undefined while requests are not split. */
  share: number | undefined;
  isCanary(server: number): boolean;
}

/** An attempt that has failed, or that has no answer yet, as its caller knows it. */
export interface FailedAttempt {
  readonly from: ProcessId;
  /** As in its `PoolRequest`. */
  readonly call: number;
  readonly attempt: number;
  /** Since it was sent. */
  readonly elapsed: Micros;
  readonly outcome: PoolOutcome;
  /** From the server's error reply. */
  readonly reply?: ServerFailure;
}

/** Gives callers the evidence that they pass on to observers. See `diagnose-server.ts`. */
export interface PoolDiagnosis {
  diagnose(server: number, attempt: FailedAttempt): CallFailure;
  unsent(symptom: Symptom, from: ProcessId, suspect: CallFailure | undefined): CallFailure;
}

export interface PoolView {
  readonly name: string;
  readonly spec: PoolSpec;
  readonly servers: readonly ServerPlace[];
  /** Absent if no release of the pool routes traffic. */
  readonly trafficSplit?: TrafficSplit;
  /** Absent: failed calls carry no evidence. */
  readonly diagnosis?: PoolDiagnosis;
  /** Theirs: all that a request needs to know. */
  readonly processes: readonly ProcessId[];
  /**
   * Whether service discovery lists it: started, ready, and not told to stop. A crash does not take a server off the
   * list; that is for health checks and ejection to find out.
   */
  listed(server: number): boolean;
  /**
   * Calls back at once whenever `listed` of a server changes. Callers add their own `discovery` delay. A caller that is
   * started anew asks again: of one process, only the last to ask is called back.
   */
  onListed(caller: ProcessId, changed: (server: number) => void): void;
  /** Requests at the server now, waiting and in progress; 0 while it is down. */
  load(server: number): number;
  /** To be told of every call; says when that is on the calendar. */
  called(): Micros;
  /** The call made then has had its answer: what goodput counts, whatever it took to get it. */
  answered(madeAt: Micros): void;
  /** A call has ended without an answer. */
  unanswered?(): void;
  /** Of all balancers in front of this pool, the share in a zone; 0..1. */
  balancerShare(zone: string): number;
  /** A balancer that wants to hear of idle servers (`PoolIdle`) lives in this process. Said at every start of it. */
  addCaller(process: ProcessId): void;
}
