/** A member of a SWIM group: dispatches incoming messages and gossips updates. */
import { type Micros, SECOND } from '../../../core/time.ts';
import type { ProcessId } from '../../environment.ts';
import type { Detector, DetectorEnvironment } from '../detector.ts';
import { Awareness } from './awareness.ts';
import { Broadcasts } from './broadcasts.ts';
import {
  type Exchange,
  HEAD_BYTES,
  MEMBER_BYTES,
  type News,
  newsBytes,
  type PingRequest,
  type Signal,
  type SwimMessage,
} from './messages.ts';
import { createPeerStates, type PeerState } from './peer-states.ts';
import { createProber } from './prober.ts';
import type { SwimOptions } from './swim.ts';
import {
  EXCHANGE,
  FIRST_PEER,
  GOSSIP,
  helpTimer,
  PERIOD,
  PERIOD_OVER,
  RECONNECT,
  suspicionTimer,
  UNANSWERED,
} from './timers.ts';

/** Up to this many members, full state exchanges happen at the configured interval. */
const SMALL_GROUP = 32;

/** memberlist's pushPullScale: one interval more whenever the group is twice as large. */
function exchangeFactor(members: number): number {
  let factor = 1;
  for (let size = SMALL_GROUP; size < members; size *= 2) factor++;
  return factor;
}

export function createMember(environment: DetectorEnvironment, options: SwimOptions): Detector {
  const { probeInterval, gossipInterval, gossipNodes, gossipToTheDead, exchangeInterval, reconnectInterval } = options;
  const broadcasts = new Broadcasts(options.retransmitMultiplier, options.tags);
  const awareness = new Awareness(options.lhaProbe ? options.maxAwareness : 1);
  const numbers = new Map(environment.peers.map((peer, number) => [peer, number]));
  /** When gossip was due first. The timer runs only while there is something to tell. */
  let gossipSince: Micros = 0;
  let gossips = false;
  /** Whether this incarnation has received another member's state. */
  let joined = false;

  const opinions = createPeerStates(environment, {
    options,
    setSuspicionTimer: (peer, delay) => environment.setTimer(suspicionTimer(peer), delay),
    cancelSuspicionTimer: (peer) => environment.cancelTimer(suspicionTimer(peer)),
    tell(news) {
      broadcasts.add(news);
      if (gossips) return;
      gossips = true;
      environment.setTimer(GOSSIP, gossipInterval - ((environment.now() - gossipSince) % gossipInterval));
    },
    refuted: () => awareness.change(1),
  });
  const prober = createProber(environment, {
    options,
    opinions,
    awareness,
    send,
    ask,
    setTimers(unanswered, periodOver) {
      environment.setTimer(UNANSWERED, unanswered);
      environment.setTimer(PERIOD_OVER, periodOver);
    },
    cancelTimers() {
      environment.cancelTimer(UNANSWERED);
      environment.cancelTimer(PERIOD_OVER);
    },
    setHelpTimer: (peer, delay) => environment.setTimer(helpTimer(peer), delay),
  });

  const withNews = (bytes: number, news: News): number => bytes + newsBytes(news, options.tags);

  function send(to: ProcessId, kind: Signal['kind'], sequence: number, only?: News): void {
    const head = HEAD_BYTES[kind];
    const news = only === undefined ? broadcasts.take(head, opinions.size) : [only];
    const message: Signal = { kind, sequence, news };
    environment.send(to, message, news.reduce(withNews, head));
  }

  function ask(to: ProcessId, sequence: number, target: ProcessId): void {
    const head = HEAD_BYTES['swim/ping-request'];
    const news = broadcasts.take(head, opinions.size);
    const message: PingRequest = { kind: 'swim/ping-request', sequence, target, nack: options.lhaProbe, news };
    environment.send(to, message, news.reduce(withNews, head));
  }

  function gossip(): void {
    const now = environment.now();
    const hears = ({ state, since }: PeerState): boolean => state !== 'dead' || now - since < gossipToTheDead;
    for (const { process } of opinions.choose(gossipNodes, hears)) {
      if (!broadcasts.isEmpty) send(process, 'swim/gossip', 0);
    }
    gossips = !broadcasts.isEmpty;
    if (gossips) environment.setTimer(GOSSIP, gossipInterval);
  }

  function exchange(to: ProcessId, answers: boolean): void {
    const members = opinions.all();
    const message: Exchange = { kind: 'swim/exchange', members, answers };
    environment.send(to, message, (MEMBER_BYTES + options.tags) * members.length);
  }

  function merge({ members, answers }: Exchange, from: ProcessId): void {
    if (!answers) exchange(from, true);
    // A member that the peer considers dead is only suspected here, because the peer may be wrong.
    for (const news of members) {
      opinions.hear({ ...news, state: news.state === 'alive' ? 'alive' : 'suspect', from: environment.self });
    }
    if (joined) return;
    joined = true;
    environment.setTimer(EXCHANGE, Math.round(exchangeInterval * environment.random()));
  }

  function exchangeWithSomebody(): void {
    environment.setTimer(EXCHANGE, joined ? exchangeFactor(opinions.size) * exchangeInterval : probeInterval);
    for (const { process } of opinions.choose(1, ({ state }) => state === 'alive')) exchange(process, false);
  }

  /** As in Serf: on average, the whole group tries to reconnect to each failed member once per interval. */
  function reconnect(): void {
    environment.setTimer(RECONNECT, reconnectInterval);
    const failed = opinions.peers.filter(({ state }) => state === 'dead');
    if (failed.length === 0 || environment.random() * opinions.size > failed.length) return;
    exchange(failed[Math.floor(environment.random() * failed.length)].process, false);
  }

  return {
    start() {
      // Start at a random phase, or all members would always probe at the same time.
      const within = (interval: Micros): Micros => Math.round(interval * environment.random());
      gossipSince = environment.now() - within(gossipInterval);
      environment.setTimer(PERIOD, within(probeInterval));
      environment.setTimer(RECONNECT, within(reconnectInterval));
      exchangeWithSomebody();
    },
    receive(from, received) {
      const message = received as SwimMessage;
      const number = numbers.get(from);
      if (number === undefined) return;
      if (message.kind === 'swim/exchange') return merge(message, from);
      if (message.kind === 'swim/ping') send(from, 'swim/ack', message.sequence);
      else if (message.kind === 'swim/ack') prober.ack(message.sequence);
      else if (message.kind === 'swim/nack') prober.nack(message.sequence);
      else if (message.kind === 'swim/ping-request') prober.help(opinions.peers[number], message);
      for (const news of message.news) opinions.hear(news);
    },
    timeout(timer) {
      if (timer === PERIOD) {
        environment.setTimer(PERIOD, probeInterval);
        prober.begin();
      } else if (timer === UNANSWERED) prober.unanswered();
      else if (timer === PERIOD_OVER) prober.periodOver();
      else if (timer === GOSSIP) gossip();
      else if (timer === EXCHANGE) exchangeWithSomebody();
      else if (timer === RECONNECT) reconnect();
      else if (timer % 2 === 0) opinions.suspicionOver((timer - FIRST_PEER) / 2);
      else prober.helpedInVain((timer - FIRST_PEER - 1) / 2);
    },
    quiescence(alive) {
      if ((!joined && numbers.size > 0) || !broadcasts.isEmpty || awareness.factor > 1 || prober.isWorried)
        return undefined;
      if (!opinions.peers.every(({ process, state }) => state === (alive(process) ? 'alive' : 'dead')))
        return undefined;
      return { signsPerSecond: SECOND / probeInterval, interval: 0, toleratedSilence: options.probeTimeout };
    },
  };
}
