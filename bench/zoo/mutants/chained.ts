/**
 * Bugs that need faults chained across a failover (FC1, FC2), or a membership change that the old leader does not see complete (FC3,
 * FC4). They were written after the fault patterns for those situations, by the same model. Each has a scenario in `../proofs/`.
 */
import type { Mutant } from '../mutant.ts';
import { LOST, STALE_READ } from '../symptoms.ts';
import { patchOfVsr } from './viewstamped.ts';

export const chained: readonly Mutant[] = [
  {
    id: 'FC1',
    protocol: 'vsr',
    wrong:
      'a primary that restarts before the log of its view is on disk repeats the view change, and may choose another log',
    source: 'devised here; see: its StartView is sent before the sync',
    properties: [...LOST, 'log-matching', 'election-safety'],
    pattern:
      'The logs differ. The new primary sends StartView and restarts before its sync. A late DoViewChange lets it start the same view with another log.',
    decisions: 5,
    patches: [
      patchOfVsr(
        'if (view === 0 || this.primaryOf(view) === this.self)',
        'if (view === 0 || (this.primaryOf(view) === this.self && lastNormalView === view))',
      ),
    ],
  },
  {
    id: 'FC2',
    protocol: 'vsr',
    wrong: 'a backup does not save a new view if its log is unchanged',
    source: 'devised here; see: the last normal view ranks the logs in the next view change',
    properties: [...LOST, 'log-matching'],
    pattern:
      'A backup acknowledges an old entry in a new view, and restarts. The primary commits the entry and fails, and the log of a view in between wins.',
    decisions: 7,
    patches: [
      patchOfVsr(
        '    const kept = this.replaceLog(suffix);',
        '    const { length } = this.state.log;\n    const kept = this.replaceLog(suffix);',
      ),
      patchOfVsr(
        '    this.save(kept);\n',
        '    if (this.isPrimary() || kept !== length || kept !== this.state.log.length) this.save(kept);\n',
      ),
    ],
  },
  {
    id: 'FC3',
    protocol: 'raft',
    wrong: 'a leader that is removing itself still counts itself when it confirms a read',
    source: 'devised here; see: dissertation §4.2.2: it does not count itself in majorities',
    properties: STALE_READ,
    pattern:
      'The leader of four removes itself, and hears from only one follower. The other two elect a leader and commit a write. A client reads from the old leader.',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft/reads.ts',
        find: '  const confirmed = confirmedRound(leadership);\n',
        replace: `  const { incoming, outgoing } = leadership.electorate;
  const isLeaving = outgoing.length === 0 && incoming.length > 2 && incoming.every(({ id }) => id !== raft.environment.self);
  const rounds = incoming.map(ackedRoundOf).sort((a, b) => b - a);
  const confirmed = isLeaving ? rounds[(rounds.length >> 1) - 1] : confirmedRound(leadership);
`,
      },
    ],
  },
  {
    id: 'FC4',
    protocol: 'multi-paxos',
    wrong:
      'the lease is granted by the voters of the latest configuration that the leader knows, although it is not in force yet',
    source: 'devised here; see: a configuration decides only α slots after it is chosen',
    properties: STALE_READ,
    pattern:
      'The leader replaces its followers, and loses them before the change is in force. They elect a leader and commit a write, while the new voters renew the lease.',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/reads.ts',
        find: '  const { membership } = configurationInForce(state);\n',
        replace: '  const { membership } = state.configurations[state.configurations.length - 1];\n',
      },
    ],
  },
];
