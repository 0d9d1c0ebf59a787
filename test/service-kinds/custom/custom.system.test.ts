import { describe, expect, it } from 'vitest';
import { rateLimiter as example } from '../../../examples/plugins/rate-limiter.ts';
import { resolver as resolverExample } from '../../../examples/plugins/resolver.ts';
import { faultKinds } from '../../../src/engine/faults/registry.ts';
import { metricsOf } from '../../../src/engine/measure/metrics.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { printScenario } from '../../../src/scenario/print/print-scenario.ts';
import type { ServerRequest, ServiceKindDefinition } from '../../../src/service-kinds/custom/definition.ts';
import { withServiceKind } from '../../../src/service-kinds/custom/register-service-kind.ts';
import { summarizeRuns } from '../../../src/simulation/assemble-result.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { checkServiceKind } from '../../../src/testing/conformance/check-service-kind.ts';
import { problemsOf } from '../../engine/service-runtime/run-text.ts';

/** The example is typed against the built package. */
const rateLimiter = example as unknown as ServiceKindDefinition;
const resolver = resolverExample as unknown as ServiceKindDefinition;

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
    [{ holdsData: 'yes' }, 'true or false'],
    [{ server: undefined }, 'has no server(host)'],
    [{ options: { nodes: { type: 'integer', doc: '' } } }, 'has an option nodes'],
  ])('is refused with %j', (change, message) => {
    expect(() => withServiceKind({ ...plain, ...change } as ServiceKindDefinition, () => {})).toThrow(message);
  });
});

const blamed = ({ causes }: ReturnType<typeof summaryOf>) => [
  ...new Set(causes?.lostRequests.rows.map(({ service, cause }) => `${service}: ${cause}`)),
];

describe('a server with calls', () => {
  const ONLY_MAIN = '{target: main}';
  const BOTH = '{target: main, timeout: 200ms}, {target: spare}';
  const withOutage = (kind: ServiceKindDefinition, calls: string, entry = 'gate') =>
    summaryOf(
      kind,
      `services:
  front: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: gate}]}
  gate: {kind: ${kind.name}, instances: 1, calls: [${calls}]}
  main: {kind: pool, instances: 1, serviceTime: 1ms}
  spare: {kind: pool, instances: 1, serviceTime: 1ms}
clients: {users: {target: ${entry}, ${USERS}}}
controlPlane: off
faults: [{crash: main-1, at: 60s}]`,
    );
  const serving = (request: (request: ServerRequest) => void): ServiceKindDefinition => ({
    ...plain,
    server: () => ({ request }),
  });
  const coalescing: ServiceKindDefinition = {
    ...plain,
    name: 'coalescing',
    server() {
      const waiting: ServerRequest[] = [];
      const answerAll = (ok: boolean) => {
        for (const each of waiting.splice(0)) ok ? each.reply() : each.fail('dependency');
      };
      return { request: (request) => waiting.push(request) === 1 && request.call('main', answerAll) };
    },
  };

  it('answers from its cache until the TTL ends', () => {
    // The answer is cached at the start of the warm-up, and again at 25 s and 55 s.
    expect(withOutage(resolver, ONLY_MAIN).metrics.get('availability.requests')).toBeCloseTo(0.85, 2);
  });

  describe.each(['gate', 'front'])('with users at the %s', (entry) => {
    it.each([plain, resolver, coalescing])(
      'blames the dependency, although the caller times out first: $name',
      (kind) => {
        expect(blamed(withOutage(kind, ONLY_MAIN, entry))).toEqual(['main: too few replicas']);
      },
    );
  });

  it.each([
    ['tries the next call', resolver],
    [
      'makes only the call that it names',
      serving(({ call, reply, fail }) => call('spare', (ok) => (ok ? reply() : fail()))),
    ],
  ])('%s', (_, kind) => {
    expect(withOutage(kind, BOTH).metrics.get('availability.requests')).toBe(1);
  });

  it('makes a call after its answer', () => {
    const outcomes = new Set<boolean>();
    const kind = serving(({ reply, call }) => {
      reply();
      call('main', (ok) => outcomes.add(ok));
    });
    expect(withOutage(kind, ONLY_MAIN).metrics.get('availability.requests')).toBe(1);
    expect(outcomes).toEqual(new Set([true, false]));
  });

  it('takes the blame for its own errors', () => {
    expect(
      blamed(
        withOutage(
          serving(({ call, fail }) => call('spare', () => fail())),
          BOTH,
        ),
      ),
    ).toEqual(['gate: application error']);
  });

  it('takes the blame if it leaves its call no time', () => {
    const late: ServiceKindDefinition['server'] = ({ setTimer }) => {
      const waiting: ServerRequest[] = [];
      let answered = 0;
      return {
        request: (request) => setTimer(waiting.push(request) % 32, 999_500),
        timeout: () => waiting[answered++].succeed(),
      };
    };
    expect(blamed(withOutage({ ...plain, server: late }, '{target: spare}'))).toEqual(['gate: slow response']);
  });

  it.each(['other', 2, -1])('is told that it has no call %s', (which) => {
    expect(() =>
      withOutage(
        serving(({ call }) => call(which)),
        BOTH,
      ),
    ).toThrow('its calls go to main, spare');
  });
});

/** It answers each request once it is durable, and refuses to work without its records. */
const journal: ServiceKindDefinition = {
  ...plain,
  holdsData: true,
  server({ storage, incarnation }) {
    const waiting: ServerRequest[] = [];
    let isDamaged = false;
    return {
      start({ records, integrity }) {
        isDamaged = integrity === 'corrupt' || (incarnation !== 0 && records.length === 0);
        storage.append('boot', 100);
        storage.sync(0);
      },
      request(request) {
        if (isDamaged) return request.fail();
        waiting.push(request);
        storage.append(request.key, 100);
        storage.sync(1);
      },
      synced: (token) => token === 1 && waiting.shift()?.reply(),
      storageFailed: (token) => token === 1 && waiting.shift()?.fail('storage'),
    };
  },
};

describe('a kind that holds data', () => {
  const textWith = (fault: string) => `services: {gate: {kind: plain, instances: 1}}
clients: {users: {target: gate, ${USERS}}}
faults: [{${fault}, at: 80s}]`;

  it('is warned of only those faults that have no effect on it', () => {
    const outcome = (kind: ServiceKindDefinition, fault: string) => {
      const text = `name: test\nduration: 100s\n${textWith(`${fault}: gate-1`)}`;
      return withServiceKind(kind, () => JSON.stringify(parseScenario({ name: 'test.yaml', text, sha256: '' })));
    };
    expect(outcome(plain, 'slow-disk')).toContain('has no effect');
    expect(outcome(journal, 'slow-disk')).not.toContain('has no effect');
    expect(outcome(journal, 'delete-data')).toContain('has no effect');
  });

  it.each([
    ['slow-disk: gate-1, stall: 2s', 'gate: disk stall'],
    ['disk-full: gate-1', 'gate: disk full'],
  ])('loses requests to %s', (fault, cause) => {
    expect(blamed(summaryOf(journal, textWith(fault)))).toEqual([cause]);
  });
});

describe('the conformance test of kinds', () => {
  it('passes kinds with calls and with data', () => {
    checkServiceKind(resolver, { numRuns: 2 });
    checkServiceKind(journal, { numRuns: 2 });
  });

  it.each(['wipe', 'bit-rot'])('injects the declared fault %s', (fault) => {
    expect(() => checkServiceKind({ ...journal, hunt: { faults: [fault] } })).toThrow(`{${fault}: n1`);
  });

  it.each([...faultKinds.values()].filter(({ targets, needsBackup }) => targets !== 'none' && !needsBackup))(
    'can inject $name',
    ({ name }) => {
      checkServiceKind({ ...plain, hunt: { faults: [name] } }, { numRuns: 1 });
    },
  );

  it('refuses an unknown fault', () => {
    expect(() => checkServiceKind({ ...plain, hunt: { faults: ['crush'] } })).toThrow('"crush" in hunt.faults');
  });

  let requests = 0;
  it.each<[string, ServiceKindDefinition['server']]>([
    ['answers', () => ({ request() {} })],
    ['recovery', ({ incarnation }) => ({ request: (request) => (incarnation ? request.fail() : request.succeed()) })],
    ['repeatability', () => ({ request: (request) => (++requests % 7 === 0 ? request.fail() : request.succeed()) })],
  ])('fails a kind without %s', (test, server) => {
    expect(() => checkServiceKind({ ...plain, server })).toThrow(`conformance test of ${test}`);
  });
});
