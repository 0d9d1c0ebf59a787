/** How time passes for who watches, and what there is to see: on a reel made by hand. */
import { describe, expect, it } from 'vitest';
import { advancePlayback, eventAt } from '../../src/playground/advance-playback.ts';
import type { TraceSegment } from '../../src/playground/engine/trace-segment.ts';
import { frameAt } from '../../src/playground/frame-at.ts';
import { markDelayedMessages } from '../../src/playground/mark-delayed-messages.ts';

const message = { from: 0, to: 1, text: '', before: 0 };
const up = { power: 'up', parts: [] } as const;
const down = { power: 'down', parts: [] } as const;

/** Events at 0, 100, 100, 300 µs and, after a long wait, 1 s. */
const reel: TraceSegment = {
  number: 0,
  first: 0,
  times: Float64Array.of(0, 100, 100, 300, 1_000_000),
  fingerprints: [],
  views: [
    [{ event: 0, value: up }],
    [
      { event: 0, value: up },
      { event: 3, value: down },
    ],
  ],
  faultState: [{ event: 0, value: { faults: [], cut: [] } }],
  flights: [
    { ...message, id: 1, kind: 'a', sent: 100, sentBy: 1, ended: 300, endedBy: 3 },
    { ...message, id: 2, kind: 'b', sent: 100, sentBy: 2, ended: 100, endedBy: 2, lost: 'partition' },
  ],
  calls: [
    { id: '0/1', from: 0, text: 'read of x', madeBy: 1, endedBy: 4, endedAt: 1_000_000, outcome: 'ok', answer: '3' },
  ],
  isLast: true,
};
const reelOf = (): TraceSegment => reel;

describe('time', () => {
  it('passes at its pace, through events that share an instant', () => {
    const options = { rate: 100, shorten: false };
    expect(advancePlayback({ event: 0, time: 0 }, 0.5, options, reelOf)).toEqual({ event: 0, time: 50 });
    expect(advancePlayback({ event: 0, time: 50 }, 1, options, reelOf)).toEqual({ event: 2, time: 150 });
    expect(advancePlayback({ event: 2, time: 150 }, 1.5, options, reelOf)).toEqual({ event: 3, time: 300 });
  });

  it('is the same in one step and in many', () => {
    const options = { rate: 70, shorten: true };
    let moment = { event: 0, time: 0 };
    for (let i = 0; i < 40; i++) moment = advancePlayback(moment, 0.1, options, reelOf);
    const once = advancePlayback({ event: 0, time: 0 }, 4, options, reelOf);
    expect(moment.event).toBe(once.event);
    expect(moment.time).toBeCloseTo(once.time, 3);
  });

  it('passes over waits, and stands still where the run ends', () => {
    expect(advancePlayback({ event: 3, time: 300 }, 1, { rate: 100, shorten: true }, reelOf)).toEqual({
      event: 4,
      time: 1_000_000,
    });
    expect(advancePlayback({ event: 3, time: 300 }, 1, { rate: 100, shorten: false }, reelOf)).toEqual({
      event: 3,
      time: 400,
    });
    expect(advancePlayback({ event: 4, time: 1_000_000 }, 9, { rate: 100, shorten: true }, reelOf)).toEqual({
      event: 4,
      time: 1_000_000,
    });
  });

  it('finds the last event of an instant', () => {
    expect([-1, 0, 99, 100, 299, 2e6].map((time) => eventAt(reel, time))).toEqual([0, 0, 0, 2, 2, 4]);
  });
});

describe('the picture', () => {
  const at = (event: number, time: number) => frameAt(reel, { event, time }, 100);

  it('has machines as they are after the event', () => {
    expect(at(2, 299).views).toEqual([up, up]);
    expect(at(3, 300).views).toEqual([up, down]);
  });

  it('has messages where they are on their way', () => {
    expect(at(0, 50).flights).toEqual([]);
    expect(at(2, 200).flights[0]).toEqual({ flight: reel.flights[0], share: 0.5 });
    expect(at(3, 300).flights.map(({ flight }) => flight.id)).toEqual([]);
  });

  it('shows what was lost at once as it leaves, and forgets it', () => {
    const lost = (time: number) => at(2, time).flights.find(({ flight }) => flight.id === 2);
    expect(lost(120)).toMatchObject({ share: 0.2 });
    expect(lost(120)?.fading).toBeUndefined();
    expect(lost(200)?.fading).toBeCloseTo(0.55);
    expect(lost(290)).toBeUndefined();
  });

  it('does not tell how a call will end', () => {
    expect(at(2, 200).calls).toEqual([{ id: '0/1', from: 0, text: 'read of x', madeBy: 1 }]);
    expect(at(4, 1_000_000).calls).toEqual(reel.calls);
  });

  it('has what is held up wait at its sender, and fly when it gets through', () => {
    const sent = { ...message, kind: 'a', sentBy: 1 };
    const held = { ...sent, id: 3, sent: 0, ended: 5000, endedBy: 4 };
    const quick = [100, 200, 300].map((at) => ({ ...sent, id: at, sent: at, ended: at + 100, endedBy: 3 }));
    markDelayedMessages([...quick, held], 5000, 100);
    const seen = (time: number) => frameAt({ ...reel, flights: [held] }, { event: 2, time }, 100).flights[0];
    expect(seen(4800)).toMatchObject({ share: 0, isHeld: true });
    expect(seen(4950)).toEqual({ flight: held, share: 0.5 });
    expect(quick.map((flight) => 'leaves' in flight && flight.leaves)).toEqual([undefined, undefined, undefined]);
  });
});
