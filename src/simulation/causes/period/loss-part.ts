/** The parts into which the loss of a period is divided. Sources are given by their positions. */

import { amountOf } from '../loss-record.ts';

/** See `MeasuredCause`. */
export interface LossPart {
  /** `experiment`: each of `sets` suffices. `design`: it needs no source. `timing`: no experiment decided, and `sets` acted at the time. */
  readonly basis: 'experiment' | 'design' | 'timing';
  readonly sets: readonly (readonly number[])[];
  readonly amount: number;
  readonly during?: readonly number[];
  readonly isClose?: boolean;
}

/** Whether it needs all of several sources, and has no alternative. */
export const isJoint = ({ sets }: Pick<LossPart, 'sets'>): boolean => sets.length === 1 && sets[0].length > 1;

/** Keeps the proportions of the parts, and makes them add up to `total`. */
export function scaledTo(total: number, parts: readonly LossPart[]): LossPart[] {
  const factor = total / amountOf(parts);
  return parts.map((part) => ({ ...part, amount: part.amount * factor })).filter(({ amount }) => amount > 0);
}

export const ascending = (sources: readonly number[]): number[] => sources.toSorted((a, b) => a - b);

export const except = (all: readonly number[], some: readonly number[]): number[] =>
  all.filter((each) => !some.includes(each));
