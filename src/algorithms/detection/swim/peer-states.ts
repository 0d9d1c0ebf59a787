/**
 * A member's view of its peers, and how updates change it. An update with a higher incarnation number wins. For equal
 * numbers, dead overrides suspect and suspect overrides alive. Only a member itself raises its incarnation, when it
 * hears that it is accused.
 *
 * Source: Das et al. 2002, §4.2; hashicorp/memberlist, state.go.
 */
import type { Micros } from '../../../core/time.ts';
import type { ProcessId } from '../../environment.ts';
import type { DetectorEnvironment } from '../detector.ts';
import type { News } from './messages.ts';
import { remainingSuspicion, type SuspicionBounds, suspicionTime } from './suspicion.ts';
import type { SwimOptions } from './swim.ts';

export interface PeerState {
  readonly process: ProcessId;
  /** Its position among the peers. */
  readonly number: number;
  state: News['state'];
  incarnation: number;
  /** When it came to be in this state. */
  since: Micros;
  /** While it is suspected. */
  suspicion: Suspicion | undefined;
}

interface Suspicion extends SuspicionBounds {
  /** The first, and those that confirmed it. */
  readonly accusers: Set<ProcessId>;
}

export interface PeerStatesParts {
  /** Whether independent accusers shorten a suspicion. */
  readonly options: Pick<
    SwimOptions,
    'probeInterval' | 'suspicionMultiplier' | 'suspicionMaxMultiplier' | 'lhaSuspicion'
  >;
  /** Arms the timer that calls `suspicionOver(peer)`. */
  setSuspicionTimer(peer: number, delay: Micros): void;
  cancelSuspicionTimer(peer: number): void;
  /** Queues an update for gossip. */
  tell(news: News): void;
  /** Called when this member refutes an accusation against itself. */
  refuted(): void;
}

export interface PeerStates {
  readonly peers: readonly PeerState[];
  /**
   * Members that have not failed, this one included. memberlist counts a failed one until the first round of probes that ends
   * after `gossipToTheDead`: no time could be skipped until then.
   */
  readonly size: number;
  hear(news: News): void;
  suspicionOver(peer: number): void;
  /** The state of every member, including this one. */
  all(): News[];
  /** Up to `count` different peers at random, of those that are `wanted`. */
  choose(count: number, wanted: (peer: PeerState) => boolean): PeerState[];
}

/** Two accusers fewer than the multiplier says are enough: periods are not in step. */
const MISSING_ACCUSERS = 2;
/** Attempts at drawing a peer, for each there is. */
const ATTEMPTS = 3;

export function createPeerStates(environment: DetectorEnvironment, parts: PeerStatesParts): PeerStates {
  const { self } = environment;
  const { options, tell } = parts;
  const peers = environment.peers.map(
    (process, number): PeerState => ({
      process,
      number,
      state: 'alive',
      incarnation: 0,
      since: 0,
      suspicion: undefined,
    }),
  );
  const byProcess = new Map(peers.map((peer) => [peer.process, peer]));
  let incarnation = 0;
  let size = peers.length + 1;

  function change(peer: PeerState, news: News): void {
    const { state } = peer;
    tell(news);
    if (peer.suspicion !== undefined) parts.cancelSuspicionTimer(peer.number);
    peer.suspicion = undefined;
    peer.incarnation = news.incarnation;
    if (state === news.state) return;
    peer.state = news.state;
    peer.since = environment.now();
    if (state === 'dead') size++;
    if (news.state === 'dead') size--;
    environment.judge(peer.process, VERDICTS[news.state]);
  }

  function startSuspicion(peer: PeerState, accuser: ProcessId): void {
    const { lhaSuspicion, suspicionMultiplier, suspicionMaxMultiplier, probeInterval } = options;
    const wanted = Math.floor(suspicionMultiplier) - MISSING_ACCUSERS;
    const min = suspicionTime(suspicionMultiplier, size, probeInterval);
    // The suspect and the first accuser cannot confirm the suspicion.
    const enough = lhaSuspicion && size - 2 >= wanted ? wanted : 0;
    peer.suspicion = { accusers: new Set([accuser]), min, max: suspicionMaxMultiplier * min, enough };
    parts.setSuspicionTimer(peer.number, remainingSuspicion(peer.suspicion, 0, 0));
  }

  function confirm(peer: PeerState, suspicion: Suspicion, news: News): void {
    const { accusers, enough } = suspicion;
    if (accusers.size > enough || accusers.has(news.from)) return;
    accusers.add(news.from);
    tell(news);
    const left = remainingSuspicion(suspicion, accusers.size - 1, environment.now() - peer.since);
    parts.setSuspicionTimer(peer.number, Math.max(0, left));
  }

  /** Handles an update about this member, which may be about a previous incarnation that its peers remember. */
  function hearOfSelf(news: News): void {
    const isHarmless = news.state === 'alive' ? news.incarnation <= incarnation : news.incarnation < incarnation;
    if (isHarmless) return;
    incarnation = news.incarnation + 1;
    tell({ state: 'alive', member: self, incarnation, from: self });
    parts.refuted();
  }

  function hear(news: News): void {
    if (news.member === self) {
      hearOfSelf(news);
      return;
    }
    const peer = byProcess.get(news.member);
    if (peer === undefined || news.incarnation < peer.incarnation) return;
    if (news.state === 'alive') {
      if (news.incarnation > peer.incarnation) change(peer, news);
    } else if (news.state === 'dead') {
      if (peer.state !== 'dead') change(peer, news);
    } else if (peer.suspicion !== undefined) confirm(peer, peer.suspicion, news);
    else if (peer.state === 'alive') {
      change(peer, news);
      startSuspicion(peer, news.from);
    }
  }

  return {
    peers,
    get size() {
      return size;
    },
    hear,
    suspicionOver(number) {
      const { process, incarnation: accused } = peers[number];
      hear({ state: 'dead', member: process, incarnation: accused, from: self });
    },
    all: () => [
      { state: 'alive', member: self, incarnation, from: self },
      ...peers.map(({ state, process, incarnation: known }): News => {
        return { state, member: process, incarnation: known, from: self };
      }),
    ],
    choose(count, wanted) {
      const chosen: PeerState[] = [];
      for (let left = ATTEMPTS * peers.length; left > 0 && chosen.length < count; left--) {
        const peer = peers[Math.floor(environment.random() * peers.length)];
        if (wanted(peer) && !chosen.includes(peer)) chosen.push(peer);
      }
      return chosen;
    },
  };
}

const VERDICTS = { alive: 'cleared', suspect: 'suspected', dead: 'failed' } as const;
