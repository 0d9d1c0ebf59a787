import { describe, expect, it } from 'vitest';
import { sum } from '../../../src/engine/measure/aggregate-runs.ts';
import type { MeasuredCauses } from '../../../src/engine/measure/causes/measured-causes.ts';
import type { RunResult } from '../../../src/engine/measure/result.ts';
import { outcomeText } from '../../../src/report/findings/cause-messages.ts';
import {
  type Experiment,
  needsLossTimes,
  type SearchOptions,
  searchOfRuns,
} from '../../../src/simulation/causes/cause-search.ts';
import { reproduces } from '../../../src/simulation/causes/controls.ts';
import { CauseEvidence, difference } from '../../../src/simulation/causes/evidence.ts';
import { lossPeriodsOf, wholeRun } from '../../../src/simulation/causes/loss-periods.ts';
import { amountOf, type LossRecord } from '../../../src/simulation/causes/loss-record.ts';
import { lossSourcesOf } from '../../../src/simulation/causes/loss-sources.ts';
import { type ExperimentOutcome, runExperiment } from '../../../src/simulation/causes/run-experiment.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { scenarioOf } from '../../engine/measure/overview/run-text.ts';

/** Both servers are down for 30 s, and later for 10 s. Each start takes about 2 s more. */
const OUTAGES = `faults:
  - {name: long, stop: nodes of web, at: 1min, for: 30s}
  - {name: short, stop: nodes of web, at: 3min, for: 10s}`;

const busy = ({ web = 'serviceTime: 1ms', clients = '', rest = OUTAGES } = {}): string => `duration: 4min
controlPlane: off
services: {web: {kind: pool, instances: 2, node: {cores: 1}, ${web}}}
clients: {users: {target: web, arrivals: {poisson: 400/s}, timeout: 200ms, retry: none}, ${clients}}
${rest}`;

const finishedRuns = new Map<string, RunResult>();

function searchOf(text: string, measure = 'requests', options: SearchOptions = {}) {
  const scenario = scenarioOf(text);
  const run = finishedRuns.get(text) ?? (runScenario(scenario, 1, { overview: true }) as RunResult);
  finishedRuns.set(text, run);
  return { run, search: searchOfRuns(scenario, [run], measure, { thins: true, ...options }) };
}

function complete(
  { search }: ReturnType<typeof searchOf>,
  make: (experiment: Experiment) => ExperimentOutcome = runExperiment,
): { readonly causes: MeasuredCauses; readonly made: readonly Experiment[] } {
  const made: Experiment[] = [];
  for (const round of search.rounds())
    for (const experiment of round) {
      made.push(experiment);
      search.record(experiment, make(experiment));
    }
  return { causes: search.causes() as MeasuredCauses, made };
}

let unthinned: ReturnType<typeof complete> | undefined;

/** The search of `busy()` whose experiments simulate every request. */
function wholeSearch(): ReturnType<typeof complete> {
  unthinned ??= complete(searchOf(busy(), 'requests', { thins: false }));
  return unthinned;
}

function firstExperiment(text: string, measure?: string): Experiment {
  const [[first]] = searchOf(text, measure).search.rounds();
  return first;
}

describe('thinned experiments', () => {
  it('name the causes with less work than the run, in the trials that whole experiments make', () => {
    const thinned = searchOf(busy());
    const { causes, made } = complete(thinned);
    expect(causes.causes.map(({ form, sets }) => [form, sets])).toEqual([
      ['cause', [[0]]],
      ['cause', [[1]]],
    ]);
    expect(causes.causes[0].share).toBeCloseTo(32 / 44, 1);
    expect(causes.causes[0].without).toMatchObject({ isThinned: true, lossRatio: expect.closeTo(12 / 44, 1) });
    expect(causes.experiments.work).toBeLessThan(thinned.run.events);
    const whole = wholeSearch();
    expect(made.map(({ removed }) => removed)).toEqual([[], ...whole.made.map(({ removed }) => removed)]);
    expect(causes.experiments.budget).toBeLessThan(whole.causes.experiments.budget / 2);
  });

  it('have the losses of the full load', () => {
    const control = firstExperiment(busy());
    expect(control.thinned?.reduced?.share).toBeLessThanOrEqual(1 / 4);
    const { lost, losses, thinned } = runExperiment(control).record as LossRecord;
    const { failed, unknown } = searchOf(busy()).run.availability.counts;
    const deviation = Math.sqrt((failed + unknown) * (1 + (thinned?.weight ?? 0)));
    for (const loss of [sum(lost), amountOf(losses)])
      expect(Math.abs(loss - failed - unknown)).toBeLessThan(3 * deviation);
  });

  it('get the full load near a limit', () => {
    // One server alone would be 160 % busy.
    const rest = 'faults: [{stop: web-1, at: 1min, for: 30s}, {stop: web-2, at: 3min, for: 30s}]';
    const control = firstExperiment(busy({ web: 'serviceTime: 4ms, healthChecks: {every: 1s}', rest }));
    expect(control.thinned?.reduced).toBeDefined();
    expect(runExperiment({ ...control, eventsMax: Infinity }).record?.thinned?.share).toBe(1);
  });

  it('keep the full load if callers count failures', () => {
    const { thinned } = firstExperiment(busy({ web: 'serviceTime: 1ms, outlierEjection: {}' }));
    expect(thinned).toEqual({ extrapolates: true });
  });

  it('simulate every probe', () => {
    const { thinned } = firstExperiment(busy({ clients: 'probes: {kind: probe, target: web, every: 1s}' }), 'time');
    expect(thinned).toMatchObject({ extrapolates: false, reduced: {} });
  });

  it('say that their result is an estimate', () => {
    const basis = { measure: 'requests', isOneOfMany: true };
    const textOf = (lossRatio: number): string =>
      outcomeText({ seed: 1, availability: 1, lossRatio, isThinned: true }, basis);
    expect([0, 0.001, 0.25].map(textOf)).toEqual([
      'no failures seen',
      '> 99 % fewer failures',
      'about 75 % fewer failures',
    ]);
  });
});

describe('experiments simulate every request', () => {
  it.each([
    ['if the scenario forbids extrapolation', `${OUTAGES}\nfastForward: never`],
    ['if samples could hide a good part of the loss', OUTAGES.replaceAll('stop', 'pause').replace(/\d0s/g, '500ms')],
  ])('%s', (_, rest) => {
    const { isControl, thinned } = firstExperiment(busy({ rest }));
    expect([isControl, thinned]).toEqual([undefined, undefined]);
  });

  it('if the control lacks one loss of the run, and then find what they would without it', () => {
    const withoutShortOutage = (experiment: Experiment): ExperimentOutcome => {
      const outcome = runExperiment(experiment);
      const record = outcome.record as LossRecord;
      const lost = record.lost.map((count, slot) => (2 * slot < record.lost.length ? count : 0));
      return experiment.isControl ? { ...outcome, record: { ...record, lost } } : outcome;
    };
    const { causes, made } = complete(searchOf(busy()), withoutShortOutage);
    expect(made.filter(({ thinned }) => thinned !== undefined)).toEqual([made[0]]);
    expect(causes.causes).toEqual(wholeSearch().causes.causes);
  });
});

describe('a control whose election takes half as long again', () => {
  const scenario = scenarioOf(`duration: 1min
warmup: 5s
controlPlane: off
services:
  web: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: db, share: 20%, write: true}]}
  db: {kind: replicated-store, consensus: raft, instances: 3}
clients: {users: {target: web, arrivals: {poisson: 400/s}, timeout: 200ms, retry: none}}
faults: [{crash: leader of db, at: 2s, for: 10s}, {stop: web-1, at: 35s, for: 20s}]`);

  function passes(faults: number): boolean {
    const own = { ...scenario, faults: scenario.faults.slice(0, faults) };
    const run = runExperiment({ scenario: own, seed: 1, measure: 'requests', eventsMax: Infinity })
      .record as LossRecord;
    const lost = run.lost.map((count, slot) => (2 * slot < run.lost.length ? 1.5 * count : count));
    return reproduces({ ...run, lost }, run, lossPeriodsOf(run, lossSourcesOf(own)), 'requests');
  }

  it('passes beside a much larger loss', () => expect(passes(2)).toBe(true));
  it('fails if that election is the whole loss', () => expect(passes(1)).toBe(false));
});

it('the error of samples is not taken for the effect of a source', () => {
  // The release fails 8 % of the requests at any load. Each run extrapolates those from a sample, with an error of about 5 %.
  const scenario = scenarioOf(`duration: 2h
fastForward: always
services:
  web:
    kind: pool
    instances: 4
    serviceTime: {exponential: 20ms}
    autoscaler: {horizontal: {cpu: 50%}}
    scaling: {min: 4, max: 12}
    releases: [{at: 50min, bad: {errors: 8%, revertAfter: 10min}}]
clients:
  users: {target: web, arrivals: {schedule: [{rate: 320/s}, {at: 30min, rate: 640/s, for: 1h}]}, timeout: 2s, retry: none}`);
  const run = runExperiment({ scenario, seed: 42, measure: 'requests', eventsMax: Infinity }).record as LossRecord;
  const sources = lossSourcesOf(scenario);
  const evidence = new CauseEvidence({ sources, unit: 1, isScripted: true, seeds: [42] });
  evidence.add(42, [], run);
  // 6 % of 30,000 failures are seven standard deviations of Poisson counts.
  evidence.add(42, [0], { ...run, lost: run.lost.map((count) => 0.94 * count) });
  evidence.add(42, [1], { ...run, lost: run.lost.map((count) => 0.5 * count) });
  const verdicts = [0, 1].map(
    (source) => evidence.effect(wholeRun(run), difference([], [source]), { urgency: 0 })?.verdict,
  );
  expect(verdicts).toEqual(['unconfirmed', 'confirmed']);
});

describe('another seed', () => {
  /** Either fault suffices, so the effects are repeated with other seeds. */
  const text = `duration: 1min
services:
  a: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: b}]}
  b: {kind: pool, instances: 1, serviceTime: 1ms}
clients: {users: {target: a, arrivals: {poisson: 20/s}, timeout: 500ms, retry: none}}
faults: [{pause: a-1, at: 10s, for: 20s}, {pause: b-1, at: 10s, for: 20s}]`;

  it.each([3, 4, 5, 6, 7])('is not run unchanged unless a budget of %i runs can pay for a change too', (runs) => {
    const { run } = searchOf(text);
    const work = run.events + 10_000;
    const { made } = complete(searchOf(text, 'requests', { effort: ((runs + 0.5) * work) / 5e6 }), (experiment) => ({
      ...runExperiment(experiment),
      events: run.events,
    }));
    for (const { seed } of made) expect(made.some((each) => each.seed === seed && each.removed.length > 0)).toBe(true);
  });

  it('is not run again if it has kept the times of its losses', () => {
    const scenario = scenarioOf(text);
    const [drawn, other] = [{ overview: true }, { lossTimes: true }].map(
      (options, i) => runScenario(scenario, 1 + i, options) as RunResult,
    );
    expect(other.overview).toBeUndefined();
    expect(other.lostOverTime).toEqual(runScenario(scenario, 2, { overview: true })?.lostOverTime);
    const { made } = complete({ run: drawn, search: searchOfRuns(scenario, [drawn, other], 'requests') });
    const ofOther = made.filter(({ seed }) => seed === 2);
    expect(ofOther.length).toBeGreaterThan(0);
    expect(ofOther.filter(({ removed }) => removed.length === 0)).toEqual([]);
  });

  it('keeps those times if it is costly, and one of the first', () => {
    const [small, costly] = [text, busy()].map((each) => scenarioOf(each));
    const { seed } = costly;
    expect(needsLossTimes(costly, seed + 1)).toBe(true);
    expect(needsLossTimes(costly, seed + 100)).toBe(false);
    expect(needsLossTimes(small, seed + 1)).toBe(false);
  });
});
