/**
 * Two machines are partitioned from the rest, detect it, and accept writes on behalf of the others. After the partition
 * heals, the first handoff messages are dropped. A replica must keep its hints until they have been delivered.
 */
import { SECOND } from '../../../core/time.ts';
import { machineNames } from '../../shrink/machine-names.ts';
import type { FaultPattern } from '../fault-pattern.ts';

const KEYS = 6;
/** Replicas look once a second who is back. */
const NOTICED = 1.2 * SECOND;
/** A `count` that covers every message of a link. */
const ALL = 1000;

export const lostHintedHandoff: FaultPattern = {
  name: 'lost-hinted-handoff',
  weight: 6,
  hints: { voters: [5], quick: true, options: { conflicts: ['siblings'], handoff: ['sloppy'] } },
  fits: ({ voters, carriers }) => voters > 3 && carriers.length > 0,
  inject(builder, at) {
    const { draw, voters, timing, carriers, clientProfile } = builder;
    const { timeout, roundTrip } = timing;
    const first = draw.integer(voters);
    const machines = Array.from({ length: voters }, (_, i) => (first + i) % voters);
    const [pair, others] = [machines.slice(0, 2), machines.slice(2)];
    const noticed = at + timeout.max + 2 * roundTrip;
    const back = noticed + draw.between(timeout.min, 4 * timeout.max);
    builder.fault(at, 'partition', [machineNames(pair), machineNames(others)], back - at);
    for (let i = 0; i < KEYS; i++) {
      const [via, key] = [draw.pick(pair), `kept-${Math.round(at)}-${i}`];
      // The failed read shows the coordinator which replicas are away.
      builder.call(at + 1, 'read', { via, key });
      builder.call(noticed + draw.integer(back - noticed), draw.pick(clientProfile.writes), { via, key });
    }
    const lost = { count: draw.chance(0.5) ? 1 + draw.integer(8) : ALL };
    const messages = draw.chance(0.6) ? carriers : [draw.pick(carriers)];
    for (const kind of messages) {
      const parameters = { ...lost, messages: kind };
      builder.fault(back - roundTrip, 'tamper', [machineNames(pair), machineNames(others)], NOTICED, parameters);
    }
    return back + NOTICED + builder.shortDelay();
  },
};
