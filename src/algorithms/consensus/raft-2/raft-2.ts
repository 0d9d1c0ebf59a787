/**
 * Raft as in `../raft/`, with another storage format: the configuration is stored beside a snapshot and not in it, so a
 * snapshot holds only the state machine. etcd moved its members from the v2 store to the v3 store in the same way, in
 * 3.4 to 3.6.
 *
 * Until the upgrade is finalized, both locations are written and snapshots are sent in the old form, so that every
 * replica can roll back. An incarnation of the first version leaves the new location unchanged.
 */

import type { BuiltIn } from '../../../core/parameters.ts';
import type { Environment, Message } from '../../environment.ts';
import { overrideEnvironment } from '../../override-environment.ts';
import type { Membership } from '../../protocol-event.ts';
import type { ConsensusProtocol, LogPosition } from '../consensus.ts';
import type { InstallSnapshot, RaftMessage } from '../raft/messages.ts';
import { describeRecord, type RaftRecord } from '../raft/persistence.ts';
import { raft } from '../raft/raft.ts';
import type { Snapshot } from '../raft/snapshot.ts';

type SnapshotRecord = Extract<RaftRecord, { readonly kind: 'snapshot' }>;

/** The configuration that is in force at the end of the snapshot at `position`. */
interface Members {
  readonly kind: 'members';
  readonly position: LogPosition;
  readonly membership: Membership;
}

interface BareSnapshot extends Pick<SnapshotRecord, 'baseIndex' | 'baseTerm'> {
  readonly kind: 'bare-snapshot';
  readonly snapshot: Omit<Snapshot, 'membership'>;
}

type Record2 = RaftRecord | Members | BareSnapshot;

/** InstallSnapshot with the snapshot as it lies on the disk of its sender. */
interface InstallBareSnapshot extends Omit<InstallSnapshot, 'kind' | 'membership'> {
  readonly kind: 'raft/install-bare-snapshot';
  readonly members: Membership;
}

type Message2 = RaftMessage | InstallBareSnapshot;

const MEMBERS_BYTES = 64;

export const raft2: BuiltIn<ConsensusProtocol> = {
  ...raft,
  name: 'raft-2',
  knownAs: undefined,
  summary: 'a second version of Raft for upgrade tests: it stores the cluster membership beside snapshots, not in them',
  source: 'as raft; etcd 3.6: members in the v3 store',
  succeeds: {
    of: 'raft',
    down: {
      message: (message) => (message.kind === 'raft/install-bare-snapshot' ? undefined : message),
      record(record) {
        const { kind } = record as Record2;
        if (kind === 'bare-snapshot') throw new Error('the snapshot says nothing of the configuration');
        return kind === 'members' ? undefined : record;
      },
    },
  },
  describeRecord(record, name) {
    const known = record as Record2;
    if (known.kind === 'members') return `the configuration at index ${known.position.index}`;
    if (known.kind === 'bare-snapshot') return `the snapshot up to index ${known.snapshot.index}`;
    return describeRecord(known, name);
  },
  create(environment, machine, config) {
    const finalized = config.finalized ?? (() => true);
    const replica = raft.create(writeAnew(environment, finalized), machine, config);
    return {
      ...replica,
      start: (recovered) => replica.start({ ...recovered, records: readRecords(recovered.records as Record2[]) }),
      receive: (from, message) => replica.receive(from, readMessage(message as Message2)),
    };
  },
};

/** What Raft writes and sends, in the form of this version. */
function writeAnew(
  environment: Environment<Message, unknown>,
  finalized: () => boolean,
): Environment<Message, unknown> {
  const { storage } = environment;
  return overrideEnvironment(environment, {
    send(to, message, bytes) {
      const isNew = message.kind === 'raft/install-snapshot' && finalized();
      environment.send(to, isNew ? bareMessage(message as InstallSnapshot) : message, bytes);
    },
    storage: {
      append: (record, bytes) => storage.append(record, bytes),
      rewrite(records, bytes, compaction) {
        const [first, ...others] = records as readonly [SnapshotRecord, ...RaftRecord[]];
        const { index, term, membership } = first.snapshot;
        const members: Members = { kind: 'members', position: { index, term }, membership };
        storage.rewrite(
          [finalized() ? bareRecord(first) : first, members, ...others],
          bytes + MEMBERS_BYTES,
          compaction,
        );
      },
      sync: (token) => storage.sync(token),
    },
  });
}

function bareRecord({ snapshot, baseIndex, baseTerm }: SnapshotRecord): BareSnapshot {
  const { membership: _, ...state } = snapshot;
  return { kind: 'bare-snapshot', snapshot: state, baseIndex, baseTerm };
}

function bareMessage({ membership, ...message }: InstallSnapshot): InstallBareSnapshot {
  return { ...message, kind: 'raft/install-bare-snapshot', members: membership };
}

function readMessage(message: Message2): RaftMessage {
  if (message.kind !== 'raft/install-bare-snapshot') return message;
  const { members, ...snapshot } = message;
  return { ...snapshot, kind: 'raft/install-snapshot', membership: members };
}

/**
 * Converts records to Raft's form. The new location wins, unless the first version has since taken a later snapshot.
 */
function readRecords(records: readonly Record2[]): readonly RaftRecord[] {
  const members = records.find((record) => record.kind === 'members');
  return records.flatMap((record): readonly RaftRecord[] => {
    if (record.kind === 'members') return [];
    if (record.kind !== 'snapshot' && record.kind !== 'bare-snapshot') return [record];
    const { snapshot, baseIndex, baseTerm } = record;
    const isUpToDate = members?.position.index === snapshot.index && members.position.term === snapshot.term;
    const membership = isUpToDate ? members.membership : (snapshot as Snapshot).membership;
    return [{ kind: 'snapshot', snapshot: { ...snapshot, membership }, baseIndex, baseTerm, membership }];
  });
}
