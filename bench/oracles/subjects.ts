/** Small scenarios for every kind of service. The service under test is `tested`, and its client is `users`. */
import '../../src/service-kinds/registry.ts';
import { join } from 'node:path';
import { consensusProtocols } from '../../src/algorithms/consensus/registry.ts';
import { replicationSchemes } from '../../src/algorithms/replication/registry.ts';
import { loadPlugins } from '../../src/host/plugins/load-plugins.ts';
import type { Mapping } from '../combinations/generate/draw.ts';
import { projectRoot } from '../validation/project-root.ts';
import { type Edits, edited } from './oracle.ts';

const PLUGINS = ['examples/systems/plugin.ts', 'examples/plugins/rate-limiter.ts', 'bench/oracles/program/adapter.mjs'];

export const loadSubjectPlugins = (): Promise<unknown> => loadPlugins(PLUGINS.map((path) => join(projectRoot(), path)));

export const ANSWER_MS = 400;

export interface OracleSubject {
  readonly name: string;
  readonly file: Mapping;
  /** Makes it one server that answers any number of reads, each after `ANSWER_MS`. Absent: it takes no calls, or its callers bypass it when it is slow. */
  readonly slowed?: Edits;
}

const POOL = { kind: 'pool', instances: 3, serviceTime: '2ms' };
const WRITES = { mix: { read: '50%', write: '50%' } };
const FEW_KEYS = { keys: { uniform: 5 }, mix: { read: '80%', write: '20%' } };
const FRAME = { name: 'oracle', duration: '4s', warmup: '3s', topology: { zones: ['a', 'b', 'c'] } };
const SINGLE = { 'services.tested.instances': 1 };
const DISTANT = { ...SINGLE, 'faults.+': { delay: 'tested-1', by: `${ANSWER_MS / 2}ms`, at: '0s' } };
/** For a group in which any node takes requests. */
const DISTANT_GROUP = { 'faults.+': { ...DISTANT['faults.+'], delay: ['nodes of tested', 'rest'] } };

const store = (replication: string): Mapping => ({ kind: 'replicated-store', instances: 3, replication });
const slowPool = (name: string): Edits => ({
  [`services.${name}.instances`]: 1,
  [`services.${name}.serviceTime`]: `${ANSWER_MS}ms`,
  [`services.${name}.node.cores`]: 64,
});

const called = (tested: Mapping, other?: Mapping, client?: Mapping): Mapping => ({
  ...FRAME,
  services: { tested, other },
  clients: { users: { target: 'tested', from: 'zone a', arrivals: { poisson: '8/s' }, timeout: '2s', ...client } },
});

const ONE_COPY: Readonly<Record<string, Mapping>> = { quorum: { copies: 1, readQuorum: 1, writeQuorum: 1 } };

export const SUBJECTS: readonly OracleSubject[] = [
  { name: 'pool', file: called(POOL), slowed: slowPool('tested') },
  {
    name: 'load-balancer',
    file: called({ kind: 'load-balancer', instances: 3, target: 'other' }, POOL),
    slowed: { ...SINGLE, ...slowPool('other') },
  },
  {
    name: 'look-aside',
    file: called({ kind: 'cache', instances: 3, origin: 'other', capacity: 100 }, POOL, FEW_KEYS),
  },
  {
    name: 'read-through',
    file: called(
      { kind: 'cache', mode: 'read-through', instances: 3, origin: 'other', capacity: 100 },
      store('primary-backup'),
      FEW_KEYS,
    ),
    slowed: slowPool('tested'),
  },
  ...[...consensusProtocols.keys(), ...replicationSchemes.keys()].map((name) => ({
    name,
    file: called(store(name), undefined, WRITES),
    slowed: { ...DISTANT, 'services.tested.options': ONE_COPY[name] },
  })),
  {
    name: 'sharded-store',
    file: called({ kind: 'sharded-store', instances: 3, ranges: 2 }, undefined, WRITES),
    slowed: { ...DISTANT, 'services.tested.replicas': 1 },
  },
  {
    name: 'file-system',
    file: called({ kind: 'file-system', instances: 3, blocks: 50, blockSize: '100kB' }, undefined, WRITES),
    slowed: {
      topology: { zones: { a: { nodes: 2 } } },
      'services.tested.instances': undefined,
      'services.tested.nodes': ['n1'],
      'services.tested.metadata.nodes': ['n2'],
      'services.tested.replicas': 1,
      'faults.+': { ...DISTANT['faults.+'], delay: 'n1' },
    },
  },
  {
    name: 'queue',
    file: called({ kind: 'queue', instances: 3 }, { ...POOL, instances: 1, consumes: 'tested' }),
    slowed: DISTANT,
  },
  {
    name: 'external',
    file: called({ kind: 'external', latency: '5ms' }, { ...POOL, instances: 1 }),
    slowed: { 'services.tested.latency': `${ANSWER_MS}ms` },
  },
  { name: 'definition', file: called({ kind: 'abd', instances: 3 }, undefined, WRITES), slowed: DISTANT_GROUP },
  {
    // A limit on connections makes its client use plain calls, and not the client library of stores.
    name: 'plain-definition',
    file: called({ kind: 'abd', instances: 3 }, undefined, { maxConnections: 1000 }),
    slowed: DISTANT_GROUP,
  },
  { name: 'plug-in', file: called({ kind: 'rate-limiter', instances: 3, rate: '1000/s' }), slowed: DISTANT },
  {
    name: 'program',
    file: called({ kind: 'program', instances: 2, program: 'logger' }, undefined, {
      ...FEW_KEYS,
      arrivals: { poisson: '4/s' },
    }),
    slowed: { ...SINGLE, 'services.tested.program': 'slow-logger' },
  },
  {
    name: 'batch',
    file: {
      ...FRAME,
      duration: '2min',
      services: { tested: { kind: 'batch', instances: 3, scheduler: 'first-come-first-served' } },
      jobs: { work: { target: 'tested', arrivals: { poisson: '10/min' }, tasks: 2, runtime: '2s' } },
    },
  },
  {
    name: 'worker-group',
    file: {
      ...FRAME,
      duration: '25s',
      services: {
        tested: { kind: 'worker-group', instances: 3, store: 'other', election: 'client-go' },
        other: { ...store('raft'), instances: 1, stateMachine: 'lock-service' },
      },
    },
  },
  {
    name: 'membership',
    file: { ...FRAME, duration: '20s', services: { tested: { kind: 'membership', instances: 3, detector: 'swim' } } },
  },
];

export const usersOf = ({ clients }: Mapping): Mapping | undefined =>
  (clients as Record<string, Mapping> | undefined)?.users;

/** Puts a pool between the client and the service. */
export function behindPool(file: Mapping): Mapping {
  const { mix, ...client } = usersOf(file)!;
  const write = (mix as Mapping | undefined)?.write === WRITES.mix.write || undefined;
  return edited(file, {
    'services.front': {
      kind: 'pool',
      instances: 1,
      zones: ['a'],
      serviceTime: '10us',
      concurrency: 1000,
      calls: [{ target: 'tested', timeout: '2s', write }],
    },
    'clients.users': { ...client, target: 'front', timeout: '3s', retry: 'none' },
  });
}

/** The two places at which a call policy can stand. */
export const CALLERS = [
  { name: 'client', path: 'clients.users', wrap: (file: Mapping): Mapping => file },
  { name: 'call', path: 'services.front.calls.0', wrap: behindPool },
] as const;
