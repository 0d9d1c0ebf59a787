/**
 * Most voters are exchanged at once, with commands under way, and in the same moments the network parts some who leave from
 * some who stay: who decides on a command, and who confirms a read, must not depend on who has heard of the change yet.
 * Newcomers may see both sides.
 */
import { MILLISECOND } from '../../../core/time.ts';
import { machineNames } from '../../shrink/machine-names.ts';
import type { FaultPattern } from '../fault-pattern.ts';

/** Trips within which some know of the change, or of what was decided before it, and others do not. */
const TRIPS = 3;
/** How often the leader stays, and is left alone with the newcomers: for the others, nothing has changed. */
const ALONE = 0.5;
/** A client waits at least so long before it asks somebody else. */
const RETRY = 200 * MILLISECOND;
/** How often the network parts before the change has begun. */
const EARLY = 0.4;

export const exchangedVoters: FaultPattern = {
  name: 'exchanged-voters',
  weight: 7,
  hints: {
    voters: [3, 3, 5],
    spares: 2,
    quick: true,
    // A leader that looks for its quorum is gone before the others have another one.
    options: { alpha: [1, 2, 5], maxInflight: [1, 3], checkQuorum: [true, false] },
  },
  fits: ({ voters, spares }) => voters > 2 && spares > 0,
  inject(builder, at) {
    const { draw, voters, spares, timing, clientProfile } = builder;
    const { timeout, roundTrip } = timing;
    const first = draw.integer(voters);
    const before = Array.from({ length: voters }, (_, i) => (first + i) % voters);
    const [leader, ...others] = before;
    const newcomers = Array.from({ length: spares }, (_, i) => voters + i);
    const alone = draw.chance(ALONE);
    const staying = alone
      ? [leader]
      : draw.pick([[], [leader], [leader], others.slice(0, 1), others.slice(0, Math.floor(voters / 2))]);
    const leaving = before.filter((machine) => !staying.includes(machine));
    if (draw.chance(0.8)) builder.admin(at, 'transfer-leadership', [leader]);

    const change = at + 3 * roundTrip + builder.mediumDelay();
    // Whoever leads the others next must not get the same order.
    const insists = alone ? 6 * Math.max(1, roundTrip) : 2 * timeout.max;
    builder.admin(change, 'replace', [...staying, ...draw.some(newcomers, 0.7)], insists);
    const key = draw.pick(clientProfile.keys);
    for (let i = draw.integer(10); i > 0; i--) {
      builder.call(change - roundTrip + draw.integer(2 * Math.max(1, roundTrip)), draw.pick(clientProfile.writes), {
        via: leader,
        key,
      });
    }
    const cut =
      change +
      (draw.chance(EARLY) ? -draw.integer(Math.max(1, roundTrip)) : draw.integer(TRIPS * Math.max(1, roundTrip)));
    const apart = [leaving, [...staying, ...newcomers]];
    const sides = alone
      ? apart
      : draw.pick([
          [[leader], others],
          [[leader], others],
          apart,
          [
            [leader, others[0]],
            [...others.slice(1), ...newcomers],
          ],
        ]);
    // Some reads wait for those who leave; others are made when those may have another leader.
    for (let i = draw.integer(6); i > 0; i--)
      builder.call(change + draw.integer(4 * Math.max(1, roundTrip)), 'read', { via: leader });
    // Until the others have another leader, and clients have found it.
    const span = draw.between(1.5 * timeout.max, 5 * timeout.max) + (alone ? 3 * RETRY : 0);
    const kind = alone ? 'partition' : draw.pick(['partition', 'one-way-partition']);
    builder.fault(cut, kind, sides.map(machineNames), span);
    for (let i = draw.integer(8); i > 0; i--) {
      builder.call(cut + draw.between(roundTrip, span), draw.pick(clientProfile.writes), {
        via: builder.machine(),
        key,
      });
    }
    for (let i = draw.integer(6); i > 0; i--) {
      builder.call(cut + span - draw.integer(span / 2), 'read', { via: leader, key });
    }
    if (draw.chance(0.2))
      builder.fault(cut + draw.between(roundTrip, span), 'crash', ['all nodes'], builder.mediumDelay());
    return cut + (alone || draw.chance(0.6) ? span : builder.mediumDelay());
  },
};
