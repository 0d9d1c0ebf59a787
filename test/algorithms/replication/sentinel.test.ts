/** Sentinel 0 of five watches a group whose leader is process 10. */
import { expect, it } from 'vitest';
import type { Message } from '../../../src/algorithms/environment.ts';
import { inertEnvironment } from '../../../src/algorithms/inert-environment.ts';
import { Sentinel, type SentinelPlan } from '../../../src/algorithms/replication/configuration/sentinel.ts';

const configuration = { epoch: 1, term: 1, members: [10, 11, 12] };

function sentinelWith(quorum: number) {
  let now = 0;
  const sent: (Message & { to: number; round?: number })[] = [];
  const options = { heartbeatInterval: 1, failureTimeout: 5, closedTimeout: 0 } as SentinelPlan['options'];
  const sentinel = new Sentinel(
    { ...inertEnvironment(0, 0), now: () => now, send: (to, message) => void sent.push({ ...message, to }) },
    { sentinels: [0, 1, 2, 3, 4], quorum, configurationService: 9, options },
  );
  const hear = (from: number, kind: string, fields: object) => sentinel.receive(from, { kind, ...fields });
  sentinel.start();
  hear(9, 'configuration/is', { configuration });
  return {
    hear,
    sent: (kind: string) => sent.filter((message) => message.kind === kind),
    tick(times: number, length = 1): void {
      for (let i = 0; i < times; i++) {
        now += length;
        sentinel.timeout();
      }
    },
  };
}

it('asks the others a failure timeout after the last answer of the leader', () => {
  const { tick, hear, sent } = sentinelWith(2);
  tick(3);
  hear(10, 'group/pong', { configuration });
  tick(4);
  expect(sent('sentinel/ask')).toHaveLength(0);
  tick(1);
  expect(sent('sentinel/ask')).toHaveLength(4);
});

it('does not blame the leader for its own pause', () => {
  const { tick, sent } = sentinelWith(2);
  tick(1, 100);
  expect(sent('sentinel/ask')).toHaveLength(0);
});

it('agrees only about the leader of its own term', () => {
  const { tick, hear, sent } = sentinelWith(2);
  tick(5);
  for (const term of [1, 2]) hear(1, 'sentinel/ask', { term, round: 1 });
  expect(sent('sentinel/opinion')).toMatchObject([{ isDown: true }, { isDown: false }]);
});

it.each([
  [2, [true], []],
  [2, [true, false], [11, 12]],
  [2, [false, false], []],
  [4, [true, true, false], []],
  [4, [true, true, true, true], [11, 12]],
])(
  'needs a majority and its quorum of %i: after the opinions %j it tells %j to fail over',
  (quorum, opinions, told) => {
    const { tick, hear, sent } = sentinelWith(quorum);
    tick(5);
    const [{ round }] = sent('sentinel/ask');
    for (const [i, isDown] of opinions.entries()) hear(i + 1, 'sentinel/opinion', { round, isDown });
    expect(sent('group/fail-over').map(({ to }) => to)).toEqual(told);
  },
);
