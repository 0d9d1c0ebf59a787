/**
 * Decides which replica the session client asks. All operations of a client machine share a believed leader, which hints and
 * failures change. For stores where any replica may answer, see `replica-choice.ts`.
 */
import type { Environment, Message, ProcessId } from '../environment.ts';
import type { ClientPlan, OperationName } from './client-library.ts';
import { type Belief, createBeliefs } from './client-state.ts';
import { createReplicaChoice } from './replica-choice.ts';

/** Where the current attempt of an operation has been sent. */
export interface AttemptRoute {
  readonly belief: Belief;
  target: ProcessId;
  /** The replica that this attempt asked before it followed any hint. */
  origin: ProcessId;
  redirects: number;
  /** The number of the operation's attempts that have timed out. */
  timeouts: number;
}

export class RequestRouter {
  /** The replica that answered last, if the connection to it is known to work. */
  lastResponder: ProcessId | undefined = undefined;
  private readonly replicas: readonly ProcessId[];
  private readonly hasOneEntryPoint: boolean;
  private readonly choice: ReturnType<typeof createReplicaChoice>;
  private readonly beliefs: ReturnType<typeof createBeliefs>;
  /** Defined while writes look for another leader, because the present one serves only reads. */
  private reading: Belief | undefined = undefined;

  constructor(environment: Environment<Message, unknown>, plan: ClientPlan) {
    this.replicas = plan.replicas;
    this.hasOneEntryPoint = plan.entryPoints === undefined || plan.entryPoints === 'one';
    this.choice = createReplicaChoice(environment, plan);
    this.beliefs = createBeliefs(plan, this.choice.any);
    for (const replica of plan.standby ?? []) this.avoid(replica);
  }

  beliefFor(operation: OperationName): Belief {
    return (operation === 'read' ? this.reading : undefined) ?? this.beliefs.of(operation);
  }

  /** Reads stay with this replica until it fails them, or until a write succeeds. */
  keepReadsAt(replica: ProcessId): void {
    if (this.hasOneEntryPoint) this.reading = { replica, inTurn: replica, isFreeChoice: false };
  }

  /** The replicas to which the next operations go. */
  inUse(): readonly ProcessId[] {
    const believed = this.beliefs.shared.map(({ replica }) => replica);
    return this.hasOneEntryPoint ? believed : [...new Set([...believed, ...this.choice.preferred()])];
  }

  /** Records that `from` has answered an operation. */
  answered({ belief, target }: AttemptRoute, from: ProcessId): void {
    // A freely chosen replica may be completing its last requests after a shutdown notice.
    if (!belief.isFreeChoice) this.choice.markUp(from);
    if (this.reading !== undefined && belief !== this.reading) this.reading = undefined;
    // With several entry points, the replica that answers may not be the one to ask: a chain's tail answers writes.
    if (this.hasOneEntryPoint) belief.replica = belief.inTurn = from;
    // Such an answer says nothing about the connection to that replica, which may still be backing off.
    this.lastResponder = this.hasOneEntryPoint || from === target ? from : undefined;
  }

  /** Follows a leader hint, and returns whether it did. The number of hints is limited, because stale ones can form a cycle. */
  followHint(route: AttemptRoute, leader: ProcessId | undefined): boolean {
    if (leader === undefined || leader === route.target || route.redirects >= this.replicas.length) return false;
    route.redirects++;
    route.belief.replica = leader;
    return true;
  }

  /**
   * Moves on to the replica after `origin`, unless another operation has moved on already. Counting from `target` could loop for
   * ever between a stale hint's target and the replica that gives the hint.
   *
   * An operation that began at a stale hint's target sets the search of concurrent operations back, so that the last replicas
   * may never be asked. An operation that has timed out once per replica therefore continues where the search had got furthest.
   */
  rotate({ belief, target, origin, timeouts }: AttemptRoute): void {
    const { replicas } = this;
    const next = replicas[(replicas.indexOf(origin) + 1) % replicas.length];
    if (origin === belief.inTurn) belief.inTurn = next;
    if (belief.replica === target) belief.replica = timeouts < replicas.length ? next : belief.inTurn;
    if (!belief.isFreeChoice) return;
    this.choice.markDown(target);
    belief.replica = this.choice.after(origin);
  }

  /** The replica has failed a health check or is about to be stopped. If it still leads, the next one will say so. */
  avoid(replica: ProcessId): void {
    this.choice.markDown(replica);
    for (const belief of this.beliefs.shared) {
      if (belief.replica === replica) belief.replica = this.choice.after(replica);
    }
  }

  markUp(replica: ProcessId): void {
    this.choice.markUp(replica);
  }

  markDown(replica: ProcessId): void {
    this.choice.markDown(replica);
  }
}
