/** Raft: mistakes that show only between two versions, and in neither of them alone. */
import type { Mutant } from '../../mutant.ts';

export const raftUpgrades: readonly Mutant[] = [
  {
    id: 'U1',
    protocol: 'raft-2',
    upgrade: ['raft', 'raft-2'],
    set: 'seen',
    wrong:
      'the new membership record is written only when a member is added or removed, so a promoted learner is a learner again once that record is read',
    source: 'etcd-io/etcd#19557',
    properties: [
      'configuration-agreement',
      'quorum-intersection',
      'joint-completion',
      'election-safety',
      'leader-completeness',
      'commit-quorum',
      'liveness',
    ],
    pattern: 'upgrade, add a learner, promote it, restart',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft-2/raft-2.ts',
        find: '  const { storage } = environment;\n',
        replace: '  const { storage } = environment;\n  let known: any;\n',
      },
      {
        file: 'algorithms/consensus/raft-2/raft-2.ts',
        find: "const members: Members = { kind: 'members', position: { index, term }, membership };",
        replace:
          "const everybody = ({ voters, learners }: Membership) => [...voters, ...learners].sort().join();\n        if (known === undefined || everybody(known) !== everybody(membership)) known = membership;\n        const members: Members = { kind: 'members', position: { index, term }, membership: known };",
      },
    ],
  },
  {
    id: 'U2',
    protocol: 'raft-2',
    upgrade: ['raft', 'raft-2'],
    set: 'seen',
    wrong: 'installing a snapshot from an old-version replica leaves the new membership record stale',
    source: 'etcd-io/etcd#20793',
    properties: [
      'configuration-agreement',
      'quorum-intersection',
      'joint-completion',
      'election-safety',
      'leader-completeness',
      'commit-quorum',
      'liveness',
    ],
    pattern:
      'upgrade a replica, cut it off, change the membership, let it catch up by a snapshot from an old-version replica, restart it',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft-2/raft-2.ts',
        find: "  if (message.kind !== 'raft/install-bare-snapshot') return message;\n",
        replace:
          "  if (message.kind === 'raft/install-snapshot') {\n    const membership = { ...message.membership };\n    ofOldMembers.add(membership);\n    return { ...message, membership };\n  }\n  if (message.kind !== 'raft/install-bare-snapshot') return message;\n",
      },
      {
        file: 'algorithms/consensus/raft-2/raft-2.ts',
        find: 'const MEMBERS_BYTES = 64;\n',
        replace: 'const MEMBERS_BYTES = 64;\nconst ofOldMembers = new WeakSet();\n',
      },
      {
        file: 'algorithms/consensus/raft-2/raft-2.ts',
        find: '  const { storage } = environment;\n',
        replace: '  const { storage } = environment;\n  let known: any;\n',
      },
      {
        file: 'algorithms/consensus/raft-2/raft-2.ts',
        find: "const members: Members = { kind: 'members', position: { index, term }, membership };",
        replace:
          "if (known === undefined || !ofOldMembers.has(membership)) known = membership;\n        const members: Members = { kind: 'members', position: { index, term }, membership: known };",
      },
    ],
  },
  {
    id: 'U3',
    protocol: 'raft-2',
    upgrade: ['raft', 'raft-2'],
    set: 'seen',
    wrong:
      'after a rollback and another upgrade, the new membership record is used although the old version did not update it',
    source: 'etcd-io/etcd#13514',
    properties: [
      'configuration-agreement',
      'quorum-intersection',
      'joint-completion',
      'election-safety',
      'leader-completeness',
      'commit-quorum',
      'liveness',
    ],
    pattern: 'upgrade a replica, roll it back, change the membership, upgrade it again',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft-2/raft-2.ts',
        find: 'const isUpToDate = members?.position.index === snapshot.index && members.position.term === snapshot.term;',
        replace: 'const isUpToDate = members !== undefined;',
      },
    ],
  },
  {
    id: 'U4',
    protocol: 'raft-2',
    upgrade: ['raft', 'raft-2'],
    set: 'seen',
    wrong:
      'snapshots are written in the new format before all replicas run the new version, and the old version cannot start from them',
    source: 'etcd-io/etcd#6457',
    properties: ['halted'],
    pattern: 'upgrade a replica, roll it back',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft-2/raft-2.ts',
        find: 'finalized() ? bareRecord(first) : first',
        replace: 'bareRecord(first)',
      },
    ],
  },
  {
    id: 'U5',
    protocol: 'raft-2',
    upgrade: ['raft', 'raft-2'],
    set: 'seen',
    wrong: 'checks that all replicas run the new version before writing a snapshot, but not before sending one',
    source: 'CASSANDRA-6678',
    properties: ['liveness'],
    pattern: 'upgrade the leader, and let a replica of the old version catch up by a snapshot',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft-2/raft-2.ts',
        find: "message.kind === 'raft/install-snapshot' && finalized()",
        replace: "message.kind === 'raft/install-snapshot'",
      },
    ],
  },
];
