/**
 * All-to-all heartbeats. A peer that is silent for longer than its timeout is marked failed until it is heard again.
 * The algorithms differ in how they choose that timeout. Each of n members sends n − 1 messages per interval.
 */
import { MILLISECOND, type Micros, SECOND } from '../../../core/time.ts';
import type { Message, ProcessId } from '../../environment.ts';
import type { Detector, DetectorEnvironment } from '../detector.ts';

export interface HeartbeatPlan {
  /** From one heartbeat to the next. */
  readonly interval: Micros;
  /**
   * Called with each heartbeat of `peer`; returns the timeout for the next one. `since` is the time since the previous
   * heartbeat. It is undefined at the start and after a failure, when it says nothing about the peer's rhythm.
   */
  timeoutOf(peer: number, since: Micros | undefined): Micros;
  /** `timeoutOf` also gets the interval that ends a failure. A timeout that has become too short recovers only then. */
  readonly learnsAfterFailure?: boolean;
  /** A member whose own heartbeat is later than this was paused, and convicts no peer for as long again. Absent: it convicts. */
  readonly maxLocalPause?: Micros;
}

export const HEARTBEAT: Message = { kind: 'detector/heartbeat' };
/** A datagram with its headers and the name of its sender. */
export const HEARTBEAT_BYTES = 64;

/**
 * Learned timeouts are reported in steps of this size, because each new value makes the caller recompute its estimates.
 */
const STEP = 100 * MILLISECOND;

/** The shortest of these timeouts, for `Watchfulness`. */
export const toleratedSilenceOf = (timeouts: readonly Micros[]): Micros =>
  Math.floor(Math.min(...timeouts) / STEP) * STEP;

/** Timer ids: the next heartbeat, followed by one timeout for each peer. */
const BEAT = 0;
const FIRST_PEER = 1;

export function createHeartbeats(environment: DetectorEnvironment, plan: HeartbeatPlan): Detector {
  const { interval, timeoutOf, maxLocalPause = Number.POSITIVE_INFINITY } = plan;
  const { peers } = environment;
  const numbers = new Map(peers.map((peer, number) => [peer, number]));
  const heardAt = peers.map(() => 0);
  const failed = peers.map(() => false);
  const peerTimeouts = peers.map(() => 0);
  let beatDueAt: Micros = 0;
  let convictsFrom: Micros = 0;

  function armBeat(delay: Micros): void {
    beatDueAt = environment.now() + delay;
    environment.setTimer(BEAT, delay);
  }

  function expect(peer: number, since: Micros | undefined): void {
    heardAt[peer] = environment.now();
    peerTimeouts[peer] = timeoutOf(peer, since);
    environment.setTimer(FIRST_PEER + peer, peerTimeouts[peer]);
  }

  return {
    start() {
      // Start at a random phase, or all members would always send at the same time.
      armBeat(Math.round(interval * environment.random()));
      for (let peer = 0; peer < peers.length; peer++) expect(peer, undefined);
    },
    receive(from) {
      const peer = numbers.get(from);
      if (peer === undefined) return;
      expect(peer, failed[peer] && !plan.learnsAfterFailure ? undefined : environment.now() - heardAt[peer]);
      if (!failed[peer]) return;
      failed[peer] = false;
      environment.judge(from, 'cleared');
    },
    timeout(timer) {
      const now = environment.now();
      if (now - beatDueAt > maxLocalPause) convictsFrom = now + maxLocalPause;
      if (timer === BEAT) {
        armBeat(interval);
        for (const peer of peers) environment.send(peer, HEARTBEAT, HEARTBEAT_BYTES);
        return;
      }
      if (now < convictsFrom) {
        environment.setTimer(timer, convictsFrom - now);
        return;
      }
      const peer = timer - FIRST_PEER;
      failed[peer] = true;
      environment.judge(peers[peer], 'failed');
    },
    quiescence(alive) {
      const now = environment.now();
      const isAsExpected = (peer: ProcessId, number: number): boolean =>
        alive(peer) ? !failed[number] && now - heardAt[number] < 2 * interval : failed[number];
      if (!peers.every(isAsExpected)) return undefined;
      const watched = peerTimeouts.filter((_, number) => !failed[number]);
      const toleratedSilence = toleratedSilenceOf(watched);
      return { signsPerSecond: (watched.length * SECOND) / interval, interval, toleratedSilence };
    },
  };
}
