/**
 * Keeps absolute paths out of pages, which users pass on: a path tells a user's name and folders, and is wrong on another machine.
 * A path reaches a page in commands, settings, warnings and stack traces, so it is replaced in the finished text.
 */
import { existsSync } from 'node:fs';
import { basename, dirname, isAbsolute, relative, resolve, sep } from 'node:path';
import { html } from '../../../report/html/html.ts';

/** The policy of a page knows its scripts by their hashes, so they must not change. Its data is in a script with attributes. */
const SCRIPTS = /(<script>.*?<\/script>)/s;

/** What can stand before a path. Other slashes belong to a closing tag, a longer path or packed data. */
const BEFORE_PATH = /^|[\s=,;>("'“`[{]|\\n|file:\/\//;

/** The absolute paths in arguments such as `PATH`, `--out=PATH`, `key=PATH,PATH` and `key={file: PATH}`. Messages resolve `../x`, so it counts too. */
export function pathsIn(words: readonly string[]): string[] {
  const parts = words.flatMap((word) => [word, word.replace(/^[^=]*=/, ''), ...word.split(/[=,{}[\]"']|: /)]);
  const paths = parts.map((part) => part.trim()).filter((part) => isAbsolute(part) || part.startsWith('..'));
  return paths.map((path) => resolve(path));
}

const isRoot = (path: string): boolean => dirname(path) === path;

/** The path from the working directory. Undefined if it lies outside. */
function pathBelow(path: string): string | undefined {
  const below = relative('', path);
  return below.split(sep)[0] === '..' || isAbsolute(below) ? undefined : below;
}

type Replacement = readonly [from: string, to: string];

/** For the files in a folder. A folder such as /tmp is left alone, because simulated programs have it too. */
function replacementsIn(folder: string): Replacement[] {
  const below = pathBelow(folder);
  return isRoot(dirname(folder)) ? [] : [[folder + sep, below ? below + sep : '']];
}

/** The files beside it count too, since a stack trace leads through the modules that a plug-in imports. */
const replacementsFor = (path: string): Replacement[] => [
  [path, (pathBelow(path) ?? basename(path)) || '.'],
  ...replacementsIn(dirname(path)),
];

const SPELLINGS = [
  (text: string): string => html`${text}`.html,
  (text: string): string => JSON.stringify(text).slice(1, -1),
  (text: string): string => text,
];

/**
 * Shortens the paths of the command line and `more`. One below the working directory becomes relative, and of any other only the name stays.
 */
export function hidePaths(page: string, more: readonly string[] = []): string {
  const given = pathsIn(process.argv.slice(2)).filter((path) => existsSync(path));
  const paths = [...given, ...more.map((path) => resolve(path))].filter((path) => !isRoot(path));
  const all = [...paths.flatMap(replacementsFor), ...replacementsIn(process.cwd())];
  const pairs = all.flatMap((pair) => SPELLINGS.map((spell) => pair.map(spell)));
  const replacements = new Map(pairs.flatMap(([from, to]) => (page.includes(from) ? [[from, to]] : [])));
  if (replacements.size === 0) return page;
  const longestFirst = [...replacements.keys()].sort((a, b) => b.length - a.length);
  const alternatives = longestFirst.map(
    (from) => RegExp.escape(from) + (from.endsWith(sep) ? '' : '(?![\\w-]|\\.\\w)'),
  );
  const pattern = new RegExp(`(?<=${BEFORE_PATH.source})(?:${alternatives.join('|')})`, 'g');
  const shorten = (text: string): string => text.replace(pattern, (from) => replacements.get(from) ?? from);
  return page
    .split(SCRIPTS)
    .map((part, i) => (i % 2 === 0 ? shorten(part) : part))
    .join('');
}
