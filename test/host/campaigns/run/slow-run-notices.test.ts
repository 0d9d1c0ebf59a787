import { describe, expect, it } from 'vitest';
import {
  onSlowRunNotice,
  type SlowRunNotice,
  sendSlowRunNotices,
} from '../../../../src/host/campaigns/run/slow-run-notices.ts';
import { describeSlowRun } from '../../../../src/host/commands/parts/report-problems.ts';

const HOUR = 3_600_000_000;

/** `end` returns all notices so far. A channel keeps their order, so it sends a last one and waits for that. */
function listen(): { readonly name: string; end(): Promise<SlowRunNotice[]> } {
  const heard: SlowRunNotice[] = [];
  const { name, close } = onSlowRunNotice((notice) => heard.push(notice));
  const end = async (): Promise<SlowRunNotice[]> => {
    const channel = new BroadcastChannel(name);
    channel.postMessage({ reason: 'last' });
    channel.close();
    await expect.poll(() => heard.at(-1)?.reason, { interval: 1 }).toBe('last');
    close();
    return heard.slice(0, -1);
  };
  return { name, end };
}

describe('a run that has to simulate every second for long', () => {
  it('says so once for each reason, with what it takes', async () => {
    const { name, end } = listen();
    let milliseconds = 0;
    const report = sendSlowRunNotices(name, 7, () => (milliseconds += 1000));
    // Of so many hours even the quickest take their time.
    const until = 1e12 * HOUR;
    for (let hour = 1; hour <= 9; hour++) {
      report({ reason: hour < 7 ? 'a fault is active' : 'web never rests', since: 0, now: hour * HOUR, until });
    }
    const heard = await end();
    expect(heard.map(({ seed, reason }) => [seed, reason])).toEqual([
      [7, 'a fault is active'],
      [7, 'web never rests'],
    ]);
    expect(heard[0].secondsLeft).toBeGreaterThan(5);
  });

  it('keeps quiet where that is over in a moment', async () => {
    const { name, end } = listen();
    let milliseconds = 0;
    const report = sendSlowRunNotices(name, 7, () => (milliseconds += 1000));
    for (let hour = 1; hour <= 9; hour++) report({ reason: 'x', since: 0, now: hour * HOUR, until: hour * HOUR });
    const heard = await end();
    expect(heard).toEqual([]);
  });

  it('does not predict years from hours that took a millisecond', async () => {
    const { name, end } = listen();
    let milliseconds = 0;
    const report = sendSlowRunNotices(name, 7, () => ++milliseconds);
    for (let hour = 1; hour <= 9; hour++) report({ reason: 'x', since: 0, now: hour * HOUR, until: 87_600 * HOUR });
    const heard = await end();
    expect(heard).toEqual([]);
  });

  it('is told about in a sentence', () => {
    const notice = {
      seed: 4,
      reason: 'store has no leader',
      since: 876 * HOUR,
      now: 880 * HOUR,
      until: 890 * HOUR,
    };
    expect(describeSlowRun({ ...notice, secondsLeft: 40.2 })).toBe(
      'the run with seed 4 has not fast-forwarded since 36 d 12 h (reason: store has no leader); ' +
        'simulating every second up to 37 d 2 h will take about 40 s',
    );
  });
});
