/** One candidate with the default options. The test plays the store. */
import { describe, expect, it } from 'vitest';
import { chubby } from '../../../src/algorithms/election/chubby.ts';
import { clientGo } from '../../../src/algorithms/election/client-go.ts';
import type { ElectionRecipe, LockAnswer, LockRequest } from '../../../src/algorithms/election/election.ts';
import { zookeeper } from '../../../src/algorithms/election/zookeeper.ts';
import { defaultValues } from '../../../src/core/parameters.ts';
import { SECOND } from '../../../src/core/time.ts';

function start(recipe: ElectionRecipe, options = {}) {
  let now = 0;
  let last: { call: number; request: LockRequest };
  const timers = new Map<number, number>();
  const events: string[] = [];
  const candidate = recipe.create(
    {
      identity: 'me',
      lock: 'lock',
      now: () => now,
      wallClock: () => now,
      random: () => 0,
      setTimer: (timer, delay) => timers.set(timer, now + delay),
      cancelTimer: (timer) => timers.delete(timer),
      ask(call, request) {
        last = { call, request };
      },
      watch: (key) => events.push(`watches ${key}`),
      lead: (token) => events.push(`leads with ${token} at ${now / SECOND}`),
      stop: () => events.push(`stops at ${now / SECOND}`),
    },
    defaultValues(recipe.options, options),
  );
  candidate.start();
  const answer = (given: LockAnswer) => candidate.answered(last.call, given);
  function advanceTo(seconds: number): void {
    for (;;) {
      const [next] = [...timers].sort(([, a], [, b]) => a - b);
      if (next === undefined || next[1] > seconds * SECOND) break;
      now = next[1];
      timers.delete(next[0]);
      candidate.timeout(next[0]);
    }
    now = seconds * SECOND;
  }
  return {
    candidate,
    events,
    advanceTo,
    request: () => last.request,
    ok: (value: string | string[] | null = null) => answer({ status: 'ok', value }),
    mismatch: () => answer({ status: 'mismatch' }),
  };
}

describe('client-go', () => {
  const heldBy = (holderIdentity: string, renewTime = 0) =>
    JSON.stringify({ holderIdentity, leaseDuration: 15 * SECOND, acquireTime: 0, renewTime, leaderTransitions: 4 });

  it('takes over with the next token at its first poll 15 s after the record last changed', () => {
    const worker = start(clientGo);
    worker.ok(heldBy('other'));
    for (let second = 2; second <= 18; second += 2) {
      worker.advanceTo(second);
      worker.ok(heldBy('other', 1));
    }
    expect(worker.request()).toMatchObject({ op: 'cas', expected: heldBy('other', 1) });
    worker.ok();
    expect(worker.events).toEqual(['leads with 5 at 18']);
  });

  it('does not lead if another candidate writes first', () => {
    const worker = start(clientGo);
    worker.ok(null);
    worker.mismatch();
    expect(worker.events).toEqual([]);
  });

  it('takes a released lease at once, and stops 10 s into a round of renewals that fail', () => {
    const worker = start(clientGo);
    worker.ok(heldBy(''));
    worker.ok();
    worker.ok();
    worker.advanceTo(3);
    worker.mismatch();
    worker.ok(heldBy('other'));
    worker.advanceTo(60);
    expect(worker.events).toEqual(['leads with 5 at 0', 'stops at 12']);
  });

  it.each([true, false])('releases its lease only with releaseOnCancel: %s', (releaseOnCancel) => {
    const worker = start(clientGo, { releaseOnCancel });
    worker.ok(null);
    expect(worker.candidate.release?.()).toBeUndefined();
    worker.ok();
    expect(worker.candidate.release?.() !== undefined).toBe(releaseOnCancel);
  });
});

const OWN = '7 session/me.1';

/** The session takes 1 s to open. Then the candidate asks for the lock, and reads it. */
function finding(recipe: ElectionRecipe, lock: string | string[]) {
  const worker = start(recipe);
  worker.advanceTo(1);
  worker.ok();
  worker.ok();
  worker.ok(lock);
  return worker;
}

describe('zookeeper', () => {
  it('watches only its predecessor, and leads once it is first', () => {
    const worker = finding(zookeeper, ['5 a', '6 b', OWN]);
    worker.candidate.gone?.('b');
    worker.ok(['5 a', OWN]);
    worker.candidate.gone?.('a');
    worker.ok([OWN, '8 c']);
    expect(worker.events).toEqual(['watches b', 'watches a', 'leads with 7 at 1']);
  });

  it('renews after a third of 18 s, and stops two thirds after it sent its last successful renewal', () => {
    const worker = finding(zookeeper, [OWN]);
    worker.advanceTo(8);
    worker.ok();
    worker.advanceTo(60);
    expect(worker.events).toEqual(['leads with 7 at 1', 'stops at 18']);
  });

  it('stops at once if its session has expired', () => {
    const worker = finding(zookeeper, [OWN]);
    worker.advanceTo(7);
    worker.mismatch();
    expect(worker.events).toEqual(['leads with 7 at 1', 'stops at 7']);
  });
});

describe('chubby', () => {
  it('waits until the lock is free', () => {
    const worker = finding(chubby, '6 other');
    worker.candidate.gone?.('lock');
    expect(worker.events).toEqual(['watches lock']);
    expect(worker.request()).toEqual({ op: 'cas', key: 'lock', value: 'session/me.1', expected: null });
  });

  it('stops after its lease of 12 s, and opens a new session with its lock-delay after 45 s of grace', () => {
    const worker = finding(chubby, OWN);
    worker.advanceTo(56);
    expect(worker.events).toEqual(['leads with 7 at 1', 'stops at 12']);
    expect(worker.request().key).toBe('session/me.1');
    worker.advanceTo(57);
    expect(worker.request()).toMatchObject({ key: 'session/me.2', value: `${12 * SECOND}/${60 * SECOND}` });
  });
});
