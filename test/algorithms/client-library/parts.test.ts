import { describe, expect, it } from 'vitest';
import { createClientIdentities } from '../../../src/algorithms/client-library/client-identity.ts';
import type { ClientPlan, OperationOutcome } from '../../../src/algorithms/client-library/client-library.ts';
import { createLastSeen } from '../../../src/algorithms/client-library/client-state.ts';
import { createReplicaChoice } from '../../../src/algorithms/client-library/replica-choice.ts';
import { sessionClient } from '../../../src/algorithms/client-library/session-client.ts';
import { answerBytes, SHUTDOWN_NOTICE } from '../../../src/algorithms/client-library/store-messages.ts';
import { Handshake } from '../../../src/algorithms/retry/handshake.ts';
import { SECOND } from '../../../src/core/time.ts';
import { RecordingHost } from '../recording-host.ts';

const retry = { attempts: 3, backoff: { min: 0, max: 0 }, budget: Infinity };
const PLAN: ClientPlan = {
  replicas: [4, 5, 6],
  first: 0,
  timeout: 900,
  attemptTimeout: 200,
  retry,
  valueBytes: 11,
  random: () => 0,
};
const OK = { status: 'ok', value: 3 };

/** A client with one operation at a time. */
function clientWith(changes: Partial<ClientPlan> = {}) {
  const host = new RecordingHost(9);
  const outcomes: (OperationOutcome & { waited: number })[] = [];
  let operation = 0;
  const client = sessionClient.create(
    host.environment,
    { ...PLAN, ...changes },
    {
      invoked({ id }) {
        operation = id;
      },
      completed: ({ waited }, outcome) => void outcomes.push({ ...outcome, waited }),
    },
    {},
  );
  return {
    host,
    client,
    outcomes,
    reply(from: number, answer: object, attempt = 1) {
      const response = { kind: 'store/response', operation, attempt, answer };
      client.receive(from, response);
    },
    expire() {
      host.now += host.timers.get(0)!;
      client.timeout(0);
    },
  };
}

describe('the choice of a replica', () => {
  it('prefers one that is up, then one that is near', () => {
    const choice = createReplicaChoice(new RecordingHost().environment, { ...PLAN, near: [5, 6], standby: [5] });
    expect([choice.any(), choice.after(4), choice.after(6)]).toEqual([6, 6, 4]);
    choice.markDown(6);
    expect(choice.any()).toBe(4);
    choice.markDown(4);
    expect([choice.any(), choice.after(4)]).toEqual([5, 5]);
    choice.markUp(6);
    expect(choice.any()).toBe(6);
  });

  it('passes over the one that misses its checks, if all are marked down', () => {
    const host = new RecordingHost();
    const choice = createReplicaChoice(host.environment, { ...PLAN, near: [5], standby: [5] });
    for (host.now of [0, SECOND]) choice.any();
    for (const replica of [4, 6]) choice.markDown(replica);
    expect([choice.any(), choice.after(4)]).toEqual([4, 6]);
  });

  it('checks its replicas that are down once a second', () => {
    const host = new RecordingHost();
    const choice = createReplicaChoice(host.environment, PLAN);
    choice.any();
    for (const replica of [5, 8]) choice.markDown(replica);
    for (const [now, checked] of [
      [7, [5]],
      [SECOND + 6, []],
      [SECOND + 7, [5]],
    ] as const) {
      host.now = now;
      choice.any();
      expect(host.receivers()).toEqual(checked);
    }
  });
});

describe('a session client', () => {
  it.each([
    ['one', [6, 6]],
    ['ends', [5, 4]],
    ['any-read', [5, 6]],
    ['all', [6, 6]],
  ] as const)(
    'with entry points %s, after a write via 5 that 6 answers, writes and reads at %j',
    (entryPoints, asked) => {
      const { host, client, reply } = clientWith({ entryPoints, near: [6] });
      client.invoke('write', 'k', 0, { via: 5 });
      reply(6, OK);
      client.invoke('write', 'k', 0);
      client.invoke('read', 'k', 0);
      expect(host.receivers()).toEqual([5, ...asked]);
    },
  );

  it('avoids standbys and replicas that shut down', () => {
    const { host, client } = clientWith({ standby: [4] });
    client.receive(5, SHUTDOWN_NOTICE);
    client.invoke('read', 'k', 0);
    expect(host.receivers()).toEqual([6]);
  });

  it.each(['timeout', 'redirect', 'disconnect'])(
    'avoids a freely chosen replica from a %s until it passes a health check',
    (failure) => {
      const { host, client, reply, expire } = clientWith({ entryPoints: 'all' });
      const read = () => {
        client.invoke('read', 'k', 0);
        return host.receivers().at(-1);
      };
      read();
      if (failure === 'timeout') expire();
      if (failure === 'redirect') reply(4, { status: 'not-leader', leader: 6 });
      reply(4, OK);
      if (failure === 'disconnect') client.disconnected?.(4);
      expect(read()).toBe(5);
      const healthy = { ...SHUTDOWN_NOTICE, answer: OK };
      client.receive(4, healthy);
      expect(read()).toBe(4);
    },
  );

  it('follows three hints in each attempt, and ignores outdated refusals', () => {
    const { host, client, reply, expire, outcomes } = clientWith();
    const denied = { status: 'error', denied: true };
    client.invoke('write', 'k', 0);
    for (const from of [4, 6, 4, 6]) reply(from, { status: 'not-leader', leader: 10 - from });
    reply(6, denied);
    expire();
    reply(5, denied);
    reply(4, denied, 2);
    client.disconnected?.(4);
    reply(5, { status: 'not-leader', leader: 6 }, 2);
    reply(6, denied, 2);
    expect([host.receivers(), outcomes]).toMatchObject([[4, 6, 4, 6, 5, 6], [{ type: 'fail', reason: 'denied' }]]);
  });

  it('honours a demand, also for null and zero', () => {
    const { host, client, reply } = clientWith();
    client.invoke('read', 'k', 0, { valueBytes: 70 });
    reply(4, OK);
    client.invoke('cas', 'k', 0, { expected: null, value: 0, valueBytes: 7, timeout: 130 });
    expect(host.take()).toMatchObject([
      { command: { answerBytes: 70 } },
      { command: { expected: null, value: 0 }, wireBytes: 64 + 1 + 7 },
    ]);
    expect(host.timers.get(0)).toBe(130);
  });

  it('measures only waits for the replica that answered last', () => {
    const { host, client, reply, outcomes } = clientWith();
    for (const [wait, leader] of [
      [20, 4],
      [30, 4],
      [50, 5],
    ]) {
      client.invoke('read', 'k', 0);
      if (leader !== 4) reply(4, { status: 'not-leader', leader });
      host.now += wait;
      reply(leader, OK);
    }
    expect(outcomes.map(({ waited }) => waited)).toEqual([0, 30, 0]);
  });

  it.each([
    ['refused', 1],
    ['accepted', 0],
  ] as const)(
    'that retries only refusals has, after a broken connection that was %s, %i operations left',
    (connection, pending) => {
      const { client } = clientWith({ connect: () => connection, retry: { ...retry, on: ['refused'] } });
      client.invoke('write', 'k', 0);
      client.disconnected?.(4);
      expect(client.pending()).toBe(pending);
    },
  );

  it.each([
    [30, false, 900, 'info'],
    [30, true, 230, 'info'],
    [950, false, 900, 'fail'],
  ])('with a handshake of %i and limitLast %s ends an unanswered write at %i as %s', (wait, limitLast, end, type) => {
    const told: string[] = [];
    const choice = {
      replica: 6,
      handshake: Handshake.begin(() => wait, 6, 0, undefined),
      connected: () => told.push('connected'),
      failed: (condition: string) => told.push(condition),
    };
    const { host, client, expire, outcomes } = clientWith({
      route: { connectTimeout: undefined, next: () => choice },
      retry: { ...retry, attempts: 1, ...(limitLast && { limitLast }) },
    });
    client.invoke('write', 'k', 0);
    for (let i = 0; i < 3 && client.pending() > 0; i++) expire();
    expect([host.now, outcomes, told]).toMatchObject([
      end,
      [{ type }],
      type === 'fail' ? ['refused'] : ['connected', 'timeout'],
    ]);
  });

  it('with a route follows no hint, and fails soon if the route has no replica', () => {
    const choices = [{ replica: 6 }];
    const { host, client, reply, expire, outcomes } = clientWith({
      route: { connectTimeout: undefined, next: () => choices.pop() },
      retry: { ...retry, on: ['error'] },
    });
    client.invoke('write', 'k', 0);
    reply(6, { status: 'not-leader', leader: 5 });
    expire();
    expire();
    expect([host.receivers(), host.now, outcomes]).toMatchObject([[6], 100, [{ type: 'fail', reason: 'not-leader' }]]);
  });
});

it('each restarted client gets a new id', () => {
  const identify = createClientIdentities();
  expect([0, 1, 1].map((incarnation) => identify(new RecordingHost(9, incarnation).environment).self)).toEqual([
    9,
    2 ** 20,
    2 ** 20 + 1,
  ]);
});

it('a client remembers 4096 keys, and no lists', () => {
  const seen = createLastSeen();
  for (let key = 0; key <= 4096; key++) seen.set(String(key), key);
  seen.set('2', [5]);
  expect(['0', '1', '2'].map(seen.get)).toEqual([null, 1, null]);
  for (let key = 4097; key < 20_000; key++) seen.set(String(key), key);
  expect(['4096', '15903', '15904', '19999'].map(seen.get)).toEqual([null, null, 15_904, 19_999]);
});

it('only a successful read has its demanded size', () => {
  const read = { op: 'read', key: 'k', answerBytes: 70 } as const;
  expect([5, 90].map((held) => answerBytes(read, { status: 'ok', value: 1 }, held))).toEqual([64 + 70, 64 + 90]);
  expect(answerBytes(read, { status: 'overload' }, 0)).toBe(64);
});
