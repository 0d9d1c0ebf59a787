import { expect, it } from 'vitest';
import { chubby } from '../../../src/algorithms/election/chubby.ts';
import { clientGo } from '../../../src/algorithms/election/client-go.ts';
import type { CandidateEnvironment, LockRequest } from '../../../src/algorithms/election/election.ts';
import { createSession } from '../../../src/algorithms/election/parts/session.ts';
import { zookeeper } from '../../../src/algorithms/election/zookeeper.ts';
import { SECOND } from '../../../src/core/time.ts';
import { optionsOf, RecordingHost } from '../recording-host.ts';

const OK = { status: 'ok', value: null } as const;

function worker() {
  const host = new RecordingHost();
  /** The latest first. */
  const calls: (LockRequest & { call: number })[] = [];
  const events: string[] = [];
  const environment: CandidateEnvironment = {
    ...host.environment,
    identity: 'w',
    lock: 'lock',
    ask: (call, request) => calls.unshift({ ...request, call }),
    watch() {},
    lead: (token) => events.push(`lead ${token}`),
    stop: () => events.push('stop'),
  };
  return { host, calls, events, environment };
}

it('a session counts from its requests, ignores late answers, and survives a doubt that is resolved', () => {
  const [RENEW, DOUBT] = [1000, 1001];
  const { host, calls, events, environment } = worker();
  const session = createSession(
    environment,
    { lease: 90, renewEvery: 30, reliance: 70, grace: 400 },
    {
      opened: (name) => events.push(name),
      doubted: () => events.push('doubted'),
      confirmed: () => events.push('confirmed'),
      ended: () => events.push('ended'),
    },
  );
  session.open();
  for (const delay of [4, 9]) {
    host.now += 100;
    session.timeout(RENEW);
    session.answered(calls[1].call, OK);
    expect(session.isReliable()).toBe(false);
    host.now += delay;
    session.answered(calls[0].call, OK);
    expect(Object.fromEntries(host.timers)).toEqual({ [RENEW]: 30 - delay, [DOUBT]: 70 - delay });
    session.timeout(DOUBT);
  }
  session.timeout(RENEW);
  session.answered(calls[0].call, { status: 'mismatch' });
  expect(host.timers.size).toBe(0);
  session.answered(calls[0].call, OK);
  expect(events).toEqual(['session/w.2', 'doubted', 'confirmed', 'doubted', 'ended', 'session/w.3']);
});

it('client-go gives each round of renewals one deadline, and keeps its token when it leads again', () => {
  const [RETRY, DEADLINE] = [0, 1];
  const { host, calls, events, environment } = worker();
  const candidate = clientGo.create(environment, optionsOf(clientGo, { releaseOnCancel: true }));
  const succeed = () => candidate.answered(calls[0].call, OK);
  candidate.start();
  candidate.answered(calls[0].call, { status: 'failed' });
  expect([host.timers.get(RETRY), candidate.release?.()]).toEqual([2 * (1 + 1.2 / 2) * SECOND, undefined]);
  candidate.timeout(RETRY);
  // The read, the acquisition and the first renewal.
  for (let i = 0; i < 3; i++) succeed();
  expect(host.timers.has(DEADLINE)).toBe(false);
  candidate.timeout(RETRY);
  expect(host.timers.get(DEADLINE)).toBe(10 * SECOND);
  host.timers.clear();
  host.now = 700;
  for (let i = 0; i < 2; i++) candidate.answered(calls[0].call, { status: 'failed' });
  candidate.timeout(RETRY);
  expect([...host.timers]).toEqual([[RETRY, 2 * SECOND - 700]]);
  candidate.timeout(DEADLINE);
  succeed();
  expect([events, host.timers.has(DEADLINE), candidate.release?.()?.op]).toEqual([
    ['lead 0', 'stop', 'lead 0'],
    true,
    'cas',
  ]);
});

it.each([
  { recipe: clientGo, takeover: 15 + 2 * 2 * 2.2, timeout: 5, gap: 15 - (5 + 2 + 10), standby: 3.2 },
  { recipe: chubby, takeover: 12 + 60, timeout: 4, gap: 60, standby: 4 },
  { recipe: zookeeper, takeover: 18, timeout: 6, gap: 6, standby: 6 },
])('$recipe.name declares the times that follow from its defaults', ({ recipe, takeover, timeout, gap, standby }) => {
  const options = optionsOf(recipe);
  expect(recipe.guarantees?.(options)).toEqual({
    takeover: takeover * SECOND,
    answersWithin: timeout * SECOND,
    gap: gap * SECOND,
    exclusive: gap >= 0,
  });
  expect(recipe.renewals?.(options)).toMatchObject({ timeout: timeout * SECOND, standby: { every: standby * SECOND } });
});
