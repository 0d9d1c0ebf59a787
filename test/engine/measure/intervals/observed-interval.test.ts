import { describe, expect, it } from 'vitest';
import { compoundPoissonInterval } from '../../../../src/core/statistics/compound-poisson-interval.ts';
import { type FaultSurvey, NO_SCENARIO } from '../../../../src/engine/measure/intervals/fault-survey.ts';
import { observedInterval } from '../../../../src/engine/measure/intervals/observed-interval.ts';
import {
  type AvailabilityMeasure,
  type RunLosses,
  sizesOf,
} from '../../../../src/engine/measure/intervals/run-losses.ts';
import { FORTY_INCIDENTS, near, POISSON, RANDOM_FAULTS, repeat, runWith, surveyWith, T } from './invented-runs.ts';

function intervalOf(measure: AvailabilityMeasure, runs: RunLosses[], context = RANDOM_FAULTS, survey?: FaultSurvey) {
  const losses = runs.map(({ availability }) => 1 - availability[measure]!);
  return observedInterval({ measure, runs, losses }, context, survey);
}

const around = (mean: number, half: number) => [near(mean - half), near(mean + half)];
const FORTY_IN_4000 = { incidents: 40, bounds: [near(POISSON[40].low / 4000), near(POISSON[40].high / 4000)] };

describe('runs that repeat one experiment', () => {
  it("have Student's interval, and count as one event each", () => {
    const runs = [runWith([10]), runWith([10, 10]), runWith([30])];
    expect(intervalOf('time', runs, NO_SCENARIO)).toEqual({
      incidents: 3,
      bounds: around(0.02, (T[2] * 0.01) / Math.sqrt(3)),
    });
  });

  it.each([
    ['time', 0.004],
    ['requests', 1 / 1000],
  ] as const)('may differ by one step of %s although two of them agree', (measure, step) => {
    const { bounds } = intervalOf(measure, repeat(2, runWith([10])), { ...NO_SCENARIO, probeShare: 0.004 });
    expect(bounds).toEqual(around(0.01, step * (1 - Math.sqrt(0.05))));
  });

  it('have no interval if one of them lost nothing', () => {
    expect(intervalOf('time', [runWith([10]), runWith([])], NO_SCENARIO)).toEqual({ incidents: 1 });
  });
});

describe('random incidents', () => {
  it('have the exact Poisson interval if they are equal', () => {
    expect(intervalOf('time', FORTY_INCIDENTS)).toEqual(FORTY_IN_4000);
  });

  it('need two runs and ten incidents', () => {
    const five = runWith(repeat(5, 1));
    expect(intervalOf('time', [runWith(repeat(40, 1))])).toEqual({ incidents: 40 });
    expect(intervalOf('time', [five, runWith(repeat(4, 1))])).toEqual({ incidents: 9 });
    expect(intervalOf('time', [five, five]).bounds).toEqual([0, near(POISSON[10].high / 2000)]);
  });

  it("have Student's interval where that is wider", () => {
    const runs = [runWith(repeat(10, 1)), runWith(repeat(30, 1))];
    expect(intervalOf('time', runs).bounds).toEqual(around(0.02, T[1] * 0.01));
  });

  it('vary by the squares of their sizes', () => {
    const seconds = compoundPoissonInterval({ count: 12, sum: 24, variance: 4 * (1 + 1 + 16), largest: 4 }, 10);
    expect(intervalOf('time', repeat(4, runWith([1, 1, 4]))).bounds).toEqual(seconds.map((each) => near(each / 4000)));
  });

  it('vary as the runs do if they come in clusters', () => {
    const runs = [...repeat(10, runWith([1, 1, 1, 1])), ...repeat(30, runWith([]))];
    const variance = (40 * (10 * 9 + 30 * 1)) / 39;
    const [, high] = compoundPoissonInterval({ count: 40, sum: 40, variance, largest: 1 }, 10);
    expect(intervalOf('time', runs).bounds?.[1]).toEqual(near(high / 40_000));
  });

  it('are no more than the fault occurrences', () => {
    const runs = repeat(4, runWith(repeat(20, 0.5)));
    const { incidents, bounds } = intervalOf('time', runs, RANDOM_FAULTS, surveyWith({ occurrences: 40 }));
    expect(incidents).toBe(40);
    expect(bounds?.[0]).toEqual(near(POISSON[40].low / 4000));
  });

  it('are no more than the lost requests, unless time is measured', () => {
    const runs = repeat(4, runWith(repeat(10, 1), { lostRequests: 2 }));
    expect(intervalOf('requests', runs).incidents).toBe(8);
    expect(intervalOf('time', runs).incidents).toBe(40);
  });
});

describe('lost requests that probes did not see', () => {
  function losingTen(downSeconds: number[]): RunLosses {
    const run = runWith(downSeconds, { lostRequests: 10 });
    return { ...run, availability: { ...run.availability, requests: 0.99 } };
  }

  it('are events of their own, unless incidents explain half of them', () => {
    expect(intervalOf('requests', repeat(4, losingTen([4])))).toEqual(FORTY_IN_4000);
    expect(intervalOf('requests', repeat(4, losingTen([6])))).toEqual({ incidents: 4 });
  });

  it('are one event a run if another run lost nothing', () => {
    expect(intervalOf('requests', [losingTen([]), losingTen([]), runWith([])])).toEqual({ incidents: 2 });
  });
});

describe('a loss at set times', () => {
  const random = repeat(10, 1);
  const withRelease = (shares: object) =>
    runWith([30, ...random], { atSetTimes: { time: 0, requests: 0, ...shares, otherIncidents: sizesOf(random) } });

  it('is certain, and shifts the interval of the random incidents', () => {
    expect(intervalOf('time', repeat(4, withRelease({ time: 0.75 })))).toEqual({
      incidents: 44,
      certain: near(0.03),
      bounds: [near(0.03 + POISSON[40].low / 4000), near(0.03 + POISSON[40].high / 4000)],
    });
  });

  it('has its own share of the requests', () => {
    const step = (1 - Math.sqrt(0.05)) / 1000;
    expect(intervalOf('requests', repeat(2, withRelease({ requests: 0.5 }))).certain).toEqual(near(0.02 - step));
  });

  it('is not certain if one run does not have it', () => {
    expect(intervalOf('time', [withRelease({ time: 0.75 }), runWith(random)]).certain).toBeUndefined();
  });
});
