import { describe, expect, it } from 'vitest';
import {
  onSlowRunNotice,
  type SlowRunNotice,
  sendSlowRunNotices,
} from '../../../../src/host/campaigns/run/slow-run-notices.ts';
import { describeSlowRun } from '../../../../src/host/commands/parts/report-problems.ts';

const HOUR = 3_600_000_000;

describe('a run that has to simulate every second for long', () => {
  it('says so once for each reason, with what it takes', async () => {
    const heard: SlowRunNotice[] = [];
    const { name, close } = onSlowRunNotice((notice) => heard.push(notice));
    let milliseconds = 0;
    const report = sendSlowRunNotices(name, 7, () => (milliseconds += 1000));
    // Of so many hours even the quickest take their time.
    const until = 1e12 * HOUR;
    for (let hour = 1; hour <= 9; hour++) {
      report({ reason: hour < 7 ? 'a fault is active' : 'web never rests', since: 0, now: hour * HOUR, until });
    }
    await new Promise((resolve) => setTimeout(resolve, 50));
    close();
    expect(heard.map(({ seed, reason }) => [seed, reason])).toEqual([
      [7, 'a fault is active'],
      [7, 'web never rests'],
    ]);
    expect(heard[0].secondsLeft).toBeGreaterThan(5);
  });

  it('keeps quiet where that is over in a moment', async () => {
    const heard: SlowRunNotice[] = [];
    const { name, close } = onSlowRunNotice((notice) => heard.push(notice));
    const report = sendSlowRunNotices(name, 7);
    for (let hour = 1; hour <= 9; hour++) report({ reason: 'x', since: 0, now: hour * HOUR, until: hour * HOUR });
    await new Promise((resolve) => setTimeout(resolve, 50));
    close();
    expect(heard).toEqual([]);
  });

  it('does not predict years from hours that took a millisecond', async () => {
    const heard: SlowRunNotice[] = [];
    const { name, close } = onSlowRunNotice((notice) => heard.push(notice));
    let milliseconds = 0;
    const report = sendSlowRunNotices(name, 7, () => ++milliseconds);
    for (let hour = 1; hour <= 9; hour++) report({ reason: 'x', since: 0, now: hour * HOUR, until: 87_600 * HOUR });
    await new Promise((resolve) => setTimeout(resolve, 50));
    close();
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
