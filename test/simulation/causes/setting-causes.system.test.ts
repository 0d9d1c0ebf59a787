import { describe, expect, it } from 'vitest';
import { causeTables, listedCauses, shownFixes } from '../../../src/report/findings/cause-tables.ts';
import { answerWarnings } from '../../../src/report/findings/messages.ts';
import { causesOf, chain, web } from './causes-of.ts';

/** A budget that reaches the likely settings. A test that rules out other settings needs the whole budget. */
const LIKELY = 0.15;

function settingsOf(text: string, budget = 1) {
  const found = causesOf(text, { triesSettings: true, budget });
  return { ...found, values: Object.assign({}, ...found.findings.settings.map(({ values }) => values)) };
}

const rush = (max: number) => `duration: 8min
services:
  web:
    kind: pool
    instances: 2
    node: {cores: 1}
    serviceTime: 500ms
    queue: {limit: 10}
    autoscaler: {horizontal: {cpu: 70%}}
    scaling: {min: 2, max: ${max}, pools: [{name: pods, nodes: nodes of web, provisioning: 5s}]}
clients:
  users: {target: web, arrivals: {schedule: [{rate: 2/s}, {at: 1min, rate: 12/s, for: 5min}]}, timeout: 10s, retry: none}`;

/** The pool of `web` under a steady load, whose loss shows in a short run. */
const steady = (rate: number, settings: string): string =>
  web(`{poisson: ${rate}/s}`, 'warmup: 5s', settings).replace('duration: 2min', 'duration: 30s');

describe('the settings among the causes', () => {
  it('include the maximum of an autoscaler only if the load needs more servers', () => {
    const { values, findings, result } = settingsOf(rush(4));
    expect(values).toEqual({ 'services.web.scaling.max': '4' });
    expect(causeTables(findings, result, false).map(({ rows }) => rows.map(([name]) => name))).toEqual([
      ['traffic × 6'],
      ['web.scaling.max: 4'],
    ]);
    expect(Object.keys(settingsOf(rush(20)).values)).not.toContain('services.web.scaling.max');
  });

  it('say what an autoscaler saw that never acted', () => {
    const { values, result } = settingsOf(
      `duration: 12min
services:
  api: {kind: pool, instances: 2, serviceTime: 1ms, calls: [{target: jobs}]}
  jobs: {kind: queue, instances: 1, objective: 99% within 60s}
  worker:
    kind: pool
    instances: 2
    node: {cores: 1}
    concurrency: 1
    serviceTime: 135ms
    waitTime: 365ms
    consumes: jobs
    autoscaler: {horizontal: {cpu: 70%}}
    scaling: {min: 2, max: 12, pools: [{name: pods, nodes: nodes of worker, provisioning: 10s}]}
clients:
  users: {target: api, arrivals: {schedule: [{rate: 1/s}, {at: 1min, rate: 8/s, for: 4min}]}}`,
      LIKELY,
    );
    expect(values['services.worker.autoscaler']).toBe('{horizontal: {cpu: 70%}}');
    // A busy worker computes for 135 of 500 ms.
    expect(answerWarnings(result, [])).toContain(
      'The autoscaler of worker added no server: mean CPU at most 27 %, target 70 %.',
    );
  });

  it('include a rule that restarts busy servers, and the checks that it follows', () => {
    const { values } = settingsOf(`duration: 4min
services:
  web:
    kind: pool
    instances: 4
    node: {cores: 1}
    serviceTime: 100ms
    healthChecks: {every: 3s, timeout: 3s, unhealthyAfter: 3, healthyAfter: 1, queued: true}
clients:
  users: {target: web, arrivals: {schedule: [{rate: 28/s}, {at: 30s, rate: 50/s, for: 30s}]}, timeout: 15s, retry: none}
repair:
  liveness: {when: unhealthy, service: web, do: {restart: {takes: 20s}}, coolDown: 25s, budget: {actions: 100, per: 1h}, maxBroken: 100%}`);
    expect(Object.keys(values)).toEqual(['services.web.healthChecks.queued', 'repair.liveness']);
  });

  it('include the scale-in behind the second phase of a loss', () => {
    const { values, findings, result } = settingsOf(
      `duration: 18min
services:
  front: {kind: pool, instances: 2, serviceTime: 1ms, concurrency: 200, calls: [{target: back}]}
  back:
    kind: pool
    instances: 6
    node: {cores: 1}
    serviceTime: 800ms
    queue: {limit: 5}
    autoscaler: {horizontal: {cpu: 70%}}
    scaling: {min: 1, max: 10}
clients:
  users: {target: front, arrivals: {poisson: 5/s}, timeout: 8s, retry: none}
faults:
  - {name: front outage, stop: nodes of front, at: 1min, for: 7min}`,
      LIKELY,
    );
    expect(values['services.back.autoscaler.horizontal.downWindow']).toBe('5min');
    expect(listedCauses(findings, result)[0]).toMatchObject({
      service: 'front',
      effect: 'too few usable servers, then back: overload',
      when: expect.stringMatching(/^from 1 min to 8 min.*, then from 8 min/),
    });
  });

  it.each([
    ['maxConnections', '1'],
    ['rateLimit', '{rate: 10/s}'],
    ['rateLimit', '{rate: 1/s}'],
    ['shedding', '{expectedWait: 1ms}'],
  ])('include %s: %s of a pool that has room', (key, value) => {
    const { values } = settingsOf(steady(30, `, ${key}: ${value}`));
    // A retry can find a server whose queue is empty.
    const others = key === 'shedding' ? ['clients.users.retry'] : [];
    expect(Object.keys(values)).toEqual([expect.stringContaining(`services.web.${key}`), ...others]);
  });

  it.each([
    ['circuitBreaker', '{open: 1min, minimum: 5, window: 2s}'],
    ['outlierEjection', '{baseTime: 1min, maxShare: 100%}'],
  ])('include %s, which prolongs a short fault', (key, value) => {
    const { values } = settingsOf(
      web('{poisson: 20/s}', 'faults: [{pause: nodes of web, at: 20s, for: 5s}]', `, ${key}: ${value}`),
    );
    expect(values).toEqual({ [`services.web.${key}`]: value });
  });

  it('include a balancer that queues requests beside idle servers, which is no lack of capacity', () => {
    const { values, named } = settingsOf(
      web('{poisson: 12/s}', '', ', balancer: random').replace('100ms', '{exponential: 200ms}'),
    );
    expect(values).toEqual({ 'services.web.balancer': 'random', 'services.web.queue.discipline': 'fifo' });
    expect(named).not.toContain('web has too little capacity');
  });

  it('include a timeout that turns a stall into a failover', () => {
    const { values } = settingsOf(`duration: 1min
services: {db: {kind: replicated-store, replication: primary-backup, instances: 3, options: {heartbeatInterval: 500ms, failureTimeout: 2s, promotionDelay: 20s}}}
clients: {users: {target: db, arrivals: {poisson: 10/s}, timeout: 5s}}
faults: [{pause: leader of db, at: 10s, for: 3500ms}]`);
    expect(values).toEqual({ 'services.db.options.failureTimeout': '2s' });
  });

  it('say so if a latency is met only because requests fail', () => {
    const { findings, result } = settingsOf(`duration: 1min
services: {web: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: api, timeout: 1s}]}, api: {kind: external, latency: {exponential: 100ms}}}
clients: {users: {target: web, arrivals: {poisson: 30/s}, timeout: 2s, retry: none}}
expect: [latency.users.call.p99 < 300ms]`);
    // 1 − exp(−2.5) is 92 %.
    expect(shownFixes(findings, result)[0]).toMatchObject({
      settings: [['services.web.calls.api.timeout', '250ms']],
      outcome: [
        'expectation met',
        expect.stringMatching(/^failed requests 0[.\d]* % → [6-9](\.\d)? %/),
        'not tested against false alarms',
      ],
    });
  });

  it('include a timeout that a slower CPU exceeds, which is no overload', () => {
    const { values, findings } = settingsOf(
      chain('{slow-cpu: c-1, factor: 30, at: 10s, for: 20s}').replace('{target: c}', '{target: c, timeout: 20ms}'),
    );
    expect(findings.causes[0].effect).toBe('c: slow response');
    expect(values).toEqual({ 'services.b.calls.c.timeout': '20ms' });
  });

  it.each([
    ['services.web.releases.0.analysis', web('{poisson: 9/s}', '', ', releases: [{at: 10s, bad: {errors: 100%}}]')],
    [
      'configChanges.flag.analysis',
      web('{poisson: 9/s}', 'configChanges: {flag: {target: web, at: 10s, bad: {errors: 100%}}}'),
    ],
    [
      'services.web.queue.limit',
      web('{schedule: [{rate: 30/s}, {at: 20s, rate: 60/s, for: 20s}]}', '', ', queue: {limit: none}').replace(
        'timeout: 1s',
        'timeout: 2s',
      ),
    ],
    [
      'services.lb.maxConnections',
      web('{poisson: 20/s}', '', '}, lb: {kind: load-balancer, instances: 1, target: web, maxConnections: 1').replace(
        'users: {target: web',
        'users: {target: lb',
      ),
    ],
  ])('include %s', (key, text) => {
    expect(Object.keys(settingsOf(text, LIKELY).values)).toContain(key);
  });

  it('leave out a key that is changed along with the one that matters', () => {
    const { values } = settingsOf(
      web('{poisson: 9/s}', '', ', startUp: {readiness: 15s}, releases: [{at: 10s, batch: 4, pause: 3s}]'),
    );
    expect(values).toEqual({ 'services.web.releases.0.batch': '4' });
  });

  it('leave out a limit that only refuses what the servers could not do', () => {
    const { values, experiments } = settingsOf(web('{poisson: 80/s}', '', ', rateLimit: {rate: 39/s}'));
    expect(experiments?.runs).toBeGreaterThan(0);
    expect(values).toEqual({});
  });

  it('cost nothing without a harm, or without a budget', () => {
    expect(settingsOf(chain('')).experiments).toBeUndefined();
    expect(settingsOf(rush(4), 0)).toMatchObject({ experiments: { runs: 0 }, findings: { settings: [] } });
  });
});
