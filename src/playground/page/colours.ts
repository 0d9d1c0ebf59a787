/** Which colour stands for what: kinds of messages in the order in which a run has them. */

import { QUIET_COLOURS } from '../../report/term-colour.ts';
import type { TraceSegment } from '../engine/trace-segment.ts';

/** From the other end: the first terms and the first kinds are not to be taken for each other. */
const KIND_COLOURS = QUIET_COLOURS.toReversed();
const kinds: string[] = [];
const known = new WeakSet<TraceSegment>();

/** `raft/append` for `raft/append-response`: an answer has the colour of what it answers. */
const questionOf = (kind: string): string => kind.replace(/-?response$/, '');

/** Before any of it is drawn, so that colours do not hang on where one looks first. */
export function learnKinds(segment: TraceSegment): void {
  if (known.has(segment)) return;
  known.add(segment);
  for (const { kind } of segment.flights) kindColour(kind);
}

export function kindColour(kind: string): string {
  const question = questionOf(kind);
  if (!kinds.includes(question)) kinds.push(question);
  return KIND_COLOURS[kinds.indexOf(question) % KIND_COLOURS.length];
}

export const forgetKinds = (): void => void kinds.splice(0);

export const isAnswer = (kind: string): boolean => kind.endsWith('response');

/** `append` for `raft/append`. */
export const shortKind = (kind: string): string => kind.slice(kind.indexOf('/') + 1);
