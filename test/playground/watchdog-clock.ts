/** A lab's watchdog counts the ticks of an interval. Here they come from the test alone, so a busy machine stops no correct code. */
import type { Page } from 'playwright-core';

const MANUAL_INTERVALS = `{
  const intervals = new Map();
  let last = 0;
  window.setInterval = (tick, ms) => (intervals.set(++last, { tick, ms }), last);
  window.clearInterval = (id) => intervals.delete(id);
  window.advanceIntervals = (total) => {
    for (const [id, { tick, ms }] of intervals) for (let at = ms; at <= total && intervals.has(id); at += ms) tick();
  };
}`;

/** Call it before the page loads. */
export const holdWatchdog = (page: Page): Promise<unknown> => page.addInitScript(MANUAL_INTERVALS);

export const advanceWatchdog = (page: Page, ms: number): Promise<void> => page.evaluate(`advanceIntervals(${ms})`);
