/** All planted bugs, by protocol and subject. */

import { cache } from './bugs/cache.ts';
import { chain } from './bugs/chain.ts';
import { craq } from './bugs/craq.ts';
import { epaxos } from './bugs/epaxos.ts';
import { lockElections } from './bugs/lock-elections.ts';
import { paxosClientSessions } from './bugs/multi-paxos/client-sessions.ts';
import { paxosLeadershipTransfer } from './bugs/multi-paxos/leadership-transfer.ts';
import { paxosLearners } from './bugs/multi-paxos/learners.ts';
import { paxosMembership } from './bugs/multi-paxos/membership.ts';
import { paxosPersistence } from './bugs/multi-paxos/persistence.ts';
import { paxosPhase1 } from './bugs/multi-paxos/phase-1.ts';
import { paxosPhase2 } from './bugs/multi-paxos/phase-2.ts';
import { paxosReads } from './bugs/multi-paxos/reads.ts';
import { paxosSnapshots } from './bugs/multi-paxos/snapshots.ts';
import { primaryBackup } from './bugs/primary-backup.ts';
import { quorum } from './bugs/quorum.ts';
import { raftClientSessions } from './bugs/raft/client-sessions.ts';
import { raftElections } from './bugs/raft/elections.ts';
import { raftLeadershipTransfer } from './bugs/raft/leadership-transfer.ts';
import { raftMembership } from './bugs/raft/membership.ts';
import { raftPersistence } from './bugs/raft/persistence.ts';
import { raftReads } from './bugs/raft/reads.ts';
import { raftReplication } from './bugs/raft/replication.ts';
import { raftSnapshots } from './bugs/raft/snapshots.ts';
import { raftUpgrades } from './bugs/raft/upgrades.ts';
import { shardedStore } from './bugs/sharded-store.ts';
import { swim } from './bugs/swim.ts';
import { vsr } from './bugs/vsr.ts';
import type { Mutant } from './mutant.ts';

/** By the path of their file in `mutants/`. */
export const SUBJECTS: Readonly<Record<string, readonly Mutant[]>> = {
  'raft/elections': raftElections,
  'raft/replication': raftReplication,
  'raft/persistence': raftPersistence,
  'raft/snapshots': raftSnapshots,
  'raft/membership': raftMembership,
  'raft/reads': raftReads,
  'raft/leadership-transfer': raftLeadershipTransfer,
  'raft/client-sessions': raftClientSessions,
  'raft/upgrades': raftUpgrades,
  'multi-paxos/phase-1': paxosPhase1,
  'multi-paxos/phase-2': paxosPhase2,
  'multi-paxos/learners': paxosLearners,
  'multi-paxos/persistence': paxosPersistence,
  'multi-paxos/snapshots': paxosSnapshots,
  'multi-paxos/membership': paxosMembership,
  'multi-paxos/reads': paxosReads,
  'multi-paxos/leadership-transfer': paxosLeadershipTransfer,
  'multi-paxos/client-sessions': paxosClientSessions,
  vsr,
  epaxos,
  'primary-backup': primaryBackup,
  chain,
  craq,
  quorum,
  swim,
  'lock-elections': lockElections,
  cache,
  'sharded-store': shardedStore,
};

export const MUTANTS: readonly Mutant[] = Object.values(SUBJECTS).flat();

/** The mutants that a name selects: an id, its letters, a protocol, `protocol/id`, a set or a subject. */
export const mutantsNamed = (name: string): Mutant[] =>
  MUTANTS.filter((mutant) => {
    const { id, protocol, set } = mutant;
    const names = [id, id.replace(/\d.*/, ''), protocol, `${protocol}/${id}`, set];
    return names.includes(name) || (Object.hasOwn(SUBJECTS, name) && SUBJECTS[name].includes(mutant));
  });
