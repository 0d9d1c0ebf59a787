/**
 * The contract of a failure detector: how members of a group find out which of them have failed. Each member hosts one, a
 * deterministic state machine that touches nothing but its environment. Detectors of one group talk to each other in
 * messages of their own.
 *
 * No detector can be both complete and accurate where messages may take any time (T. D. Chandra and S. Toueg, "Unreliable
 * failure detectors for reliable distributed systems", JACM 1996): who is quick to suspect is often wrong. What differs is
 * the price.
 */
import type { OptionConflict, Parameters, ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { Environment, Message, ProcessId, TimerId } from '../environment.ts';

/**
 * `suspected`: it may have failed, and can still refute that; `failed`: it is treated as gone; `cleared`: it is taken to be
 * well again.
 */
export type Standing = 'suspected' | 'failed' | 'cleared';

export interface DetectorEnvironment
  extends Pick<Environment, 'self' | 'incarnation' | 'now' | 'random' | 'setTimer' | 'cancelTimer' | 'send'> {
  /** The other members, always in the same order. At the start of each life all are taken to be well. */
  readonly peers: readonly ProcessId[];
  /** The peers know only this member and not each other, as the machines of a control plane with a `pairwise` detector do. */
  readonly hub?: boolean;
  /** From now on this member takes that peer for … Called when it changes its mind, and only then. */
  judge(peer: ProcessId, standing: Standing): void;
}

/** What a detector waits for while it is at rest. */
export interface Watchfulness {
  /** Signs of life of others, per second. */
  readonly signsPerSecond: number;
  /** Between two signs of the same peer; 0 where each is an answer. */
  readonly interval: Micros;
  /** Silence up to this long makes nobody act, since the last sign, or since it was asked for. */
  readonly toleratedSilence: Micros;
}

export interface Detector {
  /** Called once, before anything else. */
  start(): void;
  receive(from: ProcessId, message: Message): void;
  timeout(timer: TimerId): void;
  /**
   * For worlds that skip time in which nothing happens. undefined while something is under way: it takes somebody for other than
   * he is, suspects him, or has news to spread. Absent: it never rests.
   */
  quiescence?(alive: (peer: ProcessId) => boolean): Watchfulness | undefined;
}

export interface DetectionAlgorithm {
  /** Kebab-case, as scenarios write it. */
  readonly name: string;
  /** One line for `fivenines list`. */
  readonly summary: string;
  readonly source: string;
  readonly options: Parameters;
  /** It can judge each peer by the messages between the two alone, and so monitor peers that do not know each other. */
  readonly pairwise?: true;
  /** A member that is not cut off hears somebody at least this often. Absent: every second. */
  rhythm?(options: ParameterValues): Micros;
  /** What is wrong with options that are each well by themselves. */
  check?(options: ParameterValues): OptionConflict | undefined;
  /** `options`: validated, defaults filled in. */
  create(environment: DetectorEnvironment, options: ParameterValues): Detector;
}
