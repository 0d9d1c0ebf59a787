/**
 * Lets a restarted replica skip reapplying its log, if its state machine has kept the state of an earlier incarnation.
 */
import type { StateMachine } from './consensus.ts';

/** Shorter replays are cheap, and observers can see them entry by entry. */
const WORTH_SPARING = 1024;

/** The index up to which everything is in effect, given what is applied and what is committed. `termAt`: as `apply` has it. */
export function resumeMachine(
  machine: StateMachine,
  applied: number,
  committed: number,
  termAt: (index: number) => number | undefined,
): number {
  if (committed - applied < WORTH_SPARING) return applied;
  return machine.resume?.(committed, termAt) ?? applied;
}
