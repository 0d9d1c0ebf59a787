/**
 * The versions of a key, and their reconciliation. Dynamo §4.4.
 *
 * A version is named by its writer and the time on the writer's wall clock. Where the last write wins, the later time does,
 * however wrong the clock. Siblings carry a *version vector*: a version replaces those that its writer knew, and no others.
 */
import type { Micros } from '../../../core/time.ts';
import type { KeyValueCommand, Scalar, Value } from '../../state-machine/key-value-command.ts';

export interface Version {
  readonly writer: number;
  /** A writer never has the same twice. */
  readonly time: Micros;
  /** null in a *tombstone*: the key was deleted. */
  readonly value: Value;
  readonly deleted: boolean;
  readonly bytes: number;
  /** For siblings: the latest time of each writer that this version includes or replaces, including its own. */
  readonly vector?: ReadonlyMap<number, Micros>;
}

/** None replaces another. Ascending by time. Empty for a key that was never written. */
export type Versions = readonly Version[];

const same = (a: Version, b: Version): boolean => a.time === b.time && a.writer === b.writer;

const isLater = (a: Version, b: Version): boolean => (a.time === b.time ? a.writer > b.writer : a.time > b.time);

function replaces(a: Version, b: Version): boolean {
  if (same(a, b)) return false;
  return a.vector === undefined ? isLater(a, b) : (a.vector.get(b.writer) ?? Number.NEGATIVE_INFINITY) >= b.time;
}

/** The surviving versions of both. Returns `held` itself if `others` add nothing. */
export function reconcile(held: Versions, others: Versions): Versions {
  // The usual case, which needs no new array.
  const isSingle = held.length === 1 && others.length === 1 && others[0].vector === undefined;
  if (isSingle && replaces(others[0], held[0])) return others;
  const news = others.filter((other) => !held.some((version) => same(version, other) || replaces(version, other)));
  if (news.length === 0) return held;
  const staying = held.filter((version) => !news.some((other) => replaces(other, version)));
  return [...staying, ...news].sort((a, b) => (isLater(a, b) ? 1 : -1));
}

/** Whether readers see the same value in both. Replicas collect tombstones at different times. */
export function standTheSame(a: Versions = [], b: Versions = []): boolean {
  const [ours, theirs] = [a, b].map((versions) => versions.filter(({ deleted }) => !deleted));
  return ours.length === theirs.length && ours.every((version) => theirs.some((other) => same(version, other)));
}

/** What a client reads: the value, or, of siblings, a list of all that their values hold. */
export function contentOf(versions: Versions): Value {
  const living = versions.filter(({ deleted }) => !deleted);
  if (living.length < 2) return living[0]?.value ?? null;
  return [...new Set(living.flatMap(({ value }): readonly Scalar[] => elementsOf(value)))];
}

/** What `command` makes of a key of which the writer holds `held`. Appending adds an element once, however often it is repeated. */
export function nextVersion(
  { op, value = null, valueBytes = 0 }: KeyValueCommand,
  held: Versions,
  writer: number,
  time: Micros,
  siblings: boolean,
): Version {
  const version = { writer, time, value, deleted: op === 'delete', bytes: valueBytes };
  if (!siblings) return version;
  const vector = new Map<number, Micros>();
  for (const before of held) {
    for (const [known, last] of before.vector ?? []) vector.set(known, Math.max(last, vector.get(known) ?? last));
  }
  vector.set(writer, time);
  if (op !== 'append') return { vector, ...version };
  const elements = elementsOf(contentOf(held));
  if (elements.includes(value)) return { vector, ...version, value: elements, bytes: bytesOf(held) };
  return { vector, ...version, value: [...elements, value], bytes: bytesOf(held) + valueBytes };
}

function elementsOf(value: Value): readonly Scalar[] {
  if (value === null) return [];
  return typeof value === 'object' ? value : [value];
}

/** The total size of the values. */
export function bytesOf(versions: Versions): number {
  let sum = 0;
  for (const { bytes } of versions) sum += bytes;
  return sum;
}
