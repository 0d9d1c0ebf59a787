/** Every detector against every way of failing. Times are in seconds, and follow from the settings. */
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { detectionAlgorithms } from '../../../src/algorithms/detection/registry.ts';
import { electionRecipes } from '../../../src/algorithms/election/registry.ts';
import { replicationSchemes } from '../../../src/algorithms/replication/registry.ts';
import { SECOND } from '../../../src/core/time.ts';
import { ANSWERED, INVOKED } from '../../../src/engine/kernel/observations/observation-columns.ts';
import { platforms } from '../../../src/engine/service-runtime/control-plane/platforms.ts';
import { groupOf, type Service } from '../../../src/engine/service-runtime/service.ts';
import { queueKind } from '../../../src/service-kinds/queue/kind.ts';
import type { Simulation } from '../../../src/simulation/build-simulation.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { KINDS, LOCKS, loadProgram, POOL, parse, SYSTEMS, simulate, USERS, valid } from './systems.ts';

beforeAll(loadProgram);

/** Starts to watch, and returns whether the failure of `victim` has been noticed. */
type Watch = (simulation: Simulation, victim: number) => () => boolean;

interface Detector {
  /** Its row in the manual's table. */
  readonly row: string;
  readonly system: string;
  /** Default: `s-1`. */
  readonly failsLeader?: true;
  readonly watch: Watch;
  /** From the fault to its detection. A kill closes the connections, and may be noticed sooner. */
  readonly after: readonly [earliest: number, latest: number];
  /** One-way delays. Between the two, the phase of a timer decides. */
  readonly delay: readonly [tolerated: number, noticed: number];
}

const observed =
  (kind: 'routing' | 'alert' | 'suspicion', fields: (victim: number) => object): Watch =>
  ({ trace }, victim) => {
    const wanted = Object.entries(fields(victim));
    let isSeen = false;
    trace.subscribe(kind, (observation) => {
      isSeen ||= wanted.every(([key, value]) => `${Reflect.get(observation, key)}` === `${value}`);
    });
    return () => isSeen;
  };
const unhealthy = observed('routing', (server) => ({ event: 'unhealthy', server }));
const ejected = observed('routing', (server) => ({ event: 'ejected', server }));
const serviceOf = ({ services }: Simulation, name = 's'): Service => services.get(name) as Service;
const replaced: Watch = (simulation, victim) => () => (serviceOf(simulation).view.leader() ?? victim) !== victim;
const pool = (settings: string): string => `services: {s: {${POOL}, ${settings}}}\n${USERS}`;
const MONITORING = 'monitoring: {scrapeInterval: 1s, evaluationInterval: 1s, delay: 0s}';

/** The third check ends two intervals and a timeout after the first, which begins within one interval. */
const checks = (row: string, more = '', interval = 1): Detector => ({
  row,
  system: pool(`healthChecks: {every: 1s, timeout: 500ms, unhealthyAfter: 3${more}}`),
  watch: unhealthy,
  after: [2 * interval + 0.5, 2 * interval + 1.5],
  delay: [0.25, 0.25],
});

/** A server gets a request every 1.5 s, which times out after 1 s. */
const ejection = (settings: string): Detector => ({
  row: 'Outlier ejection',
  system: pool(`balancer: round-robin, outlierEjection: ${settings}`),
  watch: ejected,
  after: [2.5, 4],
  delay: [0.5, 0.5],
});

type Settings = Readonly<Record<string, readonly [options: string, Detector['after'], Detector['delay']]>>;

const MEMBERS: Settings = {
  'fixed-timeout': ['heartbeatInterval: 1s, timeout: 4s', [3, 4], [3, 4]],
  // φ = 8 lies 5.2 to 5.6 deviations beyond the interval and the pause. The deviation falls from 250 ms to 100 ms.
  'phi-accrual': ['heartbeatInterval: 1s, acceptablePause: 3s', [3.5, 6.4], [1.5, 6.4]],
  // A probe begins within 2n − 1 periods and takes one. The suspicion lasts four, or up to six times as long with Lifeguard.
  swim: ['probeInterval: 1s', [4, 10], [0.25, 10]],
  lifeguard: ['probeInterval: 1s', [4, 30], [0.25, 30]],
};

const SESSIONS: Settings = {
  // A candidate polls at most 2.2 s apart: once to see the last renewal, and once to see the expiry.
  'client-go': ['leaseDuration: 6s, renewDeadline: 4s, retryPeriod: 1s', [5, 10.4], [0.5, 10.4]],
  // A session is renewed at least twice in its term. The store looks for expired ones within a second.
  zookeeper: ['sessionTimeout: 6s', [3, 7], [0.5, 7]],
  chubby: ['lease: 6s, lockDelay: 0s', [3, 7], [0.5, 7]],
};

const WRITERS = USERS.replace('timeout', 'mix: {write: 100%}, timeout');
const ELECTION = 'heartbeatInterval: 500ms, electionTimeout: 3s..4s';
const STORES: Settings = {
  Raft: [`consensus: raft, options: {${ELECTION}}`, [2.5, 4], [1.25, 4]],
  'Raft with `leaderStallsWithDisk`': [
    `consensus: raft, options: {${ELECTION}, leaderStallsWithDisk: true}`,
    // A stall also takes the next write and up to two heartbeat intervals.
    [2.5, 5.5],
    [1.25, 4],
  ],
  'Multi-Paxos': [`consensus: multi-paxos, options: {${ELECTION}}`, [2.5, 4], [1.25, 4]],
  'Primary-backup': [
    'replication: primary-backup, options: {heartbeatInterval: 1s, failureTimeout: 4s}',
    [3, 5],
    [0.5, 4],
  ],
  // The first unanswered PING is sent within 1 s. Agreement and promotion take 1.2 to 1.4 s.
  'Redis Sentinel': ['product: redis-sentinel, settings: {down-after-milliseconds: 4000}', [4, 6.4], [2, 5]],
};

const session = (whenLost: string, brokers = 1): Detector => ({
  row: 'Sessions and leases',
  system: `services: {q: {kind: queue, instances: ${brokers}, sessionTimeout: 6s, whenConsumerLost: ${whenLost}}, s: {${POOL}, consumes: q}}`,
  watch(simulation) {
    const { slots } = groupOf(queueKind, serviceOf(simulation, 'q'));
    const before = slots();
    return () => slots() > 0 && slots() < before;
  },
  // The broker asks for a heartbeat three times in a session.
  after: [4, 8],
  delay: [1.5, 4],
});

const each = (names: Iterable<string>, detector: (name: string) => Detector) =>
  Object.fromEntries([...names].map((name) => [name, detector(name)]));

const DETECTORS: Readonly<Record<string, Detector>> = {
  'health checks': checks('Health checks'),
  'queued checks': checks('Health checks', ', queued: true'),
  'checks that count from their end': checks('Health checks', ', countFrom: end, failWhenRefused: true', 1.5),
  'TCP checks': checks('Health checks with `connectOnly`', ', connectOnly: true'),
  'role checks of a proxy': {
    ...checks('Health checks'),
    system: `services:
  s: {kind: replicated-store, consensus: raft, instances: 1}
  web: {kind: pool, instances: 1, serviceTime: 1ms, concurrency: 1000, calls: [{target: s, proxy: {healthChecks: {every: 1s, timeout: 500ms, unhealthyAfter: 3}}}]}
clients: {users: {target: web, arrivals: {constant: 20/s}, retry: {attempts: 1}}}`,
    // A proxy without a healthy replica fails its calls at once.
    watch(simulation) {
      let isSeen = false;
      simulation.trace.operations.take(({ count, changes, times, madeAt }) => {
        for (let i = 0; i < count; i++)
          isSeen ||= changes[i] !== INVOKED && changes[i] !== ANSWERED && times[i] - madeAt[i] < 0.05 * SECOND;
      });
      return () => {
        simulation.trace.operations.flush();
        return isSeen;
      };
    },
  },
  "Envoy's ejection": ejection('{consecutiveFailures: 2, maxShare: 50%}'),
  "nginx's ejection": ejection('{nginx: {maxFails: 2}}'),
  ...each(['up == 0', 'ready < 3'], (expr) => ({
    row: 'Alerts on `up` and `ready`',
    system: `${SYSTEMS.pool}\n${MONITORING}\nalerts: {a: {expr: ${expr}, for: 2s}}`,
    watch: observed('alert', () => ({ change: 'firing' })),
    // A scrape times out after 10 s.
    after: [2, 14],
    delay: [5, 5],
  })),
  'an alert on errors': {
    row: 'Alerts on `errors`',
    system: `services: {s: {kind: replicated-store, consensus: raft, instances: 1}}
clients: {users: {target: s, arrivals: {constant: 2/s}, mix: {write: 100%}, timeout: 1s, retry: {attempts: 1}}}
${MONITORING}\nalerts: {a: {expr: errors > 0%, window: 5s}}`,
    watch: observed('alert', () => ({ change: 'firing' })),
    after: [1, 3.5],
    delay: [0.5, 0.5],
  },
  ...each(platforms.keys(), (name) => ({
    row: 'Control planes',
    system: `${SYSTEMS.pool}\ncontrolPlane: {${name}: {heartbeat: 1s, look: 1s, grace: 4s}}`,
    watch: observed('suspicion', (node) => ({ node })),
    after: [3, 6],
    delay: [3, 6],
  })),
  ...each(detectionAlgorithms.keys(), (name) => ({
    row: 'Failure detectors',
    system: `services: {s: {kind: membership, instances: 3, detector: {${name}: {${MEMBERS[name][0]}}}}}`,
    watch: observed('suspicion', (node) => ({ node, change: 'failed' })),
    after: MEMBERS[name][1],
    delay: MEMBERS[name][2],
  })),
  ...each(electionRecipes.keys(), (name) => ({
    row: 'Sessions and leases',
    system: `services: {s: {kind: worker-group, instances: 2, store: locks, election: {${name}: {${SESSIONS[name][0]}}}}, ${LOCKS}}`,
    failsLeader: true,
    watch: replaced,
    after: SESSIONS[name][1],
    delay: SESSIONS[name][2],
  })),
  "a consumer's session": session('redeliver'),
  "a consumer's kept session": session('keep-session'),
  ...each(Object.keys(STORES), (name) => ({
    row: name,
    system: `services: {s: {kind: replicated-store, instances: 3, ${STORES[name][0]}}}\n${WRITERS}`,
    failsLeader: true,
    watch: replaced,
    after: STORES[name][1],
    delay: STORES[name][2],
  })),
};

const FAULTS: Readonly<Record<string, (target: string) => string>> = {
  crash: (target) => `crash: ${target}`,
  kill: (target) => `kill: ${target}, for: 5min`,
  pause: (target) => `pause: ${target}`,
  isolation: (target) => `isolate: ${target}`,
  'packet loss': (target) => `link-loss: ${target}, share: 99.9%`,
  'low bandwidth': (target) => `bandwidth: ${target}, rate: 1B/s`,
  'hung disk': (target) => `slow-disk: ${target}, stall: 1h`,
};
const FAULT_AT = 10;
/** The time between two looks of the test. */
const STEP = 0.1;

/** Infinity if the fault goes unnoticed for twice the longest time. */
function secondsToNotice({ system, failsLeader, watch, after }: Detector, fault: (target: string) => string): number {
  const entry = `{${fault(failsLeader ? 'leader of s' : 's-1')}, at: ${FAULT_AT}s}`;
  const simulation = simulate(`${system}\nfaults: [${entry}]`, FAULT_AT - STEP);
  const { view } = serviceOf(simulation);
  simulation.trace.operations.flush();
  const isNoticed = watch(simulation, failsLeader ? (view.leader() as number) : view.replicas()[0]);
  for (let seconds = 0; seconds < 2 * after[1]; seconds += STEP) {
    simulation.kernel.run(Math.round((FAULT_AT + seconds) * SECOND));
    if (isNoticed()) return seconds;
  }
  return Infinity;
}

const MANUAL = readFileSync(new URL('../../../docs/recovery.md', import.meta.url), 'utf8').split('\n');
const blindTo = (row: string): string => MANUAL.find((line) => line.startsWith(`| ${row} |`))?.split('|')[2] as string;

describe.each(Object.entries(DETECTORS))('%s', (_, detector) => {
  const [earliest, latest] = detector.after;
  const [tolerated, noticed] = detector.delay;
  const verdictOn = (fault: (target: string) => string, from = earliest): string => {
    const seconds = secondsToNotice(detector, fault);
    if (seconds === Infinity) return 'blind';
    return seconds >= from - STEP && seconds <= latest + STEP ? 'in time' : `after ${seconds} s`;
  };
  const verdictOnDelay = (seconds: number): string =>
    verdictOn((target) => `delay: ${target}, by: ${Math.round(seconds * 1000)}ms`);

  it.each(Object.keys(FAULTS))('notices %s in time, unless the manual says that it is blind', (name) => {
    const expected = blindTo(detector.row).includes(name) ? 'blind' : 'in time';
    expect(verdictOn(FAULTS[name], name === 'kill' ? 0 : earliest)).toBe(expected);
  });

  it('tolerates short delays and notices all long ones', () => {
    for (const factor of [0.3, 0.9]) expect(verdictOnDelay(factor * tolerated), `× ${factor}`).toBe('blind');
    for (const factor of [1.1, 2.2, 3.3, 4.4, 6.6, 20])
      expect(verdictOnDelay(factor * noticed), `× ${factor}`).toBe('in time');
  });
});

describe('a kept session', () => {
  const withFailover = (fault: string): number =>
    secondsToNotice(session('keep-session', 3), () => `kill: leader of q, at: ${FAULT_AT}s}, {${fault}`);

  // The election takes 0.9 to 2 s, and the session 6 s from then. The broker may notice each up to 1 s later.
  it.each(['crash: s-1', 'kill: s-1', 'isolate: s-1'])('begins anew at a new leader after %s', (fault) => {
    const seconds = withFailover(fault);
    expect(seconds).toBeGreaterThan(6.9);
    expect(seconds).toBeLessThan(10);
  });

  it('ends with a clean shutdown during the election', () => {
    expect(withFailover('stop: s-1')).toBeLessThan(4);
  });
});

describe('a round trip that is not simulated', () => {
  // A packet is sent after 0, 0.2, 0.6, 1.4 and 3 s. Both ways succeed within 500 ms with (1 − p²)², which is a half at p = 54 %,
  // and within 10 s with (1 − p⁵)², a half at 78 %. Twice 64 bytes take 500 ms at 256 B/s.
  it.each([
    ['TCP checks', 'link-loss', 'share: 53%', 'share: 55%'],
    ['up == 0', 'link-loss', 'share: 77%', 'share: 79%'],
    ['TCP checks', 'bandwidth', 'rate: 260B/s', 'rate: 250B/s'],
  ])('counts at its median: %s with %s', (name, kind, ...strengths) => {
    const isNoticed = (strength: string): boolean =>
      secondsToNotice(DETECTORS[name], (target) => `${kind}: ${target}, ${strength}`) < Infinity;
    expect(strengths.map(isNoticed)).toEqual([false, true]);
  });
});

describe('an alert on up', () => {
  function firings(text: string, skip = true): string[] {
    const fired: string[] = [];
    runScenario(valid(`${text}\nalerts: {down: {expr: up == 0, for: 1min}}`, 300).scenario, 1, {
      skip,
      watch: (trace) => trace.subscribe('alert', ({ reason, time }) => fired.push(`${reason.split(' ')[0]} ${time}`)),
    });
    return fired;
  }
  const STORE = `topology: {nodes: 5}
services: {s: {kind: replicated-store, consensus: raft}}
clients: {probes: {kind: probe, target: s, every: 10s}}`;

  it.each([
    ['pause: n1', ['n1']],
    ['isolate: n5', ['n5']],
    ['isolate: n1, clients: false', ['n1']],
    ['isolate: n2 and n3 and n4 and n5', ['n2', 'n3', 'n4', 'n5']],
    ['partition: [n1 and n2, rest]', ['n1', 'n2']],
    ['partition: [n1, n5]', []],
  ])('names the lost machines of %s, at the same time in skipped time', (fault, lost) => {
    const text = `${STORE}\nfaults: [{${fault}, at: 100s}]`;
    const fired = firings(text);
    expect(fired.map((firing) => firing.split(' ')[0])).toEqual(lost);
    expect(fired).toEqual(firings(text, false));
  });

  it('ignores the machines that a store has left or not yet moved to', () => {
    const moving = 'raft, nodes: [n1, n2, n3], operations: [{at: 2min, run-on: [n2, n3, n4]}]';
    expect(firings(STORE.replace('raft', moving))).toEqual([]);
  });
});

describe('nothing reconnects without a pause', () => {
  const store = (settings: string, more = ''): string =>
    `services: {s: {kind: replicated-store, instances: 3, ${settings}}${more}}\n${USERS}`;
  const systems = [
    ...KINDS.map((kind) => [kind, SYSTEMS[kind]]),
    ...[...replicationSchemes.keys()].map((name) => [name, store(`replication: ${name}`)]),
    ...[...electionRecipes.keys(), ...detectionAlgorithms.keys(), 'role checks of a proxy'].map((name) => [
      name,
      DETECTORS[name].system,
    ]),
    [
      'a group with a keeper',
      store(
        'replication: primary-backup, configuration: keeper, options: {selfFencing: false, closedTimeout: 2s, failureTimeout: 5s, heartbeatInterval: 1s}',
        ', keeper: {kind: replicated-store, consensus: raft, instances: 1}',
      ),
    ],
    ...['redis-sentinel', 'patroni', 'etcd'].map((name) => [
      name,
      `services: {s: {kind: replicated-store, product: ${name}, instances: 3}}\n${USERS}`,
    ]),
    ['multi-paxos', store('consensus: multi-paxos')],
  ];
  /** A loop without a pause turns once in each round trip, which takes less than 1 ms. */
  const EVENTS_PER_SECOND_MAX = 1000;

  it.each(systems)('%s', (_, system) => {
    const refusals = valid(system).scenario.services.flatMap(({ name }) => [
      `faults: [{kill: ${name}-1, at: 5s, for: 1min}]`,
      `faults: [{kill: leader of ${name}, at: 5s, for: 1min}]`,
      `faults: [{kill: followers of ${name}, at: 5s, for: 1min}]`,
      `faults: [{stop: nodes of ${name}, at: 5s}]`,
      `security:
  traffic: {${name}: {protocol: tls, resumption: none, maxConnectionAge: 2s}}
  certificates: {lifetime: 1d, age: 86395s, renewAt: none, replaceAfter: none}`,
    ]);
    for (const refusal of refusals.filter((one) => parse(`${system}\n${one}`).ok)) {
      const { kernel } = simulate(`${system}\n${refusal}`, 5);
      for (let second = 6; second <= 17; second++) {
        const before = kernel.events;
        kernel.run(second * SECOND);
        expect(kernel.events - before, refusal).toBeLessThan(EVENTS_PER_SECOND_MAX);
      }
    }
  });
});
