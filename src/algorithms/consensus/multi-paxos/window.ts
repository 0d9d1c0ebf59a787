/**
 * The window: the slots whose acceptors are known, so that a leader may propose for them ("Paxos Made Simple" §3). It reaches α slots
 * beyond the last chosen one.
 *
 * No fixed α suits every store. A small one limits the writes per round trip, and a large one makes each membership change fill that
 * many slots. With `alpha: 0`, a value can therefore *reserve* later slots for the present acceptors. Like a configuration, a
 * reservation counts once its slot is chosen, so all replicas still agree on the acceptors of each slot.
 */
import { isChanging } from './membership.ts';
import type { SlotValue } from './slots.ts';
import type { Leadership, Paxos } from './state.ts';

export const windowEnd = ({ state, options }: Paxos): number =>
  Math.max(state.commitIndex + options.alpha, state.reserved);

/** `value`, which is about to be proposed, with a reservation for twice the open slots if α is too small for them. */
export function withReservation(
  { state, options }: Paxos,
  { nextSlot, queue }: Leadership,
  value: SlotValue,
): SlotValue {
  const last = nextSlot - 1 + queue.length;
  const wanted = 2 * (last - state.commitIndex);
  // A value of an earlier ballot must be proposed unchanged. The no-ops of a membership change are no load.
  if (wanted <= options.alpha || !options.growsWindow || value.origin !== state.ballot || isChanging(state))
    return value;
  return { ...value, reserves: last + wanted };
}
