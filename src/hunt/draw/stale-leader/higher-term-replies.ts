import { machineName } from '../../shrink/machine-names.ts';
import { duplicateMessages } from '../duplicate-messages.ts';
import { gradualIsolation } from './gradual-isolation.ts';
import { partitionedLeader } from './partitioned-leader.ts';
import { type LeaderIsolation, machinesOf, othersThan, uniform } from './read-from-old-leader.ts';

/**
 * Those who keep faith with it learn of a higher term by the way, from answers to what they said long ago, and are asked for
 * their votes once more.
 */
export const higherTermReplies: LeaderIsolation = (builder, at, old, other) => {
  if (builder.voters < 3) return partitionedLeader(builder, at, old, other);
  const { draw, timing } = builder;
  const { timeout, roundTrip } = timing;
  const former = draw.pick(machinesOf(builder).filter((machine) => machine !== old && machine !== other));
  builder.admin(at, 'transfer-leadership', [former]);
  builder.admin(at + 6 * roundTrip, 'transfer-leadership', [old], timeout.min);
  const restored = at + 14 * roundTrip;
  const window = gradualIsolation(builder, restored, old, other);
  const candidate = machineName(other);
  duplicateMessages(builder, at, [othersThan(other, builder), candidate], restored - at, window.from - at);
  duplicateMessages(
    builder,
    window.from - roundTrip,
    [candidate],
    window.to - window.from,
    uniform(builder, 2 * roundTrip, 8 * roundTrip),
  );
  return window;
};
