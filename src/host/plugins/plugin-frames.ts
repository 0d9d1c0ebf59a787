/** Finds the user's own frames in a stack trace. */
import { realpathSync, statSync } from 'node:fs';
import { relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { getOrCreate } from '../../core/get-or-create.ts';
import { replaceHidden } from '../../core/sanitize-text.ts';
import { moduleFiles } from './plugin-files.ts';

export interface PluginFrame {
  /** Such as `mine.js:12:5`. */
  readonly place: string;
  /** Such as `Object.pick (mine.js:12:5)`. */
  readonly text: string;
}

const FRAME_START = /\n\s+at /;
const POSITION = /:\d+:\d+(?=\)?$)/m;

/** By plug-in: its files, by their URLs and by their paths. */
const filesOfPlugins = new Map<string, Map<string, string>>();

/** A path for messages: relative, if it lies below the working directory. */
export function shortPath(file: string): string {
  const path = relative('', file);
  return replaceHidden(path.startsWith('..') ? file : path);
}

function filesOf(plugin: string): Map<string, string> {
  // A plug-in that does not exist is reported when it is loaded.
  const files = statSync(plugin, { throwIfNoEntry: false })?.isFile() ? [...moduleFiles(plugin).keys()] : [];
  // Node names a module by its real path.
  const namesOf = (file: string): string[] =>
    [file, realpathSync(file)].flatMap((path) => [path, pathToFileURL(path).href]);
  return new Map(files.flatMap((file) => namesOf(file).map((name) => [name, file])));
}

/** The innermost comes first. `plugins`: absolute paths. */
export function pluginFrames(plugins: readonly string[], stack: string): PluginFrame[] {
  const known = plugins.flatMap((plugin) => [...getOrCreate(filesOfPlugins, plugin, () => filesOf(plugin))]);
  const [, ...frames] = `\n${stack}`.split(FRAME_START);
  return frames.flatMap((frame) => {
    const position = POSITION.exec(frame);
    if (position === null) return [];
    // The name of a file may have brackets and line breaks, so the frame is matched against the known names.
    const before = frame.slice(0, position.index);
    const [source, file] = known.find(([source]) => before === source || before.endsWith(` (${source}`)) ?? [];
    if (source === undefined || file === undefined) return [];
    const place = shortPath(file) + position[0];
    return { place, text: before === source ? place : `${before.slice(0, -source.length)}${place})` };
  });
}

/** The caller's stack, deep enough to lead through a library that a plug-in has called. */
export function currentStack(): string {
  const { stackTraceLimit } = Error;
  // It cannot be set after `freezeBuiltIns`, which has raised it.
  Reflect.set(Error, 'stackTraceLimit', 50);
  const { stack = '' } = new Error();
  Reflect.set(Error, 'stackTraceLimit', stackTraceLimit);
  return stack;
}
