/** The services that keep data, with every protocol and scheme, and what each of them tolerates. */
import { consensusProtocols } from '../../../../src/algorithms/consensus/registry.ts';
import { replicationSchemes } from '../../../../src/algorithms/replication/registry.ts';
import { type Draw, drawSwitches, type Mapping } from '../draw.ts';
import { takeNodes } from '../machines.ts';
import type { Service, System } from '../system.ts';
import { addService, countLeft, drawCopies, type Fate, majorityOf, needing, type Part } from './part.ts';

/** Sets the keys of the service's replication, and returns the parts that it depends on. */
type Replicate = (draw: Draw, service: Service, system: System) => Part[];

/** A leader that hears nothing but is still heard is replaced only with check-quorum, and its voters need pre-vote to ignore it. */
const ONE_WAY = ['mute', 'deafen'];

/** Fewer heartbeats make a run cheaper. */
const HEARTBEAT = { heartbeatInterval: '300ms' };

const withConsensus =
  (protocol: string): Replicate =>
  (draw, { nodes, entry }) => {
    const votes = draw.maybe(0.15, () => nodes.map(() => draw.integer(1, 3)));
    const isFlexible = protocol === 'multi-paxos' && votes === undefined && nodes.length > 2 && draw.chance(0.3);
    const phase2Quorum = isFlexible ? draw.integer(2, nodes.length - 1) : undefined;
    const phase1Quorum = phase2Quorum && nodes.length + 1 - phase2Quorum;
    const switches = drawSwitches(draw, consensusProtocols.get(protocol)?.options ?? {});
    // A leader that follows the load may move at any time, which costs requests behind a proxy.
    if (switches.leaderPreference === 'nearest') switches.leaderPreference = undefined;
    const leaderWeights = switches.leaderPreference === 'weight' ? '3' : undefined;
    entry.replication = protocol;
    entry.options = { ...switches, ...HEARTBEAT, leaderWeights, votes: votes?.join(' '), phase1Quorum, phase2Quorum };
    const votesOf = (among: readonly string[]): number =>
      among.reduce((sum, node) => sum + (votes?.[nodes.indexOf(node)] ?? 1), 0);
    function fate(away: ReadonlySet<string>): Fate {
      const left = votesOf(nodes.filter((node) => !away.has(node)));
      if (left < (phase2Quorum ?? majorityOf(votesOf(nodes)))) return 'down';
      return left < (phase1Quorum ?? 0) ? { undecided: 'a leader that is left needs no phase 1' } : 'serves';
    }
    return [{ nodes, fate, excludes: switches.checkQuorum === false || switches.preVote === false ? ONE_WAY : [] }];
  };

/** The first node leads. A store that keeps the configuration is needed only to replace a member or to renew a lease. */
function withMembers(draw: Draw, { nodes, entry }: Service, system: System, toServe: number, toFailOver: number) {
  const fate = (away: ReadonlySet<string>): Fate =>
    countLeft(nodes, away) >= Math.max(toServe, away.has(nodes[0]) ? toFailOver : 0) ? 'serves' : 'down';
  if (entry.kind === 'queue' || !draw.chance(0.3)) return [{ nodes, fate }];
  entry.configuration = 'keeper';
  const keeper = addKeeper(draw, system);
  const undecided = 'a leader may go on without the store of its configuration';
  return [{ nodes, fate }, needing(keeper.nodes, majorityOf(keeper.nodes.length), { undecided })];
}

export const addKeeper = (draw: Draw, system: System): Service =>
  addService(draw, system, 'keeper', draw.pick([1, 3, 3, 5]), {
    kind: 'replicated-store',
    consensus: draw.pick(consensusProtocols.keys()),
    options: HEARTBEAT,
    stateMachine: 'lock-service',
  });

const NEVER = Number.POSITIVE_INFINITY;

const withPrimary: Replicate = (draw, service, system) => {
  const backups = service.nodes.length - 1;
  const acknowledge = draw.pick(['synchronous', 'asynchronous', ...(backups > 0 ? ['semi-synchronous'] : [])]);
  const replicas = acknowledge === 'semi-synchronous' ? draw.integer(1, backups) : undefined;
  const waitsForEver = replicas !== undefined && draw.chance(0.5);
  const minBackups = draw.chance(0.2) ? draw.integer(0, backups) : 0;
  const failover = draw.chance(0.1) ? 'manual' : 'automatic';
  service.entry.replication = 'primary-backup';
  service.entry.options = {
    acknowledge,
    replicas,
    timeout: replicas && (waitsForEver ? '0s' : '1s'),
    minBackups,
    failover,
    reads: draw.maybe(service.kind === 'queue' ? 0 : 0.3, () => 'any'),
    selfFencing: draw.chance(0.7),
    failsafeMode: draw.chance(0.7),
    handoverOnStop: draw.chance(0.3),
  };
  // A failover must hear from one of the backups that each acknowledgement has waited for.
  const toFailOver = failover === 'manual' ? NEVER : replicas === undefined ? 1 : backups + 1 - replicas;
  return withMembers(draw, service, system, 1 + Math.max(minBackups, waitsForEver ? replicas : 0), toFailOver);
};

const withChain =
  (scheme: string): Replicate =>
  (draw, service, system) => {
    const options = service.kind === 'queue' ? {} : drawSwitches(draw, replicationSchemes.get(scheme)?.options ?? {});
    Object.assign(service.entry, { replication: scheme, options });
    return withMembers(draw, service, system, 1, options.failover === 'manual' ? NEVER : 1);
  };

const withQuorums: Replicate = (draw, { nodes, entry }) => {
  const copies = draw.chance(0.6) ? nodes.length : draw.integer(1, nodes.length);
  const readQuorum = draw.integer(1, copies);
  const writeQuorum = draw.integer(1, copies);
  const switches = drawSwitches(draw, replicationSchemes.get('quorum')?.options ?? {});
  const handoff = draw.pick(['sloppy', 'strict', 'off']);
  Object.assign(entry, { replication: 'quorum', options: { ...switches, copies, readQuorum, writeQuorum, handoff } });
  const needed = Math.max(readQuorum, writeQuorum);
  function fate(away: ReadonlySet<string>): Fate {
    const left = countLeft(nodes, away);
    if (left < needed) return left < writeQuorum ? 'down' : 'loses requests';
    const hasQuorums = handoff === 'sloppy' || copies - (nodes.length - left) >= needed;
    return hasQuorums ? 'serves' : { undecided: 'the missing nodes need not keep the same keys' };
  }
  return [{ nodes, fate }];
};

const withEpaxos: Replicate = (_, { nodes, entry }) => {
  Object.assign(entry, { replication: 'epaxos', options: HEARTBEAT });
  return [needing(nodes, majorityOf(nodes.length), 'down')];
};

const withSentinels: Replicate = (draw, { nodes, entry }, system) => {
  const elsewhere = draw.maybe(0.4, () => takeNodes(system.machines, draw.integer(1, 5), draw.chance(0.5)));
  const sentinels = elsewhere ?? nodes;
  const quorum = draw.maybe(0.5, () => draw.integer(1, sentinels.length));
  const minReplicas = draw.chance(0.3) ? Math.min(1, nodes.length - 1) : 0;
  const settings = {
    'down-after-milliseconds': 3000,
    'failover-timeout': 2000,
    'min-replicas-to-write': minReplicas,
    quorum,
  };
  Object.assign(entry, { product: 'redis-sentinel', settings, sentinels: elsewhere });
  const needed = Math.max(majorityOf(sentinels.length), quorum ?? 1);
  function fate(away: ReadonlySet<string>): Fate {
    const hasPrimary = !away.has(nodes[0]) || countLeft(sentinels, away) >= needed;
    return hasPrimary && countLeft(nodes, away) > minReplicas ? 'serves' : 'down';
  }
  return [{ nodes: [...nodes, ...sentinels], fate }];
};

const withPatroni: Replicate = (draw, service, system) => {
  const settings = { ttl: 20, loop_wait: 5, retry_timeout: 5, failsafe_mode: draw.chance(0.3) };
  Object.assign(service.entry, { product: 'patroni', settings });
  // Patroni restarts a killed server.
  return withMembers(draw, service, system, 1, 1).map((part) => ({ ...part, excludes: ['kill'] }));
};

/** Its own client tolerates no silent member. */
const withEtcd: Replicate = (_, { nodes, entry }) => {
  const settings = { 'heartbeat-interval': 300, 'election-timeout': 1500 };
  Object.assign(entry, { product: 'etcd', settings, clientLibrary: 'session-client' });
  return [needing(nodes, majorityOf(nodes.length), 'down')];
};

/** By protocol, scheme or product. */
export const REPLICATIONS: Readonly<Record<string, Replicate>> = {
  raft: withConsensus('raft'),
  'raft-2': withConsensus('raft-2'),
  'multi-paxos': withConsensus('multi-paxos'),
  'primary-backup': withPrimary,
  chain: withChain('chain'),
  craq: withChain('craq'),
  quorum: withQuorums,
  epaxos: withEpaxos,
  'redis-sentinel': withSentinels,
  patroni: withPatroni,
  etcd: withEtcd,
};

/** Adds a service named `db`, or one that the clients call under that name. */
export type AddSubject = (draw: Draw, system: System) => Part[];

export const addReplicatedStore: AddSubject = (draw, system) => {
  const replication = draw.pick(Object.keys(REPLICATIONS));
  const keys = { kind: 'replicated-store', transport: draw.maybe(0.2, () => 'datagram') };
  const store = addService(draw, system, 'db', drawCopies(draw), keys);
  if (consensusProtocols.has(replication)) store.entry.shards = draw.maybe(0.2, () => 3);
  return REPLICATIONS[replication](draw, store, system);
};

export const addRanges: AddSubject = (draw, system) => {
  const replicas = drawCopies(draw);
  const { nodes } = addService(draw, system, 'db', replicas + draw.pick([0, 0, 1, 3]), {
    kind: 'sharded-store',
    replicas,
    ranges: draw.pick([1, 8, 8]),
    consensus: draw.pick(['raft', 'multi-paxos']),
    options: HEARTBEAT,
    partitioning: draw.maybe(0.5, () => 'hash'),
    hibernate: draw.maybe(0.2, () => false),
    driver: draw.maybe(0.4, () => ({ interval: '5s', lostAfter: '30s' })),
    transport: draw.maybe(0.2, () => 'datagram'),
  });
  function fate(away: ReadonlySet<string>): Fate {
    const left = countLeft(nodes, away);
    if (left < majorityOf(replicas)) return 'down';
    const hasQuorums = replicas - (nodes.length - left) >= majorityOf(replicas);
    return hasQuorums ? 'serves' : { undecided: 'the missing nodes need not keep the same ranges' };
  }
  return [{ nodes, fate }];
};

export const addFiles: AddSubject = (draw, system) => {
  const width = drawCopies(draw);
  const needed = width > 2 && draw.chance(0.4) ? draw.integer(2, width - 1) : 1;
  const copies: Mapping = needed === 1 ? { replicas: width } : { code: { data: needed, parity: width - needed } };
  const { nodes, entry } = addService(draw, system, 'db', width + draw.pick([0, 0, 1, 3]), {
    kind: 'file-system',
    blocks: 60,
    blockSize: '1MB',
    ...copies,
    heartbeat: draw.maybe(0.5, () => ({ every: '1s', staleAfter: '4s', deadAfter: '10s' })),
  });
  const metadata = takeNodes(system.machines, draw.pick([1, 3, 3, 5]), draw.chance(0.5));
  entry.metadata = { consensus: draw.pick(['raft', 'multi-paxos']), nodes: metadata };
  function fate(away: ReadonlySet<string>): Fate {
    const left = countLeft(nodes, away);
    if (left < needed) return 'down';
    return width - (nodes.length - left) >= needed
      ? 'serves'
      : { undecided: 'the missing nodes need not keep the same blocks' };
  }
  return [{ nodes, fate }, needing(metadata, majorityOf(metadata.length), 'down')];
};
