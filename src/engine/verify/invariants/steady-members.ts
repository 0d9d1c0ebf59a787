/**
 * The counterpart of `steady-leader.ts` for replication schemes. An evicted replica rejoins and calls succeed meanwhile, so
 * liveness does not show that a healthy member was evicted.
 *
 * - No configuration removes a member before the first fault, except a leader in a forced switchover. Later, a stream that backs off may
 *   silence a healthy member.
 * - Under any faults, a leader gives a new member `evictsAfter` to respond, unless the member may have asked to leave.
 * - Under any faults, a running leader sends its beacons in time, for as long as it gets replies to them. Members that it does not ask look silent.
 */
import type { ProcessId } from '../../../algorithms/environment.ts';
import { type Micros, toSeconds } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { Invariant, InvariantContext } from '../invariant.ts';
import { watchCalm } from '../watch-calm.ts';
import { type TimerBounds, watchTimers } from '../watch-timers.ts';

/** The configuration that a replica has reported last. */
interface View {
  readonly epoch: number;
  readonly leader: ProcessId;
  /** When each member entered the replica's configurations. */
  readonly joinedAt: ReadonlyMap<ProcessId, Micros>;
}

export const steadyMembers: Invariant = {
  name: 'steady-leader',
  statement:
    'A leader sends its beacons in time. No member is evicted before the first fault, or before it has had time to respond.',
  source: 'Lin et al., PacificA, Microsoft Research 2008, §2.4',
  cost: 'always',
  appliesTo: ({ services }) => services.some(({ evictsAfter }) => evictsAfter !== undefined),
  watch(trace, context) {
    const timers = watchTimers(trace, Math.max(...context.system.services.map(({ drift = 0 }) => drift)));
    watchEvictions(trace, timers, context);
    // Observing every message slows a run down.
    if (context.system.verify.logs === true) watchBeacons(trace, timers, context);
  },
};

function watchEvictions(trace: Pick<Trace, 'subscribe'>, timers: TimerBounds, context: InvariantContext): void {
  const isCalm = watchCalm(trace);
  const views = new Map<ProcessId, View>();
  const leaders = new Set<ProcessId>();
  /** A member asks to leave when an operator drains it, or when it has lost its disk. */
  let mayLeave = false;
  const allowLeaving = (): void => {
    mayLeave = true;
  };
  trace.subscribe('maintenance', allowLeaving);
  trace.subscribe('reconfiguration', allowLeaving);
  trace.subscribe('fault', ({ losesData }) => losesData && allowLeaving());
  /** A member may also ask when it is stopped, and that message can arrive after its restart. */
  const stopped = new Set<NodeId>();
  trace.subscribe('node', ({ node, change }) => {
    if (change === 'wipe') allowLeaving();
    else if (change === 'stop') stopped.add(node);
  });

  trace.subscribe('protocol', ({ time, service, process, event }) => {
    if (event.type !== 'membership' || mayLeave) return;
    const { evictsAfter, transferEvictsLeader, nodeOfReplica } = context.service(service) ?? {};
    if (evictsAfter === undefined) return;
    const { voters } = event.membership;
    const before = views.get(process);
    const joinedAt = new Map(voters.map((member) => [member, before?.joinedAt.get(member) ?? time]));
    views.set(process, { epoch: event.index, leader: voters[0], joinedAt });
    leaders.add(voters[0]);
    const isOwnDecision = before?.epoch === event.index - 1 && before.leader === process && voters[0] === process;
    for (const [member, since] of before?.joinedAt ?? []) {
      const node = joinedAt.has(member) ? undefined : nodeOfReplica?.(member);
      if (node === undefined || stopped.has(node)) continue;
      const evicted = `${service}: ${context.nodeName(node)} was evicted in epoch ${event.index}`;
      if (isCalm()) {
        const wasDeposed = transferEvictsLeader && leaders.has(member) && !isOwnDecision;
        if (!wasDeposed) context.report(time, `${evicted}, although there had been no fault`);
      } else if (isOwnDecision && timers.isEarly(since, time, evictsAfter)) {
        const allowed = `it has ${toSeconds(evictsAfter)} s to respond`;
        context.report(time, `${evicted}, ${toSeconds(time - since)} s after it had joined; ${allowed}`);
      }
    }
  });
}

/** A replica in its current configuration and incarnation. */
interface BeaconSender {
  readonly node: NodeId;
  readonly interval: Micros;
  readonly evictsAfter: Micros;
  /** When a reply to a beacon last reached it. */
  heardAt: Micros;
  /** Its last beacon, if the next one is required. */
  sentAt?: Micros;
}

function watchBeacons(
  trace: Pick<Trace, 'subscribe'>,
  timers: TimerBounds,
  { service, nodeName, report }: InvariantContext,
): void {
  const senders = new Map<ProcessId, BeaconSender>();
  trace.subscribe('protocol', ({ time, service: name, process, node, event }) => {
    if (event.type !== 'membership') return;
    const { evictsAfter, beaconInterval: interval } = service(name) ?? {};
    if (evictsAfter !== undefined && interval !== undefined)
      senders.set(process, { node, interval, evictsAfter, heardAt: time });
  });
  trace.subscribe('node', ({ node }) => {
    for (const sender of senders.values()) if (sender.node === node) sender.sentAt = undefined;
  });
  trace.subscribe('message', ({ time, type, from, to, message }) => {
    const hearer = type === 'deliver' && message.kind === 'group/heard' ? senders.get(to) : undefined;
    if (hearer !== undefined) hearer.heardAt = time;
    const sender = type === 'send' && message.kind === 'group/beacon' ? senders.get(from) : undefined;
    if (sender === undefined) return;
    const { node, interval, sentAt = time } = sender;
    sender.sentAt = time - sender.heardAt > sender.evictsAfter ? undefined : time;
    if (!timers.isLate(node, sentAt, time, interval)) return;
    const silence = `sent no beacon for ${toSeconds(time - sentAt)} s`;
    report(time, `${nodeName(node)} led and ${silence}, with an interval of ${toSeconds(interval)} s`);
  });
}
