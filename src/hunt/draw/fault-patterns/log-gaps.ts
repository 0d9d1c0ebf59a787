/**
 * A leader is cut off with proposals that no other replica gets. Its successor proposes other values for the same slots, of which
 * the followers receive only a few in the middle, and fails. The old leader returns for the next election. A protocol that accepts
 * slots out of order must then recover each slot from logs with gaps and with values of different terms.
 */
import { machineName } from '../../shrink/machine-names.ts';
import type { FaultPattern } from '../fault-pattern.ts';
import { LEADER } from '../plan-builder.ts';

/** A `count` that covers every message of a link. */
const ALL = 1000;

export const logGaps: FaultPattern = {
  name: 'log-gaps',
  weight: 4,
  hints: { voters: [3], transport: 'datagram', quick: true, steadyLinks: true },
  fits: ({ voters, carriers }) => voters > 2 && carriers.length > 0,
  inject(builder, at) {
    const { draw, voters, timing, fsync, carriers, clientProfile } = builder;
    const { timeout, roundTrip } = timing;
    const old = draw.integer(voters);
    const write = (time: number, via: number): void => builder.call(time, draw.pick(clientProfile.writes), { via });
    const [lost, received] = [1 + draw.integer(2), 1 + draw.integer(2)];
    const cut = at + 3 * roundTrip + builder.mediumDelay();
    const elected = cut + draw.between(1.5 * timeout.max, 3 * timeout.max);
    const step = roundTrip + fsync.max;
    const failed = elected + (lost + received + 3) * step;
    const span = draw.between(2 * timeout.max, 4 * timeout.max);
    builder.suppressLoad(cut - roundTrip, failed);
    builder.admin(at, 'transfer-leadership', [old]);
    builder.fault(cut, 'isolate', [machineName(old)], failed - cut, { clients: false });
    for (let i = 2 * (lost + received) + 2; i > 0; i--) write(cut + builder.shortDelay(), old);

    for (const messages of carriers) {
      builder.fault(elected, 'tamper', [LEADER], failed - elected, { messages, count: lost });
      builder.fault(elected, 'tamper', [LEADER], failed - elected, { messages, skip: lost + received, count: ALL });
    }
    for (let i = 0; i < lost + received; i++) write(elected + i * step, (old + 1) % voters);
    builder.fault(failed, draw.pick(['crash', 'isolate']), [LEADER], span);
    return failed + span;
  },
};
