/**
 * Adjusts a generated or mutated plan to the nearest plan that a correct protocol must survive, as far as the plan
 * alone can tell:
 * - every membership change leaves at least one voter;
 * - no disk loses data, except for one wipe in a scheme that promises to survive it;
 * - no node is downgraded below a finalized version;
 * - all faults are injected before the healing, or before the end of the run;
 * - operations on a slow disk complete soon after the fault ends;
 * - a failure detector's network is within the delay that it tolerates;
 * - clock drift stays within the protocol's bound, with one drift fault per clock at a time;
 * - liveness is required where a leader can be stable, within a bound derived from the timeouts, unless removed servers
 *   could depose every leader. The nodes that stay partitioned are a minority of every possible membership. They may
 *   keep sending to the others only if the leader checks its quorum and the voter set never changes;
 * - there are few enough operations for the history to be checked quickly.
 */

import { detectionAlgorithms } from '../algorithms/detection/registry.ts';
import { deepEqual } from '../core/deep-equal.ts';
import { defaultValues, type ParameterValues, type Range } from '../core/parameters.ts';
import { MILLISECOND, MINUTE } from '../core/time.ts';
import { faultKinds } from '../faults/registry.ts';
import { isCacheHunt } from '../kinds/cache/hunt/cache-protocol.ts';
import { isTolerated } from '../kinds/sharded-store/hunt/draw-range-plan.ts';
import { leaseTerms } from '../kinds/worker-group/hunt/lease-terms.ts';
import { driftBoundOf } from './draw/draw-configuration.ts';
import {
  abandonsRequestAfter,
  changesVoters,
  ignoresRemovedServers,
  keepsItsLeader,
  livenessBound,
  messagesOfCopy,
  slotsOfChange,
  suitsKeeper,
  timingOf,
  toleratesSendOnlyNodes,
  upToTenth,
} from './draw/protocol-timing.ts';
import type { HuntSpace } from './hunt-space.ts';
import { type HuntedAlgorithm, isDetector, isElection, takesMembershipOrders } from './hunted-algorithm.ts';
import { leavingSomebody, minorityOf } from './memberships.ts';
import { MEMBERS, type Plan, type PlannedFault, STORE } from './plan.ts';
import { hasTargets, mostCutOff, toleratedWipe } from './scheme-fault-model.ts';
import { machineNames } from './shrink/machine-names.ts';
import { withoutDowngrades } from './without-downgrades.ts';

const FAULTS_MAX = 40;
export const OPERATIONS_MAX = 80;
const ADMIN_OPERATIONS_MAX = 12;
/** An upgrade takes one for every machine. */
const UPGRADE_OPERATIONS_MAX = 24;
/** Entries that may wait for their turn one by one at the healing: calls, and what clients repeated of them. */
const BACKLOG = 300;
/** Room for the last fault to have an effect where there is no healing. */
const TAIL = 500 * MILLISECOND;

/** Whether `enforceFaultModel` would leave the plan as it is. The shrinker's candidates are checked against this. */
export function satisfiesFaultModel(plan: Plan, space: HuntSpace, protocol: HuntedAlgorithm): boolean {
  // A cache stays coherent under any faults, and liveness is not checked. An origin that takes no time would blur the trace.
  if (isCacheHunt(plan.protocol)) return plan.fsync.max >= MILLISECOND;
  if (plan.ranges !== undefined) return isTolerated(plan, space);
  const kept = enforceFaultModel(plan, endOfFaults(plan), space, protocol);
  const isLivenessRequired =
    plan.healing === undefined || (kept.healing !== undefined && plan.healing.within >= kept.healing.within);
  const delays = deepEqual([kept.latency, kept.fsync], [plan.latency, plan.fsync]);
  return (
    isLivenessRequired &&
    delays &&
    deepEqual(kept.faults.slice(0, plan.faults.length), plan.faults) &&
    deepEqual(kept.orders, plan.orders)
  );
}

/** The time at which the plan's faults were meant to end. */
export const endOfFaults = ({ healing, faults, duration }: Plan): number =>
  healing?.at ?? faults.find(({ kind }) => kind === 'heal')?.at ?? duration;

/** `end` is the time of the healing or, if liveness is not required, the time at which all faults end. */
export function enforceFaultModel(plan: Plan, end: number, space: HuntSpace, protocol: HuntedAlgorithm): Plan {
  if (isDetector(protocol.name)) return enforceForDetector(plan, end, space, protocol);
  if (isElection(protocol.name)) return enforceForElection(plan, end, protocol);
  const options = defaultValues(protocol.options, plan.options);
  const timing = timingOf(options, plan);
  const before = <T extends { readonly at: number }>(list: readonly T[], most: number): T[] =>
    list
      .filter(({ at }) => at < end)
      .sort((a, b) => a.at - b.at)
      .slice(0, most);
  const wipe = toleratedWipe(plan, options);
  const isInModel = (fault: PlannedFault): boolean => fault === wipe || !faultKinds.get(fault.kind)?.losesData;
  const tolerated = plan.faults.filter(
    (fault) => fault.kind !== 'heal' && hasTargets(fault, plan) && (space.beyond || isInModel(fault)),
  );
  const slowest = 4 * timing.timeout.max;
  const steady = limitClockDrift(tolerated, driftBoundOf(protocol, options, space));
  const limited = limitDiskSlowdown(steady, slowest / plan.fsync.max);
  const faults = before(limited, FAULTS_MAX);
  const ordered = takesMembershipOrders(protocol.name)
    ? plan.orders
    : plan.orders.filter((each) => !changesVoters(each));
  const most = space.upgrade === undefined ? ADMIN_OPERATIONS_MAX : UPGRADE_OPERATIONS_MAX;
  const orders = leavingSomebody(withoutDowngrades({ ...plan, orders: before(ordered, most) }), plan);
  const refused: readonly string[] = protocol.refuses?.(options) ?? [];
  const isTaken = (f: string | undefined): boolean => f === undefined || !refused.includes(f);
  const operations = before(
    plan.operations.filter(({ f }) => isTaken(f)),
    OPERATIONS_MAX,
  );
  const isLivenessRequired =
    keepsItsLeader(timing) &&
    faults.every(isInModel) &&
    (plan.keepers === undefined || suitsKeeper(timing)) &&
    (!orders.some(({ type }) => type === 'remove' || type === 'replace') || ignoresRemovedServers(options));
  const kept = { ...plan, faults, orders, operations };
  if (!isLivenessRequired) {
    const heal: PlannedFault = { kind: 'heal', groups: [], at: end, parameters: { fault: 'all' } };
    const healed = faults.length === 0 ? [] : [heal];
    const rest = Math.max(TAIL, 4 * timing.timeout.max);
    return { ...kept, faults: [...faults, ...healed], healing: undefined, duration: end + rest };
  }
  const rounds = BACKLOG + 2 * orders.length * slotsOfChange(options) + messagesOfCopy(options);
  const within = upToTenth(livenessBound(timing) + slowest + abandonsRequestAfter(options) + rounds * timing.roundTrip);
  const without = minorityOf(plan.healing?.without ?? [], kept, options).slice(0, mostCutOff(kept, options));
  const deaf =
    plan.healing?.deaf === true && !orders.some(changesVoters) && without.length > 0 && toleratesSendOnlyNodes(options)
      ? { deaf: true }
      : {};
  const called = plan.healing?.first;
  const first = called === undefined || !isTaken(called) ? {} : { first: called };
  return { ...kept, healing: { at: end, without, within, ...deaf, ...first }, duration: end + within };
}

/** A member that is looked for every half a minute, and was suspected for as long as may be, is known by all to be well again. */
const REDISCOVERY = 4 * MINUTE;

/** Members have no roles, and a scenario file may not name any. Since they are all alike, fixed ones take the roles' places. */
function withoutRoles(group: string, members: number): string {
  const all = Array.from({ length: members }, (_, machine) => machine);
  const majority = Math.floor(members / 2) + 1;
  const roles = {
    leader: [0],
    'a follower': all.slice(-1),
    followers: all.slice(members > 1 ? 1 : 0),
    'a majority': all.slice(0, majority),
    'a minority': all.slice(Math.min(majority, members - 1)),
  };
  return Object.entries(roles)
    .reduce((text, [role, machines]) => text.replaceAll(`${role} of ${STORE}`, machineNames(machines)), group)
    .replaceAll(`of ${STORE}`, `of ${MEMBERS}`);
}

/** The share of a detector's tolerated delay that a message may take. The rest allows for clock drift. */
const TOLERATED_SHARE = 0.9;

/** A detector cannot tell a late reply from a failure, so its verdicts settle only on a network within its tolerated delay. */
function limitDetectorLatency({ protocol, voters, latency }: Plan, options: ParameterValues): Range {
  const tolerated = detectionAlgorithms.get(protocol)?.guarantees?.(options, voters).toleratedDelay ?? 0;
  const max = Math.max(PROMPT, Math.floor(TOLERATED_SHARE * tolerated));
  return latency.max <= max ? latency : { min: Math.floor((latency.min * max) / latency.max), max };
}

/** A detector has no clients and no leader. */
function enforceForDetector(plan: Plan, end: number, space: HuntSpace, protocol: HuntedAlgorithm): Plan {
  const options = defaultValues(protocol.options, plan.options);
  const latency = limitDetectorLatency(plan, options);
  const timing = timingOf(options, { ...plan, latency });
  const faults = limitClockDrift(plan.faults, driftBoundOf(protocol, options, space))
    .filter(({ kind, at }) => kind !== 'heal' && at < end && !faultKinds.get(kind)?.losesData)
    .sort((a, b) => a.at - b.at)
    .slice(0, FAULTS_MAX)
    .map((fault) => ({ ...fault, groups: fault.groups.map((group) => withoutRoles(group, plan.voters)) }));
  const within = upToTenth(livenessBound(timing) + REDISCOVERY);
  const without = minorityOf(plan.healing?.without ?? [], { ...plan, orders: [] }, options);
  return {
    ...plan,
    ...{ latency, faults, orders: [], operations: [], healing: { at: end, without, within }, duration: end + within },
  };
}

/** The longest message and disk delay when an election is hunted. Any longer delay is a fault, and ends. */
const PROMPT = 5 * MILLISECOND;
/** Trips within which a store answers, also one who has to look for its leader. */
const TRIPS_TO_ANSWER = 10;
/** Streams that have backed off for as long as may be are heard again. */
const RECONNECTED = 2 * MINUTE;

/** Only workers call, the store keeps what it has, and one worker that reaches it is enough. */
function enforceForElection(plan: Plan, end: number, protocol: HuntedAlgorithm): Plan {
  const prompt = (delay: Range): Range => (delay.max <= PROMPT ? delay : { min: PROMPT, max: PROMPT });
  const timely: Plan = { ...plan, latency: prompt(plan.latency), fsync: prompt(plan.fsync), transport: 'stream' };
  const timing = timingOf(defaultValues(protocol.options, plan.options), timely);
  const tolerated = plan.faults.filter(({ kind, at }) => {
    const { losesData, mayHalt } = faultKinds.get(kind) ?? {};
    return kind !== 'heal' && at < end && !losesData && !mayHalt;
  });
  const first = tolerated.sort((a, b) => a.at - b.at).slice(0, FAULTS_MAX);
  const kept = { ...timely, faults: limitDiskSlowdown(first, timing.timeout.max / PROMPT), orders: [], operations: [] };
  if (leaseTerms(plan).answersWithin < TRIPS_TO_ANSWER * timing.roundTrip)
    return { ...kept, healing: undefined, duration: end };
  const within = upToTenth(livenessBound(timing) + RECONNECTED);
  const without = [...new Set(plan.healing?.without)].slice(0, plan.voters - 1);
  return { ...kept, healing: { at: end, without, within }, duration: end + within };
}

function limitClockDrift(faults: readonly PlannedFault[], bound: number): PlannedFault[] {
  const drifted = new Set<string>();
  return faults.flatMap((fault) => {
    const { kind, groups, parameters } = fault;
    const strains = faultKinds.get(kind)?.strains;
    if (strains?.what !== 'clock') return [fault];
    const given = parameters[strains.parameter];
    const rate = typeof given === 'number' ? given : 0;
    const [machine] = groups;
    if (bound === 0 || drifted.has(machine) || !/^n\d+$/.test(machine)) return [];
    drifted.add(machine);
    return [{ ...fault, parameters: { ...parameters, [strains.parameter]: Math.max(-bound, Math.min(bound, rate)) } }];
  });
}

/** Factors of all slow disks together, since they may overlap, up to `most`. */
function limitDiskSlowdown(faults: readonly PlannedFault[], most: number): PlannedFault[] {
  let left = most;
  return faults.map((fault) => {
    const { kind, parameters } = fault;
    const strains = faultKinds.get(kind)?.strains;
    const given = strains?.what === 'disk' ? parameters[strains.parameter] : undefined;
    if (strains === undefined || typeof given !== 'number') return fault;
    const factor = Math.max(1, Math.min(given, Math.floor(left)));
    left /= factor;
    return { ...fault, parameters: { ...parameters, [strains.parameter]: factor } };
  });
}
