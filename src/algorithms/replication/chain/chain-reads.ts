/** The contract between a chain replica and the read protocol of its scheme: `chain.ts` or `craq.ts`. */
import type { Environment, Message, ProcessId } from '../../environment.ts';
import type { Cell } from '../../state-machine/state-machine.ts';
import type { ClientRequest } from '../client-request.ts';
import type { UpdateLog } from '../update-log.ts';

/** What the read protocol may use of its replica. */
export interface ChainLink {
  readonly environment: Environment<Message, unknown>;
  readonly log: UpdateLog;
  /** The epoch of the latest configuration that this replica knows. */
  epoch(): number;
  tail(): ProcessId | undefined;
  /** The latest value that this replica knows to be committed. */
  read(key: string): Cell | undefined;
  committed(): number;
  /** Applies the updates up to `index`, which the tail has reported as committed. */
  commit(index: number): void;
  answer(request: ClientRequest, cell: Cell | undefined): void;
}

/** How a scheme serves reads. */
export interface Reads {
  /** Called on the tail while it holds its member lease. */
  atTail(request: ClientRequest): void;
  /** Called on any other member, and on a tail without a lease. Returns false if the client is to be redirected. */
  elsewhere(request: ClientRequest, holdsMemberLease: boolean): boolean;
  /** Offered each message from a replica in the same epoch. Returns whether the message belongs to the read protocol. */
  receive?(from: ProcessId, message: Message, isTail: boolean): boolean;
  /** Removes and returns the reads that wait for the tail. The replica retries them, since the tail may have changed. */
  release?(): readonly ClientRequest[];
  pending?(): number;
}
