import { describe, expect, it } from 'vitest';
import { rateLimiter as example } from '../../examples/plugins/rate-limiter.ts';
import type { ServiceKindDefinition } from '../../src/kinds/custom/definition.ts';
import { withServiceKind } from '../../src/kinds/custom/register-service-kind.ts';
import { metricsOf } from '../../src/measure/metrics.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { printScenario } from '../../src/scenario/print/print-scenario.ts';
import { summarizeRuns } from '../../src/simulation/assemble-result.ts';
import { runScenario } from '../../src/simulation/run-scenario.ts';
import { checkServiceKind } from '../../src/testing/conformance/check-service-kind.ts';
import { problemsOf } from '../services/run-text.ts';

/** The example is typed against the built package. */
const rateLimiter = example as unknown as ServiceKindDefinition;

const plain: ServiceKindDefinition = {
  name: 'plain',
  summary: 'answers every request',
  server: () => ({ request: (request) => request.succeed() }),
};

function parse(text: string) {
  const parsed = parseScenario({ name: 'test.yaml', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return parsed.scenario;
}

const summaryOf = (kind: ServiceKindDefinition, text: string) =>
  withServiceKind(kind, () => {
    const scenario = parse(`name: test\nduration: 100s\nwarmup: 5s\n${text}`);
    const summary = summarizeRuns(scenario, [{ result: runScenario(scenario, 1), wallSeconds: 0 }]);
    return { ...summary, metrics: metricsOf(summary) };
  });

const USERS = 'arrivals: {constant: 20/s}, timeout: 1s, retry: {attempts: 1}';

describe('a kind from a plug-in', () => {
  it('admits its rate behind a pool, and is the cause of the rest', () => {
    const summary = summaryOf(
      rateLimiter,
      `services:
  web: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: gate, retry: {attempts: 1}}]}
  gate: {kind: rate-limiter, instances: 2, rate: 4/s, burst: 2}
clients: {users: {target: web, ${USERS}}}`,
    );
    const { metrics } = summary;
    expect(metrics.get('rateLimiter.gate.admitted')).toBeCloseTo(8, 1);
    expect(metrics.get('rateLimiter.gate.rejected')).toBeCloseTo(12, 1);
    expect(metrics.get('availability.requests')).toBeCloseTo(0.4, 2);
    expect(summary.causes?.lostRequests.rows).toMatchObject([{ service: 'gate', cause: 'rate limit' }]);
  });

  it.each([
    ['gate', 'crash'],
    ['gate', 'isolate'],
    ['web', 'crash'],
  ])('passes on that %s has a %s', (service, fault) => {
    const summary = summaryOf(
      plain,
      `services:
  gate: {kind: plain, instances: 1, calls: [{target: web, timeout: 500ms}]}
  web: {kind: pool, instances: 1, serviceTime: 1ms}
clients: {users: {target: gate, ${USERS}}}
controlPlane: off
faults: [{${fault}: ${service}-1, at: 80s, name: planted}]`,
    );
    expect(summary.metrics.get('availability.requests')).toBeCloseTo(0.8, 2);
    expect(new Set(summary.causes?.lostRequests.rows.map((each) => each.service))).toEqual(new Set([service]));
    expect(JSON.stringify(summary.causes)).toContain('planted');
  });

  it('fails over to another server with a retry', () => {
    const summary = summaryOf(
      plain,
      `services: {gate: {kind: plain, instances: 2}}
clients: {users: {target: gate, arrivals: {constant: 2/s}, timeout: 1s, attemptTimeout: 200ms}}
faults: [{crash: gate-1, at: 10s}]`,
    );
    expect(summary.metrics.get('availability.requests')).toBe(1);
  });

  it('violates its own invariant', () => {
    const { violations } = summaryOf(
      rateLimiter,
      `services: {gate: {kind: rate-limiter, instances: 1, rate: 1/s, start: full}}
clients: {users: {target: gate, ${USERS}}}
faults: [{crash: gate-1, at: 10s, for: 1s}]`,
    );
    expect(violations).toBeGreaterThan(0);
  });

  it('is printed from its options', () =>
    withServiceKind(rateLimiter, () => {
      const service = '{kind: rate-limiter, instances: 2, rate: 3/s}';
      const scenario = parse(`name: test\nduration: 1s\nservices: {gate: ${service}}`);
      expect(printScenario(scenario)).toContain(service);
      expect(parse(printScenario(scenario))).toEqual(scenario);
    }));

  it('has its keys checked, and is unknown after its registration', () => {
    const text = 'duration: 1s\nservices: {gate: {kind: rate-limiter, instances: 1, brust: 1}}';
    expect(withServiceKind(rateLimiter, () => problemsOf(text))[0].message).toContain('brust');
    expect(problemsOf(text)[0].message).toContain('unknown kind of service');
  });

  it.each([
    [{ name: 'cache' }, 'registered already'],
    [{ name: 'Plain' }, 'lower-case'],
    [{ name: 'latency' }, 'is taken'],
    [{ server: undefined }, 'has no server(host)'],
    [{ options: { nodes: { type: 'integer', doc: '' } } }, 'has an option nodes'],
  ])('is refused with %j', (change, message) => {
    expect(() => withServiceKind({ ...plain, ...change } as ServiceKindDefinition, () => {})).toThrow(message);
  });
});

describe('the conformance test of kinds', () => {
  let requests = 0;
  it.each<[string, ServiceKindDefinition['server']]>([
    ['answers', () => ({ request() {} })],
    ['recovery', ({ incarnation }) => ({ request: (request) => (incarnation ? request.fail() : request.succeed()) })],
    ['repeatability', () => ({ request: (request) => (++requests % 7 === 0 ? request.fail() : request.succeed()) })],
  ])('fails a kind without %s', (test, server) => {
    expect(() => checkServiceKind({ ...plain, server })).toThrow(`conformance test of ${test}`);
  });
});
