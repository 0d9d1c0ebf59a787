/** Primary–backup replication: who may take over, who may still act, and what counts as acknowledged. */
import type { Mutant } from '../mutant.ts';
import { LOST_UPDATE } from '../symptoms.ts';

export const primaryBackup: readonly Mutant[] = [
  {
    id: 'B1',
    protocol: 'primary-backup',
    set: 'seen',
    wrong: 'promotes a backup without asking enough replicas what they have acknowledged',
    source: 'cloudnative-pg#1688',
    properties: LOST_UPDATE,
    pattern: 'the backup that the write waited for is down, the primary crashes',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/primary-backup/acknowledge.ts',
        find: "if (acknowledge === 'semi-synchronous' && answers.size < backups - replicas + 1) return undefined;",
        replace: '',
      },
    ],
  },
  {
    id: 'B2',
    protocol: 'primary-backup',
    set: 'seen',
    wrong: 'promotes the next backup in order instead of the most up-to-date one',
    source: 'MySQL 8 manual, semisynchronous replication: "the most up to date"',
    properties: LOST_UPDATE,
    pattern: 'a write that reached one backup only, then the primary dies',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/primary-backup/acknowledge.ts',
        find: 'y.term - x.term || y.index - x.index || Number(b === preferred) - Number(a === preferred) || a - b,',
        replace: 'Number(b === preferred) - Number(a === preferred) || a - b || x.index - y.index,',
      },
    ],
  },
  {
    id: 'B3',
    protocol: 'primary-backup',
    set: 'seen',
    wrong: 'stays primary although no replica has responded for longer than its lease',
    source: 'cilium PR#42920; PacificA §2.4',
    properties: LOST_UPDATE,
    pattern: 'cut off the primary, overwrite a key elsewhere, read it at the primary',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/replication/configuration/group-view.ts',
        find: 'this.others().every((other) => this.silence(other) < LEASE_SHARE * failureTimeout)',
        replace: 'true',
      },
    ],
  },
  {
    id: 'B4',
    protocol: 'primary-backup',
    set: 'seen',
    wrong: 'its lease depends only on current members, and ignores a replica that is joining',
    source: 'found by a hunt of this project',
    properties: LOST_UPDATE,
    pattern: 'cut off a primary that was alone while a second replica joins',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/replication/configuration/group-view.ts',
        find: 'this.others().every((other) => this.silence(other) < LEASE_SHARE * failureTimeout)',
        replace: 'this.membersBut(this.self).every((other) => this.silence(other) < LEASE_SHARE * failureTimeout)',
      },
    ],
  },
  {
    id: 'B5',
    protocol: 'primary-backup',
    set: 'seen',
    wrong: 'a backup acknowledges updates that are not on its disk yet',
    source: 'KIP-966',
    properties: LOST_UPDATE,
    pattern: 'crash the primary, then the backup before its sync finishes',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/replication/receive-log.ts',
        find: 'durable: () => Math.min(log.state.durable, state.matched),',
        replace: 'durable: () => state.matched,',
      },
      {
        file: 'algorithms/replication/primary-backup/backup.ts',
        find: 'if (log.state.durable >= receiver.state.matched) receiver.tell(from);',
        replace: 'receiver.tell(from);',
      },
    ],
  },
  {
    id: 'B6',
    protocol: 'primary-backup',
    set: 'seen',
    wrong: 'a new primary serves reads before the updates that it inherited are committed',
    source: 'PacificA §2.3, reconciliation',
    properties: LOST_UPDATE,
    pattern: 'a read right after a failover, and another failover',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/primary-backup/primary.ts',
        find: 'if (store.committed() < this.state.inherited) this.reads.push(request);',
        replace: 'if (false) this.reads.push(request);',
      },
    ],
  },
  {
    id: 'B7',
    protocol: 'primary-backup',
    set: 'seen',
    wrong: 'a late full copy replaces a log that has advanced since',
    source: 'found by a hunt of this project',
    properties: LOST_UPDATE,
    pattern: 'delay the copy, then a write and a failover',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/replication/receive-log.ts',
        find: 'if (state.matched >= position.index || log.termAt(position.index) === position.term) {',
        replace: 'if (log.last.index === position.index) {',
      },
      {
        file: 'algorithms/replication/receive-log.ts',
        find: 'if (position.index < own) {',
        replace: 'if (false) {',
      },
    ],
  },
  {
    id: 'B8',
    protocol: 'primary-backup',
    set: 'seen',
    wrong: 'a rejoining replica keeps its own updates instead of those written in the meantime',
    source: 'KIP-841',
    properties: LOST_UPDATE,
    pattern: 'a write that no other replica has, a failover, a write, a failover back',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/replication/receive-log.ts',
        find: 'index > position.index && log.termAt(index) !== term);',
        replace: 'index > position.index && log.termAt(index) === undefined && term > 0);',
      },
    ],
  },
  {
    id: 'B9',
    protocol: 'primary-backup',
    set: 'seen',
    wrong: 'a write whose client has given up waiting for the backups counts as committed, and is read',
    source: 'patroni#1412',
    properties: LOST_UPDATE,
    pattern: 'cut off the primary from its backups, and write there until the client retries',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/replication/primary-backup/primary.ts',
        find: "const isRead = request.command.op === 'read';",
        replace:
          "const isRead = request.command.op === 'read';\n    for (const [index, { from, operation, attempt }] of this.writes) {\n      if (from !== request.from || operation !== request.operation || attempt >= request.attempt) continue;\n      this.writes.delete(index);\n      this.apply(Math.min(index, store.log.state.durable));\n    }",
      },
    ],
  },
  {
    id: 'H6',
    protocol: 'primary-backup',
    set: 'seen',
    wrong: 'a synchronous commit does not wait for a replica whose admission has been proposed',
    source: 'PacificA, §2.2: every member of the configuration in effect has each committed update',
    properties: [...LOST_UPDATE, 'acknowledged-copies'],
    pattern:
      'Synchronous: a lone primary admits B, misses the new configuration, and acknowledges a write that B does not receive. The primary crashes, and B takes over without the write.',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/replication/primary-backup/primary.ts',
        find: "options.acknowledge === 'synchronous' ? group.others() : group.members().slice(1);",
        replace: 'group.members().slice(1);',
      },
    ],
  },
  {
    id: 'H7',
    protocol: 'primary-backup',
    set: 'seen',
    wrong: 'a backup keeps its matched index when another primary takes over',
    source: 'devised here; see: the log is known to match only that of the primary which sent it',
    properties: [...LOST_UPDATE, 'acknowledged-copies', 'replica-reads'],
    pattern:
      'Synchronous: update 9 reaches only B, the primary crashes, and C takes over while B is cut off. B rejoins and acknowledges its old 9, so C acknowledges a different update 9 that B never receives, and then crashes.',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/replication/primary-backup/primary-backup.ts',
        find: '      if (before.term !== group.term()) backup.receiver.state.matched = 0;\n',
        replace: '',
      },
    ],
  },
  {
    id: 'H8',
    protocol: 'primary-backup',
    set: 'seen',
    wrong: 'a restarted backup obeys the primary again, although it has reported its log position for a failover',
    source: 'devised here; see: a reported position is a promise to take no more updates in that epoch',
    properties: [...LOST_UPDATE, 'acknowledged-copies'],
    pattern:
      'Semi-synchronous with timeout 0, three members: the primary is cut off with a write in flight, B reports its position to C, and the proposal of C is delayed. B restarts and acknowledges the resent write, and C then takes over without it.',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/replication/primary-backup/primary-backup.ts',
        find: 'restarted && group.isMember() && this.backupsMayDiffer()',
        replace: 'false',
      },
    ],
  },
  {
    id: 'J7',
    protocol: 'primary-backup',
    set: 'seen',
    wrong: 'a semi-synchronous failover keeps the lagging backups as members',
    source: 'PacificA §2.3: every member that may become the primary has the committed updates',
    properties: ['acknowledged-writes-kept', 'acknowledged-copies', 'update-propagation', 'linearizability'],
    pattern:
      'With semi-synchronous replication and no timeout, B acknowledges a write that C misses. The primary crashes, B takes over with C as its backup and crashes before C has caught up, and C takes over without the write.',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/replication/primary-backup/acknowledge.ts',
        find: "    .filter(([, position]) => acknowledge !== 'semi-synchronous' || lacksNothing(position))\n",
        replace: '',
      },
      {
        file: 'algorithms/replication/primary-backup/acknowledge.ts',
        find: '  const [[, furthest]] = ordered;\n  const lacksNothing = ({ index, term }: LogPosition): boolean => index === furthest.index && term === furthest.term;\n',
        replace: '',
      },
    ],
  },
  {
    id: 'J8',
    protocol: 'primary-backup',
    set: 'seen',
    wrong: 'the lease of the primary counts from the arrival of an acknowledgement, not from the sending of its beacon',
    source: 'PacificA §2.4: the lease ends before the grace period of the backups',
    properties: ['linearizability', 'replica-reads'],
    pattern:
      'The acknowledgements of a beacon are delayed while the primary is cut off from the backups and the configuration service. A backup takes over and commits a write, the acknowledgements arrive, and the old primary serves a stale read.',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/replication/configuration/group-leader.ts',
        find: 'heardAt.set(from, Math.max(sentAt, heardAt.get(from) ?? sentAt));',
        replace: 'heardAt.set(from, Math.max(sentAt, group.environment.now()));',
      },
    ],
  },
  {
    id: 'J9',
    protocol: 'primary-backup',
    set: 'seen',
    wrong: 'a primary that steps down stays degraded, so it acknowledges asynchronously when it leads again',
    source: 'MySQL semi-synchronous replication: a commit waits for its replicas until the timeout',
    properties: ['acknowledged-copies'],
    pattern:
      'An isolated semi-synchronous primary times out on a write, is replaced, and rejoins without a restart. Its successor crashes, it takes over, and it acknowledges a write at once with a single copy.',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/replication/primary-backup/primary.ts',
        find: '    this.state.degraded = false;\n',
        replace: '',
      },
    ],
  },
];
