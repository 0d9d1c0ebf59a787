/** Viewstamped Replication, in the example plug-in. VR1 to VR5 are published wrong designs. */
import type { Mutant } from '../mutant.ts';
import { LOST } from '../symptoms.ts';

export const vsr: readonly Mutant[] = [
  {
    id: 'FC1',
    protocol: 'vsr',
    set: 'seen',
    wrong:
      'a primary that restarts before the log of its view is on disk repeats the view change, and may choose another log',
    source: 'devised here; see: its StartView is sent before the sync',
    properties: [...LOST, 'log-matching', 'election-safety'],
    pattern:
      'The logs differ. The new primary sends StartView and restarts before its sync. A late DoViewChange lets it start the same view with another log.',
    decisions: 5,
    patches: [
      {
        file: '../examples/vsr/replica.ts',
        find: 'if (view === 0 || this.primaryOf(view) === this.self)',
        replace: 'if (view === 0 || (this.primaryOf(view) === this.self && lastNormalView === view))',
      },
    ],
  },
  {
    id: 'FC2',
    protocol: 'vsr',
    set: 'seen',
    wrong: 'a backup does not save a new view if its log is unchanged',
    source: 'devised here; see: the last normal view ranks the logs in the next view change',
    properties: [...LOST, 'log-matching'],
    pattern:
      'A backup acknowledges an old entry in a new view, and restarts. The primary commits the entry and fails, and the log of a view in between wins.',
    decisions: 7,
    patches: [
      {
        file: '../examples/vsr/replica.ts',
        find: '    const kept = this.replaceLog(suffix);',
        replace: '    const { length } = this.state.log;\n    const kept = this.replaceLog(suffix);',
      },
      {
        file: '../examples/vsr/replica.ts',
        find: '    this.save(kept);\n',
        replace: '    if (this.isPrimary() || kept !== length || kept !== this.state.log.length) this.save(kept);\n',
      },
    ],
  },
  {
    id: 'UN6',
    protocol: 'vsr',
    set: 'unseen',
    wrong: 'a view change ranks logs by the view of their last entry, as Raft does, and not by their last normal view',
    source: 'Viewstamped Replication Revisited §4.2, step 3',
    properties: LOST,
    pattern: 'two primaries each keep a write to themselves, a third commits the older, and a fourth sees the newer',
    decisions: 5,
    patches: [
      {
        file: '../examples/vsr/replica.ts',
        find: 'b.lastNormalView - a.lastNormalView ||',
        replace: '(b.entries.at(-1)?.view ?? 0) - (a.entries.at(-1)?.view ?? 0) ||',
      },
    ],
  },
  {
    id: 'VR1',
    protocol: 'vsr',
    set: 'seen',
    wrong:
      'a replica that hears of a later view joins it and truncates its log to its commit number, before it has the new log',
    source: 'Viewstamped Replication Revisited §5.2; found with Vanlightly/vsr-tlaplus',
    properties: LOST,
    pattern:
      'A backup has a committed entry without knowing it, and misses a view change. It hears from the new primary, which fails before any replica has its log. The truncated log wins the next view change.',
    decisions: 6,
    patches: [
      {
        file: '../examples/vsr/replica.ts',
        find: "    if (view > state.view || state.status === 'view-change') this.enter('state-transfer', view);",
        replace:
          "    if (view > state.view) {\n      this.enter('normal', view);\n      this.replaceLog({ after: state.commit, entries: [] });\n      state.lastNormalView = view;\n      this.save(state.commit);\n    } else if (state.status === 'view-change') this.enter('state-transfer', view);",
      },
    ],
  },
  {
    id: 'VR2',
    protocol: 'vsr',
    set: 'seen',
    wrong:
      'a restarted replica takes its view from the recovery protocol and not from its disk, and so forgets a view change',
    source: 'Viewstamped Replication Revisited §4.3; Michael et al., UW-CSE-17-08-01, appendix B.1',
    properties: [...LOST, 'monotonic-term'],
    pattern:
      'A replica starts a view change, restarts and recovers into the old view. Its delayed StartViewChange makes another replica send its log, and that replica also restarts and recovers into the old view.',
    decisions: 5,
    // The paper assumes that a majority keeps its memory. Where hunts break that assumption, the mutant falls back on its disk.
    // The invariants would take a view that was read from the disk for a promise. Only a DoViewChange is one.
    patches: [
      {
        file: '../examples/vsr/replica.ts',
        find: 'else if (isLost) this.sendRecovery();',
        replace: 'else if (isRestart) this.sendRecovery();',
      },
      {
        file: '../examples/vsr/replica.ts',
        find: "=== 'recovering') this.sendRecovery();",
        replace: "=== 'recovering') this.resume('clean');",
      },
      {
        file: '../examples/vsr/replica.ts',
        find: "    this.environment.observe({ type: 'recovered', integrity, term: view, lastIndex: log.length });\n",
        replace: '',
      },
    ],
  },
  {
    id: 'VR3',
    protocol: 'vsr',
    set: 'seen',
    wrong: 'the number of a new view is saved before its log',
    source: 'ZOOKEEPER-4643',
    properties: [...LOST, 'log-matching'],
    pattern:
      'A backup that lacks a committed entry crashes between the two writes. The primary fails, and the short log wins the next view change over a replica that missed the view.',
    decisions: 6,
    patches: [
      {
        file: '../examples/vsr/replica.ts',
        find: '    const kept = this.replaceLog(suffix);',
        replace:
          "    this.save(this.state.log.length, 'append', { view, lastNormalView: view });\n    const kept = this.replaceLog(suffix);",
      },
      {
        file: '../examples/vsr/replica.ts',
        find: "'rewrite' = 'append'): void {",
        replace: "'rewrite' = 'append', views = {}): void {",
      },
      {
        file: '../examples/vsr/replica.ts',
        find: 'state.lastNormalView, ...this.suffix(after) };',
        replace: 'state.lastNormalView, ...this.suffix(after), ...views };',
      },
    ],
  },
  {
    id: 'VR4',
    protocol: 'vsr',
    set: 'seen',
    wrong: 'a backup acknowledges the log of a new view before it is synced',
    source: 'ZOOKEEPER-4646',
    properties: LOST,
    pattern:
      'Only the new primary has an entry. A backup acknowledges it with the new log, the primary commits it, and the backup crashes before its sync.',
    decisions: 4,
    patches: [
      {
        file: '../examples/vsr/replica.ts',
        find: '    this.save(kept);\n',
        replace:
          "    this.save(kept);\n    if (!this.isPrimary()) this.send(this.primaryOf(view), { kind: 'vsr/prepare-ok', view, op: this.state.log.length });\n",
      },
    ],
  },
  {
    id: 'VR5',
    protocol: 'vsr',
    set: 'seen',
    wrong: 'a restarted replica truncates its log to the commit number on its disk',
    source: 'Kafka, KIP-101',
    properties: LOST,
    pattern: 'A backup acknowledges an entry, and restarts before it learns that the entry is committed.',
    decisions: 3,
    patches: [
      {
        file: '../examples/vsr/replica.ts',
        find: 'commit } = record);\n    }\n',
        replace: 'commit } = record);\n    }\n    state.log.length = commit;\n',
      },
    ],
  },
];
