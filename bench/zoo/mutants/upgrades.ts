/** What goes wrong between two versions, and in neither of them alone. All are hunted with `--upgrade raft..raft-2`. */
import type { Mutant } from '../mutant.ts';
import { slipsIn } from '../slip.ts';

const OTHER_CONFIGURATION = [
  'configuration-agreement',
  'quorum-intersection',
  'joint-completion',
  'election-safety',
  'leader-completeness',
  'commit-quorum',
  'liveness',
];

const { patch, slip } = slipsIn('raft-2');
const upgraded = (mutant: Mutant): Mutant => ({ ...mutant, upgrade: ['raft', 'raft-2'] });

const MEMBERS = "const members: Members = { kind: 'members', position: { index, term }, membership };";

export const upgrades: readonly Mutant[] = [
  slip(
    'U1',
    'the new membership record is written only when a member is added or removed, so a promoted learner is a learner again once that record is read',
    'etcd-io/etcd#19557',
    OTHER_CONFIGURATION,
    'upgrade, add a learner, promote it, restart',
    5,
    patch(
      'raft-2.ts',
      '  const { storage } = environment;\n',
      '  const { storage } = environment;\n  let known: any;\n',
    ),
    patch(
      'raft-2.ts',
      MEMBERS,
      `const everybody = ({ voters, learners }: Membership) => [...voters, ...learners].sort().join();
        if (known === undefined || everybody(known) !== everybody(membership)) known = membership;
        const members: Members = { kind: 'members', position: { index, term }, membership: known };`,
    ),
  ),
  slip(
    'U2',
    'installing a snapshot from an old-version replica leaves the new membership record stale',
    'etcd-io/etcd#20793',
    OTHER_CONFIGURATION,
    'upgrade a replica, cut it off, change the membership, let it catch up by a snapshot from an old-version replica, restart it',
    5,
    patch(
      'raft-2.ts',
      "  if (message.kind !== 'raft/install-bare-snapshot') return message;\n",
      `  if (message.kind === 'raft/install-snapshot') {
    const membership = { ...message.membership };
    ofOldMembers.add(membership);
    return { ...message, membership };
  }
  if (message.kind !== 'raft/install-bare-snapshot') return message;
`,
    ),
    patch(
      'raft-2.ts',
      'const MEMBERS_BYTES = 64;\n',
      'const MEMBERS_BYTES = 64;\nconst ofOldMembers = new WeakSet();\n',
    ),
    patch(
      'raft-2.ts',
      '  const { storage } = environment;\n',
      '  const { storage } = environment;\n  let known: any;\n',
    ),
    patch(
      'raft-2.ts',
      MEMBERS,
      `if (known === undefined || !ofOldMembers.has(membership)) known = membership;
        const members: Members = { kind: 'members', position: { index, term }, membership: known };`,
    ),
  ),
  slip(
    'U3',
    'after a rollback and another upgrade, the new membership record is used although the old version did not update it',
    'etcd-io/etcd#13514',
    OTHER_CONFIGURATION,
    'upgrade a replica, roll it back, change the membership, upgrade it again',
    5,
    patch(
      'raft-2.ts',
      'const isUpToDate = members?.position.index === snapshot.index && members.position.term === snapshot.term;',
      'const isUpToDate = members !== undefined;',
    ),
  ),
  slip(
    'U4',
    'snapshots are written in the new format before all replicas run the new version, and the old version cannot start from them',
    'etcd-io/etcd#6457',
    ['halted'],
    'upgrade a replica, roll it back',
    2,
    patch('raft-2.ts', 'finalized() ? bareRecord(first) : first', 'bareRecord(first)'),
  ),
  slip(
    'U5',
    'checks that all replicas run the new version before writing a snapshot, but not before sending one',
    'CASSANDRA-6678',
    ['liveness'],
    'upgrade the leader, and let a replica of the old version catch up by a snapshot',
    3,
    patch(
      'raft-2.ts',
      "message.kind === 'raft/install-snapshot' && finalized()",
      "message.kind === 'raft/install-snapshot'",
    ),
  ),
].map(upgraded);
