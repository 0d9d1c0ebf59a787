/**
 * Derives a protocol's time scales from its options. They scale the times of generated faults and the liveness bound.
 * Options are recognised by the names that the built-in protocols share; a protocol with other names is scaled by its
 * longest duration range.
 */

import { readOptions } from '../../../algorithms/consensus/multi-paxos/options.ts';
import { replicationSchemes } from '../../../algorithms/replication/registry.ts';
import type { ParameterValue, ParameterValues, Range } from '../../../core/parameters.ts';
import { MILLISECOND, type Micros, SECOND } from '../../../core/time.ts';
import type { Plan, PlannedAdminOperation } from '../plan.ts';
import { kindSpaceOf } from '../search-space.ts';

export interface ProtocolTiming {
  /** How long a leader may be silent before other nodes act. */
  readonly timeout: Range;
  /** The interval between a leader's heartbeats. */
  readonly heartbeat: Micros;
  /** Where the timeout is counted in ticks: how much later than its minimum it may first expire. */
  readonly tick: Micros;
  /** Worst-case time for a request, an fsync and the reply. */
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
  const own = protocol === undefined ? undefined : kindSpaceOf({ protocol })?.timing?.(protocol, options);
  if (own !== undefined) return { ...own, roundTrip };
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

/** For failure detectors: the approximate silence after which a member is marked failed. */
function detectionTimeout(options: ParameterValues): Micros | undefined {
  const probe = numberOf(options.probeInterval);
  const heartbeat = numberOf(options.heartbeatInterval);
  if (probe !== undefined) return Math.round(probe * (1 + (numberOf(options.suspicionMultiplier) ?? 0)));
  const pause = numberOf(options.acceptablePause);
  return heartbeat !== undefined && pause !== undefined ? heartbeat + pause : numberOf(options.timeout);
}

/** Whether an undisturbed leader stays in office: heartbeats arrive and are acknowledged well within the timeout. */
export const keepsItsLeader = ({ timeout, heartbeat, roundTrip }: ProtocolTiming): boolean =>
  heartbeat + roundTrip < 0.7 * timeout.min && 2 * roundTrip < 0.5 * timeout.min;

/** Whether a member can renew its lease in time through another store, which takes several calls to that store. */
export const suitsKeeper = ({ timeout, heartbeat, roundTrip }: ProtocolTiming): boolean =>
  heartbeat + 16 * roundTrip < 0.4 * timeout.min;

/** Whether the followers of an undisturbed leader never time out. False if the options do not state the timeout. */
export const requiresSteadyLeader = (options: ParameterValues, delays: Pick<Plan, 'latency' | 'fsync'>): boolean =>
  isRange(options.electionTimeout) &&
  numberOf(options.heartbeatInterval) !== undefined &&
  keepsItsLeader(timingOf(options, delays));

/** Whether the members of a scheme respond well before they would be evicted. False if another store keeps the configuration. */
export function requiresSteadyMembers(
  options: ParameterValues,
  plan: Pick<Plan, 'protocol' | 'keepers' | 'latency' | 'fsync'>,
): boolean {
  const evictsAfter = replicationSchemes.get(plan.protocol)?.guarantees(options).evictsAfter;
  if (evictsAfter === undefined || plan.keepers !== undefined) return false;
  const { heartbeat, roundTrip } = timingOf(options, plan);
  return heartbeat + roundTrip < 0.7 * evictsAfter;
}

/**
 * Whether a node that can send but not receive is unable to block progress: a leader notices that it has lost its
 * quorum, and candidates pre-vote before they raise the term.
 */
export const toleratesSendOnlyNodes = ({ checkQuorum, preVote }: ParameterValues): boolean =>
  checkQuorum === true && preVote === true;

/**
 * Whether a leader that is heard cannot be deposed by servers that have been removed and do not know it. In Raft that
 * takes the rule of §4.2.3 of the dissertation.
 */
export const ignoresRemovedServers = ({ checkQuorum }: ParameterValues): boolean => checkQuorum !== false;

/** Entries that have to be chosen before a change of membership has its effect: the window α of Paxos. */
export const slotsOfChange = (options: ParameterValues): number =>
  options.alpha === 0 ? readOptions(options).alpha : (numberOf(options.alpha) ?? 0);

/** Messages, one after another, of a copy of all that the calls of a drawn run leave behind. */
export function messagesOfCopy({ snapshotChunk, copyChunk }: ParameterValues): number {
  const chunk = numberOf(snapshotChunk) ?? numberOf(copyChunk);
  return chunk === undefined ? 0 : Math.ceil(COPY_BYTES / chunk);
}

/** Whether an operation may remove a voter. The other operations keep all voters. */
export const changesVoters = ({ type }: Pick<PlannedAdminOperation, 'type'>): boolean =>
  type !== 'transfer-leadership' && type !== 'restart' && type !== 'finalize';

/**
 * The time within which a healed cluster must acknowledge a write. It allows for many elections and for streams that
 * have backed off.
 */
export const livenessBound = ({ timeout, roundTrip }: ProtocolTiming): Micros =>
  25 * timeout.max + 60 * roundTrip + 6 * SECOND;

/** How long a coordinator may keep a request whose messages were lost. This is independent of how soon it suspects a replica. */
export const abandonsRequestAfter = ({ requestTimeout }: ParameterValues): Micros => numberOf(requestTimeout) ?? 0;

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
