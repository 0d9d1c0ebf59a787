/**
 * A *one-function algorithm* is a balancer, an autoscaler or an eviction policy in a file that exports a single function: `pick`, `scale`
 * or `evict`. The file is evaluated anew for every instance of the algorithm, so its top-level variables are the state of that instance,
 * and no run sees the state of another.
 */
import type { AlgorithmEntry } from '../../core/parameters.ts';
import type { RandomStream } from '../../core/random/random-stream.ts';
import type { AlgorithmEnvironment } from '../algorithm-environment.ts';
import type { MeteredAlgorithm } from '../own-metrics.ts';

export type FunctionName = 'pick' | 'scale' | 'evict';

/** The second argument of every function. A call returns a number in [0, 1). */
export interface SeededRandom {
  (): number;
  /** One of the items, each with the same chance. */
  pick<Item>(items: readonly Item[]): Item;
}

export type UserFunction = (...given: readonly unknown[]) => unknown;

/** Evaluates the file, and returns its function. `random` also replaces `Math.random` there. */
export type Instantiate = (random: SeededRandom) => UserFunction;

export interface OneFunctionKind {
  readonly functionName: FunctionName;
  /** What messages call such an algorithm. */
  readonly noun: string;
  /** The key of a service that names it. */
  readonly key: string;
  isRegistered(name: string): boolean;
  register(entry: AlgorithmEntry & MeteredAlgorithm, instantiate: Instantiate): void;
}

export function seededRandom(stream: RandomStream): SeededRandom {
  const pick = <Item>(items: readonly Item[]): Item => {
    if (!(items?.length > 0)) throw new RangeError('random.pick needs a list with at least one item');
    return items[Math.floor(stream() * items.length)];
  };
  return Object.assign(() => stream(), { pick });
}

/** The last argument of every function. It has only the common members, so a function sees no more of the pool than its list shows. */
export const commonPart = (given: Partial<AlgorithmEnvironment> | undefined): AlgorithmEnvironment =>
  Object.freeze({
    now: () => given?.now?.() ?? 0,
    random: () => given?.random?.() ?? 0,
    record: (metric: string, value: number) => given?.record?.(metric, value),
  });

/** For a syntax error in the script after the end of the file, whose own message is about that script. */
export const ENDS_EARLY = 'SyntaxError: the file ends too early, or its brackets do not match';

/** A returned value, for a message. */
export function describeValue(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (typeof value === 'string') return JSON.stringify(value.slice(0, 40));
  if (value instanceof Promise) return 'a promise';
  if (Array.isArray(value)) return 'a list';
  if (typeof value === 'function') return 'a function';
  return typeof value === 'object' && value !== null ? 'another object' : String(value);
}
