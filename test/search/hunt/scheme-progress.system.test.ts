/** Mistakes of replication schemes that client retries and rejoining members would hide. Each is found by its own rule. */
import { expect, it } from 'vitest';
import type { Environment, Message } from '../../../src/algorithms/environment.ts';
import { replicationSchemes, withReplication } from '../../../src/algorithms/replication/registry.ts';
import type { ReplicationScheme } from '../../../src/algorithms/replication/replication.ts';
import type { ParameterValues } from '../../../src/core/parameters.ts';
import { MILLISECOND, SECOND } from '../../../src/core/time.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

type Mistake = (create: ReplicationScheme['create']) => ReplicationScheme['create'];

interface Case {
  readonly scheme: string;
  readonly options?: string;
  readonly faults?: string;
}

function violations({ scheme: name, options = '', faults = '' }: Case, mistake: Mistake = (create) => create): string {
  const text = `
name: Scheme
duration: 12s
warmup: 0s
skipIdle: false
topology:
  nodes: 3
  links: {same-rack: {latency: 1ms}, same-zone: {latency: 1ms}, cross-zone: {latency: 1ms}}
  node: {disk: {fsync: 1ms}}
services:
  store:
    kind: replicated-store
    replication: ${name}
    options: {heartbeatInterval: 200ms, failureTimeout: 2s, ${options}}
clients:
  probes: {kind: probe, target: store, every: 500ms, timeout: 500ms}
  readers: {target: store, arrivals: {poisson: 2/s}, mix: {read: 100%}}
faults: [${faults}]
verify: {logs: true, steadyLeader: true, liveness: {after: 6s, within: 5s}}
`;
  const parsed = parseScenario({ name: 'scheme.yaml', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join());
  const scheme = replicationSchemes.get(name)!;
  return withReplication({ ...scheme, create: mistake(scheme.create) }, () =>
    runScenario(parsed.scenario, 1)
      .violations.map(({ property, detail }) => `${property}: ${detail}`)
      .join('\n'),
  );
}

const runsWith =
  (secret: ParameterValues): Mistake =>
  (create) =>
  (environment, clients, config) =>
    create(environment, clients, { ...config, options: { ...config.options, ...secret } });

const dropsFirstRequest: Mistake = (create) => (environment, clients, config) => {
  const replica = create(environment, clients, config);
  let requests = 0;
  return { ...replica, request: (request) => ++requests > 1 && replica.request(request) };
};

/** `isLost` is told how many messages of that kind the replica has sent. */
const loses =
  (kind: string, isLost: (count: number) => boolean): Mistake =>
  (create) =>
  (environment, clients, config) => {
    let count = 0;
    const lossy: Environment<Message, unknown> = {
      self: environment.self,
      incarnation: environment.incarnation,
      storage: environment.storage,
      now: () => environment.now(),
      wallClock: () => environment.wallClock(),
      random: () => environment.random(),
      setTimer: (timer, delay) => environment.setTimer(timer, delay),
      cancelTimer: (timer) => environment.cancelTimer(timer),
      observe: (event) => environment.observe(event),
      halt: (reason) => environment.halt(reason),
      send(to, message, bytes) {
        if (message.kind !== kind || !isLost(++count)) environment.send(to, message, bytes);
      },
    };
    return create(lossy, clients, config);
  };

const semiSynchronous = 'acknowledge: semi-synchronous, timeout: 100ms';

it.each<[string, Case, Mistake, RegExp]>([
  ['drops a request', { scheme: 'primary-backup' }, dropsFirstRequest, /liveness: .* has never answered/],
  [
    'drops a read',
    { scheme: 'craq' },
    (create) => (environment, clients, config) => {
      let reads = 0;
      const answer: typeof clients.answer = (request, ...rest) => {
        if (request.command.op !== 'read' || ++reads > 1) clients.answer(request, ...rest);
      };
      return create(environment, { answer }, config);
    },
    /liveness: .* has never answered a read/,
  ],
  [
    'evicts a healthy member',
    { scheme: 'chain' },
    loses('group/heard', (count) => count < 10),
    /steady-leader: .* was evicted in epoch 2, although there had been no fault/,
  ],
  [
    'evicts a new member at once',
    { scheme: 'primary-backup', faults: '{isolate: a follower of store, at: 100ms, for: 3s}' },
    runsWith({ failureTimeout: 600 * MILLISECOND }),
    /steady-leader: .* after it had joined; it has 1 s to respond/,
  ],
  [
    'sends beacons late',
    { scheme: 'craq' },
    runsWith({ heartbeatInterval: 300 * MILLISECOND }),
    /steady-leader: .* sent no beacon for .* with an interval of 0.2 s/,
  ],
  [
    'ships a write only when it resends',
    { scheme: 'primary-backup' },
    loses('log/append', (count) => count === 11),
    /bounded-response: a write/,
  ],
  [
    'waits for its backups beyond the timeout',
    { scheme: 'primary-backup', options: semiSynchronous, faults: '{isolate: followers of store, at: 2s, for: 1s}' },
    runsWith({ timeout: SECOND }),
    /acknowledged-copies: .* with a timeout of 0.1 s/,
  ],
])('a scheme that %s is found', (_, setting, mistake, report) => {
  expect(violations(setting, mistake)).toMatch(report);
  expect(violations(setting)).toBe('');
});

it('a scheme may answer a copy of a request', () => {
  const copies: Mistake = (create) => (environment, clients, config) => {
    const replica = create(environment, clients, config);
    return { ...replica, request: (request) => replica.request({ ...request }) };
  };
  expect(violations({ scheme: 'primary-backup' }, copies)).toBe('');
});
