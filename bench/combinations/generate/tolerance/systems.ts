/** Systems of every kind that has nodes, as parts whose tolerance is known. Their load is light, so one server can carry it. */
import { balancingAlgorithms } from '../../../../src/algorithms/balancing/registry.ts';
import { consensusProtocols } from '../../../../src/algorithms/consensus/registry.ts';
import { detectionAlgorithms } from '../../../../src/algorithms/detection/registry.ts';
import { electionRecipes } from '../../../../src/algorithms/election/registry.ts';
import { schedulingAlgorithms } from '../../../../src/algorithms/scheduling/registry.ts';
import { type Draw, drawAlgorithm, type Mapping } from '../draw.ts';
import { RECIPE_OPTIONS } from '../services.ts';
import type { Service, System } from '../system.ts';
import { addService, drawCopies, majorityOf, needing, type Part } from './part.ts';
import { type AddSubject, addFiles, addKeeper, addRanges, addReplicatedStore, REPLICATIONS } from './stores.ts';

/** A server that its callers reach passes their health checks, although it cannot do its work. */
const WHILE_REACHED = ['isolate-from-servers', 'disk-full'];

/** A pool finds failed servers only by health checks. Its balancers must not panic, which would make them use those again. */
function addServers(draw: Draw, system: System, name: string, size: number, keys: Mapping): Part {
  const { nodes } = addService(draw, system, name, size, {
    balancer: draw.maybe(0.7, () => drawAlgorithm(draw, balancingAlgorithms, { maglev: { tableSize: 1009 } })),
    balancers: { panicThreshold: '0%' },
    healthChecks: { every: '2s' },
    ...keys,
  });
  return { ...needing(nodes, 1, 'down'), excludes: WHILE_REACHED };
}

const POOL = { kind: 'pool', serviceTime: '5ms' };

const addPool: AddSubject = (draw, system) => [addServers(draw, system, 'db', drawCopies(draw), POOL)];

function addProxies(draw: Draw, system: System, name: string, keys: Mapping): Part {
  const { nodes } = addService(draw, system, name, draw.integer(1, 3), {
    kind: 'load-balancer',
    failover: '3s',
    ...keys,
  });
  return { ...needing(nodes, 1, 'down'), excludes: WHILE_REACHED };
}

const addLoadBalancer: AddSubject = (draw, system) => {
  const { nodes } = addService(draw, system, 'backend', drawCopies(draw), POOL);
  const product = draw.pick([
    {},
    { product: 'haproxy', settings: { check: true, 'option httpchk': true, inter: '1s' } },
    { product: 'nginx', settings: { proxy_connect_timeout: '500ms', proxy_read_timeout: '500ms' } },
  ]);
  return [needing(nodes, 1, 'down'), addProxies(draw, system, 'db', { target: 'backend', ...product })];
};

const addCache: AddSubject = (draw, system) => {
  const origin = addService(draw, system, 'origin', 3, { kind: 'replicated-store', replication: 'chain' });
  const keys = { kind: 'cache', origin: 'origin', capacity: 20, timeout: '4s' };
  if (draw.chance(0.5))
    return [needing(origin.nodes, 1, 'down'), addServers(draw, system, 'db', drawCopies(draw), keys)];
  // The callers of a look-aside cache go to its origin themselves, but a write fails if it cannot invalidate its key.
  const writes = draw.pick(['invalidate', 'around']);
  const cache = addServers(draw, system, 'db', drawCopies(draw), { ...keys, mode: 'look-aside', writes });
  return [needing(origin.nodes, 1, 'down'), { ...cache, ...needing(cache.nodes, writes === 'around' ? 0 : 1, 'down') }];
};

const addQueue: AddSubject = (draw, system) => {
  const partitions = draw.maybe(0.4, () => 8);
  const whenConsumerLost = partitions && 'keep-session';
  const keys = { kind: 'queue', partitions, whenConsumerLost, sessionTimeout: '10s', ackTimeout: '10s' };
  const brokers = addService(draw, system, 'db', drawCopies(draw), keys);
  const replication = draw.pick([...consensusProtocols.keys(), 'primary-backup', 'chain']);
  const consumers = addService(draw, system, 'worker', draw.integer(1, 4), {
    ...POOL,
    concurrency: 20,
    consumes: 'db',
  });
  // A leader that is cut off from the servers but not from its configuration service goes on alone, out of its consumers' reach.
  const excludes = consensusProtocols.has(replication) ? [] : ['isolate-from-servers'];
  return [
    ...REPLICATIONS[replication](draw, brokers, system),
    { ...needing(consumers.nodes, 1, 'backlog grows'), excludes },
  ];
};

const addWorkers: AddSubject = (draw, system) => {
  const keeper = addKeeper(draw, system);
  const { nodes } = addService(draw, system, 'workers', drawCopies(draw), {
    kind: 'worker-group',
    store: keeper.name,
    election: drawAlgorithm(draw, electionRecipes, RECIPE_OPTIONS),
  });
  const undecided = 'a recipe may keep its leader while the store is down';
  // A worker that hears nothing still renews its session, and so keeps its lock or its place in the queue.
  const workers = { ...needing(nodes, 1, 'no leader'), excludes: ['deafen'] };
  return [workers, needing(keeper.nodes, majorityOf(keeper.nodes.length), { undecided })];
};

const addBatch: AddSubject = (draw, system) => {
  const keys = { kind: 'batch', scheduler: drawAlgorithm(draw, schedulingAlgorithms) };
  const { nodes } = addService(draw, system, 'farm', drawCopies(draw), keys);
  system.file.jobs = { job: { target: 'farm', arrivals: { constant: '30/min' }, runtime: '1s' } };
  return [{ ...needing(nodes, 1, 'backlog grows'), excludes: WHILE_REACHED }];
};

/** Members answer no requests. Their invariants are checked, as in every run. */
const addMembership: AddSubject = (draw, system) => {
  const keys = { kind: 'membership', detector: drawAlgorithm(draw, detectionAlgorithms) };
  const { nodes } = addService(draw, system, 'members', Math.max(2, drawCopies(draw)), keys);
  return [needing(nodes, 1, { undecided: 'a group of members serves no requests' })];
};

/** By kind of service, each with its relative frequency. */
export const SUBJECTS: Readonly<Record<string, readonly [AddSubject, number]>> = {
  'replicated-store': [addReplicatedStore, 14],
  'sharded-store': [addRanges, 4],
  'file-system': [addFiles, 2],
  queue: [addQueue, 3],
  pool: [addPool, 2],
  'load-balancer': [addLoadBalancer, 1],
  cache: [addCache, 1],
  'worker-group': [addWorkers, 1],
  batch: [addBatch, 1],
  membership: [addMembership, 1],
};

/** Only clients can call a store with shards, and a load balancer finds the primary of a store that has one for all requests. */
function addFront(draw: Draw, system: System, { name, kind, entry }: Service): Part[] {
  if (entry.shards !== undefined || !draw.chance(0.4)) return [];
  const hasPrimary = entry.product !== undefined || consensusProtocols.has(String(entry.replication));
  if (kind === 'replicated-store' && hasPrimary && draw.chance(0.4))
    return [addProxies(draw, system, 'front', { target: name })];
  const write = ['pool', 'load-balancer', 'queue'].includes(kind) ? undefined : true;
  return [addServers(draw, system, 'front', draw.integer(1, 3), { ...POOL, calls: [{ target: name, write }] })];
}

const drawSubject = (draw: Draw): AddSubject =>
  draw.pick(Object.values(SUBJECTS).flatMap(([add, weight]) => new Array<AddSubject>(weight).fill(add)));

export function addParts(draw: Draw, system: System, addSubject = drawSubject(draw)): Part[] {
  const parts = addSubject(draw, system);
  const called = system.services.find(({ name }) => name === 'db');
  if (called === undefined) return parts;
  const front = addFront(draw, system, called);
  const isKeyed = front.length === 0 && !['pool', 'load-balancer', 'queue'].includes(called.kind);
  system.file.clients = {
    users: {
      target: front.length === 0 ? called.name : 'front',
      arrivals: { poisson: '6/s' },
      timeout: '5s',
      keys: { uniform: 1000 },
      mix:
        isKeyed || (system.services.at(-1)?.kind === 'load-balancer' && called.kind === 'replicated-store')
          ? { read: '50%', write: '50%' }
          : undefined,
      retry: draw.maybe(0.3, () => 'none'),
    },
  };
  return [...parts, ...front];
}
