/**
 * The contract of a failure detector: how members of a group find out which of them have failed. Each member hosts one,
 * a deterministic state machine that touches nothing but its environment. Detectors of one group exchange their own
 * messages.
 *
 * No detector can be both complete and accurate where messages may take any time (T. D. Chandra and S. Toueg,
 * "Unreliable failure detectors for reliable distributed systems", JACM 1996). A detector that suspects quickly is
 * often wrong, and detectors differ in the cost of this trade-off.
 */
import type { CheckedAlgorithmEntry, ParameterValues, Range } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { Environment, Message, ProcessId, TimerId } from '../environment.ts';
import type { MeteredAlgorithm } from '../own-metrics.ts';

/**
 * `suspected`: the peer may have failed, and can still refute the suspicion. `failed`: it is treated as gone.
 * `cleared`: it is considered healthy again.
 */
export type Standing = 'suspected' | 'failed' | 'cleared';

export interface DetectorEnvironment
  extends Pick<
    Environment,
    'self' | 'incarnation' | 'now' | 'random' | 'record' | 'setTimer' | 'cancelTimer' | 'send'
  > {
  /** The other members, always in the same order. Each incarnation starts with all of them considered healthy. */
  readonly peers: readonly ProcessId[];
  /** The peers know only this member and not each other, as the machines of a control plane with a `pairwise` detector do. */
  readonly hub?: boolean;
  /** Salts the hashes of members. It depends on the seed, and is the same for all members. Absent: 0. */
  readonly hashSalt?: number;
  /** Reports this member's new verdict on a peer. The detector calls it if and only if the verdict changes. */
  judge(peer: ProcessId, standing: Standing): void;
}

/** The heartbeats that a quiescent detector expects. */
export interface Watchfulness {
  /** The number of heartbeats or acknowledgements per second that it expects from its peers. */
  readonly signsPerSecond: number;
  /** The time between two heartbeats of the same peer; 0 if each is a reply to a probe. */
  readonly interval: Micros;
  /** The longest silence, since the last heartbeat or since the probe, to which the detector does not react. */
  readonly toleratedSilence: Micros;
}

export interface Detector {
  /** Called once, before anything else. */
  start(): void;
  receive(from: ProcessId, message: Message): void;
  timeout(timer: TimerId): void;
  /**
   * For hosts that skip idle time. Returns undefined while the detector is active: it has a wrong verdict on a peer,
   * suspects one, or has updates to disseminate. Absent: it is never quiescent.
   */
  quiescence?(alive: (peer: ProcessId) => boolean): Watchfulness | undefined;
}

/** What a detector guarantees besides correct verdicts in the end. Runs with `verify.liveness` are checked against it. */
export interface DetectorGuarantees {
  /** No member is suspected that has never been down, as long as every message arrives within this time. */
  readonly toleratedDelay: Micros;
  /** For verdicts by heartbeats alone: a peer is marked failed after a silence within this range, and cleared when it is heard. */
  readonly silence?: Range;
  /** With `silence`: a peer is marked failed when its φ reaches the threshold, as `phi-accrual` defines φ for these options. */
  readonly phi?: ParameterValues;
  /** The detector sends the messages of `swim/messages.ts`, and follows the rules of SWIM with these options. */
  readonly swim?: ParameterValues;
}

export interface DetectionAlgorithm extends CheckedAlgorithmEntry, MeteredAlgorithm {
  /** It can judge each peer by the messages between the two alone, and so monitor peers that do not know each other. */
  readonly pairwise?: true;
  /** A member that is not partitioned hears from some peer at least this often. Default: every second. */
  rhythm?(options: ParameterValues): Micros;
  /** For a group of this many members. A detector that has guarantees must also become quiescent after the faults. */
  guarantees?(options: ParameterValues, members: number): DetectorGuarantees;
  /** `options`: validated, defaults filled in. */
  create(environment: DetectorEnvironment, options: ParameterValues): Detector;
}
