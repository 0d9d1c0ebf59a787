/**
 * Members of a SWIM group without a simulation around them, some of which are blocked again and again, as in Lifeguard's
 * experiments: immediately before they send a message and after they have received one.
 *
 * No fault of the simulator does that, since it hangs on memberlist's threads. Probing, gossip and exchanges are loops of their
 * own, and each runs until it is stuck in a send, while suspicions run out regardless. So a blocked member accuses one other
 * when it is released, where a slow one accuses one in every period and a paused one holds nobody for failed meanwhile.
 */
import type { Detector, DetectorEnvironment } from '../../src/algorithms/detection/detector.ts';
import { swim } from '../../src/algorithms/detection/swim/swim.ts';
import {
  EXCHANGE,
  GOSSIP,
  PERIOD,
  PERIOD_OVER,
  RECONNECT,
  UNANSWERED,
} from '../../src/algorithms/detection/swim/timers.ts';
import type { Message, ProcessId, TimerId } from '../../src/algorithms/environment.ts';
import { defaultValues, type ParameterValues } from '../../src/core/parameters.ts';
import { randomStream } from '../../src/core/random/random-stream.ts';
import { type Micros, SECOND } from '../../src/core/time.ts';
import { Kernel } from '../../src/engine/kernel/kernel.ts';
import type { EventHandle } from '../../src/engine/kernel/queue/event-queue.ts';

export interface Anomalies {
  readonly members: number;
  /** So many members, the first ones, are blocked, all at the same times. */
  readonly concurrent: number;
  readonly duration: Micros;
  /** From the end of one anomaly to the next. */
  readonly interval: Micros;
}

/** Before the first anomaly. */
const QUIET = 15 * SECOND;
/** The first anomaly that ends after this is the last. */
const AT_LEAST = 120 * SECOND;
/** Microseconds on a loopback interface. Assumed. */
const WIRE = 50;
/** Microseconds in which memberlist takes up a datagram that has waited. Measured: `memberlist/backlog.go`. */
const HANDLING = 77;
/** memberlist: TCPTimeout, after which an exchange is given up. */
const STREAM_TIMEOUT = 10 * SECOND;

const LOOPS = new Map([
  [PERIOD, 'probe'],
  [UNANSWERED, 'probe'],
  [PERIOD_OVER, 'probe'],
  [GOSSIP, 'gossip'],
  [EXCHANGE, 'exchange'],
  [RECONNECT, 'reconnect'],
]);

interface Waiting {
  readonly peer: ProcessId;
  readonly message: Message;
  readonly since: Micros;
}

interface Host {
  readonly detector: Detector;
  /** Datagrams, which one thread takes up in turn. */
  readonly inbox: Waiting[];
  /** Exchanges: each has a connection and a thread of its own, and waits behind nothing. */
  readonly streams: Waiting[];
  readonly outbox: Waiting[];
  /** Loops that are stuck in a send, and their timers that went off since. */
  readonly stuck: Set<string>;
  readonly overdue: TimerId[];
}

const isStream = ({ kind }: Message): boolean => kind === 'swim/exchange';

/** How often anybody came to hold a member for failed that was never blocked. `options`: of `swim`. */
export function blockedMembers(anomalies: Anomalies, options: ParameterValues, seed: number): number {
  const { members, concurrent, duration, interval } = anomalies;
  const kernel = new Kernel();
  const processes = Array.from({ length: members }, (_, process) => process);
  let isAnomaly = false;
  let falsePositives = 0;

  const isBlocked = (member: ProcessId): boolean => isAnomaly && member < concurrent;
  const isGivenUp = ({ message, since }: Waiting): boolean => isStream(message) && kernel.now - since > STREAM_TIMEOUT;

  const arrive = kernel.register((peer, member, payload) => {
    const { detector, inbox, streams } = hosts[member];
    const message = payload as Message;
    const queue = isStream(message) ? streams : inbox;
    if (isBlocked(member) || queue.length > 0) queue.push({ peer, message, since: kernel.now });
    else detector.receive(peer, message);
  });
  const catchUp = kernel.register((member) => {
    const { detector, inbox } = hosts[member];
    const next = isBlocked(member) ? undefined : inbox.shift();
    if (next === undefined) return;
    detector.receive(next.peer, next.message);
    kernel.post(HANDLING, catchUp, member, 0);
  });
  const goOff = kernel.register((member, timer) => {
    const { detector, outbox, stuck, overdue } = hosts[member];
    const loop = LOOPS.get(timer);
    // The ticker of periods goes on: it begins no probe while one is under way.
    if (loop !== undefined && stuck.has(loop) && timer !== PERIOD) {
      overdue.push(timer);
      return;
    }
    const before = outbox.length;
    detector.timeout(timer);
    if (loop !== undefined && outbox.length > before) stuck.add(loop);
  });

  function release(member: ProcessId): void {
    const { detector, streams, outbox, stuck, overdue } = hosts[member];
    for (const held of outbox.splice(0))
      if (!isGivenUp(held)) kernel.post(WIRE, arrive, member, held.peer, held.message);
    stuck.clear();
    for (const timer of overdue.splice(0)) detector.timeout(timer);
    for (const held of streams.splice(0)) if (!isGivenUp(held)) detector.receive(held.peer, held.message);
    kernel.post(HANDLING, catchUp, member, 0);
  }

  function environmentOf(self: ProcessId): DetectorEnvironment {
    const armed = new Map<TimerId, EventHandle>();
    const cancelTimer = (timer: TimerId): void => {
      const handle = armed.get(timer);
      if (handle !== undefined) kernel.cancel(handle);
    };
    return {
      self,
      peers: processes.filter((process) => process !== self),
      now: () => kernel.now,
      random: randomStream(seed, `member/${self}`),
      setTimer(timer, delay) {
        cancelTimer(timer);
        armed.set(timer, kernel.after(delay, goOff, self, timer));
      },
      cancelTimer,
      send(peer, message) {
        if (isBlocked(self)) hosts[self].outbox.push({ peer, message, since: kernel.now });
        else kernel.post(WIRE, arrive, self, peer, message);
      },
      judge(peer, standing) {
        if (standing === 'failed' && peer >= concurrent) falsePositives++;
      },
    };
  }

  const values = defaultValues(swim.options, options);
  const hosts = processes.map(
    (self): Host => ({
      detector: swim.create(environmentOf(self), values),
      inbox: [],
      streams: [],
      outbox: [],
      stuck: new Set(),
      overdue: [],
    }),
  );
  for (const { detector } of hosts) detector.start();
  for (let start = QUIET; kernel.now < AT_LEAST; start += duration + interval) {
    kernel.run(start);
    isAnomaly = true;
    kernel.run(start + duration);
    isAnomaly = false;
    for (let member = 0; member < concurrent; member++) release(member);
  }
  return falsePositives;
}
