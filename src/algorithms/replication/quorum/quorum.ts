/**
 * Quorum replication: there is no leader. Any replica coordinates a client's request, and a quorum must respond.
 *
 * Source: G. DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store" (SOSP 2007), with Cassandra's last
 * write wins. `ring.ts` says where copies are, `coordinator.ts` reads and writes them, `versions.ts` reconciles
 * versions, `copies.ts` keeps them on disk; `hinted-handoff.ts` and `anti-entropy.ts` update replicas that missed
 * writes. The ring's membership is fixed.
 */

import type { BuiltIn, ParameterValues } from '../../../core/parameters.ts';
import { MILLISECOND, type Micros, SECOND } from '../../../core/time.ts';
import type { ConsensusStatus, Quiescence } from '../../consensus/consensus.ts';
import { audited } from '../../durability.ts';
import type { Environment, Message, ProcessId } from '../../environment.ts';
import { firstId } from '../../incarnation.ts';
import type {
  Clients,
  Dispute,
  FailureDomains,
  ReplicationConfig,
  ReplicationScheme,
  SchemeReplica,
  WriteQuorum,
} from '../replication.ts';
import { storageFailure } from '../update-log.ts';
import { createAntiEntropy } from './anti-entropy.ts';
import { PING_INTERVAL } from './batches.ts';
import { Coordinator } from './coordinator.ts';
import { type CopiesState, createCopies } from './copies.ts';
import { createHintedHandoff } from './hinted-handoff.ts';
import { keyGuarantees } from './key-guarantees.ts';
import { messageBytes, type QuorumMessage } from './messages.ts';
import { missedWrites } from './missed-writes.ts';
import { checkOptions, quorumOptions, readOptions } from './options.ts';
import { placeCopies } from './placement.ts';
import { promiseOf } from './promises.ts';
import { Pulls } from './pulls.ts';
import { createRing } from './ring.ts';
import { type QuorumReplica, steadyCopies, writeKeys } from './skipped-time.ts';
import { contentOf, reconcile, standTheSame } from './versions.ts';

/** Longer than it takes to notice that a replica is back, and to hand on what was kept for it. */
const HANDED_ON = 3 * SECOND;
/** A very short grace period must not keep a replica busy with sweeps. */
const SWEEP_INTERVAL_MIN = 10 * MILLISECOND;
const TIMER = { requests: 1, handoff: 2, antiEntropy: 3, tombstones: 4, pulls: 5 } as const;

export const quorum: BuiltIn<ReplicationScheme> = {
  name: 'quorum',
  knownAs: 'dynamo cassandra leaderless',
  summary:
    'leaderless replication: a write waits for W of N copies and a read for R responses, and any replica can ' +
    'coordinate. The ring is fixed: replicas neither join nor leave',
  source: 'DeCandia et al., Dynamo, SOSP 2007; last write wins as in Cassandra',
  caveat:
    'With last-write-wins, a read can be stale even if R + W > N, because the clocks of two coordinators can order their writes wrongly. The default offset and drift are enough for that.',
  memory: 0,
  options: quorumOptions,
  check: checkOptions,
  /**
   * R + W > N does not make it linearizable: a write that reached fewer than W is read by some and not by others, and clocks that
   * are off order writes against time. They also lose the later of two, which siblings do not; one disk may be lost as well.
   */
  guarantees(values) {
    const { conflicts, writeQuorum, antiEntropyInterval } = readOptions(values);
    const convergent = antiEntropyInterval > 0;
    const durable = conflicts === 'siblings' && writeQuorum > 1 && convergent;
    return { linearizable: false, durable, convergent, becomesIdle: true, survivesBlankDisk: writeQuorum > 1 };
  },
  keyGuarantees,
  homes: (values, domains, key, hashSalt) =>
    createRing([...domains.keys()], readOptions(values).copies, domains, hashSalt).homes(key),
  entryPoints: () => 'all',
  configured: false,
  writesNeed(values, replicas) {
    const { copies, writeQuorum, handoff } = readOptions(values);
    return handoff === 'sloppy' ? writeQuorum : replicas - copies + writeQuorum;
  },
  writeQuorums(values, domains) {
    const { writeQuorum: count, handoff } = readOptions(values);
    if (handoff === 'sloppy') return [{ among: [...domains.keys()], count }];
    return homeQuorums(values, domains);
  },
  lateWriteQuorums(values, domains) {
    const { handoff, hintWindow: after } = readOptions(values);
    return handoff === 'sloppy' && after > 0 ? { after, quorums: homeQuorums(values, domains) } : undefined;
  },
  copies: (values) => readOptions(values).copies,
  replicaSets: (values, domains) => placeCopies(domains, readOptions(values).copies).homes,
  left: (replicas, key) =>
    contentOf(
      replicas
        .map(({ state }) => (state as QuorumState).copies.held.get(key) ?? [])
        .reduce((all, held) => reconcile(all, held), []),
    ),
  equalWithin(values, replicas) {
    const { antiEntropyInterval } = readOptions(values);
    // Each compares with all others in turn. What is handed on after that takes another round.
    return antiEntropyInterval === 0 ? Number.POSITIVE_INFINITY : 2 * replicas * antiEntropyInterval + HANDED_ON;
  },
  disputed,
  missedBy(values, position, replicas, domains, hashSalt) {
    const ring = createRing([...replicas().keys()], readOptions(values).copies, domains, hashSalt);
    return missedWrites(position, () => replicas().map(heldBy), ring);
  },
  steadyCopies,
  writeKeys,
  ordersByClock: (values) => readOptions(values).conflicts === 'last-write-wins',
  refuses: (values) => (readOptions(values).conflicts === 'siblings' ? ['cas'] : ['cas', 'append']),
  create: audited(createQuorumReplica, promiseOf),
};

interface QuorumState {
  readonly copies: CopiesState;
}

const heldBy = (replica: Pick<SchemeReplica, 'state'> | undefined): CopiesState['held'] | undefined =>
  (replica?.state as QuorumState | undefined)?.copies.held;

/** W of the home replicas of each key. */
function homeQuorums(values: ParameterValues, domains: readonly FailureDomains[]): WriteQuorum[] {
  const { copies, writeQuorum: count } = readOptions(values);
  return placeCopies(domains, copies).homes.map((among) => ({ among, count }));
}

function disputed(
  values: ParameterValues,
  replicas: readonly (Pick<SchemeReplica, 'state'> | undefined)[],
  hear: (a: number, b: number) => boolean,
  domains?: readonly FailureDomains[],
  hashSalt?: number,
): Dispute | undefined {
  const places = replicas.map((_, place) => place);
  const ring = createRing(places, readOptions(values).copies, domains, hashSalt);
  const held = replicas.map(heldBy);
  for (const key of new Set(held.flatMap((keys) => [...(keys?.keys() ?? [])]))) {
    const homes = ring.homes(key).filter((place) => held[place] !== undefined);
    for (const [i, a] of homes.entries()) {
      const other = homes.slice(i + 1).find((b) => hear(a, b) && !standTheSame(held[a]?.get(key), held[b]?.get(key)));
      if (other !== undefined) return { key, between: [a, other] };
    }
  }
  return undefined;
}

function createQuorumReplica(
  environment: Environment<Message, unknown>,
  clients: Clients,
  { replicas, domains, hashSalt, options: values }: ReplicationConfig,
): QuorumReplica {
  const { self } = environment;
  const options = readOptions(values);
  const { antiEntropyInterval, tombstoneGrace } = options;
  const ring = createRing(replicas, options.copies, domains, hashSalt);
  const copies = createCopies(environment, ring, options);
  const state = { token: 0, failed: false };
  const newToken = (): number => ++state.token;
  const send = (to: ProcessId, message: QuorumMessage): void => environment.send(to, message, messageBytes(message));
  const handoff = createHintedHandoff(environment, copies, options, TIMER.handoff, newToken, send);
  const parts = { ring, copies, handoff, newToken, send };
  const coordinator = new Coordinator(environment, clients, parts, options, TIMER.requests);
  const pulls = new Pulls(environment, parts, options, TIMER.pulls);
  const antiEntropy = createAntiEntropy(self, replicas, ring, copies, pulls, send);
  /** Tombstones are swept ten times per grace period. */
  const sweepInterval: Micros = Math.max(SWEEP_INTERVAL_MIN, Math.ceil(tombstoneGrace / 10));

  const idle: Quiescence = {
    period: PING_INTERVAL,
    keepAliveInterval: Number.POSITIVE_INFINITY,
    toleratedSilence: Number.POSITIVE_INFINITY,
    readsAppend: false,
    deadline: options.requestTimeout,
  };

  const written = (from: ProcessId, token: number): void => {
    if (coordinator.receive(from, token)) return;
    if (from === self) pulls.synced(token);
    else handoff.written(from, token);
  };

  const repaired = (): void => environment.observe({ type: 'catch-up', peer: self, phase: 'repaired' });

  function receive(from: ProcessId, message: QuorumMessage): void {
    switch (message.kind) {
      case 'quorum/write': {
        const { entries, token, home, hasMore } = message;
        const stored = hasMore === undefined ? entries[0] : undefined;
        if (hasMore !== undefined) pulls.noteHandoff(from, hasMore);
        for (const [key, versions] of entries) {
          copies.take(key, versions);
          if (home !== undefined) handoff.keepFor(home, key);
        }
        if (token === undefined) repaired();
        else if (copies.confirm({ to: from, token, stored })) send(from, { kind: 'quorum/written', token, stored });
        break;
      }
      case 'quorum/written':
        written(from, message.token);
        if (message.stored && copies.state.hints.size > 0) handoff.stored(from, message.stored);
        break;
      case 'quorum/read':
        send(from, { kind: 'quorum/found', token: message.token, versions: copies.get(message.key) });
        break;
      case 'quorum/found':
        coordinator.receive(from, message.token, message.versions);
        break;
      case 'quorum/request':
        coordinator.request(message.request);
        break;
      case 'quorum/ping':
        send(from, { kind: 'quorum/pong', ping: message.ping });
        break;
      case 'quorum/pong':
        handoff.ponged(from, message.ping);
        pulls.ponged(from, message.ping);
        break;
      default:
        antiEntropy.receive(from, message);
        if (message.kind === 'quorum/exchange') repaired();
    }
  }

  return {
    start({ records, integrity }) {
      if (integrity === 'corrupt') {
        environment.halt('its log is damaged');
        return;
      }
      state.token = firstId(environment);
      copies.recover(records);
      handoff.tick();
      environment.setTimer(TIMER.tombstones, sweepInterval);
      if (antiEntropyInterval > 0) environment.setTimer(TIMER.antiEntropy, spread(antiEntropyInterval));
    },
    receive(from, message) {
      if (state.failed) return;
      handoff.heard(from);
      receive(from, message as QuorumMessage);
    },
    request: (request) => coordinator.request(request),
    timeout(timer) {
      if (timer === TIMER.requests) coordinator.timeout();
      else if (timer === TIMER.handoff) handoff.tick();
      else if (timer === TIMER.pulls) pulls.timeout();
      else if (timer === TIMER.antiEntropy) {
        antiEntropy.begin();
        environment.setTimer(TIMER.antiEntropy, antiEntropyInterval);
      } else {
        copies.collectTombstones();
        environment.setTimer(TIMER.tombstones, sweepInterval);
      }
    },
    synced(token) {
      for (const { to, token: confirmed, stored } of copies.synced(token)) {
        if (to === self) written(self, confirmed);
        else send(to, { kind: 'quorum/written', token: confirmed, stored });
      }
    },
    storageFailed(_, error) {
      state.failed = true;
      environment.halt(storageFailure(error));
    },
    disconnected: handoff.disconnected,
    pending: () => coordinator.pending(),
    awaiting: (name) => coordinator.awaiting(name),
    status: (): ConsensusStatus => ({
      role: 'follower',
      term: 0,
      leader: undefined,
      commitIndex: 0,
      appliedIndex: 0,
      lastIndex: 0,
      membership: { voters: replicas, outgoing: [], learners: [] },
    }),
    quiescence(alive) {
      const isWritten = !copies.state.dirty && copies.state.syncing === undefined;
      return isWritten && coordinator.state.operations.size === 0 && handoff.isIdle(alive) && pulls.isIdle(alive)
        ? idle
        : undefined;
    },
    skipped: handoff.skipped,
    parts: { self, options, ring, copies, handoff },
    state: {
      copies: copies.state,
      coordinator: coordinator.state,
      handoff: handoff.state,
      pulls: pulls.state,
      own: state,
    },
  };

  /** All boot at once, and need not compare at once. */
  function spread(interval: Micros): Micros {
    return Math.ceil(interval * (1 - environment.random()));
  }
}
