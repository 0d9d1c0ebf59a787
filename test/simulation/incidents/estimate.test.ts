import { describe, expect, it } from 'vitest';
import { scenarioOf } from '../../../bench/truth/fast-forward/agreement.ts';
import { SOLVED_SYSTEMS } from '../../../bench/truth/incidents/closed-forms.ts';
import { DAY, HOUR, MINUTE, YEAR } from '../../../src/core/time.ts';
import { lookUpMetric } from '../../../src/measure/metrics.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { printScenario } from '../../../src/scenario/print/print-scenario.ts';
import { assembleEstimate } from '../../../src/simulation/assemble-result.ts';
import { chooseMethod } from '../../../src/simulation/incidents/choose-method.ts';
import { typicalIncident } from '../../../src/simulation/incidents/describe-estimate.ts';
import { drawOverlap, drawSingle, taskOf } from '../../../src/simulation/incidents/draw-sample.ts';
import type { Estimation } from '../../../src/simulation/incidents/estimation.ts';
import { lengthsOf } from '../../../src/simulation/incidents/lengths.ts';
import { listIncidents } from '../../../src/simulation/incidents/list-incidents.ts';
import { overlapClasses, RECOVERY } from '../../../src/simulation/incidents/overlap-classes.ts';
import { followPlan, planEstimates, USUAL_GOAL } from '../../../src/simulation/incidents/plan-estimates.ts';
import { runSample } from '../../../src/simulation/incidents/run-sample.ts';
import { sensitivitiesOf } from '../../../src/simulation/incidents/sensitivities.ts';
import { type SingleClass, sampledClasses } from '../../../src/simulation/incidents/single-classes.ts';
import { breadth } from '../../full.ts';

const CRASH = { crash: 'each node', mtbf: { exponential: '30d' }, repair: '1h' };
const WEB = { kind: 'pool', instances: 1, serviceTime: '1ms' };
const PROBES = { kind: 'probe', target: 'web', every: '10s', timeout: '1s', from: 'zone a', retry: 'none' };
const system = (more: object = {}) =>
  scenarioOf({
    name: 'web',
    duration: '1y',
    runs: 1,
    warmup: '5s',
    controlPlane: 'off',
    topology: { zones: ['a', 'b'] },
    services: { web: WEB },
    clients: { probes: PROBES },
    faults: [CRASH],
    ...more,
  });
const classesOf = (more: object) => listIncidents(system(more)) as SingleClass[];
const estimate = (scenario = system()) => followPlan(planEstimates([scenario], USUAL_GOAL)) as readonly Estimation[];
/** Only the first samples of each class. */
const pilot = (scenario = system()) =>
  followPlan(planEstimates([scenario], { precision: 0.1, samplesMax: 1 })) as readonly Estimation[];
const CONTEXT = { version: '0', interrupted: false, text: '', overrides: [] };

describe('the classes of incidents', () => {
  it('split a store into its leader and its followers', () => {
    const db = { kind: 'replicated-store', replication: 'primary-backup', instances: 3 };
    const [, store] = classesOf({ services: { web: WEB, db } });
    expect(store.roles?.map(({ name, count }) => [name, Math.round(count)])).toEqual([
      ['crash of the leader of db', 12],
      ['crash of a follower of db', 24],
    ]);
  });

  it('put the releases that are due together into one class, and those that are not into two', () => {
    const release = { every: '1w', batch: 1, bad: { chance: '10%', errors: '50%' } };
    const withOffset = (at: object) =>
      classesOf({
        services: { web: { ...WEB, releases: [release] }, api: { ...WEB, releases: [{ ...release, ...at }] } },
        faults: undefined,
      });
    expect(withOffset({}).map(({ count }) => count)).toEqual([expect.closeTo(52 * 0.81), expect.closeTo(52 * 0.19)]);
    expect(withOffset({ at: '1d' }).map(({ name }) => name)).toContain('bad release of api');
  });

  it('have the spare nodes of all pools as one, unless an autoscaler uses them', () => {
    const spare = { ...WEB, spares: 2 };
    const scaled = { ...WEB, autoscaler: { horizontal: { cpu: '50%' } }, scaling: { min: 1, max: 2 } };
    const sampled = sampledClasses(classesOf({ services: { web: spare, api: spare, scaled } }));
    const spares = sampled.filter(({ name }) => name.includes('spare'));
    expect(spares.map(({ name, count }) => [name, Math.round(count / 12.15)])).toEqual([
      ['crash of a spare node', 4],
      ['crash of a spare node of scaled', 1],
    ]);
    const targets = [0, 1, 2, 3].map((member) => JSON.stringify(spares[0].occur(member, 0, 1, () => 0)));
    expect(new Set(targets).size).toBe(4);
  });

  it('pool the overlaps that take few servers of large pools, and no others', () => {
    const services = { web: { ...WEB, instances: 8 }, api: { ...WEB, instances: 8 }, pair: { ...WEB, instances: 2 } };
    const pairs = overlapClasses(classesOf({ services }), YEAR, () => HOUR).filter(({ order }) => order === 2);
    expect(pairs.map(({ name, combinations }) => [name, combinations.length])).toEqual([
      ['2 services at once: crash of a node', 3],
      ['2 at once in a large pool: crash of a node', 2],
      ['2 at once: crash of a node of pair', 1],
    ]);
  });

  it('follow earlier faults only if they favour some replicas of a store', () => {
    const db = { kind: 'replicated-store', replication: 'primary-backup', instances: 2 };
    const histories = (outage: string): number[] => {
      const scenario = system({
        services: { web: WEB, db },
        faults: [CRASH, { outage, every: { exponential: '90d' }, for: '1h' }],
      });
      const all = listIncidents(scenario) as SingleClass[];
      return [0, 1, 2, 3, 4, 5].map((i) => drawSingle(scenario, all[2], i, all).history?.length ?? 0);
    };
    expect(Math.max(...histories('a random zone'))).toBe(0);
    expect(new Set(histories('zone b')).size).toBeGreaterThan(1);
  });

  it('overlap in every pair of zones in the first samples', () => {
    const faults = [{ outage: 'each zone', mtbf: { exponential: '90d' }, repair: '1h' }];
    const scenario = system({
      topology: { zones: ['a', 'b', 'c'] },
      services: { web: { ...WEB, instances: 3 } },
      faults,
    });
    const [overlap] = overlapClasses(listIncidents(scenario) as SingleClass[], YEAR, () => HOUR);
    const pairs = [0, 1, 2, 3, 4, 5].map((i) =>
      drawOverlap(scenario, overlap, i, () => HOUR)
        .parts.map(({ disturbances: [each] }) => ('targets' in each ? each.targets : []))
        .join(),
    );
    expect(new Set(pairs).size).toBe(6);
  });

  it('count few failures of new machines that wear out', () => {
    const [crashes] = classesOf({ faults: [{ ...CRASH, mtbf: { weibull: { scale: '4y', shape: 3 } } }] });
    expect(crashes.count).toBeCloseTo(1 - Math.exp(-1 / 64), 3);
  });

  it('overlap for the product of their shares of the time, and never on one node', () => {
    const singles = classesOf({ services: { web: { ...WEB, instances: 3 } } });
    const share = (HOUR + RECOVERY) / (30 * DAY + HOUR);
    const overlaps = overlapClasses(singles, YEAR, () => HOUR);
    expect(overlaps.map(({ order, exposure }) => exposure / share ** order)).toEqual([
      expect.closeTo(3),
      expect.closeTo(1),
    ]);
  });

  it('keep the mean of a heavy-tailed length, although long ones are drawn more often', () => {
    const lengths = lengthsOf({ kind: 'pareto', scale: MINUTE, shape: 2 });
    const drawn = Array.from({ length: 500 }, (_, i) => lengths.draw((i + 0.5) / 500));
    expect(drawn.reduce((sum, { length, weight }) => sum + length * weight, 0) / 500 / MINUTE).toBeCloseTo(2, 1);
  });
});

describe('the choice of the method', () => {
  it.each<[object, RegExp]>([
    [{ duration: '1d' }, /shorter than four weeks/],
    [{ faults: [CRASH, { crash: 'web-1', at: '1d', for: '1h' }] }, /crash#2 happens at set times/],
    [{ faults: [{ ...CRASH, mtbf: '30d' }], services: { web: { ...WEB, instances: 2 } } }, /nearly the same times/],
    [{ faults: [{ ...CRASH, to: '100d' }] }, /limited to a part/],
    [{ faults: [{ ...CRASH, repair: '20d' }] }, /too much of the run/],
    [{ faults: [{ ...CRASH, mtbf: { exponential: '2h' } }] }, /web is disturbed for too much/],
    [{ faults: undefined }, /nothing fails/],
    [{ expect: ['availability.userUptime > 99%'] }, /cannot decide availability.userUptime/],
    [{ expect: ['incidents == 0'] }, /cannot decide incidents/],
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
    expect(estimate(system({ services: { web }, clients: { users } }))).toMatch(/can tip web into a retry storm/);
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
    expect(pilot(withWorker('20s'))).toMatch(/a backlog grows/);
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
    expect(estimate(system({ services: { web }, clients: { users }, faults }))).toMatch(/did not return .*pause/);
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
    const [active] = sampledClasses(listIncidents(scenario) as SingleClass[]);
    const load = { loadShare: 1, involved: [active], isClean: true };
    const task = taskOf(scenario, drawSingle(scenario, active, 0, [active]), 0, load);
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
    const all = sampledClasses(listIncidents(scenario) as SingleClass[]);
    const single = all.find((each) => name.test(each.name)) as SingleClass;
    const drawn = drawSingle(scenario, single, 0, all);
    const task = taskOf(scenario, drawn, 0, { loadShare: 1, involved: [single], isClean: true });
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

  it('does not wait for a cold cache that loses nothing', () => {
    const web = { kind: 'cache', instances: 3, origin: 'api', capacity: 100, ttl: '1min', healthChecks };
    const { short, careful } = samplesOf(/a node of web/, { web, api: WEB });
    expect(short.amounts.lost).toBe(careful.amounts.lost);
    expect(short.simulated['users.call']).toBeLessThan(0.6 * careful.simulated['users.call']);
  });
});

describe('an estimate', () => {
  it.each(SOLVED_SYSTEMS.filter((_, i) => i === 5 || breadth({ ci: 0, full: 1 })))(
    'covers the closed form of $name',
    ({ name, scenario, unavailability }) => {
      const { low, high } = estimate(scenarioOf({ name, ...scenario }))[0].interval('down');
      expect(low).toBeLessThan((unavailability * YEAR) / 1e6);
      expect(high).toBeGreaterThan((unavailability * YEAR) / 1e6);
      expect(high / low).toBeLessThan(1.6);
    },
  );

  it('has the outlook, the sensitivities and the totals of a server that is down for an hour a month', () => {
    const [estimation] = estimate(system({ runs: 2, expect: ['availability.time >= 99.9%'] }));
    const { summary, expectations } = assembleEstimate(estimation, 0.1, CONTEXT);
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
    expect(lookUpMetric(summary, 'availability.userUptime')).toBeUndefined();
    expect(lookUpMetric(summary, 'skippedSeconds')).toBeUndefined();
  });

  it('counts what is lost between incidents once, and keeps the tail of the latencies', () => {
    const services = {
      web: { kind: 'external', availability: '99.9%', errors: '2%', latency: { exponential: '10ms' } },
    };
    const users = { target: 'web', arrivals: { poisson: '5/s' }, retry: 'none', from: 'zone a' };
    const [estimation] = estimate(system({ services, clients: { users }, faults: undefined }));
    const { availability, latency } = assembleEstimate(estimation, 0.1, CONTEXT).summary;
    expect(availability.requests?.ci95?.[0]).toBeLessThan(0.98 * 0.999);
    expect(availability.requests?.ci95?.[1]).toBeGreaterThan(0.98 * 0.999);
    expect(latency.users.call.p99 / 0.04605).toBeCloseTo(1, 0.7);
  });

  it('does not trust two samples of an overlap that agree by chance', () => {
    const [estimation] = pilot(system({ services: { web: { ...WEB, instances: 2 } } }));
    const [{ samples }] = estimation.classes.values();
    const [{ drawn, parts, runs }] = samples;
    const outcome = { ...runs[0].outcome, amounts: { down: 600 } };
    const sample = { drawn, parts, weight: 1, subtractsMeans: false, runs: [{ ...runs[0], outcome }] };
    const [overlap] = overlapClasses(estimation.singles, YEAR, () => HOUR);
    const stratum = { ...overlap, overlap, samples: [sample, sample] };
    expect(Math.sqrt(estimation.variance(stratum, 'down'))).toBeCloseTo(600, -1);
  });

  it('knows that a bad release costs as much as it takes to revert it', () => {
    const release = { every: '1w', batch: 1, bad: { chance: '100%', errors: '100%', revertAfter: '30min' } };
    const [estimation] = pilot(system({ services: { web: { ...WEB, releases: [release] } }, faults: undefined }));
    expect(sensitivitiesOf(estimation).find(({ parameter }) => parameter === 'repair time')).toMatchObject({
      source: 'bad release of web',
      elasticity: expect.closeTo(1, 1),
    });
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
    const [one, ten] = ['1y', '10y'].map((duration) =>
      assembleEstimate(estimate(system({ duration }))[0], 0.1, CONTEXT),
    );
    expect(ten.summary.estimate?.samples).toBe(one.summary.estimate?.samples);
  });

  it('prints a typical incident of each class as a valid scenario', () => {
    const release = { every: '1w', batch: 1, bad: { chance: '10%', errors: '50%', revertAfter: '5min' } };
    const [estimation] = pilot(
      system({
        services: { web: { ...WEB, releases: [release] } },
        maintenance: { patch: { nodes: 'nodes of web', every: '10d', at: '1h', takes: '1min' } },
        configChanges: { flags: { target: 'web', every: { exponential: '5d' }, bad: { chance: '5%', errors: '50%' } } },
        faults: [{ ...CRASH, name: 'power' }],
      }),
    );
    expect(estimation.classes.size).toBeGreaterThanOrEqual(6);
    for (const stratum of estimation.classes.values()) {
      const text = printScenario(typicalIncident(estimation, stratum));
      expect(parseScenario({ name: 'incident.yaml', text, sha256: '' })).toMatchObject({ ok: true });
    }
  });
});
