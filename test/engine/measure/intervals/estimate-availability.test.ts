import { describe, expect, it } from 'vitest';
import {
  availabilityValue,
  estimateAvailability,
} from '../../../../src/engine/measure/intervals/estimate-availability.ts';
import { type FaultSurvey, NO_SCENARIO } from '../../../../src/engine/measure/intervals/fault-survey.ts';
import { type RunLosses, sizesOf } from '../../../../src/engine/measure/intervals/run-losses.ts';
import {
  FORTY_INCIDENTS,
  near,
  POISSON,
  RANDOM_FAULTS,
  repeat,
  runWith,
  stateWith,
  surveyWith,
} from './invented-runs.ts';

const estimate = (runs: RunLosses[], survey: Partial<FaultSurvey> = {}) =>
  estimateAvailability('time', runs, { ...RANDOM_FAULTS, survey: () => surveyWith(survey) })!;

describe('the value', () => {
  it('has nines unless nothing was lost', () => {
    expect(availabilityValue(0.999).nines).toEqual(near(3));
    expect(availabilityValue(1)).toEqual({ mean: 1, nines: null, downtimeSecondsPerYear: 0 });
  });

  it('is the share of all requests, and the centre of the interval of repeated runs', () => {
    const runs = [runWith([10]), runWith([11], { requests: 3000 })];
    const { mean, ci95 } = estimateAvailability('requests', runs, NO_SCENARIO)!;
    expect(mean).toEqual(near(1 - (10 + 33) / 4000));
    expect((ci95![0] + ci95![1]) / 2).toEqual(near(mean));
  });

  it('is undefined if no run has the measure', () => {
    expect(estimateAvailability('userUptime', FORTY_INCIDENTS, NO_SCENARIO)).toBeUndefined();
  });

  it('is taken for exact if runs of an unknown scenario agree', () => {
    expect(estimateAvailability('time', FORTY_INCIDENTS, NO_SCENARIO)?.ci95).toEqual([near(0.99), near(0.99)]);
  });
});

describe('the interval', () => {
  const low = POISSON[40].low / 4000;
  const high = POISSON[40].high / 4000;
  const expecting = (expected: number) => [stateWith({ visited: repeat(4, 0.01), expected })];

  it.each([
    ['is the complement of that of the losses', {}, low, high],
    ['contains a higher corrected loss', { outageStates: expecting(0.018) }, low, 0.018],
    ['contains a lower corrected loss', { outageStates: expecting(0.002) }, 0.002, high],
    ['allows for too little degraded time', { degradedStates: expecting(0.015) }, low, high + 0.005],
    ['allows for too much degraded time', { degradedStates: expecting(0.005) }, low / 2, high],
  ])('%s', (_, survey, lossMin, lossMax) => {
    expect(estimate(FORTY_INCIDENTS, survey).ci95).toEqual([near(1 - lossMax), near(1 - lossMin)]);
  });

  it('allows for ln(20) / n failures that n samples have missed', () => {
    const probes = {
      probe: true,
      requests: 1000,
      extrapolated: 1000,
      sampled: 100,
      sampledFailures: 0,
      weightSquares: 100 * 10 * 10,
      failureVariance: 0,
    };
    const runs = FORTY_INCIDENTS.map((run) => ({ ...run, sampling: { probes } }));
    expect(estimate(runs).ci95).toEqual([near(1 - high - 2.995732 / 400), near(1 - low)]);
  });

  it('stays between 0 and what the certain losses leave', () => {
    const atSetTimes = { time: 0.5, requests: 0.5, otherIncidents: sizesOf(repeat(5, 1)) };
    const runs = FORTY_INCIDENTS.map((run) => ({ ...run, atSetTimes }));
    expect(estimate(runs, { outageStates: [stateWith({ variance: 100 })] }).ci95).toEqual([0, near(0.995)]);
  });
});

describe('a withheld interval', () => {
  const quiet = repeat(2, runWith([]));
  const few = repeat(2, runWith([1, 1]));

  // Ten incidents occur in nine of ten cases if χ²(90 %, 20) / 2 = 14.206 are expected.
  it.each([
    ['few-incidents', 8 - 2, few, {}],
    ['few-incidents', 3 - 2, few, { outagesPerRun: 5 }],
    ['no-incident', 29 - 2, quiet, { occurrencesPerRun: 3 }],
    ['no-incident', 1421 - 2, quiet, { occurrencesPerRun: 0.01 }],
    ['no-incident', null, quiet, {}],
    ['one-run', 15 - 1, [runWith([1])], {}],
    ['one-run', 1, [runWith(repeat(40, 1))], {}],
  ])('with %s asks for %s more runs', (reason, moreRuns, runs, survey) => {
    expect(estimate(runs, survey)).toMatchObject({ ci95: null, withheld: { reason, moreRuns } });
  });

  it('asks for a second run of a scenario without random faults', () => {
    expect(estimateAvailability('time', [runWith([1])], NO_SCENARIO)?.withheld).toEqual({
      reason: 'one-run',
      incidents: 1,
      moreRuns: 1,
    });
  });

  it('has a corrected value if an outage state was not visited', () => {
    const outageStates = [stateWith({ visited: repeat(4, 0), expected: 0.25, variance: 0.125 })];
    expect(estimate(FORTY_INCIDENTS, { outageStates })).toMatchObject({
      withheld: { reason: 'unvisited-states', moreRuns: 20 - 4 },
      unvisitedStates: [{ state: 'no quorum' }],
      corrected: { mean: near(0.74) },
    });
  });

  it('has none for a degraded state, and at least doubles the runs', () => {
    const degradedStates = [stateWith({ visited: repeat(4, 0), expected: 0.25 })];
    const { withheld, corrected } = estimate(FORTY_INCIDENTS, { degradedStates });
    expect(withheld?.moreRuns).toBe(4);
    expect(corrected).toBeUndefined();
  });
});
