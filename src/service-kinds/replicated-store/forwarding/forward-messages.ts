/** The messages with which a replica passes a client's request on to another, and gets the answer. */
import type { StoreAnswer } from '../../../algorithms/client-library/store-messages.ts';
import type { Message } from '../../../algorithms/environment.ts';
import type { KeyValueCommand } from '../../../algorithms/state-machine/key-value-command.ts';

export interface ForwardedRequest extends Message {
  readonly kind: 'store/forward';
  /** Unique among the requests that its sender has forwarded, also across restarts. */
  readonly id: number;
  /** How often it has been sent, from 1. */
  readonly attempt: number;
  readonly command: KeyValueCommand;
}

export interface ForwardedAnswer extends Message, Pick<ForwardedRequest, 'id' | 'attempt'> {
  readonly kind: 'store/forward-answer';
  readonly answer: StoreAnswer;
  /** Its size on the wire, which the answer to the client has too. */
  readonly bytes: number;
}

export const isForwardedRequest = (message: Message): message is ForwardedRequest => message.kind === 'store/forward';

export const isForwardedAnswer = (message: Message): message is ForwardedAnswer =>
  message.kind === 'store/forward-answer';
