/** Every safeguard on every kind of service either acts or gets a notice, and never both. */

import { beforeAll, describe, expect, it } from 'vitest';
import { MONITORED_METRICS } from '../../../src/algorithms/alerting/monitored-metrics.ts';
import { SECOND } from '../../../src/core/time.ts';
import type { RunResult } from '../../../src/engine/measure/result.ts';
import { serviceKinds } from '../../../src/engine/service-runtime/registry.ts';
import { repairActions } from '../../../src/engine/service-runtime/repair/actions.ts';
import { SIGNALS } from '../../../src/engine/service-runtime/repair/repair.ts';
import { type RunOptions, runScenario } from '../../../src/simulation/run-scenario.ts';
import { runWarnings } from '../../../src/simulation/run-warnings.ts';
import { breadth } from '../../full.ts';
import { KINDS, loadProgram, POOL, parse, SYSTEMS, simulate, USERS, valid, warningsOf } from './systems.ts';

const ACTIONS = [...repairActions.keys()];
beforeAll(loadProgram);

const MONITORING = 'monitoring: {scrapeInterval: 1s, evaluationInterval: 1s, delay: 0s}';
const run = (text: string, seconds: number, options: RunOptions = {}): RunResult =>
  runScenario(valid(text, seconds).scenario, 1, options) as RunResult;

function happens(kind: 'alert' | 'repair', text: string, seconds = 20): boolean {
  let isSeen = false;
  simulate(text, seconds, (trace) =>
    trace.subscribe(kind, ({ change }) => {
      isSeen ||= change === 'firing' || change === 'begun';
    }),
  );
  return isSeen;
}

/** The safeguard is named `guard`. */
function expectActionOrNotice(acts: boolean, text: string): void {
  const hasNotice = /guard (has no effect|can never fire)/.test(warningsOf(text));
  expect({ acts, hasNotice }).toEqual({ acts, hasNotice: !acts });
}

describe.each(KINDS)('a %s', (kind) => {
  /** In CI the kinds take turns, so that each case meets a third of them. */
  const inTurn = <T>(cases: T[]): T[] =>
    breadth({ ci: cases.filter((_, index) => (index + KINDS.indexOf(kind)) % 3 === 0), full: cases });
  const system = SYSTEMS[kind];
  const hasLeader = serviceKinds.get(kind)?.hasLeader === true && kind !== 'program';
  const withFault = (fault: string): string =>
    kind === 'external' ? system : `${system}\nfaults: [{${fault}, at: 5s}]`;

  it.each(inTurn([...MONITORED_METRICS]))('with an alert on %s', (metric, { unit }) => {
    // Each holds as soon as the metric has a value.
    const anyValue = { share: '>= 0%', duration: '> 0s', rate: '> 0/s', number: '> 0' }[unit];
    const comparison = metric === 'queue' && kind !== 'external' ? '>= 0' : anyValue;
    const text = `${system}\n${MONITORING}\nalerts: {guard: {expr: ${metric} ${comparison}, service: s, window: 3s}}`;
    expectActionOrNotice(happens('alert', text, 8), text);
  });

  it.each(inTurn(['crash', 'pause', 'isolate']))('with an alert on up, and the fault %s', (fault) => {
    const text = `${withFault(`${fault}: s-1`)}\n${MONITORING}\nalerts: {guard: {expr: up == 0, service: s}}`;
    expectActionOrNotice(happens('alert', text, 18), text);
  });

  const repaired = (fault: string, rule: string): string => `${withFault(fault)}\n${MONITORING}
controlPlane: {nomad: {heartbeat: 1s, grace: 3s}}
alerts: {down: {expr: up == 0, service: s}, any: {expr: up == 1, service: s, for: 3s}, whole: {expr: ready >= 0, service: s, for: 3s}}
repair: {guard: {service: s, maxBroken: 100%, ${rule}}}`;

  it.each(inTurn([...Object.keys(SIGNALS), 'down', 'whole', 's']))('with a repair on the signal %s', (signal) => {
    const text = repaired('crash: s-1', `when: ${signal}, do: restart`);
    if (signal !== 's' || parse(text).ok) expectActionOrNotice(happens('repair', text), text);
  });

  it.each(inTurn(ACTIONS))('with the repair action %s', (name) => {
    const action = repairActions.get(name)?.byPeople ? `{${name}: {reacts: 1s}}` : name;
    for (const signal of ['any', 'whole']) {
      const text = repaired('crash: s-1', `when: ${signal}, do: [${action}]`).replace('at: 5s', 'at: 5min');
      expectActionOrNotice(happens('repair', text, 10), text);
    }
  });

  it.each(
    inTurn([
      ['errors > 5%, window: 1min', '1min'],
      ['errors > 5%, window: 1min', '5s'],
      ['errors > 5%, window: 1min, for: 20s', '40s'],
      ['errors > 5%, window: 1min, for: 20s', '46s'],
      ['errors > 5%, window: 10s', '1min'],
      ['p99 > 1us', '1min'],
    ]),
  )('with a bad configuration, the analysis %s and a bake of %s', (expr, bake) => {
    const text = `${system}
configChanges: {push: {target: s, at: 5s, propagation: 1s, stages: none, bake: ${bake}, bad: {errors: 50%}, analysis: {guard: {expr: ${expr}}}}}`;
    const parsed = parse(text);
    if (parsed.ok) expectActionOrNotice(JSON.stringify(simulate(text, 70).gated?.results()).includes('analysis'), text);
    else expect(serviceKinds.get(kind)).not.toHaveProperty('requests');
  });

  if (hasLeader)
    it.each([1, 2, 3])('is maintained with its leader last, seed %i', (seed) => {
      const text = `${system}\nmaintenance: {m: {at: 10s, nodes: nodes of s, takes: 2s}}`;
      const { trace, kernel, services } = simulate(text, 9, undefined, seed);
      const leader = services.get('s')?.view.leader();
      const order: unknown[] = [];
      trace.subscribe('maintenance', ({ node, change }) => change === 'off' && order.push(node));
      kernel.run(90 * SECOND);
      expect(order.indexOf(leader)).toBe(2);
    });

  if (kind !== 'external')
    it('uses the grace of maintenance only for tasks', () => {
      const warnings = warningsOf(`${system}\nmaintenance: {m: {at: 10s, grace: 1min}}`);
      expect(warnings.includes('grace has no effect')).toBe(kind !== 'batch');
    });
});

describe('an alert', () => {
  const alert = (settings: string): string => `${MONITORING}\nalerts: {guard: {service: s, ${settings}}}`;

  // Two a second arrive from 5 s on, so more than 40 wait after 25 s.
  it.each([
    ['queue', 'web'],
    ['batch', 's'],
  ])('sees the backlog of a %s', (kind, workers) => {
    const text = `${SYSTEMS[kind]}\n${alert('expr: queue > 40, window: 1s')}\nfaults: [{stop: nodes of ${workers}, at: 5s}]`;
    expect([24, 29].map((seconds) => happens('alert', text, seconds))).toEqual([false, true]);
  });

  // A third of two messages a second wait for the session of 2 min, which makes 80.
  it('sees the backlog of a consumer that restarts during a failover, only if its session is kept', () => {
    const text = (whenLost: string): string =>
      `${SYSTEMS.queue.replace('queue', `queue, partitions: 6, sessionTimeout: 2min, whenConsumerLost: ${whenLost}`)}
${alert('expr: queue > 40, window: 1s')}\nfaults: [{kill: leader of s, at: 10s}, {kill: web-1, at: 10s, for: 1s}]`;
    expect(['keep-session', 'redeliver'].map((name) => happens('alert', text(name), 130))).toEqual([true, false]);
  });

  // By Little's law, 20 messages a second that take 500 ms are a backlog of 10.
  it('sees the same backlog in extrapolated time', () => {
    const changes: string[] = [];
    const { fastForward } = run(
      `services: {s: {kind: queue, instances: 1}, web: {${POOL}, waitTime: 500ms, concurrency: 50, consumes: s}}
clients: {users: {target: s, arrivals: {poisson: 20/s}}}
alerts: {low: {expr: queue > 7, service: s}, high: {expr: queue > 14, service: s, for: 1min}}`,
      900,
      {
        fastForward: 'always',
        watch: (trace) => trace.subscribe('alert', ({ alert, change }) => changes.push(`${alert} ${change}`)),
      },
    );
    expect(fastForward).toBeDefined();
    expect(changes).toEqual(['low firing']);
  });

  it.each(['expr: p99 > 700ms', 'expr: p99 > 1s', 'expr: p99 > 1ms, for: 11min'])('acts or warns: %s', (settings) => {
    const text = `${SYSTEMS.pool.replace('5ms', '{exponential: 1s}')}\n${alert(settings)}`;
    expectActionOrNotice(happens('alert', text, 600), text);
  });
});

describe.each(['never', 'always'] as const)('latency with fastForward: %s', (fastForward) => {
  const users = USERS.replace('constant: 2/s', 'poisson: 20/s');

  // A share of e^-1 = 37 % times out. Without them the median would be 380 ms, and not 693 ms, and the p90 841 ms.
  it('includes timeouts in an alert', () => {
    const changes: string[] = [];
    run(
      `services: {s: {${POOL}, waitTime: {exponential: 1s}, concurrency: 100}}\n${users}
alerts: {median: {expr: p50 > 500ms}, tail: {expr: p90 > 990ms}, beyond: {expr: p99 > 1s}}`,
      1200,
      {
        fastForward,
        watch: (trace) => trace.subscribe('alert', ({ alert, change }) => changes.push(`${alert} ${change}`)),
      },
    );
    expect(changes).toEqual(['median firing', 'tail firing']);
  });

  // The canary fails 20 % of its requests, which are 5 % of all.
  it.each([
    ['p90', 'rolled back'],
    ['p50', 'done'],
  ])('includes the failures of a canary in its %s', (metric, outcome) => {
    const { changes, fastForward: extrapolation } = run(
      `services: {s: {${POOL}, node: {cores: 16}, releases: [{at: 5s, strategy: {canary: {steps: [{share: 25%, for: 30min}]}},
  bad: {errors: 20%, takes: 600ms}, analysis: {guard: {expr: ${metric} > 500ms, window: 1min, for: 25min}}}]}}\n${users}`,
      1900,
      { fastForward },
    );
    expect(Boolean(extrapolation?.extrapolatedSeconds)).toBe(fastForward === 'always');
    expect(changes?.['s.release-1'].outcome).toBe(outcome);
  });
});

describe('a configuration change', () => {
  it.each([
    ['stages: [{share: 25%, for: 1min}]', USERS, []],
    ['stages: [{share: 25%, for: 5s}]', USERS, ['a stage of the configuration change c ended before']],
    ['stages: none', '', ['so that alert could not roll it back']],
  ])('warns if its analysis lacks a sample: %s', (stages, users, warnings) => {
    const text = `services: {s: {${POOL}}}\n${users}
configChanges: {c: {target: s, at: 5s, propagation: 1s, ${stages}, bake: 1min, bad: {errors: 100%}, analysis: {guard: {expr: errors > 5%}}}}`;
    expect(runWarnings([run(text, 100)])).toEqual(warnings.map((warning) => expect.stringContaining(warning)));
  });
});

describe('a circuit breaker', () => {
  it.each(['pool', 'cache', 'queue'])('of a %s opens or gets a notice', (kind) => {
    for (const owner of ['s: {kind', 'users: {target']) {
      for (const [arrivals, minimum] of [
        ['constant', 3],
        ['constant', 30],
        ['poisson', 3],
        ['poisson', 200],
      ]) {
        const text = `${SYSTEMS[kind]}\nfaults: [{pause: nodes of s, at: 5s}]`
          .replace(owner, owner.replace('{', `{circuitBreaker: {minimum: ${minimum}}, `))
          .replace('constant', `${arrivals}`);
        let opens = false;
        simulate(text, 30, (trace) => trace.subscribe('routing', ({ event }) => (opens ||= event === 'breaker-open')));
        expect(warningsOf(text).includes('circuitBreaker has no effect'), text).toBe(!opens);
      }
    }
  });
});

describe('a repair on the signal unhealthy', () => {
  it.each(['healthChecks: {}', 'outlierEjection: nginx', 'outlierEjection: {maxShare: 50%}', 'outlierEjection: {}'])(
    'acts or warns with %s',
    (settings) => {
      for (const system of [SYSTEMS.pool, SYSTEMS.queue]) {
        const text = `${system.replace(POOL, `${POOL}, ${settings}`)}
repair: {guard: {when: unhealthy, do: restart}}\nfaults: [{crash: ${system === SYSTEMS.pool ? 's' : 'web'}-1, at: 5s}]`;
        expectActionOrNotice(happens('repair', text), text);
      }
    },
  );
});

describe('the analysis of a release', () => {
  const ROUTED = '{canary: {trafficRouting: true, steps: [{share: 25%, for: 1min}]}}';
  const CANARY = '{canary: {steps: [{share: 25%, for: 1min}]}}';
  const SHORT = '{canary: {steps: [{share: 25%, for: 1s}]}}';
  const CALLERS = {
    'single requests': USERS,
    'a persistent connection': USERS.replace('timeout', 'persistentConnections: {count: 1}, timeout'),
  };
  const released = (settings: string): string => `services: {s: {${POOL}, releases: [{at: 5s, ${settings}}]}}`;
  const analysis = (wait = 0): string => `analysis: {guard: {expr: errors > 5%, window: 1min, for: ${wait}s}}`;
  const releaseOf = ({ changes = {} }: RunResult) => changes['s.release-1'];

  describe.each(['rolling', '{blue-green: {keep: 1s}}', CANARY, SHORT, ROUTED])('%s', (strategy) => {
    it.each(Object.entries(CALLERS))('rolls back a bad version, and only that, with %s', (_, users) => {
      const isCanaryBlind = strategy === SHORT || (strategy === CANARY && users !== USERS);
      for (const wait of [0, 30]) {
        const settings = `strategy: ${strategy}, ${analysis(wait)}`;
        const bad = run(`${released(`${settings}, bad: {errors: 100%}`)}\n${users}`, 200);
        expect(releaseOf(bad).outcome).toBe('rolled back');
        expect(releaseOf(bad).seconds).toBeLessThan((isCanaryBlind ? 60 : 0) + wait + 30);
        expect(runWarnings([bad])).toEqual(isCanaryBlind ? [expect.stringContaining('promoted its canary')] : []);
        expect(releaseOf(run(`${released(settings)}\n${users}`, 200)).outcome).toBe('done');
      }
    });

    it.each(['1s', '100s'])('rolls back a version that hangs requests whose timeout is %s', (timeout) => {
      for (const expr of ['errors > 5%', 'p99 > 500ms']) {
        const settings = `strategy: ${strategy}, bad: {errors: 50%, takes: 1h}, analysis: {guard: {expr: ${expr}, window: 20s}}`;
        const system = released(settings).replace(POOL, `${POOL}, node: {cores: 256}`);
        const { outcome, lostRequests } = releaseOf(run(`${system}\n${USERS.replace('1s', timeout)}`, 400));
        expect(outcome, expr).toBe('rolled back');
        expect(lostRequests).toBeGreaterThan(0);
      }
    });

    it('ends with a notice if no request arrives', () => {
      const result = run(released(`strategy: ${strategy}, ${analysis()}`), 200);
      expect(releaseOf(result).outcome).toBe('done');
      expect(runWarnings([result]).join()).toContain('a release of s ended before its analysis had a sample for guard');
    });
  });

  // The first evaluation is after 15 s. A request is always in flight then.
  it.each([
    ['', 16],
    [', progressDeadline: 50s, bad: {errors: 50%, takes: 1h}', 60],
  ])('waits for open requests only as long as it must%s', (settings, seconds) => {
    const system = released(analysis() + settings).replace(POOL, `${POOL}, waitTime: 700ms, node: {cores: 256}`);
    const release = releaseOf(run(`${system}\n${USERS.replace('1s', '5min')}`, 100));
    expect(release).toMatchObject({ outcome: 'done', seconds: expect.closeTo(seconds) });
  });

  // 25 % of 50/s for 60 s are 750 requests, with a standard deviation of 24.
  it('is routed its share of the requests of persistent connections', () => {
    const users = CALLERS['a persistent connection'].replace('2/s', '50/s');
    const { lostRequests } = releaseOf(run(`${released(`strategy: ${ROUTED}, bad: {errors: 100%}`)}\n${users}`, 65));
    expect(Math.abs(lostRequests - 750)).toBeLessThan(4 * 24);
  });

  it.each([
    ['', 1],
    ['every: 200s, ', 2],
  ])('costs its old servers until they stop: %s', (timing, count) => {
    const text = released('strategy: {blue-green: {keep: 1s}}, preStop: 100s').replace('at: 5s, ', timing || '$&');
    const { machineHours, seconds } = releaseOf(run(text, 590));
    expect(machineHours * 3600).toBeCloseTo(3 * (seconds + count * 100), 0);
  });
});

describe('a release that hangs requests', () => {
  it.each([1, 4, 256])('is charged for all of them after its end, with %i cores', (cores) => {
    const { changes, lostRequests = [] } = run(
      `services: {s: {${POOL}, node: {cores: ${cores}}, releases: [{at: 5s, bad: {errors: 20%, takes: 1h}}]}}\n${USERS}`,
      120,
    );
    const lost = lostRequests.reduce((sum, { count }) => sum + count, 0);
    expect(lost).toBeGreaterThan(0);
    expect(changes?.['s.release-1'].lostRequests).toBe(lost);
  });
});

describe('validate', () => {
  it.each([
    ['selfFencing: false, acknowledge: asynchronous', false],
    ['selfFencing: false', true],
    ['acknowledge: asynchronous', true],
    ['selfFencing: false, acknowledge: asynchronous, failsafeMode: false', true],
    ['selfFencing: false, acknowledge: asynchronous, failureTimeout: 30s', true],
  ])('knows whether keepSilentFor applies with %s', (options, isIdle) => {
    for (const kind of ['replicated-store', 'queue']) {
      const text = `services: {s: {kind: ${kind}, instances: 3, replication: primary-backup, options: {keepSilentFor: 1min, ${options}}}}`;
      expect(warningsOf(text).includes('keepSilentFor has no effect')).toBe(isIdle);
    }
  });

  it.each([
    ['healthChecks', 'healthChecks: {}'],
    ['outlierEjection', 'outlierEjection: nginx'],
    ['trafficRouting', 'releases: [{at: 5s, strategy: {canary: {trafficRouting: true}}}]'],
  ])('warns that a broker ignores %s', (key, settings) => {
    const warnings = (system: string): string => warningsOf(system.replace(POOL, `${POOL}, ${settings}`));
    expect(warnings(SYSTEMS.queue)).toContain(`${key} has no effect`);
    expect(warnings(SYSTEMS.pool)).toBe('');
  });

  it.each(['delete-data', 'slow-disk', 'disk-full'])('denies the effect of %s only on nodes without data', (fault) => {
    const warnings = (nodes: string, target: string): string =>
      warningsOf(`topology: {nodes: 4}
services: {s: {kind: replicated-store, consensus: raft, nodes: n1..n3}, web: {kind: pool, serviceTime: 1ms, nodes: ${nodes}}}
${USERS}\nfaults: [{${fault}: ${target} of web, at: 5s}]`);
    for (const target of ['nodes', 'a random node', 'a server']) {
      expect(warnings('n3..n4', target)).not.toContain('no effect');
      expect(warnings('n4', target)).toContain('no effect');
    }
    expect(warnings('n4', 'a random zone')).not.toContain('no effect');
  });

  it.each([
    ['n1', 'n2'],
    ['n1..n2', 'n2..n3'],
    ['n1..n3', 'n3'],
    ['n1..n3', 'n3..n4'],
    ['n1..n3', 'n2..n3'],
    ['n1..n3', 'n2..n4'],
    ['n1..n2', 'n2..n4'],
    ['n1', 'n1..n2'],
  ])('warns of remove-first from %s to %s if the store can get stuck', (from, to) => {
    const text = `topology: {nodes: 4}
services: {s: {kind: replicated-store, consensus: raft, nodes: ${from}, operations: [{at: 5s, run-on: ${to}, order: remove-first}]}}`;
    const isStuck = [1, 2, 3, 4].some((seed) => {
      const { changes } = runScenario(valid(text, 60).scenario, seed) as RunResult;
      return changes?.['s.run-on-1'].outcome !== 'done';
    });
    expect(warningsOf(text).includes('remove-first')).toBe(isStuck);
  });
});
