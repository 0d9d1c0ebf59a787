/**
 * How fast a protocol lives, read off its options: what the times of drawn faults are measured in, and what liveness is
 * owed by. By the names that protocols here share; one with other names is judged by the longest duration among them.
 */

import type { ParameterValue, ParameterValues, Range } from '../../core/parameters.ts';
import { MILLISECOND, type Micros, SECOND } from '../../core/time.ts';
import { leaseTerms } from '../elections/lease-terms.ts';
import { isElection } from '../hunted-algorithm.ts';
import type { Plan, PlannedAdminOperation } from '../plan.ts';

export interface ProtocolTiming {
  /** Silence of a leader after which others act. */
  readonly timeout: Range;
  /** Between two signs of life of a leader. */
  readonly heartbeat: Micros;
  /** Where patience is counted in ticks: so much later than its minimum it may run out at the earliest. */
  readonly tick: Micros;
  /** A message there, synced, and its answer back, at worst. */
  readonly roundTrip: Micros;
}

/** Eighty calls, each with a session. */
const COPY_BYTES = 8192;
const UNKNOWN: Range = { min: 300 * MILLISECOND, max: 600 * MILLISECOND };

/** `options`: defaults filled in. */
export function timingOf(
  options: ParameterValues,
  { latency, fsync, protocol }: Pick<Plan, 'latency' | 'fsync'> & Partial<Pick<Plan, 'protocol'>>,
): ProtocolTiming {
  const roundTrip = 2 * latency.max + fsync.max;
  if (protocol !== undefined && isElection(protocol)) {
    const { takeover, shortest } = leaseTerms({ protocol, options });
    // A leader is in doubt long before it has a successor.
    return {
      timeout: { min: takeover / 4, max: takeover },
      heartbeat: Math.min(shortest, takeover / 20),
      tick: 0,
      roundTrip,
    };
  }
  const timeout = timeoutOf(options);
  return {
    timeout,
    heartbeat: numberOf(options.heartbeatInterval) ?? Math.round(timeout.min / 5),
    tick: numberOf(options.electionTick) ?? 0,
    roundTrip,
  };
}

export function timeoutOf(options: ParameterValues): Range {
  const silence =
    numberOf(options.failureTimeout) ??
    shortest([options.replicaTimeout, options.requestTimeout]) ??
    detectionTimeout(options);
  const known = silence === undefined ? longest(options) : { min: silence, max: silence };
  const { min, max } = isRange(options.electionTimeout) ? options.electionTimeout : (known ?? UNKNOWN);
  const tick = numberOf(options.electionTick) ?? 0;
  return { min: Math.max(1, min - tick), max: max + tick };
}

/** Of failure detectors: the silence after which a member is held for failed, more or less. */
function detectionTimeout(options: ParameterValues): Micros | undefined {
  const [probe, heartbeat] = [numberOf(options.probeInterval), numberOf(options.heartbeatInterval)];
  if (probe !== undefined) return Math.round(probe * (1 + (numberOf(options.suspicionMultiplier) ?? 0)));
  const pause = numberOf(options.acceptablePause);
  return heartbeat !== undefined && pause !== undefined ? heartbeat + pause : numberOf(options.timeout);
}

/** Whether a leader that nothing disturbs stays one: signs of life arrive, and are answered, well within the patience. */
export const keepsItsLeader = ({ timeout, heartbeat, roundTrip }: ProtocolTiming): boolean =>
  heartbeat + roundTrip < 0.7 * timeout.min && 2 * roundTrip < 0.5 * timeout.min;

/** Whether followers of a leader that nothing disturbs never lose patience, where the options say what that is. */
export const requiresSteadyLeader = (options: ParameterValues, delays: Pick<Plan, 'latency' | 'fsync'>): boolean =>
  isRange(options.electionTimeout) &&
  numberOf(options.heartbeatInterval) !== undefined &&
  keepsItsLeader(timingOf(options, delays));

/**
 * Whether a machine that sends and does not hear can hold up nobody: a leader notices that it has no quorum, and
 * others ask before they raise the term.
 */
export const toleratesSendOnlyNodes = ({ checkQuorum, preVote }: ParameterValues): boolean =>
  checkQuorum === true && preVote === true;

/**
 * Whether a leader that is heard cannot be deposed by servers that have been removed and do not know it. In Raft that
 * takes the rule of §4.2.3 of the dissertation.
 */
export const ignoresRemovedServers = ({ checkQuorum }: ParameterValues): boolean => checkQuorum !== false;

/** Entries that have to be chosen before a change of membership has its effect: the window α of Paxos. */
export const slotsOfChange = ({ alpha }: ParameterValues): number => numberOf(alpha) ?? 0;

/** Messages, one after another, of a copy of all that the calls of a drawn run leave behind. */
export function messagesOfCopy({ snapshotChunk, copyChunk }: ParameterValues): number {
  const chunk = numberOf(snapshotChunk) ?? numberOf(copyChunk);
  return chunk === undefined ? 0 : Math.ceil(COPY_BYTES / chunk);
}

/** The others leave everybody the vote. */
export const changesVoters = ({ type }: Pick<PlannedAdminOperation, 'type'>): boolean =>
  type !== 'transfer-leadership' && type !== 'restart' && type !== 'finalize';

/** What a healed cluster is given to acknowledge a write: many elections, and streams that back off after long silence. */
export const livenessBound = ({ timeout, roundTrip }: ProtocolTiming): Micros =>
  25 * timeout.max + 60 * roundTrip + 6 * SECOND;

/** Bounds that people read. */
export const upToTenth = (time: Micros): Micros => Math.ceil(time / (100 * MILLISECOND)) * 100 * MILLISECOND;

const isRange = (value: ParameterValue | undefined): value is Range => typeof value === 'object' && !('kind' in value);

const numberOf = (value: ParameterValue | undefined): number | undefined =>
  typeof value === 'number' ? value : undefined;

function shortest(values: readonly (ParameterValue | undefined)[]): number | undefined {
  const known = values.flatMap((value) => numberOf(value) ?? []);
  return known.length === 0 ? undefined : Math.min(...known);
}

function longest(options: ParameterValues): Range | undefined {
  return Object.values(options)
    .filter(isRange)
    .sort((a, b) => b.max - a.max)[0];
}
