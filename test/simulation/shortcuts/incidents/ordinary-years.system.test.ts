/**
 * Busy years whose limits, autoscalers and balancers must make the estimate neither wrong nor slow.
 *
 * @overBudget Each case estimates a whole year of a busy system.
 */

import { describe, expect, it } from 'vitest';
import { requestRate } from '../../../../src/scenario/offered-load.ts';
import type { PoolSpec } from '../../../../src/service-kinds/pool/pool.ts';
import { renegingShare } from '../../../../src/service-kinds/pool/reneging-share.ts';
import { scheduleOf } from '../../../../src/simulation/shortcuts/fault-schedule/schedule.ts';
import { followPlan, planEstimates } from '../../../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import { runSample } from '../../../../src/simulation/shortcuts/incidents/sample/run-sample.ts';
import { simulatePicture } from '../../../../src/simulation/shortcuts/incidents/summarize/picture-estimate.ts';
import { estimate, PROBES, pilot, reasonOf, resultOf, sampleOf, samplerOf, system, WEB } from './estimated.ts';

const HOUR = 3_600_000_000;
const POOL = { kind: 'pool', serviceTime: '1ms', concurrency: 100, healthChecks: { every: '1s' } };
const users = (arrivals: object) => ({ users: { target: 'web', arrivals, timeout: '1s', retry: 'none' } });
const crashes = (mtbf: string, repair: string, more = {}) => [
  { crash: 'each node', mtbf: { exponential: mtbf }, repair, ...more },
];

describe('a queue timeout at one server that is half busy', () => {
  const queued = (milliseconds: number, clients = {}) =>
    system({
      services: {
        web: { ...WEB, concurrency: 1, serviceTime: { exponential: '1ms' }, queue: { timeout: `${milliseconds}ms` } },
      },
      clients: { ...users({ poisson: '500/s' }), ...clients },
      faults: crashes('1y', '5s'),
    });
  /** Barrer's formula for M/M/1 with a constant limit on the wait. */
  const exact = (milliseconds: number) =>
    (0.25 * Math.exp(-milliseconds / 2)) / (1 - 0.25 * Math.exp(-milliseconds / 2));

  it.each([1, 9, 25, 61])(
    'of %i ms is predicted to lose more than it does, and less than ten times that',
    (milliseconds) => {
      const scenario = queued(milliseconds);
      const share = renegingShare(
        scenario.services[0] as PoolSpec,
        { perSecond: 500, slots: 0.5, cores: 0.125 },
        scenario,
      );
      expect(share / exact(milliseconds)).toBeGreaterThan(1);
      expect(share / exact(milliseconds)).toBeLessThan(10);
    },
  );

  it('has its loss in steady time measured', () => {
    const [estimation] = estimate(queued(10));
    expect(Math.abs(Math.log10(estimation.total('lost') / estimation.whole('lost') / exact(10)))).toBeLessThan(0.15);
  });

  it('rules out the estimate if that loss matters, and is too rare for the samples', () => {
    // 6.6 s a year, beside the 5 s of the crash.
    expect(reasonOf(pilot(queued(28)))).toContain('queue.timeout of web');
    const probes = { ...PROBES, retry: { attempts: 3 } };
    expect(reasonOf(pilot(queued(28, { probes })))).toContain('queue.timeout of web');
    expect(reasonOf(pilot(queued(60)))).toBeUndefined();
  });
});

it('two servers with one repairer are both down as often as in the machine repair model', () => {
  const services = { web: { ...WEB, instances: 2, healthChecks: { every: '1s' } } };
  const faults = [{ ...crashes('20d', '', { repairConcurrency: 1 })[0], repair: { exponential: '1d' } }];
  const [estimation] = estimate(system({ services, faults, clients: { probes: PROBES } }));
  // With a repairer for each it would be half as much.
  const bothDown = (2 * 0.05 ** 2) / (1 + 2 * 0.05 + 2 * 0.05 ** 2);
  expect(Math.abs(Math.log10(estimation.total('down') / estimation.total('seconds') / bothDown))).toBeLessThan(0.1);
  const { sensitivities, leftOut } = resultOf(estimation).summary.estimate ?? {};
  expect([sensitivities, leftOut?.at(-1)?.reason]).toEqual([[], 'its failures wait for repairers']);
});

it('an autoscaled pool begins a sample with servers for its load, and no more', () => {
  const web = {
    ...POOL,
    instances: 2,
    serviceTime: '10ms',
    autoscaler: { horizontal: { cpu: '50%' } },
    scaling: { min: 2, max: 20 },
  };
  const schedule = scheduleOf(
    system({ services: { web }, clients: users({ diurnal: { low: '100/s', high: '2000/s', peak: '12h' } }) }),
  );
  const sizeAt = (hours: number) =>
    (schedule.excerpt([], HOUR, { shift: hours * HOUR, isStart: false, isPrinted: false }).services[0] as PoolSpec)
      .initial;
  // At noon, the load fills five servers of four cores.
  expect([sizeAt(24), sizeAt(36)]).toEqual([2, Math.ceil(5 / 0.75)]);
});

describe('behind a balancer that counts requests', () => {
  const balanced = (web: object, faults?: object[]) =>
    system({
      services: { web: { ...POOL, balancer: 'least-connections', ...web } },
      clients: users({ poisson: '500/s' }),
      faults,
    });
  const sharesOf = ([{ strata }]: ReturnType<typeof estimate>, name: RegExp) => [
    ...new Set(
      strata.filter((each) => name.test(each.name)).flatMap(({ samples }) => samples.map(({ task }) => task.loadShare)),
    ),
  ];

  it('a reduced sample finds the overlap that overloads the system, before any has the full load', () => {
    const sampler = samplerOf(balanced({ instances: 3, serviceTime: '8ms' }, crashes('100d', '2h')), 200);
    const [{ label }] = [...sampler.episodes.strata.values()]
      .filter(({ label: { name } }) => name.startsWith('2 at once'))
      .sort((a, b) => b.count - a.count);
    followPlan(sampler.samplePilot());
    const { unsampled } = followPlan(sampler.sample(new Map([[label.key, 3]])));
    expect(unsampled.find(({ key }) => key === label.key)?.fullLoadBecause).toContain('cores of web');
  });

  it('an overlap that is most of the loss gets the full load, and the result names the key', () => {
    const estimations = estimate(balanced({ instances: 2 }, crashes('10d', '1h')));
    expect(sharesOf(estimations, /^2 at once/)).toContain(1);
    expect(resultOf(estimations[0]).summary.estimate?.classes[0].fullLoadBecause).toContain(
      'balancer: least-connections',
    );
  });

  it.each([
    ['10s', 0.1],
    ['0s', 1],
  ])('a release with a preStop of %s has %f of the load', (preStop, share) => {
    const releases = [{ at: '1d', every: '30d', strategy: 'rolling', preStop }];
    expect(sharesOf(pilot(balanced({ instances: 3, releases, balancers: { discovery: '3s' } })), /release/)).toEqual([
      share,
    ]);
  });
});

it('a sample does not wait for the ejection of a server that health checks have removed', () => {
  const [plain, ejecting] = [undefined, { maxShare: '50%' }].map((outlierEjection) => {
    const scenario = system({
      services: { web: { ...POOL, instances: 4, outlierEjection } },
      clients: users({ poisson: '500/s' }),
    });
    return runSample(sampleOf(scenario, /crash/, 1));
  });
  expect(ejecting.amounts.lost).toBeLessThan(plain.amounts.lost);
  // The ejection alone lasts for 30 s.
  expect(ejecting.simulated['users.call'] - plain.simulated['users.call']).toBeLessThan(30 * 500);
});

it('a sample extrapolates the outage of a service whose connection pools are exhausted', () => {
  const calls = [{ target: 'db', share: '20%', timeout: '500ms', retry: 'none', maxConnections: 10 }];
  const services = { web: { ...POOL, instances: 2, calls }, db: { ...WEB, instances: 1 } };
  const faults = [{ crash: 'db-1', every: { exponential: '30d' }, for: '1h' }];
  const { amounts, simulated } = runSample(
    sampleOf(system({ services, clients: users({ poisson: '500/s' }), faults }), /crash/, 1),
  );
  expect(amounts.lost / (0.2 * 500 * 3600)).toBeCloseTo(1, 0.2);
  expect(simulated['users.call']).toBeLessThan(500 * 360);
});

it('further probes add next to nothing to a service with its full load, even if few users take their path', () => {
  const services = {
    web: { ...POOL, instances: 2, calls: [{ target: 'db', share: '50%' }] },
    db: { ...POOL, instances: 2 },
  };
  const clients = { ...users({ poisson: '2000/s' }), probes: { ...PROBES, path: 'db' } };
  const added = requestRate(sampleOf(system({ services, clients }), /crash/, 1).scenario.clients[1]) - 0.1;
  expect(added).toBeGreaterThan(1);
  expect(added / 1000).toBeLessThan(0.0025);
});

it('steady time is sampled until it shows the errors that three attempts leave', () => {
  const services = { web: { ...POOL, instances: 2, endpoints: { all: { errors: '1.5%' } } } };
  const clients = { users: { ...users({ poisson: '500/s' }).users, retry: { attempts: 3 } } };
  // 0.015³ of a year is 106 s, and one request in 300,000.
  const scenario = system({ services, clients, faults: [{ crash: 'nodes of web', at: '1d', for: '10s' }] });
  const [estimation] = followPlan(planEstimates([scenario], { precision: 0.1, samplesMax: 100 })) as ReturnType<
    typeof estimate
  >;
  expect(estimation.sumOver(estimation.steady, 'lost')).toBeGreaterThan(0);
});

it('the quiet day of an autoscaled pool has no peak in the microseconds between two changes of its servers', () => {
  const web = {
    kind: 'pool',
    instances: 10,
    serviceTime: { exponential: '10ms' },
    healthChecks: { every: '2s', unhealthyAfter: 3 },
    autoscaler: { horizontal: { cpu: '50%' } },
    scaling: { min: 6, max: 24 },
  };
  const clients = users({ diurnal: { low: '1100/s', high: '2700/s' } });
  const topology = { zones: ['a', 'b', 'c'] };
  const more = { duration: '1d', warmup: undefined, controlPlane: undefined, faults: [] };
  const day = system({ ...more, topology, services: { web }, clients });
  const [peak] = simulatePicture({ day, bootsIdle: false }).peakLoad?.web ?? [];
  expect(peak.endSeconds - peak.startSeconds).toBeGreaterThan(60);
  expect(peak.mean).toBeLessThan(0.7);
});
