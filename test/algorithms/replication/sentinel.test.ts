/** Sentinel 0 of five watches a group whose leader is process 10. The rules are those of Redis 7.0's sentinel.c. */
import { describe, expect, it } from 'vitest';
import {
  SENTINEL_TIMER,
  Sentinel,
  type SentinelPlan,
} from '../../../src/algorithms/replication/configuration/sentinel.ts';
import { SECOND } from '../../../src/core/time.ts';
import { RecordingHost } from '../recording-host.ts';

const configuration = { epoch: 1, term: 1, members: [10, 11, 12] };
const NO_DELAY = { kind: 'constant', value: 0 } as const;
const options: SentinelPlan['options'] = {
  heartbeatInterval: SECOND,
  failureTimeout: 5 * SECOND,
  closedTimeout: 0,
  agreementDelay: NO_DELAY,
  shutdownDelay: NO_DELAY,
  promotionDelay: NO_DELAY,
  demotionDelay: NO_DELAY,
};

/** Every draw is 0, so ticks are 100 ms apart and nothing is delayed at random. */
function sentinelWith(quorum: number, records: unknown[] = []) {
  const host = new RecordingHost(0);
  host.random = 0;
  const due = new Map<number, number>();
  const sentinel = new Sentinel(
    { ...host.environment, setTimer: (id, delay) => void due.set(id, host.now + delay) },
    { sentinels: [0, 1, 2, 3, 4], quorum, failoverTimeout: 30 * SECOND, configurationService: 9, options },
  );
  const hear = (from: number, kind: string, fields: object) => sentinel.receive(from, { kind, ...fields });
  function runUntil(seconds: number): void {
    for (;;) {
      const [id, at] = [...due].reduce((a, b) => (b[1] < a[1] ? b : a));
      host.now = Math.min(at, Math.round(seconds * SECOND));
      if (at > host.now) return;
      due.delete(id);
      sentinel.timeout(id);
    }
  }
  sentinel.start({ records, integrity: 'clean' });
  hear(9, 'configuration/is', { configuration });
  return {
    host,
    sentinel,
    hear,
    runUntil,
    /** Sentinels 1, 2, … take the leader for down, and have voted for these candidates. */
    reply(...candidates: (number | undefined)[]): void {
      for (const [i, candidate] of candidates.entries()) {
        const vote = candidate === undefined ? undefined : { epoch: 1, candidate };
        hear(i + 1, 'sentinel/opinion', { term: 1, isDown: true, vote });
      }
    },
    askForVote(from: number, epoch: number) {
      hear(from, 'sentinel/ask', { term: 1, epoch, wantsVote: true });
      return host.take('sentinel/opinion')[0].vote;
    },
    candidacies: () => [...new Set(host.take('sentinel/ask').flatMap((ask) => (ask.wantsVote ? ask.epoch : [])))],
  };
}

describe('a silent leader', () => {
  it('is down a failure timeout after its last answer', () => {
    const { runUntil, hear, host } = sentinelWith(2);
    runUntil(3);
    hear(10, 'group/pong', { configuration });
    runUntil(7.9);
    expect(host.receivers('sentinel/ask')).toEqual([]);
    runUntil(8);
    expect(host.receivers('sentinel/ask')).toEqual([1, 2, 3, 4]);
  });

  it('is not blamed for a pause of the Sentinel', () => {
    const { sentinel, host } = sentinelWith(2);
    host.now = 100 * SECOND;
    sentinel.timeout(SENTINEL_TIMER.tick);
    expect(host.receivers('sentinel/ask')).toEqual([]);
  });

  it('is asked about again a second after a reply', () => {
    const { runUntil, hear, host } = sentinelWith(2);
    runUntil(5);
    hear(1, 'sentinel/opinion', { term: 1, isDown: false });
    host.take();
    runUntil(5.9);
    expect(host.receivers('sentinel/ask')).not.toContain(1);
    runUntil(6);
    expect(host.receivers('sentinel/ask')).toContain(1);
  });

  it('is not discussed with a Sentinel of another term', () => {
    const { runUntil, hear, host } = sentinelWith(2);
    runUntil(5);
    for (const term of [1, 2]) hear(1, 'sentinel/ask', { term, epoch: 0, wantsVote: false });
    expect(host.take('sentinel/opinion')).toMatchObject([{ term: 1, isDown: true }]);
  });
});

describe('a candidate', () => {
  it.each([
    [2, 1, [1]],
    [3, 1, []],
    [3, 2, [1]],
  ])('needs its quorum of %i: after %i agreeing replies it stands in the epochs %j', (quorum, count, epochs) => {
    const { runUntil, reply, candidacies } = sentinelWith(quorum);
    runUntil(5);
    reply(...new Array(count).fill(undefined));
    runUntil(5.1);
    expect(candidacies()).toEqual(epochs);
  });

  it.each([
    [2, [0], []],
    [2, [0, 0], [11, 12]],
    [2, [0, 2, 2], []],
    [4, [0, 0, 3], []],
    [4, [0, 0, 0], [11, 12]],
  ])('needs a majority and its quorum of %i: after the votes %j it tells %j to fail over', (quorum, votes, told) => {
    const { runUntil, reply, host } = sentinelWith(quorum);
    runUntil(5);
    reply(undefined, undefined, undefined);
    runUntil(5.1);
    reply(...votes);
    runUntil(5.9);
    expect(host.receivers('group/fail-over')).toEqual(told);
  });

  it.each([
    [[1, 1, 0], 1],
    [[1, 1, 1], 0],
    [[0], 0],
  ])('gives up after 10 s with the votes %j, and reports %i split votes', (votes, splits) => {
    const { runUntil, reply, host } = sentinelWith(1);
    runUntil(15);
    reply(...votes);
    expect(host.observed('split-vote')).toHaveLength(0);
    runUntil(15.1);
    expect(host.observed('split-vote')).toHaveLength(splits);
  });

  it('stands again in the next epoch after twice the failover timeout', () => {
    const { runUntil, candidacies } = sentinelWith(1);
    runUntil(5 + 59.9);
    expect(candidacies()).toEqual([1]);
    runUntil(5 + 60);
    expect(candidacies()).toEqual([2]);
  });
});

describe('a voter', () => {
  it('gives one vote in an epoch, to the first candidate', () => {
    const { askForVote } = sentinelWith(2);
    expect([askForVote(1, 1), askForVote(2, 1), askForVote(2, 2), askForVote(3, 1)]).toEqual([
      { epoch: 1, candidate: 1 },
      { epoch: 1, candidate: 1 },
      { epoch: 2, candidate: 2 },
      { epoch: 2, candidate: 2 },
    ]);
  });

  it('keeps its vote across a restart, but not its wait', () => {
    const before = sentinelWith(1);
    before.askForVote(1, 1);
    const { askForVote, runUntil, candidacies } = sentinelWith(1, before.host.records);
    expect(askForVote(2, 1)).toEqual({ epoch: 1, candidate: 1 });
    runUntil(5);
    expect(candidacies()).toEqual([2]);
  });

  it.each([
    ['the same leader restarts', 10, []],
    ['another replica leads', 11, [1]],
  ])('waits after its vote until it has a new leader: %s', (_, leader, epochs) => {
    const { askForVote, hear, runUntil, candidacies } = sentinelWith(1);
    askForVote(1, 1);
    hear(9, 'configuration/is', { configuration: { epoch: 2, term: 2, members: [leader, 12] } });
    runUntil(59);
    expect(candidacies()).toEqual(epochs);
  });
});
