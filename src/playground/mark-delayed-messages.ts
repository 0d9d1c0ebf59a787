/**
 * Marks messages that were delayed by a partition, a lost packet or a user's action. They are drawn waiting at the
 * sender and then moving at normal speed, rather than creeping along the link.
 */
import { getOrCreate } from '../core/get-or-create.ts';
import type { Micros } from '../core/time.ts';
import type { SentMessage } from './engine/trace-segment.ts';

/**
 * This share of a link's messages counts as quick. A message that takes the given multiple of their latency counts as
 * delayed.
 */
const QUICK = 0.1;
const HELD = 10;

const linkOf = ({ from, to }: SentMessage): string => `${from}/${to}`;

/**
 * Recomputes `leaves` for all messages. `now`: the time up to which they are known. `usual`: the typical message
 * latency.
 */
export function markDelayedMessages(flights: readonly SentMessage[], now: Micros, usual: Micros): void {
  const times = new Map<string, Micros[]>();
  for (const flight of flights) {
    if (flight.ended === undefined || flight.lost !== undefined) continue;
    getOrCreate(times, linkOf(flight), (): Micros[] => []).push(flight.ended - flight.sent);
  }
  const quick = new Map(
    [...times].map(([link, all]) => [link, all.sort((a, b) => a - b)[Math.floor(all.length * QUICK)]]),
  );
  for (const flight of flights) {
    const { sent, ended, lost } = flight;
    const flies = Math.max(quick.get(linkOf(flight)) ?? usual, 1);
    const isHeld = (ended ?? now) - sent > HELD * flies;
    flight.leaves = !isHeld ? undefined : ended === undefined || lost !== undefined ? Infinity : ended - flies;
  }
}
