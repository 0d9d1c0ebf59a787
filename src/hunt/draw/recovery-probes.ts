/**
 * What comes when the troubles of a run are over, to bring to light what they have left behind. Many a mistake does nothing but
 * leave something wrong where nobody looks: on a disk that is not read, in the memory of one who leads no more, in a copy that
 * nobody asks.
 */
import type { Micros } from '../../core/time.ts';
import { machineName } from '../shrink/machine-names.ts';
import type { PlanBuilder } from './plan-builder.ts';

/** Answers when it is over. */
type RecoveryProbe = (builder: PlanBuilder, at: Micros) => Micros;

/** `machine` is to lead, and is asked for all there is. */
function leadAndRead(builder: PlanBuilder, at: Micros, machine: number): Micros {
  const { draw, clientProfile, timing } = builder;
  const { timeout, heartbeat, roundTrip } = timing;
  builder.admin(at, 'transfer-leadership', [machine], 3 * timeout.max);
  const leads = at + heartbeat + 8 * roundTrip;
  for (const key of clientProfile.keys) builder.call(leads, 'read', { via: machine, key });
  if (draw.chance(0.7)) builder.call(leads + 2 * roundTrip, draw.pick(clientProfile.writes), { via: machine });
  return leads + 6 * roundTrip;
}

/** One who has led before, as far as the plan tells, leads again. */
const reelectFormerLeader: RecoveryProbe = (builder, at) => {
  const { draw, timing } = builder;
  const former = builder.decisions().orders.flatMap(({ type, nodes }) => (type === 'transfer-leadership' ? nodes : []));
  return leadAndRead(
    builder,
    at + draw.integer(timing.timeout.max),
    former.length > 0 ? draw.pick(former) : builder.machine(),
  );
};

/** Everybody leads once. */
const rotateLeadership: RecoveryProbe = (builder, at) => {
  const { draw, voters, timing } = builder;
  const first = draw.integer(voters);
  let time = at + draw.integer(timing.timeout.max);
  for (let i = 0; i < Math.min(voters, 4); i++) time = leadAndRead(builder, time, (first + i) % voters);
  return time;
};

/** Nothing is left but what is on the disks: at once, or when all have caught up. Twice, for what a recovery has written. */
const restartAll: RecoveryProbe = (builder, at) => {
  const { draw, timing, clientProfile } = builder;
  let time = at + (draw.chance(0.4) ? 1 : timing.heartbeat + builder.mediumDelay());
  for (let i = draw.chance(0.3) ? 2 : 1; i > 0; i--) {
    builder.fault(time, 'crash', ['all nodes'], builder.shortDelay());
    time += timing.timeout.max + 8 * timing.roundTrip;
    for (const key of clientProfile.keys) builder.call(time, 'read', { key });
    builder.call(time, draw.pick(clientProfile.writes));
    time += 6 * timing.roundTrip;
  }
  return time;
};

/** One leads by what its own disk has kept. */
const restartAndLead: RecoveryProbe = (builder, at) => {
  const machine = builder.machine();
  const [crashAt, away] = [at + builder.timing.heartbeat + builder.mediumDelay(), builder.shortDelay()];
  builder.fault(crashAt, 'crash', [machineName(machine)], away);
  return leadAndRead(builder, crashAt + away + 1, machine);
};

const RECOVERY_PROBES: readonly RecoveryProbe[] = [
  reelectFormerLeader,
  reelectFormerLeader,
  reelectFormerLeader,
  rotateLeadership,
  restartAll,
  restartAll,
  restartAndLead,
];

/** Ends all troubles at `at`, plays one, and answers when that is over. */
export function addRecoveryProbe(builder: PlanBuilder, at: Micros): Micros {
  builder.clear(at);
  return Math.round(builder.draw.pick(RECOVERY_PROBES)(builder, at));
}
