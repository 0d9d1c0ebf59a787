/** The messages between a library call and its process. The caller sends a `CallRequest`, and then perhaps `'stop'`. */
import type { Problem } from '../../scenario/problems/problem.ts';
import type { CommandProgress } from '../commands/parts/progress.ts';
import type { FlagValues } from './option-flags.ts';

export interface CallRequest {
  readonly command: 'run' | 'compare';
  /** The scenario's path, or its name in messages if there is a `text`. */
  readonly file: string;
  readonly text?: string;
  readonly flags: FlagValues;
  readonly cwd: string;
}

/** A plug-in changes its process, and a queue connects it to a server. */
export const needsOwnProcess = ({ flags }: CallRequest): boolean =>
  flags.plugin !== undefined || flags.queue !== undefined;

/** The last line of both outputs of a call, if its process waits for another. */
export const END_OF_CALL = '\0end of call';

/** The process sends its progress, and then at most one other message. Without one, its notices say why there is no answer. */
export type CallMessage =
  | { readonly kind: 'progress'; readonly progress: CommandProgress }
  | { readonly kind: 'answer'; readonly answer: unknown }
  | { readonly kind: 'refusal'; readonly message: string; readonly problems: readonly Problem[] };
