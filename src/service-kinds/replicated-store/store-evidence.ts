/** Turns what the client library of a store knows about a failed operation into evidence for observers. */
import type { FailureReason, StoreClient, StoreOperation } from '../../algorithms/client-library/client-library.ts';
import type { ProcessId } from '../../algorithms/environment.ts';
import type { Micros } from '../../core/time.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import type { CallFailure } from '../../engine/kernel/observations/call-failure.ts';

export interface EvidencePlan {
  readonly service: string;
  readonly caller: NodeId;
  readonly cluster: { nodeOf(process: ProcessId): NodeId };
  readonly kernel: { readonly now: Micros };
}

/** One for each calling process. */
export class StoreEvidence {
  /** The caller's library, once it has been created. */
  client: StoreClient | undefined = undefined;
  private readonly plan: EvidencePlan;
  private lastLoss: CallFailure | undefined = undefined;

  constructor(plan: EvidencePlan) {
    this.plan = plan;
  }

  /** See `ClientObserver.attemptLost`. */
  readonly attemptLost = (operation: StoreOperation, reason: FailureReason, elapsed: Micros): void => {
    this.lastLoss = this.of(operation, this.plan.kernel.now - elapsed, reason);
  };

  /** Why an operation that began at `since` has failed. For one that is still in flight, pass the reason `timeout`. */
  of({ asked }: StoreOperation, since: Micros, reason: string | undefined): CallFailure {
    const { service, caller, cluster, kernel } = this.plan;
    return {
      service,
      symptom: reason === 'denied' ? 'denied' : 'no-answer',
      caller,
      since,
      until: kernel.now,
      timedOut: reason === 'timeout',
      reason,
      replica: asked === undefined ? undefined : cluster.nodeOf(asked),
      ...(this.client?.connections !== undefined && { keepsReplicas: true }),
      divertedBy: reason === 'not-leader' ? this.lastLoss : undefined,
    };
  }
}
