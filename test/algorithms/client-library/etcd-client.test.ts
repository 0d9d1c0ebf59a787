/** The client of etcd against three members that a test answers by hand. */
import { describe, expect, it } from 'vitest';
import type { ClientObserver } from '../../../src/algorithms/client-library/client-library.ts';
import { etcdClient } from '../../../src/algorithms/client-library/etcd-client.ts';
import { isPing, isStoreRequest, pong } from '../../../src/algorithms/client-library/store-messages.ts';
import type { Message } from '../../../src/algorithms/environment.ts';
import { defaultValues } from '../../../src/core/parameters.ts';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import { SECOND } from '../../../src/core/time.ts';

function createWorld(options = {}, connected = [0, 1, 2]) {
  let now = 0;
  const timers = new Map<number, number>();
  const asked: number[] = [];
  const pinged: number[][] = [];
  const outcomes: string[] = [];
  const environment = {
    self: 9,
    now: () => now,
    setTimer: (id: number, delay: number) => timers.set(id, now + delay),
    cancelTimer: (id: number) => timers.delete(id),
    send(to: number, message: Message) {
      if (isStoreRequest(message)) asked.push(to);
      if (isPing(message) && now > 0) pinged.push([to, now / SECOND]);
    },
  };
  const plan = {
    replicas: [0, 1, 2],
    first: 0,
    timeout: 20 * SECOND,
    attemptTimeout: 20 * SECOND,
    retry: { attempts: 1, backoff: { min: 0, max: 0 }, budget: 0 },
    valueBytes: 10,
    random: randomStream(1, 'test'),
  };
  const observer: ClientObserver = {
    invoked() {},
    completed: (_, { type, reason }) => outcomes.push(`${type} ${reason} ${now / SECOND}`),
  };
  const client = etcdClient.create(environment as never, plan, observer, defaultValues(etcdClient.options, options));
  client.start({ records: [], integrity: 'clean' });
  for (const member of connected) client.receive(member, pong(true));

  function runUntil(seconds: number) {
    for (;;) {
      const [next] = [...timers].sort((a, b) => a[1] - b[1]);
      if (next === undefined || next[1] > seconds * SECOND) break;
      now = next[1];
      timers.delete(next[0]);
      client.timeout(next[0]);
    }
    now = seconds * SECOND;
  }
  const call = (f: 'read' | 'write', count = 1) => {
    for (let i = 0; i < count; i++) client.invoke(f, 'k', 0);
  };
  return { client, asked, pinged, outcomes, runUntil, call };
}

describe('etcd-client', () => {
  it('uses its members in turn, also those that have let requests time out', () => {
    const { asked, call, runUntil } = createWorld();
    call('write', 3);
    runUntil(30);
    call('write', 3);
    expect(asked).toEqual([0, 1, 2, 0, 1, 2]);
  });

  it('repeats a read when its connection breaks, but no write', () => {
    const { client, asked, outcomes, call, runUntil } = createWorld({}, [0]);
    call('read');
    call('write');
    client.receive(1, pong(true));
    client.disconnected?.(0);
    runUntil(1);
    expect(asked).toEqual([0, 0, 1]);
    expect(outcomes).toEqual(['info disconnected 0']);
  });

  it('holds a request until a member is connected, and knows that an unsent write had no effect', () => {
    const { client, asked, outcomes, call, runUntil } = createWorld({}, []);
    call('write');
    runUntil(10);
    call('write');
    runUntil(25);
    client.receive(2, pong(true));
    expect(outcomes).toEqual(['fail timeout 20']);
    expect(asked).toEqual([2]);
  });

  it('tries to reconnect at once, and then after a second', () => {
    const { client, pinged, runUntil } = createWorld();
    runUntil(5);
    client.disconnected?.(1);
    client.disconnected?.(1);
    runUntil(60);
    expect(pinged).toEqual([
      [1, 5],
      [1, 6],
    ]);
  });

  it('closes a connection whose keep-alive ping gets no answer', () => {
    const { client, outcomes, call, runUntil } = createWorld({
      keepAliveTime: 10 * SECOND,
      keepAliveTimeout: 3 * SECOND,
    });
    call('write');
    runUntil(30);
    expect(outcomes).toEqual(['info disconnected 13']);
    expect(client.connections?.()).toEqual({ open: [1, 2], closed: [0] });
  });
});
