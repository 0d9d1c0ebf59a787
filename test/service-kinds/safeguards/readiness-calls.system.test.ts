/** Health checks and starts that call a service, against arithmetic. */

import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { SECOND } from '../../../src/core/time.ts';
import { run as runFile } from '../../../src/index.ts';
import { whyNoFastForward, whyPastMatters, whyTimeMatters } from '../../../src/scenario/memory/shortcuts.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { printScenario } from '../../../src/scenario/print/print-scenario.ts';
import { summarizeRuns } from '../../../src/simulation/assemble-result.ts';
import { IncidentSearch } from '../../../src/simulation/compare/remedies/search-by-incidents.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { followPlan, USUAL_GOAL } from '../../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import { PROJECT } from '../../cli/fivenines.ts';
import { assembled, subjectOf } from '../../simulation/compare/remedies/search.ts';
import { estimate, pilot, resultOf } from '../../simulation/shortcuts/incidents/estimated.ts';
import { loadProgram, parse, SYSTEMS, simulate, USERS, valid, warningsOf } from './systems.ts';

const RATE = 10;
/** The request rate of runs whose outages last for hours. */
const LOW_RATE = 2;
const YEAR = 365 * 86_400;
const checks = (keys = '', call = '') =>
  `healthChecks: {every: 5s, timeout: 1s, calls: [{target: dep, ${call}}], ${keys}}`;
const START = 'startUp: {calls: [{target: dep, timeout: 2s}]}';
const OUTAGE = 'kind: external, latency: 100ms, duringOutage: timeout, outages: [{at: 60s, for: 100s}]';
const POOL = 'kind: pool, instances: 1, serviceTime: 20ms';
const system = (web: string, dep = OUTAGE, more = '') =>
  `services: {web: {kind: pool, serviceTime: 2ms, ${web}}, dep: {${dep}}}
clients: {users: {target: web, arrivals: {constant: ${RATE}/s}, retry: none, timeout: 1s}}\n${more}`;

/** The lost requests as seconds of a total outage: all, and those that are charged to the dependency. */
function lossOf({ summary }: Pick<ReturnType<typeof resultOf>, 'summary'>, rate = RATE) {
  const { total = 0, byService = [] } = summary.causes?.lostRequests ?? {};
  return { all: total / rate, ofDep: (byService.find(({ name }) => name === 'dep')?.amount ?? 0) / rate };
}

const atRate = (text: string, rate: number): string => text.replace(`constant: ${RATE}/s`, `constant: ${rate}/s`);

function run(text: string, seconds = 300, fastForward: 'always' | 'never' = 'never', rate = RATE) {
  const scenario = { ...valid(atRate(text, rate), seconds).scenario, fastForward };
  const one = runScenario(scenario, 1);
  return { ...lossOf({ summary: summarizeRuns(scenario, [{ result: one, wallSeconds: 0 }]) }, rate), one };
}

const expectNear = (value: number, wanted: number, margin: number) =>
  expect(Math.abs(value - wanted), `${value} for ${wanted}`).toBeLessThanOrEqual(margin);

beforeAll(loadProgram);

describe('a health check that calls a service', () => {
  // Servers leave when their third check times out, and return with their second: 100 − (10 + 1) + 5 seconds.
  it.each([
    ['an outage', system(`instances: 3, ${checks()}`)],
    ['queued checks', system(`instances: 3, ${checks('queued: true')}`)],
    ['checks on their own schedule', system(`instances: 1, ${checks('failWhenRefused: true')}`)],
    ['an optional call that outlasts the check', system(`instances: 3, ${checks('', 'required: false')}`)],
    // No check is in flight when this fault ends; it would speed up and pass.
    [
      'a slow dependency',
      system(`instances: 3, ${checks()}`, POOL, 'faults: [{slow-cpu: dep-1, factor: 60, at: 62s, for: 100s}]'),
    ],
  ])('takes all servers out with %s, and blames the dependency', (_, text) => {
    const { all, ofDep } = run(text);
    expectNear(all, 94, 0.5);
    expect(ofDep).toBe(all);
  });

  it.each([
    `${checks()}, balancers: {panicThreshold: 50%}`,
    checks('', 'required: false, timeout: 300ms'),
    checks('connectOnly: true'),
  ])('loses nothing with %s', (keys) => expect(run(system(`instances: 3, ${keys}`)).all).toBe(0));

  it('may be written at a load balancer', () => {
    const text = system('instances: 3')
      .replace('target: web', 'target: lb')
      .replace('services: {', `services: {lb: {kind: load-balancer, instances: 1, target: web, ${checks()}}, `);
    expectNear(run(text).ofDep, 94, 0.5);
  });

  it('never recovers if the dependency needs the pool, which rules out an estimate', () => {
    const text = system(
      `instances: 2, ${checks()}`,
      `${POOL}, calls: [{target: web}]`,
      'faults: [{pause: web-1 and web-2, at: 60s, for: 30s}]',
    );
    expectNear(run(text).all, 240, 1);
    expect(whyPastMatters(valid(text).scenario)).toContain('needs itself');
  });
});

describe('a start that calls a service', () => {
  // Attempts of 2 s begin 0, 12, 34, 76 and 158 s after the start. The first after the outage takes 0.1 s, and `readiness` 1 s.
  it.each([
    ['a restart', 'instances: 2', 'faults: [{kill: web-1, at: 99s, for: 1s}]'],
    ['a scale-out', 'instances: 1, spares: 1, operations: [{at: 100s, scale: 2}]', ''],
    ['a rolling release', 'instances: 1, releases: [{at: 100s}]', ''],
    ['a release in batches', 'instances: 1, releases: [{at: 100s, batch: 1}]', ''],
    // Kubernetes replaces a server about 350 s after its crash.
    ['a replacement', 'instances: 1, spares: 1', 'faults: [{crash: web-1, at: 10s}]'],
  ])('waits with a doubling backoff in %s', (_, keys, more) => {
    const last: Record<string, number> = {};
    simulate(system(`${keys}, ${START}`, OUTAGE.replace(']', ', {at: 300s, for: 115s}]'), more), 500, (trace) =>
      trace.subscribe('instance', ({ time, change }) => {
        last[change] = time / SECOND;
      }),
    );
    expect(last.ready - last.started).toBeCloseTo(77.1, 1);
  });

  it('charges only the delay to the dependency', () => {
    const killedAt = (at: number) =>
      run(system(`instances: 1, ${START}`, OUTAGE, `faults: [{kill: web-1, at: ${at}s, for: 1s}]`));
    expectNear(killedAt(99).ofDep, 76, 1.5);
    expect(killedAt(10).ofDep).toBe(0);
  });
});

describe('both keys', () => {
  const both = `instances: 2, ${checks()}, ${START}`;
  const callable = Object.keys(SYSTEMS).filter((kind) => SYSTEMS[kind].includes(USERS));
  it.each(callable)('can call a %s', (kind) => {
    const front = `front: {kind: pool, serviceTime: 1ms, releases: [{at: 10s}], ${both.replaceAll('dep', 's')}}`;
    const text = SYSTEMS[kind]
      .replace('users: {target: s', 'users: {target: front')
      .replace('services: {', `services: {${front}, `);
    const { all, one } = run(text, 100);
    expect([all, one.violations]).toEqual([0, []]);
  });

  it.each([
    ['deep-health-check', "web's health-check calls to flags"],
    ['registry-outage', "web's start-up calls to registry"],
  ])('are named in the cause of %s', async (name, calls) => {
    const { findings } = await runFile(join(PROJECT, `scenarios/mechanisms/${name}.yaml`), {
      jobs: 1,
      runs: 1,
      causeBudget: 0,
    });
    expect(findings.causes[0].name).toContain(calls);
  });

  it('survive printing', () => {
    const { scenario } = valid(system(both));
    const again = parseScenario({ name: 'test', text: printScenario(scenario), sha256: '' });
    expect(again.ok && again.scenario.services).toEqual(scenario.services);
  });

  it.each([
    checks().replace('dep', 'deb'),
    START.replace('dep', 'deb'),
    checks('', 'endpoint: none-such'),
    'startUp: {backoff: 0s..1s}',
  ])('reject %s', (keys) => expect(parse(system(`instances: 2, ${keys}`, POOL)).ok).toBe(false));

  it('count in warnings', () => {
    expect(warningsOf(system(both, POOL, 'alerts: {failing: {expr: errors > 1%, service: dep}}'))).toBe('');
    expect(warningsOf(system(`instances: 50, ${checks()}`, `${POOL}, rateLimit: 5/s`))).toContain('10');
    expect(warningsOf(system(`instances: 2, ${checks('connectOnly: true')}`))).toContain('only opens a connection');
  });

  it('need a permission', () => {
    const text = system(both, POOL, 'security: {access: {dep: {permissions: {users: call}}}}');
    expect(warningsOf(text)).toContain('web');
    expect(run(text).ofDep).toBeGreaterThan(285);
  });
});

describe('a year', () => {
  const days = (entry: (day: number) => string) => [30, 130, 230].map(entry).join();
  const dated = `kind: external, latency: 100ms, duringOutage: timeout, outages: [${days((day) => `{at: ${day}d, for: 1h}`)}]`;

  it('is fast-forwarded with the outages that checks pass on', () => {
    expectNear(run(system(`instances: 3, ${checks()}`, dated), YEAR, 'always', LOW_RATE).ofDep, 3 * (3600 - 6), 3);
  });

  it('is fast-forwarded with the starts that wait', () => {
    const kills = `faults: [${days((day) => `{kill: web-1, at: ${day}d, for: 1s}`)}]`;
    // The sixth attempt begins after 320 s, and each further one 302 s later.
    expectNear(
      run(system(`instances: 1, ${START}`, dated, kills), YEAR, 'always', LOW_RATE).all,
      3 * (1 + 320 + 11 * 302 + 2.1),
      6,
    );
  });

  it('is estimated with the outages that checks pass on', () => {
    const text = system(
      `instances: 3, ${checks()}`,
      'kind: external, latency: 20ms, availability: 99.9%, meanOutage: 30min',
      'runs: 1',
    );
    expectNear(lossOf(resultOf(estimate(valid(text, YEAR).scenario)[0])).ofDep / YEAR, 0.001, 0.0001);
  });

  it('is estimated with the two restarts that meet one outage', () => {
    const dep = 'kind: external, latency: 1s, availability: 98%, meanOutage: 6h';
    const kills = 'runs: 1\nfaults: [{kill: each node of web, mtbf: {exponential: 7d}, repair: 10s}]';
    const text = atRate(system(`instances: 2, healthChecks: {}, ${START}`, dep, kills), LOW_RATE);
    const [estimation] = estimate(valid(text, YEAR).scenario);
    // An outage ends 28 times as fast as a server is killed, and its remaining length has the same mean. The schedules have only about 100 such episodes.
    const wanted = 0.02 * (2 / 30) * (1 / 29);
    expectNear(lossOf(resultOf(estimation), LOW_RATE).ofDep / YEAR, wanted, 0.3 * wanted);
  });

  it('has samples of the few outages that are long enough for checks to notice', () => {
    const dep = 'kind: external, latency: 20ms, availability: 99.9999%, meanOutage: 2s';
    const [estimation] = pilot(valid(system(`instances: 3, ${checks()}`, dep), YEAR).scenario);
    expect(lossOf(resultOf(estimation)).ofDep).toBeGreaterThan(0);
  });

  it('is not extrapolated if checks fail by chance', () => {
    const text = system(`instances: 2, ${checks()}`, 'kind: external, latency: 20ms, errors: 2%');
    expect(whyNoFastForward(valid(text, YEAR).scenario)).toContain('fail by chance');
    expect(whyTimeMatters(valid(text, YEAR).scenario)).toContain('fail by chance');
  });

  it('loses nothing with the remedy that removes the call', () => {
    const text = system(`instances: 3, ${checks()}`, 'kind: external, availability: 99.9%, meanOutage: 20min');
    const subject = subjectOf(`name: a\nduration: 1y\n${atRate(text, LOW_RATE)}`);
    const search = new IncidentSearch(subject, 2, undefined);
    followPlan(search.plan(USUAL_GOAL));
    const { remedies } = assembled(search.outcome(), subject);
    expect(remedies.trials.find(({ name }) => name.includes('do not call'))).toMatchObject({
      verdict: 'remedy',
      after: 1,
    });
  });
});

it.each([
  [true, 1],
  [false, 0.35],
])('with ignoreUnready: %s, the last ready server of four keeps %f of the requests in its zone', (ignores, share) => {
  const text = `topology: {zones: [a, b]}\ncontrolPlane: off
services: {web: {kind: pool, instances: 8, serviceTime: 1ms, healthChecks: {}, balancer: {nearest: {by: zone, overprovisioning: 1.4, ignoreUnready: ${ignores}}}}}
clients: {users: {target: web, from: zone a, arrivals: {constant: 100/s}}}
faults: [{pause: web-1 and web-3 and web-5, at: 1s}]`;
  const { kernel, services, scenario } = simulate(text, 20);
  const node = scenario.topology.nodes.findIndex(({ name }) => name === 'web-7');
  const received = () => services.get('web')?.serverLoad?.(node)?.requests ?? 0;
  const before = received();
  kernel.run(50 * SECOND);
  expectNear((received() - before) / 3000, share, 0.03);
});
