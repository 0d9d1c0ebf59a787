import { describe, expect, it } from 'vitest';
import type { StateExposure } from '../../../../src/engine/measure/intervals/fault-survey.ts';
import { correctBySchedule } from '../../../../src/engine/measure/intervals/schedule-correction.ts';
import { near, stateWith, surveyWith, T } from './invented-runs.ts';

/** Their mean is 0.02. */
const LOSSES = [0.01, 0.03];
/** The normal quantile at 99.95 %. */
const Z = 3.290527;

describe('outage states', () => {
  const correct = (...states: Partial<StateExposure>[]) =>
    correctBySchedule(LOSSES, surveyWith({ outageStates: states.map(stateWith) }), 0);

  it('count with their expected time, and with the errors of the other losses and of the 100 draws', () => {
    // The other losses are 0.004 and 0.006.
    const half = T[1] * 0.001 + Z * Math.sqrt(0.0004 / 100) + 0.5 / 100;
    expect(correct({ visited: [0.006, 0.024], expected: 0.032, variance: 0.0004, largest: 0.5 })).toEqual({
      corrected: near(0.037),
      bounds: [near(0.037 - half), near(0.037 + half)],
      shortfall: 0,
      realShare: 1,
      dominant: [],
      runsWanted: 0,
    });
  });

  it('count by half if the runs lost half of their time in them', () => {
    const { bounds } = correct({ visited: [0.02, 0.06], expected: 0.06, largest: 0.2 });
    expect(bounds).toEqual([near(0.03 - 0.001), near(0.03 + 0.001)]);
  });

  it('are not overstated by the time that callers cannot notice', () => {
    // Three outages a run hide 0.015 of 0.04, so the weight is 0.02 / 0.025.
    const survey = surveyWith({ outages: 6, outageStates: [stateWith({ visited: [0.02, 0.06], expected: 0.06 })] });
    expect(correctBySchedule(LOSSES, survey, 0.005).corrected).toEqual(near(0.02 + 0.8 * (0.06 - 0.04)));
  });

  it('explain as much of the loss as they can if the schedule cannot be replayed', () => {
    expect(correct({ expected: 0.01 }).corrected).toEqual(near(0.02));
    expect(correct({ expected: 0.05 })).toMatchObject({ corrected: near(0.05), dominant: [{ visitedShare: null }] });
  });

  it('dominate if their missing time doubles the loss, and only major ones ask for runs', () => {
    const { dominant, runsWanted } = correct(
      { state: 'minor', visited: [0, 0], expected: 0.001, variance: 1 },
      { state: 'visited', visited: [0.01, 0.01], expected: 0.019 },
      { state: 'major', visited: [0, 0.002], expected: 0.02, variance: 0.004 },
    );
    expect(dominant).toEqual([
      { state: 'major', outage: true, expectedShare: 0.02, visitedShare: 0.001 },
      { state: 'minor', outage: true, expectedShare: 0.001, visitedShare: 0 },
    ]);
    expect(runsWanted).toEqual(near((10 * 0.004) / (0.02 * 0.02)));
  });
});

describe('a degraded state', () => {
  const correct = (state: Partial<StateExposure>) =>
    correctBySchedule(LOSSES, surveyWith({ degradedStates: [stateWith(state)] }), 0);

  it.each([
    ['may cost all of its missing time', { visited: [0.01, 0.01], expected: 0.025 }, 0.015, 1],
    ['costs at most the observed loss per time', { visited: [0.1, 0.1], expected: 0.15 }, 0.2 * 0.05, 1],
    ['inflates the loss if it was visited too long', { visited: [0.1, 0.1], expected: 0.075 }, 0, 0.75],
    ['changes nothing if the schedule cannot be replayed', { expected: 0.5 }, 0, 1],
  ])('%s', (_, state, shortfall, realShare) => {
    expect(correct(state)).toMatchObject({ shortfall: near(shortfall), realShare: near(realShare), dominant: [] });
  });

  it('dominates if its missing time could double the loss', () => {
    expect(correct({ visited: [0, 0], expected: 0.03, variance: 0.0018 })).toMatchObject({
      dominant: [{ outage: false }],
      runsWanted: near(20),
    });
  });
});
