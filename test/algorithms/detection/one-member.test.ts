/** Member 0 of a group. The test plays its peers and fires its timers. */
import { describe, expect, it } from 'vitest';
import type { DetectionAlgorithm } from '../../../src/algorithms/detection/detector.ts';
import { fixedTimeout } from '../../../src/algorithms/detection/fixed-timeout.ts';
import { lifeguard } from '../../../src/algorithms/detection/lifeguard.ts';
import { deviationsAt } from '../../../src/algorithms/detection/phi-accrual/phi.ts';
import { phiAccrual } from '../../../src/algorithms/detection/phi-accrual/phi-accrual.ts';
import { Reachability } from '../../../src/algorithms/detection/phi-accrual/reachability.ts';
import { swim } from '../../../src/algorithms/detection/swim/swim.ts';
import {
  EXCHANGE,
  GOSSIP,
  helpTimer,
  PERIOD,
  PERIOD_OVER,
  RECONNECT,
  suspicionTimer,
  UNANSWERED,
} from '../../../src/algorithms/detection/swim/timers.ts';
import { MILLISECOND, SECOND } from '../../../src/core/time.ts';
import { optionsOf, RecordingHost } from '../recording-host.ts';

function member(algorithm: DetectionAlgorithm, options = {}, count = 4) {
  const host = new RecordingHost();
  const verdicts: string[] = [];
  const peers = Array.from({ length: count }, (_, i) => i + 1);
  let draws = 0;
  // The draws choose the peers in turn.
  const random = () => (draws++ % count) / count;
  const detector = algorithm.create(
    { ...host.environment, random, peers, judge: (peer, standing) => void verdicts.push(`${peer} ${standing}`) },
    optionsOf(algorithm, options),
  );
  detector.start();
  host.take();
  const hear = (from: number, kind: string, fields: object = {}) => {
    const message = { kind, news: [], ...fields };
    detector.receive(from, message);
  };
  return {
    host,
    verdicts,
    hear,
    quiescence: (...down: number[]) => detector.quiescence?.((peer) => !down.includes(peer)),
    fire(...timers: number[]) {
      for (const timer of timers) detector.timeout(timer);
    },
    learn: (state: string, member: number, incarnation = 0, from = 1) =>
      hear(1, 'swim/gossip', { news: [{ state, member, incarnation, from }] }),
    join: () => hear(1, 'swim/exchange', { members: [], answers: true }),
  };
}

describe('SWIM', () => {
  it('orders updates by incarnation, then dead over suspect over alive (§4.2)', () => {
    const { host, learn, verdicts } = member(swim);
    for (const [state, incarnation, verdict] of [
      ['suspect', 0, 'suspected'],
      ['alive', 0],
      ['alive', 1, 'cleared'],
      ['alive', 2],
      ['dead', 1],
      ['suspect', 2, 'suspected'],
      ['dead', 2, 'failed'],
      ['suspect', 2],
      ['alive', 3, 'cleared'],
    ] as const) {
      learn(state, 2, incarnation);
      expect(verdicts.splice(0)).toEqual(verdict ? [`2 ${verdict}`] : []);
    }
    expect(host.timers.has(suspicionTimer(1))).toBe(false);
  });

  it('shortens a suspicion from 30 s to 5 s with the logarithm of its independent accusers', () => {
    const { host, learn, fire, verdicts } = member(lifeguard, { suspicionMultiplier: 5 });
    // 30 − 25 · log₄(accusers) − elapsed.
    for (const [from, second, left] of [
      [1, 7, 30],
      [1, 8, 30],
      [3, 8, 16.5],
      [4, 9, 8.188],
      [0, 13, 0],
    ]) {
      host.now = second * SECOND;
      learn('suspect', 2, 3, from);
      expect(host.timers.get(suspicionTimer(1))! / SECOND).toBeCloseTo(left, 2);
    }
    fire(suspicionTimer(1));
    expect(verdicts).toEqual(['2 suspected', '2 failed']);
  });

  it('waits for confirmations only while enough members live', () => {
    const { host, learn } = member(lifeguard, { suspicionMultiplier: 5 });
    learn('dead', 4);
    learn('suspect', 2);
    learn('alive', 4, 1);
    learn('suspect', 3);
    expect([1, 2].map((peer) => host.timers.get(suspicionTimer(peer)))).toEqual([5 * SECOND, 30 * SECOND]);
  });

  it('refutes each new accusation, and doubts its health', () => {
    const { host, learn, fire } = member(lifeguard, { tags: 7 });
    learn('suspect', 0, 0);
    learn('dead', 0, 4);
    learn('suspect', 0, 4);
    learn('alive', 0, 5);
    fire(PERIOD);
    expect(host.take()).toMatchObject([{ news: [{ state: 'alive', incarnation: 5 }], wireBytes: 90 + 50 + 7 }]);
    expect(host.timers.get(PERIOD_OVER)).toBe(3 * SECOND);
  });

  it.each([
    [{}, 3, 2],
    [{ maxAwareness: 2 }, 2, 1],
    [{ indirectProbes: 0 }, 2, 1],
    [{ lhaProbe: false }, 1, 1],
  ])(
    'with %j has a period of %i s after a probe with one nack, and %i s after a success',
    (options, slow, recovered) => {
      const { host, hear, fire, verdicts } = member(lifeguard, options);
      fire(PERIOD, UNANSWERED);
      const [target, ...helpers] = host.receivers();
      expect(helpers).not.toContain(target);
      for (const sequence of [1, 9]) hear(1, 'swim/nack', { sequence });
      fire(PERIOD, PERIOD_OVER);
      expect([verdicts, host.timers.get(PERIOD_OVER)]).toEqual([[`${target} suspected`], slow * SECOND]);
      hear(1, 'swim/ack', { sequence: 2 });
      expect(host.timers.has(PERIOD_OVER)).toBe(false);
      fire(PERIOD);
      expect(host.timers.get(PERIOD_OVER)).toBe(recovered * SECOND);
    },
  );

  it('does not suspect a target that has raised its incarnation during the probe', () => {
    const { fire, learn, verdicts } = member(swim, {}, 1);
    fire(PERIOD);
    learn('alive', 1, 1);
    fire(PERIOD_OVER);
    expect(verdicts).toEqual([]);
  });

  it.each(['round-robin', 'random'])('probes only living members: %s', (targets) => {
    const { host, fire, learn, hear } = member(swim, { targets });
    learn('dead', 3);
    for (let sequence = 1; sequence <= 6; sequence++) {
      fire(PERIOD);
      hear(1, 'swim/ack', { sequence });
    }
    expect(host.receivers().sort()).toEqual([1, 1, 2, 2, 4, 4]);
  });

  it.each([
    [0, 'swim/ack'],
    [1, 'swim/nack'],
  ])('as a helper turns an answer %i µs after the probe timeout into %s', (late, kind) => {
    const { host, hear, fire } = member(swim);
    host.now = 20;
    hear(3, 'swim/ping-request', { sequence: 77, target: 2, nack: true });
    expect(host.timers.get(helpTimer(2))).toBe(400 * MILLISECOND);
    host.now += 500 * MILLISECOND + late;
    hear(2, 'swim/ack', { sequence: 1 });
    fire(helpTimer(2));
    expect(host.take()).toMatchObject([
      { to: 2, sequence: 1 },
      { to: 3, kind, sequence: 77 },
    ]);
  });

  it.each([
    [69, 4],
    [70, 3],
  ])('gossips in its own rhythm, and %i µs after a death to %i members', (age, count) => {
    const { host, learn, fire } = member(swim, { gossipInterval: 1000, gossipNodes: 4, gossipToTheDead: 70 });
    host.now = 1300;
    learn('dead', 2);
    expect(host.timers.get(GOSSIP)).toBe(700);
    host.now += age;
    fire(GOSSIP);
    expect(host.take()).toHaveLength(count);
    fire(GOSSIP);
    expect(host.take()).toHaveLength(4 - count);
    learn('dead', 3);
    expect(host.timers.get(GOSSIP)).toBe(700 - age);
  });

  it.each([
    [32, 30],
    [33, 60],
    [65, 90],
  ])('among %i members exchanges states every %i s once it has joined', (size, seconds) => {
    const { host, join, fire } = member(swim, {}, size - 1);
    expect(host.timers.get(EXCHANGE)).toBe(SECOND);
    join();
    fire(EXCHANGE);
    join();
    expect([host.timers.get(EXCHANGE), host.take().length]).toEqual([seconds * SECOND, 1]);
  });

  it('answers an exchange, and only suspects its dead', () => {
    const { host, hear, verdicts } = member(swim, { tags: 7 });
    hear(3, 'swim/exchange', { members: [{ state: 'dead', member: 2, incarnation: 0 }] });
    expect([verdicts, host.take()]).toMatchObject([['2 suspected'], [{ to: 3, answers: true, wireBytes: 5 * 107 }]]);
  });

  it('reconnects with the ratio of dead to living members as its chance', () => {
    const { host, learn, fire } = member(swim);
    learn('dead', 2);
    // The draws are 0, one for the target, 1/2 and 3/4.
    fire(RECONNECT, RECONNECT, RECONNECT);
    expect(host.receivers()).toEqual([2]);
  });

  it('is quiescent when it has joined, is right, and has neither news nor an overdue probe', () => {
    const { join, quiescence, fire, learn } = member(swim, { probeInterval: 2 * SECOND });
    expect(quiescence()).toBeUndefined();
    join();
    learn('dead', 2);
    expect(quiescence(2)).toBeUndefined();
    fire(GOSSIP, PERIOD);
    expect([quiescence(), quiescence(2)]).toEqual([
      undefined,
      { signsPerSecond: 0.5, interval: 0, toleratedSilence: SECOND / 2 },
    ]);
    fire(UNANSWERED);
    expect(quiescence(2)).toBeUndefined();
  });
});

// Timer 0 sends the heartbeats, and timer n watches peer n.
describe('heartbeats', () => {
  it('convict and clear once in each episode, and are quiescent for less than two intervals', () => {
    const { host, fire, hear, verdicts, quiescence } = member(fixedTimeout, { timeout: 7.19 * SECOND });
    fire(2);
    for (const from of [2, 2, 9]) hear(from, 'detector/heartbeat');
    fire(2);
    expect(verdicts).toEqual(['2 failed', '2 cleared', '2 failed']);
    host.now = 4 * SECOND - 1;
    expect([quiescence(), quiescence(2, 3), quiescence(2)]).toEqual([
      undefined,
      undefined,
      { signsPerSecond: 1.5, interval: 2 * SECOND, toleratedSilence: 7.1 * SECOND },
    ]);
    host.now++;
    expect(quiescence(2)).toBeUndefined();
  });

  it.each([
    ['exponential', 70, 1],
    ['exponential', 71, 0],
    ['normal', 71, 1],
  ])('with the %s estimate and an own pause of %i convict %i at once', (estimate, pause, early) => {
    const { host, fire, verdicts } = member(phiAccrual, { estimate, maxLocalPause: 70 });
    host.now = pause;
    fire(0);
    host.now += 69;
    fire(1);
    expect([verdicts.length, host.timers.get(1) === 1]).toEqual([early, early === 0]);
    host.now++;
    fire(2);
    expect(verdicts).toContain('2 failed');
  });

  // A normal window starts with 0.75 s and 1.25 s, and an exponential one with 2 s.
  it.each([
    [{ window: 2 }, 3.25, false, 2.25 + 3 + deviationsAt(8)],
    [{ window: 2 }, 1.25, false, 1.25 + 3 + 0.1 * deviationsAt(8)],
    [{}, 9, true, 1 + 3 + 0.25 * deviationsAt(8)],
    [{ estimate: 'exponential' }, 1, true, 8 * Math.LN10 * 1.5],
    [{ estimate: 'exponential' }, 2.1, false, 8 * Math.LN10 * 2],
  ])('with %j learn from an interval of %d s; after a conviction: %s', (options, interval, wasConvicted, timeout) => {
    const { host, fire, hear } = member(phiAccrual, options);
    if (wasConvicted) fire(1);
    host.now = interval * SECOND;
    hear(1, 'detector/heartbeat');
    expect(host.timers.get(1)! / SECOND).toBeCloseTo(timeout, 5);
  });

  it('guarantee a tolerated delay, and a silence only if all monitor all', () => {
    expect(fixedTimeout.guarantees?.(optionsOf(fixedTimeout), 5).toleratedDelay).toBe(8 * SECOND);
    expect(phiAccrual.guarantees?.(optionsOf(phiAccrual), 10).silence?.min).toBe(3 * SECOND);
    expect(phiAccrual.guarantees?.(optionsOf(phiAccrual), 11)).toEqual({ toleratedDelay: SECOND });
  });
});

describe('a heartbeat ring', () => {
  const row = (observer: number, unreachable: number[], version = 1) => ({ observer, version, unreachable });

  it('monitors one more member, and gossips, while a successor is unreachable', () => {
    const { host, fire, hear, verdicts, quiescence } = member(phiAccrual, { monitoredBy: 2 });
    fire(0);
    const successors = host.receivers();
    const [first] = successors;
    const timers = new Map(host.timers);
    fire(first, 0, 0, 0, 0);
    expect([successors.length, host.take('detector/heartbeat').length]).toEqual([2, 4 * 3]);
    expect(host.take().map(({ to, wireBytes }) => to !== first && wireBytes)).toEqual(Array(4).fill(64 + 3 * 8));
    expect([quiescence(), quiescence(first)]).toMatchObject([undefined, { signsPerSecond: 4, interval: 2 * SECOND }]);
    host.now = 2 * SECOND;
    hear(first, 'detector/heartbeat-reply');
    fire(0);
    expect([host.receivers(), host.timers, quiescence()]).toEqual([successors, timers, undefined]);
    expect(verdicts).toEqual([`${first} failed`, `${first} cleared`]);
  });

  it('takes newer rows, returns those that the sender lacks, and never judges itself', () => {
    const { host, hear, verdicts } = member(phiAccrual, { monitoredBy: 2 });
    for (const from of [1, 4]) hear(from, 'detector/gossip', { rows: [row(1, [0, 3], 2)] });
    for (const kind of ['detector/gossip', 'detector/gossip-reply']) hear(2, kind, { rows: [row(1, [])] });
    expect([verdicts, host.take()]).toMatchObject([['3 failed'], [{ to: 2, rows: [{ version: 2 }] }]]);
  });

  it('ignores unreachable observers, but not their victims, and replaces its row after a restart', () => {
    const table = new Reachability(0, 5);
    expect(table.merge([row(0, [1], 5)])).toBe(false);
    table.observe([1]);
    table.merge([row(1, [0, 2]), row(2, [3]), row(3, [4])]);
    expect([...table.unreachable()]).toEqual([1, 3]);
  });
});
