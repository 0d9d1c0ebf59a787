/** A plug-in that throws or never returns, as the user reads it. */

import { inspect } from 'node:util';
import { addedNames } from '../../core/add-to-registry.ts';
import { culpritOf } from '../../core/blame.ts';
import { replaceHidden } from '../../core/sanitize-text.ts';
import { OutOfMemory } from '../process/memory.ts';
import { type PluginFrame, pluginFrames } from './plugin-frames.ts';

const LINE_LENGTH_MAX = 1000;

function oneLine(text: string): string {
  const line = replaceHidden(text.slice(0, LINE_LENGTH_MAX).replace(/\s*\n\s*|\t/g, ' '));
  return text.length > LINE_LENGTH_MAX ? `${line}…` : line;
}

/** The user's code is at fault. The message is one line that names the place, and one for each of the user's own frames. It is safe to display. */
export class PluginFailure extends Error {
  override readonly name = 'PluginFailure';

  constructor(
    summary: string,
    { frames = [], ...options }: ErrorOptions & { readonly frames?: readonly string[] } = {},
  ) {
    super([summary, ...frames].map(oneLine).join('\n    at '), options);
  }
}

const FRAMES_MAX = 10;
/** The script of a one-function file evaluates it in the field of a class. */
const WRAPPER_FRAME = '<instance_members_initializer>';

/** What messages call the task in which an error was thrown. */
const tasks = new WeakMap<Error, string>();

/** `what`: a predicate, such as `threw TypeError: …`. `task`: such as `the run with seed 7`. */
export function pluginFailure(frames: readonly PluginFrame[], task: string | undefined, what: string): PluginFailure {
  const place = frames.length === 0 ? '' : `${frames[0].place}: `;
  const lines = [...new Set(frames.map(({ text }) => text))]
    .filter((text) => !text.startsWith(WRAPPER_FRAME))
    .slice(0, FRAMES_MAX);
  return new PluginFailure(`${place}${task === undefined ? '' : `in ${task}, `}a plug-in ${what}`, { frames: lines });
}

/** Returns `error`, and remembers its task for `failureOfPlugin`. */
export function thrownIn(task: string, error: unknown): unknown {
  if (error instanceof Error) tasks.set(error, task);
  return error;
}

/** Undefined unless one of `plugins` (absolute paths) is to blame for what was thrown. */
export function failureOfPlugin(plugins: readonly string[], thrown: unknown): PluginFailure | undefined {
  if (thrown instanceof PluginFailure) return thrown;
  if (plugins.length === 0) return undefined;
  // The simulator itself throws only errors.
  if (!(thrown instanceof Error))
    return pluginFailure([], undefined, `threw ${inspect(thrown)}: throw an Error instead, which says where`);
  const frames = pluginFrames(plugins, String(thrown.stack));
  if (frames.length > 0) return pluginFailure(frames, tasks.get(thrown), `threw ${thrown.name}: ${thrown.message}`);
  const culprit = culpritOf(thrown);
  if (culprit === undefined || !addedNames.has(culprit)) return undefined;
  return pluginFailure([], tasks.get(thrown), `broke its contract: ${thrown.message}`);
}

/** For a task whose every error is the fault of a plug-in. Its frames only add the place. */
export function blameOnPlugin(plugins: readonly string[], thrown: unknown): PluginFailure {
  if (thrown instanceof OutOfMemory) return pluginFailure([], undefined, 'ran out of memory');
  const known = failureOfPlugin(plugins, thrown);
  if (known !== undefined) return known;
  const { message } = thrown as Error;
  const task = tasks.get(thrown as Error);
  return new PluginFailure(task === undefined ? message : `${message} (in ${task})`);
}
