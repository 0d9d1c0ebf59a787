import { describe, expect, it } from 'vitest';
import { scenarioOf } from '../../../../bench/validation/fast-forward/agreement.ts';
import { SOLVED_SYSTEMS } from '../../../../bench/validation/incidents/closed-forms.ts';
import { YEAR } from '../../../../src/core/time.ts';
import { lookUpMetric } from '../../../../src/engine/measure/metrics.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import { printScenario } from '../../../../src/scenario/print/print-scenario.ts';
import { chooseMethod } from '../../../../src/simulation/shortcuts/choose-method.ts';
import {
  followPlan,
  planEstimates,
  USUAL_GOAL,
} from '../../../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import { runSample } from '../../../../src/simulation/shortcuts/incidents/sample/run-sample.ts';
import { episodeTask } from '../../../../src/simulation/shortcuts/incidents/sample/sample-task.ts';
import type { Estimation } from '../../../../src/simulation/shortcuts/incidents/summarize/estimation.ts';
import {
  rankedClasses,
  typicalIncident,
} from '../../../../src/simulation/shortcuts/incidents/summarize/incident-classes.ts';
import { sensitivitiesOf } from '../../../../src/simulation/shortcuts/incidents/summarize/sensitivities.ts';
import { CRASH, estimate, PROBES, pilot, reasonOf, resultOf, samplerOf, samplesIn, system, WEB } from './estimated.ts';

function taskOf(scenario: ReturnType<typeof system>, name: RegExp) {
  const sampler = samplerOf(scenario, 10);
  return episodeTask(sampler, samplesIn(sampler, name)[0], {
    loadShare: 1,
    isClean: true,
    usual: { ratios: {}, backlog: 0 },
  }).task;
}

describe('the choice of the method', () => {
  it.each<[object, RegExp]>([
    [{ duration: '1d' }, /shorter than four weeks/],
    [{ faults: [CRASH, { crash: 'web-1', at: '1d' }] }, /nothing ends the fault crash#2/],
    [{ faults: [CRASH, { 'clock-jump': 'web-1', at: '1d', by: '1h' }] }, /changes the system for good/],
    [{ faults: [{ ...CRASH, repair: '100d' }] }, /seldom free of "crash of a node"/],
    [{ faults: [{ ...CRASH, mtbf: { exponential: '1min' }, repair: '1s' }] }, /a run has more than/],
    [{ faults: undefined }, /nothing disturbs/],
    [{ expect: ['load.web.gini < 1'] }, /cannot decide load.web.gini/],
    [{ fastForward: 'never' }, /cannot be fast-forwarded/],
  ])('keeps the sequential run for %j', (more, reason) => {
    expect(chooseMethod(system(more))).toEqual({ name: 'sequential', reason: expect.stringMatching(reason) });
  });

  it('estimates a long scenario with random faults', () => {
    expect(chooseMethod(system()).name).toBe('incidents');
  });

  it('gives up if a burst alone can start a retry storm once in a long time', () => {
    const web = { ...WEB, serviceTime: { exponential: '100ms' }, concurrency: 1, queue: { limit: 1000 } };
    const users = {
      target: 'web',
      arrivals: { poisson: '4/s' },
      from: 'zone a',
      timeout: '9s',
      attemptTimeout: '2s',
      retry: { attempts: 4, budget: 'unlimited' },
    };
    expect(reasonOf(estimate(system({ services: { web }, clients: { users } })))).toMatch(
      /can tip web into a retry storm/,
    );
  });

  it('gives up if the consumers of a queue fall behind, although no request fails yet', () => {
    const withWorker = (serviceTime: string) =>
      system({
        services: {
          web: { ...WEB, calls: [{ target: 'orders' }] },
          orders: { kind: 'queue', instances: 1 },
          worker: { ...WEB, serviceTime, concurrency: 1, consumes: 'orders' },
        },
        faults: [{ ...CRASH, crash: 'each node of web', repair: '1min' }],
      });
    expect(reasonOf(pilot(withWorker('20s')))).toMatch(/a backlog grows/);
    expect(pilot(withWorker('10ms'))[0].total('down') / (12.17 * 60)).toBeCloseTo(1, 0.5);
  });

  it('gives up if a sample ends in a retry storm', () => {
    const web = { ...WEB, serviceTime: '200ms', concurrency: 1, queue: { limit: 1000 } };
    const users = {
      target: 'web',
      arrivals: { constant: '3/s' },
      from: 'zone a',
      timeout: '4s',
      attemptTimeout: '1s',
      retry: { attempts: 3, budget: 'unlimited' },
    };
    const faults = [{ pause: 'each node', mtbf: { exponential: '30d' }, repair: '30s' }];
    expect(reasonOf(estimate(system({ services: { web }, clients: { users }, faults })))).toMatch(
      /did not return .*pause/,
    );
  });
});

describe('a sample', () => {
  it('extrapolates an outage until the control plane acts, and loses as much as a full simulation', () => {
    const users = { target: 'web', arrivals: { constant: '3/s' }, from: 'zone a', timeout: '2s' };
    const scenario = system({
      controlPlane: 'kubernetes',
      services: { web: { ...WEB, spares: 1, startUp: { readiness: '10s' } } },
      clients: { users, probes: PROBES },
      faults: [{ isolate: 'each node', mtbf: { exponential: '30d' }, repair: '10min' }],
    });
    const task = taskOf(scenario, /a node of web/);
    const [short, full] = [task, { ...task, scenario: { ...task.scenario, fastForward: 'never' as const } }].map(
      runSample,
    );
    expect(full.amounts.down).toBeGreaterThan(300);
    expect(Math.abs(short.amounts.down - full.amounts.down)).toBeLessThanOrEqual(10);
    expect(short.amounts.lost / full.amounts.lost).toBeCloseTo(1, 1);
    expect(short.simulated['users.call']).toBeLessThan(full.amounts.lost);
  });

  /** The first sample of a class: with and without the knowledge that the steady state loses nothing, and simulated in full. */
  function samplesOf(name: RegExp, services: object, fault: object = { crash: 'each node of web' }) {
    const keys = { uniform: 200 };
    const scenario = system({
      controlPlane: 'kubernetes',
      services,
      clients: { users: { target: 'web', arrivals: { constant: '12/s' }, keys, timeout: '1s', retry: 'none' } },
      faults: [{ ...fault, mtbf: { exponential: '30d' }, repair: '7min' }],
    });
    const task = taskOf(scenario, name);
    return {
      short: runSample(task),
      careful: runSample({ ...task, isClean: false }),
      full: () => runSample({ ...task, scenario: { ...task.scenario, fastForward: 'never' } }),
    };
  }
  const healthChecks = { every: '5s' };
  const FOUR = { ...WEB, instances: 4, balancer: 'round-robin' };

  it.each<[string, object]>([
    ['that fails its health checks', { ...FOUR, healthChecks }],
    ['that only the control plane finds', FOUR],
    [
      'that callers in panic mode still use',
      { ...FOUR, instances: 2, healthChecks, balancers: { panicThreshold: '80%' } },
    ],
  ])('loses as much as a full simulation with a dead server %s', (_, web) => {
    const { short, careful, full } = samplesOf(/a node of web/, { web });
    const { lost } = full().amounts;
    expect(lost).toBeGreaterThan(20);
    expect(Math.abs(short.amounts.lost - lost)).toBeLessThan(0.1 * lost);
    expect(short.simulated['users.call']).toBeLessThan(careful.simulated['users.call']);
  });

  it('does not wait for a reaction to the fault of a spare', () => {
    const web = { ...FOUR, healthChecks, spares: 1 };
    const { short, careful } = samplesOf(/spare/, { web }, { isolate: 'each node of web' });
    expect([short.isClean, careful.isClean]).toEqual([true, true]);
    expect(short.simulated['users.call']).toBeLessThan(careful.simulated['users.call'] / 2);
  });

  it('waits two TTLs for a cache to settle only if the incident has disturbed it', () => {
    const web = { kind: 'cache', instances: 3, origin: 'api', capacity: 100, ttl: '1min', healthChecks };
    const { short, careful } = samplesOf(/other/, { web, api: WEB, other: WEB }, { crash: 'each node of other' });
    expect(short.amounts.lost).toBe(careful.amounts.lost);
    const inTwoTtls = 2 * 60 * 12;
    expect(short.simulated['users.call']).toBeLessThan(inTwoTtls);
    expect(samplesOf(/a node of web/, { web, api: WEB }).short.simulated['users.call']).toBeGreaterThan(inTwoTtls);
  });
});

describe('an estimate', () => {
  it.each(SOLVED_SYSTEMS)('covers the closed form of $name', ({ name, scenario, unavailability }) => {
    const { low, high } = estimate(scenarioOf({ name, ...scenario }))[0].interval('down');
    expect(low).toBeLessThan((unavailability * YEAR) / 1e6);
    expect(high).toBeGreaterThan((unavailability * YEAR) / 1e6);
    expect(high / low).toBeLessThan(1.6);
  });

  it('has the outlook, the sensitivities and the totals of a server that is down for an hour a month', () => {
    const [estimation] = estimate(system({ runs: 2, expect: ['availability.time >= 99.9%'] }));
    const { summary, expectations } = resultOf(estimation);
    expect(summary.availability.time?.mean).toBeCloseTo(720 / 721, 4);
    expect(expectations).toMatchObject([{ pass: false }]);
    expect(summary.incidents).toBe(24);
    // A month allows 43 minutes, so no crash, and a year allows eight.
    expect(summary.estimate?.outlook[0]).toMatchObject({
      month: expect.closeTo(0.37, 1),
      year: expect.closeTo(0.146, 1),
    });
    expect(summary.estimate?.sensitivities.map(({ elasticity }) => elasticity)).toEqual([
      expect.closeTo(1, 1),
      expect.closeTo(1, 1),
    ]);
    expect(lookUpMetric(summary, 'availability.userUptime')).toBeCloseTo(720 / 721, 4);
    expect(lookUpMetric(summary, 'skippedSeconds')).toBeUndefined();
  });

  it('counts what is lost between incidents once, and keeps the tail of the latencies', () => {
    const services = {
      web: { kind: 'external', availability: '99.9%', errors: '2%', latency: { exponential: '10ms' } },
    };
    const users = { target: 'web', arrivals: { poisson: '5/s' }, retry: 'none', from: 'zone a' };
    const [estimation] = estimate(system({ services, clients: { users }, faults: undefined }));
    const { availability, latency } = resultOf(estimation).summary;
    expect(availability.requests?.ci95?.[0]).toBeLessThan(0.98 * 0.999);
    expect(availability.requests?.ci95?.[1]).toBeGreaterThan(0.98 * 0.999);
    expect(latency.users.call.p99 / 0.04605).toBeCloseTo(1, 0.7);
  });

  it('does not trust a few samples that agree', () => {
    const [estimation] = pilot();
    const [
      {
        strata: [crashes],
      },
    ] = rankedClasses(estimation);
    const { mean, high } = estimation.interval('down');
    expect(Math.sqrt(estimation.spread(crashes, 'down').measured)).toBeLessThan(10);
    expect(high / mean).toBeGreaterThan(1.2);
  });

  it('knows that a bad release costs as much as it takes to revert it', () => {
    const release = { every: '1w', batch: 1, bad: { chance: '100%', errors: '100%', revertAfter: '30min' } };
    const [estimation] = pilot(system({ services: { web: { ...WEB, releases: [release] } }, faults: undefined }));
    expect(sensitivitiesOf(estimation).find(({ parameter }) => parameter === 'repair time')).toMatchObject({
      source: 'bad release of web',
      elasticity: expect.closeTo(1, 1),
    });
  });

  const ifRepairDoubles = (more: object) =>
    sensitivitiesOf(pilotWithOverlaps(system(more))).find(({ parameter }) => parameter === 'repair time')?.ifDoubled;
  const pilotWithOverlaps = (scenario: ReturnType<typeof system>) =>
    (followPlan(planEstimates([scenario], { precision: 1, samplesMax: 30 })) as readonly Estimation[])[0];

  it.each([
    ['0s', 3],
    ['9min', 1.1 ** 2 - 1],
  ])('does not take a start of %s for repair time when two servers fail together', (readiness, expected) => {
    const ifDoubled = ifRepairDoubles({
      services: { web: { ...WEB, instances: 2, startUp: { readiness } } },
      clients: { users: { target: 'web', arrivals: { constant: '0.5/s' }, timeout: '1s' } },
      faults: [{ kill: 'each node', mtbf: { exponential: '2d' }, repair: '1min' }],
    });
    expect(Math.abs((ifDoubled ?? 0) / expected - 1)).toBeLessThan(0.15);
  });

  it('doubles the loss with the repair time of the last fault of a long incident', () => {
    const faults = [
      { 'slow-cpu': 'web-1', factor: 2, at: '10d', for: '2h' },
      { kill: 'web-1', at: '242h', for: '15min' },
    ];
    expect(ifRepairDoubles({ faults })).toBeCloseTo(1, 1);
  });

  it('knows a much better variant only as closely as its baseline', () => {
    const parallel = system({ services: { web: { ...WEB, instances: 2, healthChecks: { every: '5s' } } } });
    const [alone, [baseline, compared]] = [
      estimate(parallel)[0],
      followPlan(planEstimates([system(), parallel], { ...USUAL_GOAL, hasBaseline: true })) as readonly Estimation[],
    ];
    const samples = ({ strata }: Estimation) => strata.flatMap((stratum) => stratum.samples).length;
    const { low, high } = compared.interval('down');
    expect(samples(compared)).toBeLessThan(samples(alone) / 2);
    expect(high - low).toBeLessThan(0.1 * baseline.total('down'));
    expect([low < alone.total('down'), high > alone.total('down')]).toEqual([true, true]);
  });

  it('costs no more samples for ten times the years', () => {
    const [one, ten] = ['1y', '10y'].map((duration) => resultOf(estimate(system({ duration }))[0]));
    expect(ten.summary.estimate?.samples).toBeLessThanOrEqual(one.summary.estimate?.samples as number);
  });

  it('prints a typical incident of each class as a valid scenario', () => {
    const release = { every: '1w', batch: 1, bad: { chance: '10%', errors: '50%', revertAfter: '5min' } };
    const [estimation] = pilot(
      system({
        services: { web: { ...WEB, releases: [release] } },
        maintenance: { patch: { nodes: 'nodes of web', every: '10d', at: '1h', takes: '1min' } },
        configChanges: { flags: { target: 'web', every: { exponential: '5d' }, bad: { chance: '5%', errors: '50%' } } },
        faults: [{ ...CRASH, name: 'power' }],
        security: { traffic: { web: 'tls' }, certificates: { rotations: [{ at: '9d', rollout: '10min' }] } },
        clients: {
          probes: PROBES,
          partner: { target: 'web', arrivals: { 'on-off': { rate: '1/s', on: '1min', off: '5d' } } },
        },
      }),
    );
    expect(rankedClasses(estimation).length).toBeGreaterThanOrEqual(6);
    for (const incidents of rankedClasses(estimation)) {
      const text = printScenario(typicalIncident(estimation, incidents));
      expect(parseScenario({ name: 'incident.yaml', text, sha256: '' })).toMatchObject({ ok: true });
    }
  });
});
