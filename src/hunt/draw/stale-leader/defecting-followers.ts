import { machineNames } from '../../shrink/machine-names.ts';
import { type LeaderIsolation, uniform } from './read-from-old-leader.ts';

/**
 * Some keep it company until others have elected, and change sides then: they confirmed that it leads a moment ago, and now
 * help to decide without it. Where quorums are of unequal size, fewer are enough for the one than for the other.
 */
export const defectingFollowers: LeaderIsolation = (builder, at, old, other) => {
  const { draw, voters, timing } = builder;
  const { timeout, roundTrip } = timing;
  const others = Array.from({ length: voters }, (_, each) => each).filter((each) => each !== old && each !== other);
  const company = others.slice(0, 1 + draw.integer(Math.max(1, others.length - 1)));
  const rest = [other, ...others.filter((each) => !company.includes(each))];
  const turn = at + uniform(builder, 1.1 * timeout.max, 2.2 * timeout.max) + 4 * roundTrip;
  builder.suppressLoad(at - 2 * roundTrip, turn);
  builder.fault(at, 'partition', [machineNames([old, ...company]), machineNames(rest)], turn - at);
  const to = turn + timeout.min;
  builder.fault(turn, 'partition', [machineNames([old]), machineNames([...company, ...rest])], to - turn);
  return { from: turn, to };
};
