/** Every registry either gives its entries `now`, `random` and `record`, or refuses a declaration of metrics. */

import { runInThisContext } from 'node:vm';
import { beforeAll, describe, expect, it } from 'vitest';
import { raidRebuild } from '../../../examples/plugins/raid-rebuild.ts';
import { adaptiveLimit } from '../../../src/algorithms/admission/adaptive-limit.ts';
import type { AlgorithmEnvironment } from '../../../src/algorithms/algorithm-environment.ts';
import { horizontal } from '../../../src/algorithms/autoscaling/horizontal/horizontal.ts';
import type { BalancedRequest } from '../../../src/algorithms/balancing/balancer.ts';
import { leastConnections } from '../../../src/algorithms/balancing/least-connections.ts';
import { copysets } from '../../../src/algorithms/block-placement/copysets.ts';
import { oldestFirst } from '../../../src/algorithms/block-repair/oldest-first.ts';
import { sieve } from '../../../src/algorithms/caching/sieve.ts';
import { sessionClient } from '../../../src/algorithms/client-library/session-client.ts';
import { raft } from '../../../src/algorithms/consensus/raft/raft.ts';
import { swim } from '../../../src/algorithms/detection/swim/swim.ts';
import { clientGo } from '../../../src/algorithms/election/client-go.ts';
import { afterDelay } from '../../../src/algorithms/hedging/after-delay.ts';
import {
  exportedKinds,
  registerOneFunction,
  scriptOf,
  whyNotOfKind,
} from '../../../src/algorithms/one-function/source.ts';
import { srpt } from '../../../src/algorithms/queueing/srpt.ts';
import { byCount } from '../../../src/algorithms/range-placement/by-count.ts';
import { primaryBackup } from '../../../src/algorithms/replication/primary-backup/primary-backup.ts';
import { tokenBucket } from '../../../src/algorithms/retry/token-bucket.ts';
import { bestFit } from '../../../src/algorithms/scheduling/best-fit.ts';
import { keyValue } from '../../../src/algorithms/state-machine/key-value.ts';
import { summarize } from '../../../src/engine/measure/summarize.ts';
import { repairActions } from '../../../src/engine/service-runtime/repair/actions.ts';
import { type PluginRegistries, REGISTRIES } from '../../../src/host/plugins/plugin.ts';
import { evaluateAll } from '../../../src/simulation/expectation.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { runText, scenarioOf } from '../../simulation/run-text.ts';

const metrics = { probed: { title: 'working environments', measures: 'mean', unit: 'share' } } as const;

/** Records 1 if the clock and the random stream work. */
function probe(environment: AlgorithmEnvironment): void {
  const draw = environment.random();
  environment.record('probed', Number(Number.isFinite(environment.now()) && draw >= 0 && draw < 1));
}

/** A copy of `base` whose `method` probes its argument at `position`. */
const probing = (base: object, position = 0, method = 'create') => ({
  ...base,
  [method](...given: AlgorithmEnvironment[]) {
    probe(given[position]);
    return Reflect.get(base, method)(...given);
  },
});

const alwaysFires = {
  summary: 'always fires',
  source: 'own',
  example: '{mine: 1}',
  options: { mine: { type: 'integer', doc: 'unused' } },
  window: () => 0,
  reads: () => 'machines',
  create: (_: unknown, __: number, environment: AlgorithmEnvironment) => ({
    holds() {
      probe(environment);
      return [-1];
    },
    explain: () => 'always',
  }),
};

interface Recording {
  readonly entry: object;
  /** The keys of the service `it`, and further lines of the file. */
  readonly service: string;
  readonly more?: string;
  /** The name of the metric up to `.probed`. Default: `policies.it`. */
  readonly prefix?: string;
}

const POOL = 'kind: pool, serviceTime: 1ms';
const users = (keys = ''): string => `clients: {users: {target: it, arrivals: {constant: 20/s}, ${keys}}}`;
const needed = (...names: string[]) => ({ refused: Object.fromEntries(names.map((name) => [name, () => {}])) });

/** `isUnavailable`: only `loadPlugins` can register it. */
type Case = Recording | { readonly refused: object } | { readonly isUnavailable: true };

const CASES: Record<keyof PluginRegistries, Case> = {
  registerConsensus: { entry: probing(raft), service: 'kind: replicated-store, consensus: mine' },
  registerReplication: { entry: probing(primaryBackup), service: 'kind: replicated-store, replication: my-scheme' },
  registerClientLibrary: {
    entry: probing(sessionClient),
    service: 'kind: replicated-store, consensus: raft, clientLibrary: mine',
    more: users(),
  },
  registerRangePlacement: { entry: probing(byCount, 1), service: 'kind: sharded-store, placement: mine' },
  registerBalancing: { entry: probing(leastConnections), service: `${POOL}, balancer: mine`, more: users() },
  registerAutoscaling: {
    entry: probing(horizontal, 2),
    service: `${POOL}, autoscaler: mine, scaling: {min: 1, max: 2}`,
  },
  registerQueueing: { entry: probing(srpt), service: `${POOL}, queue: mine` },
  registerAdmission: { entry: probing(adaptiveLimit), service: `${POOL}, admission: mine` },
  registerRetryPolicy: {
    entry: probing(tokenBucket),
    service: POOL,
    more: users('retry: {policy: mine}'),
    prefix: 'policies.users',
  },
  registerHedgePolicy: {
    entry: probing(afterDelay),
    service: POOL,
    more: users('hedge: {policy: mine}'),
    prefix: 'policies.users',
  },
  registerScheduling: { entry: probing(bestFit), service: 'kind: batch, scheduler: mine' },
  registerElection: {
    entry: probing(clientGo),
    service: 'kind: worker-group, store: locks, election: mine',
    more: '  locks: {kind: replicated-store, consensus: raft}',
  },
  registerDetection: { entry: probing(swim), service: 'kind: membership, detector: mine' },
  registerBlockPlacement: { entry: probing(copysets), service: 'kind: file-system, blocks: 10, placement: mine' },
  registerCachePolicy: {
    entry: probing(sieve),
    service: 'kind: cache, origin: web, capacity: 10, policy: mine',
    more: `  web: {${POOL}}\n${users()}`,
  },
  registerAlertingRule: { entry: alwaysFires, service: POOL, more: 'alerts: {always: {mine: 1}}' },
  registerRepairAction: {
    entry: probing(repairActions.get('page') as object, 0, 'run'),
    service: POOL,
    more: 'alerts: {always: {mine: 1}}\nrepair: {it: {when: always, do: {mine: {reacts: 1s}}}}',
    prefix: 'policies.control-plane',
  },
  registerServiceKind: {
    entry: { summary: 'probes', ...probing({ server: () => ({ request() {} }) }, 0, 'server') },
    service: 'kind: mine',
    prefix: 'mine.it',
  },
  registerSystem: {
    entry: probing({ nodes: { peer: 4 }, create: () => ({ state: {}, start() {}, receive() {} }) }),
    service: 'kind: my-system',
  },
  registerProgram: { isUnavailable: true },
  registerStateMachine: { refused: keyValue },
  registerBlockRepair: { refused: oldestFirst },
  registerFault: { refused: raidRebuild },
  registerInvariant: needed('watch'),
  registerProduct: { refused: { ...needed('read', 'expand').refused, kinds: [], settings: {} } },
  registerModel: { refused: { initial: 0, operations: {} } },
};

/** The entries that share their names with those of another registry. */
const NAMES: Record<string, string> = { registerReplication: 'my-scheme', registerSystem: 'my-system' };

const register = (registry: string, entry: { readonly metrics?: object }): void =>
  Reflect.get(
    REGISTRIES,
    registry,
  )({ ...entry, name: NAMES[registry] ?? 'mine', metrics: { ...entry.metrics, ...metrics } });

const fileOf = (service: string, more = ''): string =>
  `name: test\nduration: 2min\nwarmup: 0s\ntopology: {nodes: 4}\nservices:\n  it: {${service}}\n${more}\n`;

function outcomeOf(text: string, condition: string): boolean {
  const scenario = scenarioOf(`${text}expect: [${condition}]`);
  return evaluateAll(scenario.expect, summarize([runScenario(scenario, 1)]), 1)[0].pass;
}

describe('the registries', () => {
  const recording = Object.entries(CASES).filter((each): each is [string, Recording] => 'entry' in each[1]);
  beforeAll(() => {
    for (const [registry, { entry }] of recording) register(registry, entry);
  });

  it('all have a case', () => expect(Object.keys(CASES).sort()).toEqual(Object.keys(REGISTRIES).sort()));

  it.each(recording)('%s gives now, random and record', (_, { service, more, prefix = 'policies.it' }) => {
    expect(outcomeOf(fileOf(service, more), `${prefix}.probed == 1`)).toBe(true);
  });

  const refusing = Object.entries(CASES).flatMap(([registry, each]) =>
    'refused' in each ? { registry, ...each } : [],
  );
  it.each(refusing)('$registry refuses metrics', ({ registry, refused }) => {
    expect(() => register(registry, refused)).toThrow('cannot record any');
  });
});

describe('a one-function file', () => {
  const declaration = `export const metrics = {\n  // It's {a} comment.\n  drawn: { title: 'draws, {all}', measures: "quantiles", unit: 'number', },\n};`;
  const body = "environment.record('drawn', 1 + environment.random() + 0 * environment.now());";
  it.each([
    ['pick', 'list, random, request', 'list[0]', `${POOL}, balancer: own-pick`, users()],
    ['scale', 'pool, random', '1', `${POOL}, autoscaler: own-scale, scaling: {min: 1, max: 2}`, users()],
    [
      'evict',
      'list, random',
      'list[0]',
      'kind: cache, origin: web, capacity: 2, policy: own-evict',
      `  web: {${POOL}}\n${users()}`,
    ],
  ])('records in %s', (name, parameters, result, service, more) => {
    const text = `${declaration}\nexport function ${name}(${parameters}, environment) { ${body} return ${result}; }`;
    const [kind] = exportedKinds(text);
    registerOneFunction({ name: `own-${name}`, kind, factory: runInThisContext(scriptOf(text, name)), log() {} });
    expect(outcomeOf(fileOf(service, more), 'policies.it.drawn.p50 > 1')).toBe(true);
  });

  it('cannot compute its declaration', () => {
    const text = 'export const metrics = { drawn: other };\nexport const pick = () => 0;';
    expect(whyNotOfKind(text, exportedKinds(text)[0])).toContain('as plain values');
  });
});

describe('a balancer', () => {
  let requests: BalancedRequest[] = [];
  let starts: [index: number | undefined, instances: number | undefined][] = [];
  beforeAll(() =>
    REGISTRIES.registerBalancing({
      ...leastConnections,
      name: 'watching',
      create(environment, options) {
        starts.push([environment.index, environment.instances]);
        const inner = leastConnections.create(environment, options);
        return {
          update: (backends) => inner.update(backends),
          sent: (backend) => inner.sent(backend),
          ended: (...ended) => inner.ended(...ended),
          pick(request) {
            requests.push({ ...request });
            return inner.pick(request);
          },
        };
      },
    }),
  );
  const run = (text: string): void => {
    requests = [];
    starts = [];
    runText(`name: test\nduration: 10s\nwarmup: 0s\n${text}`, 1, { skip: false });
  };
  const web = 'web: {kind: pool, instances: 3, balancer: watching, endpoints: {any: {serviceTime: 10ms, errors: 50%}}}';
  const policy = 'timeout: 1s, retry: {attempts: 3, budget: unlimited}, hedge: {after: 2ms}';

  it.each([
    ['a client', '', `target: web, ${policy}`],
    ['a service', `front: {${POOL}, instances: 1, calls: [{target: web, ${policy}}]}`, 'target: front, retry: none'],
  ])('sees the same fields on every attempt of %s', (_, front, client) => {
    run(`services: {${web}, ${front}}\nclients: {users: {arrivals: {constant: 10/s}, ${client}}}`);
    // Half of the 100 first attempts fail.
    expect(requests.length).toBeGreaterThan(130);
    const seen = requests.map((request) => `${Object.keys(request)} ${request.work}`);
    expect(new Set(seen)).toEqual(new Set(['key,session,work,priority 10000']));
  });

  const watched = (instances: number) =>
    `web: {${POOL}, instances: 2, balancer: watching, balancers: {instances: ${instances}}}`;
  it.each([
    ['a client', watched(3), 'web'],
    [
      'autoscaled callers',
      `${watched(1)}, front: {${POOL}, instances: 3, autoscaler: horizontal, scaling: {min: 1, max: 3}, calls: [{target: web}, {target: web}]}`,
      'front',
    ],
    [
      'a look-aside cache',
      `${watched(1)}, front: {kind: cache, mode: look-aside, origin: web, capacity: 5, balancers: {instances: 3}}`,
      'front',
    ],
  ])('has an index below the number of instances behind %s', (_, services, target) => {
    run(`services: {${services}}\nclients: {users: {target: ${target}, arrivals: {constant: 10/s}}}`);
    for (const [index, instances] of starts) expect(index).toBeLessThan(instances ?? 0);
    if (!services.includes('autoscaler')) expect(new Set(starts.map(([index]) => index))).toEqual(new Set([0, 1, 2]));
  });

  it('keeps its index after a restart', () => {
    run(`topology: {nodes: 3}
services: {web: {${POOL}, nodes: [n3], balancer: watching}, front: {${POOL}, nodes: [n1, n2], calls: [{target: web}]}}
faults: [{crash: n2, at: 2s, for: 1s}]`);
    expect(starts.map(([index]) => index)).toEqual([0, 1, 1]);
  });
});

it.each(['replicated-store', 'sharded-store'])('a protocol sees the keys of reads and writes in a %s', (kind) => {
  const keys = { read: new Set<unknown>(), write: new Set<unknown>() };
  REGISTRIES.registerConsensus({
    ...raft,
    name: `keyed-${kind}`,
    create(...given) {
      const replica = raft.create(...given);
      return {
        ...replica,
        read(token, key) {
          keys.read.add(key);
          replica.read(token);
        },
        propose(command) {
          const { op, key } = command.data as { op: string; key: string };
          if (op === 'write') keys.write.add(command.key === key && key);
          return replica.propose(command);
        },
      };
    },
  });
  runText(fileOf(`kind: ${kind}, consensus: keyed-${kind}`, users('keys: {uniform: 1}')), 1, { skip: false });
  expect([...keys.read]).toEqual([expect.any(String)]);
  expect(keys.write).toEqual(keys.read);
});
