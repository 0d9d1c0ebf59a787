/**
 * A machine has missed more than logs are kept for, and gets a snapshot: perhaps of a time when others had a vote. Its
 * disk, its power or a message fails it on the way, and then it is needed.
 */
import type { Micros } from '../../../core/time.ts';
import { machineName } from '../../shrink/machine-names.ts';
import type { FaultPattern } from '../fault-pattern.ts';
import type { PlanBuilder } from '../plan-builder.ts';
import { ALL_MESSAGES } from '../triggers.ts';

/** Entries that it misses. */
const MISSED = { min: 8, more: 8 };
/** The probability that the missed messages are late and not lost. */
const OVERTAKEN = 0.3;

export const snapshotTransfer: FaultPattern = {
  name: 'snapshot-transfer',
  weight: 10,
  hints: {
    voters: [3],
    spares: 1,
    transport: 'datagram',
    quick: true,
    options: { snapshotEvery: [3], snapshotKeep: [0], snapshotChunk: [100], alpha: [1, 2, 5] },
  },
  fits: ({ voters }) => voters > 2,
  inject(builder, at) {
    const { draw, voters, spares, timing, clientProfile } = builder;
    const { timeout, roundTrip, heartbeat } = timing;
    const first = draw.integer(voters);
    const [behind, leader, ...others] = Array.from({ length: voters }, (_, i) => (first + i) % voters);
    builder.admin(at, 'transfer-leadership', [leader]);

    const away = at + 3 * roundTrip + builder.mediumDelay();
    const count = MISSED.min + draw.integer(MISSED.more);
    const gap = 3 * roundTrip + builder.fsync.max;
    const back = away + (count + 2) * gap;
    const isOvertaken = draw.chance(OVERTAKEN);
    if (!isOvertaken) builder.fault(away, 'isolate', [machineName(behind)], back - away);
    if (spares > 0 && draw.chance(0.4)) builder.admin(away, 'add-voter', [voters + draw.integer(spares)], timeout.max);
    for (let i = 1; i <= count; i++) builder.call(away + i * gap, draw.pick(clientProfile.writes), { via: leader });

    const caught = back + heartbeat + draw.between(4 * roundTrip, 40 * roundTrip);
    builder.suppressLoad(back, caught);
    const mishap = isOvertaken ? overtakenSince(away) : draw.pick(MISHAPS);
    const over = mishap(builder, back, caught, behind, leader) ?? caught;

    const span = builder.longDelay();
    const needed = over + builder.shortDelay();
    if (draw.chance(0.3)) builder.fault(over, 'crash', [machineName(behind)], builder.shortDelay());
    if (draw.chance(0.7)) {
      const gone = draw.chance(0.5) ? leader : draw.pick(others);
      builder.fault(needed, draw.pick(['isolate', 'crash']), [machineName(gone)], span);
    }
    for (let i = draw.integer(5); i > 0; i--)
      builder.call(needed + builder.mediumDelay(), draw.pick(clientProfile.writes));
    return needed + (draw.chance(0.5) ? span : builder.mediumDelay());
  },
};

/** Returns the time at which the mishap ends, if that is after `caught`. */
type Mishap = (
  builder: PlanBuilder,
  back: Micros,
  caught: Micros,
  behind: number,
  leader: number,
) => Micros | undefined;

/** One message between the two. */
const lost: Mishap = (builder, back, caught, behind, leader) => {
  const { draw } = builder;
  const way = [machineName(behind), machineName(leader)];
  const parameters = { skip: draw.integer(12), count: 1 };
  builder.fault(back, 'tamper', draw.chance(0.6) ? way : way.reverse(), caught - back, parameters);
};

/**
 * The disk is full, then has room again, and more writes follow. A restart exposes a replica that continued as if
 * everything had been written. A run without one exposes a replica that still waits for the write.
 */
const noRoom: Mishap = (builder, back, caught, behind, leader) => {
  const { draw, clientProfile, timing } = builder;
  builder.fault(back, 'disk-full', [machineName(behind)], caught - back);
  const more = 1 + draw.integer(3);
  const gap = 2 * timing.roundTrip;
  for (let i = 0; i < more; i++) builder.call(caught + i * gap, draw.pick(clientProfile.writes), { via: leader });
  const restart = caught + (more + 1) * gap;
  builder.suppressLoad(caught, restart);
  if (draw.chance(0.6)) builder.fault(restart, 'crash', [machineName(behind)], builder.shortDelay());
  return restart;
};

const affected: Mishap = (builder, back, caught, behind, leader) => {
  const { draw, timing } = builder;
  const who = draw.chance(0.6) ? behind : leader;
  builder.fault(back + draw.integer(Math.max(1, caught - back)), 'crash', [machineName(who)], 2 * timing.roundTrip);
};

/** The snapshot overtakes the messages that were sent since `away`. They arrive while a slow disk writes it, and more writes follow. */
const overtakenSince =
  (away: Micros): Mishap =>
  (builder, back, caught, behind, leader) => {
    const { draw, timing, fsync, clientProfile } = builder;
    const name = machineName(behind);
    const takes = draw.between(timing.timeout.min / 4, timing.timeout.min);
    const arrival = caught + draw.integer(takes);
    const held = { action: 'hold', by: arrival - away, count: ALL_MESSAGES };
    builder.fault(away, 'tamper', [machineName(leader), name], back - away, held);
    if (fsync.max > 0)
      builder.fault(back, 'slow-disk', [name], arrival - back, { factor: Math.ceil(takes / fsync.max) });
    const written = arrival + back - away + takes;
    for (let i = draw.integer(3); i > 0; i--)
      builder.call(written + i * timing.roundTrip, draw.pick(clientProfile.writes), { via: leader });
    const restart = written + 6 * timing.roundTrip;
    builder.suppressLoad(caught, restart);
    if (draw.chance(0.6)) builder.fault(restart, 'crash', [name], builder.shortDelay());
    return restart;
  };

const none: Mishap = () => undefined;

const MISHAPS: readonly Mishap[] = [lost, lost, noRoom, noRoom, affected, none];
