/** Runs and fault surveys with round numbers, and the quantiles that their intervals need. */
import { expect } from 'vitest';
import {
  type FaultSurvey,
  type IntervalContext,
  NO_SCENARIO,
  type StateExposure,
} from '../../../../src/engine/measure/intervals/fault-survey.ts';
import { type RunLosses, sizesOf } from '../../../../src/engine/measure/intervals/run-losses.ts';

/** Student's t at 97.5 %, by degrees of freedom. */
export const T = { 1: 12.706205, 2: 4.302653 };
/** The exact 95 % interval of a Poisson count n: χ²(2.5 %, 2n) / 2 and χ²(97.5 %, 2n + 2) / 2. */
export const POISSON = { 10: { low: 4.7954, high: 18.3904 }, 40: { low: 28.5766, high: 54.4686 } };

export const RANDOM_FAULTS: IntervalContext = { ...NO_SCENARIO, randomFaults: true };

export const near = (value: number) => expect.closeTo(value, 6);
export const repeat = <Item>(count: number, item: Item): Item[] => new Array(count).fill(item);

/** A run of 1,000 s with one request a second, and with incidents of these lengths. */
export function runWith(downSeconds: readonly number[], changes: Partial<RunLosses> = {}): RunLosses {
  const incidents = sizesOf(downSeconds);
  const share = 1 - incidents.sum / 1000;
  const availability = { time: share, requests: share, userUptime: undefined };
  return { seed: 1, availability, incidents, requests: 1000, lostRequests: incidents.sum, ...changes };
}

/** Four runs, each of which loses 1 % in ten incidents. */
export const FORTY_INCIDENTS = repeat(4, runWith(repeat(10, 1)));

export const stateWith = (changes: Partial<StateExposure>): StateExposure => ({
  state: 'no quorum',
  expected: 0,
  variance: 0,
  largest: 0,
  ...changes,
});

export const surveyWith = (changes: Partial<FaultSurvey>): FaultSurvey => ({
  draws: 100,
  occurrences: 1000,
  occurrencesPerRun: 0,
  outages: 0,
  outagesPerRun: 0,
  outageStates: [],
  degradedStates: [],
  ...changes,
});
