/**
 * The address of a moment, after the `#`, which a browser sends nowhere:
 *
 *     #scene=2&of=1x9k3f&seed=1&event=1234&branches=…&branch=3&lesson=4
 *
 * `of` is a hash of the scene's text. `branches` is a zlib stream, whose checksum reveals damage, of JSON: the format number and each
 * branch as a change of its parent's text. A link is untrusted data: every part is checked and limited before it is used.
 */
import type { Micros } from '../../core/time.ts';
import { applyChange, changeBetween, type TextChange } from '../text-change.ts';
import { hashOf } from '../text-hash.ts';

const FORMAT = 1;
export const BRANCHES_MAX = 200;
/** The size limit of the unpacked `branches`. */
const BYTES_MAX = 1_000_000;
/** A later event would take minutes to reach. */
const EVENT_MAX = 100_000_000;
/** The most that the texts of all branches together may add to the scene's. Each of them is parsed. */
const GROWTH_MAX = 10 * BYTES_MAX;
const TITLE_MAX = 300;

export interface SavedBranch {
  /** The index of an earlier branch. Absent for the first. */
  readonly parent?: number;
  /** Absent: the scenario's own. */
  readonly seed?: number;
  readonly text: string;
  /** The action that started it, and its line in the scenario. */
  readonly words?: string;
  readonly line?: string;
}

/** A step of a lesson, from 0. `isGuided`: the page shows it; otherwise the reader explores, and may return to it. */
export interface LessonPosition {
  readonly step: number;
  readonly isGuided: boolean;
}

export interface Address {
  readonly scene: number;
  /** At least one. */
  readonly branches: readonly SavedBranch[];
  /** The index of the branch that is shown. */
  readonly branch: number;
  readonly event?: number;
  readonly time?: Micros;
  readonly lesson?: LessonPosition;
}

/** Neither part: the page has no address. Both: the address is usable, with a caveat. */
export interface ReadAddress {
  readonly address?: Address;
  readonly problem?: string;
}

type SceneTexts = readonly { readonly text: string }[];

const messages = {
  damaged: (reason: string) =>
    `This link is damaged: ${reason}. It may have been cut off when it was copied; ask for the whole link.`,
  foreign:
    'This link was made for another scenario, or for an earlier version of this one. Open it with the page that made it.',
  newer: 'This link was made by a newer version of fivenines. Open it with the page that made it.',
  unreadable: 'its branches cannot be read',
  tooLarge: 'its branches are too large',
};

class LinkError extends Error {}

const damaged = (reason: string): LinkError => new LinkError(messages.damaged(reason));

async function pack(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate'));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Stops at `BYTES_MAX`, because a short link can unpack to gigabytes. */
async function unpack(packed: string, format: 'deflate' | 'deflate-raw'): Promise<string> {
  const binary = atob(packed.replaceAll('-', '+').replaceAll('_', '/'));
  const bytes = Uint8Array.from(binary, (character) => character.charCodeAt(0));
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream(format)).getReader();
  const decoder = new TextDecoder();
  let text = '';
  for (let read = await reader.read(); !read.done; read = await reader.read()) {
    text += decoder.decode(read.value, { stream: true });
    if (text.length <= BYTES_MAX) continue;
    await reader.cancel();
    throw damaged(messages.tooLarge);
  }
  return text;
}

export async function writeAddress(
  { scene, branches, branch, event, lesson }: Address,
  scenes: SceneTexts,
): Promise<string> {
  const { text } = scenes[scene];
  const parts = new URLSearchParams({ scene: String(scene), of: hashOf(text) });
  const put = (name: string, value: number | undefined): void => {
    if (value !== undefined) parts.set(name, String(value));
  };
  put('seed', branches[branch].seed);
  put('event', event);
  if (lesson !== undefined) put(lesson.isGuided ? 'lesson' : 'resume', lesson.step + 1);
  if (branches.length > 1 || branches[0].text !== text) {
    const saved = branches.map(({ text: own, ...rest }) => ({
      ...rest,
      change: changeBetween(rest.parent === undefined ? text : branches[rest.parent].text, own),
    }));
    // `branch` stands first, so that a link that is cut off before `branches` is still known to have had some.
    put('branch', branch);
    parts.set('branches', await pack(JSON.stringify({ format: FORMAT, branches: saved })));
  }
  return `#${parts}`;
}

/** Never rejects. */
export async function readAddress(hash: string, scenes: SceneTexts): Promise<ReadAddress> {
  if (hash.length <= 1) return {};
  try {
    return await readParts(new URLSearchParams(hash.slice(1)), scenes);
  } catch (error) {
    return { problem: error instanceof LinkError ? error.message : messages.damaged(messages.unreadable) };
  }
}

async function readParts(parts: URLSearchParams, scenes: SceneTexts): Promise<ReadAddress> {
  const number = (name: string, isValid: (value: number) => boolean): number | undefined => {
    const written = parts.get(name);
    if (written === null) return undefined;
    if (written.trim() === '' || !isValid(Number(written))) throw damaged(`its "${name}" is not a valid number`);
    return Number(written);
  };
  const whole = (name: string, max = Number.MAX_SAFE_INTEGER) => number(name, (value) => isWhole(value, max));
  const of = parts.get('of');
  const written = whole('scene') ?? (scenes.length === 1 ? 0 : undefined);
  if (written === undefined) throw damaged('it names no scene');
  // The hash also finds a scene that has another number in this page.
  const found = [written, ...scenes.keys()].find((i) => i < scenes.length && hashOf(scenes[i].text) === of);
  const isForeign = of !== null && found === undefined;
  const scene = found ?? written;
  if (scene >= scenes.length || (isForeign && (scenes.length > 1 || parts.has('branch'))))
    throw new LinkError(messages.foreign);

  const packed = parts.get('branches');
  const old = parts.get('text');
  if (packed === null && parts.has('branch')) throw damaged('its branches are missing');
  // Older links have the whole text of one branch.
  const text = old === null ? scenes[scene].text : await unpack(old, 'deflate-raw');
  const branches =
    packed === null ? [{ seed: whole('seed'), text }] : readBranches(await unpack(packed, 'deflate'), text);
  const seconds = number('time', Number.isFinite);
  const step = whole('lesson') ?? whole('resume');
  const address: Address = {
    scene,
    branches,
    branch: whole('branch', branches.length - 1) ?? 0,
    event: whole('event', EVENT_MAX),
    time: seconds === undefined ? undefined : seconds * 1e6,
    lesson: step === undefined ? undefined : { step: Math.max(step - 1, 0), isGuided: parts.has('lesson') },
  };
  // A reload after the author has edited the file keeps its position.
  return isForeign ? { address, problem: messages.foreign } : { address };
}

const isWhole = (value: unknown, max: number): value is number =>
  Number.isInteger(value) && (value as number) >= 0 && (value as number) <= max;

const isChangeOf = (text: string, change: unknown): change is TextChange =>
  Array.isArray(change) &&
  isWhole(change[1], text.length) &&
  isWhole(change[0], change[1]) &&
  typeof change[2] === 'string';

const titleIn = (value: unknown): string | undefined =>
  typeof value === 'string' ? value.slice(0, TITLE_MAX) : undefined;

function readBranches(json: string, sceneText: string): SavedBranch[] {
  const { format, branches: saved } = JSON.parse(json) as { readonly format?: unknown; readonly branches?: unknown };
  if (typeof format === 'number' && format > FORMAT) throw new LinkError(messages.newer);
  if (format !== FORMAT || !Array.isArray(saved) || saved.length === 0) throw damaged(messages.unreadable);
  if (saved.length > BRANCHES_MAX) throw damaged(messages.tooLarge);
  const branches: SavedBranch[] = [];
  for (const [i, { parent, seed, words, line, change }] of (saved as Record<string, unknown>[]).entries()) {
    const from = isWhole(parent, i - 1) ? parent : undefined;
    const before = from === undefined ? sceneText : branches[from].text;
    const isValid =
      (from === undefined) === (i === 0) && (seed === undefined || isWhole(seed, Number.MAX_SAFE_INTEGER));
    if (!isValid || !isChangeOf(before, change)) throw damaged(messages.unreadable);
    branches.push({
      parent: from,
      seed,
      text: applyChange(before, change),
      words: titleIn(words),
      line: titleIn(line),
    });
  }
  const growth = branches.reduce((sum, { text }) => sum + text.length - sceneText.length, 0);
  if (growth > GROWTH_MAX) throw damaged(messages.tooLarge);
  return branches;
}
