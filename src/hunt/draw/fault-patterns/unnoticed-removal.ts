/**
 * For schemes with a configuration. A replica loses the other replicas, and goes on renewing its lease until shortly before they
 * remove or depose it. The news of that is lost. Clients read from it all the time around the end of its lease.
 */
import { machineName } from '../../shrink/machine-names.ts';
import type { FaultPattern } from '../fault-pattern.ts';

/** A `count` that covers every message of a link. */
const ALL = 1000;
const READS = 14;

export const unnoticedRemoval: FaultPattern = {
  name: 'unnoticed-removal',
  weight: 6,
  hints: { voters: [2, 3, 3], quick: true, options: { reads: ['primary', 'tail'], consistency: ['strong'] } },
  fits: ({ voters }) => voters > 1,
  inject(builder, at) {
    const { draw, voters, timing, clientProfile } = builder;
    const { timeout, heartbeat } = timing;
    const machine = draw.pick([0, voters - 1, draw.integer(voters)]);
    const [name, key] = [machineName(machine), draw.pick(clientProfile.keys)];
    // A leader drops a member after half the timeout. The members replace a leader after all of it.
    const removedAt = at + (machine === 0 ? timeout.max : timeout.max / 2);
    const over = removedAt + 0.6 * timeout.max;
    const deafFrom = draw.chance(0.3) ? at : removedAt - draw.integer(2 * heartbeat + timeout.max / 4);
    builder.fault(at, 'partition', [name, 'nodes of store'], over - at);
    builder.fault(deafFrom, 'tamper', ['rest', name], over - deafFrom, { messages: 'configuration/is', count: ALL });
    for (let i = 0; i < READS; i++) {
      const time = removedAt - heartbeat + ((over - removedAt + heartbeat) * i) / READS;
      builder.call(time, 'read', { via: machine, key });
      if (i % 4 === 0) builder.call(time, draw.pick(clientProfile.writes), { via: machine === 0 ? 1 : 0, key });
    }
    return over + builder.shortDelay();
  },
};
