/**
 * Keeps a file system in the record log of the simulated disk, and decides what survives a crash:
 *
 * - A file's data is durable after an fsync of that file. An fsync of another file does not help.
 * - A rename or an unlink is durable after an fsync of its directory.
 * - An fsync of a new file also makes its name durable, and changes of names become durable in order, as on ext4 and XFS
 *   (Pillai et al., All File Systems Are Not Created Equal, OSDI 2014).
 * - Everything else is lost, however old it is. A torn write keeps a random prefix of the unsynced changes.
 */
import type { Recovered, Storage } from '../../algorithms/environment.ts';
import { type DataChange, InodeTable, type NameChange } from './inodes.ts';

type Change = DataChange | NameChange;

/** A `sync` without an inode covers everything before it. */
export type FileRecord = Change | { readonly type: 'sync'; readonly inode?: number };

/** What the previous incarnation had written, including what the disk has lost since. Torn writes and bit rot are made from it. */
export interface JournalHistory {
  readonly records: readonly FileRecord[];
  /** How many of them the disk had acknowledged. */
  readonly synced: number;
}

const RECORD_BYTES = 32;
/** The journal is compacted when it has grown to twice its compacted size plus this. */
const SLACK_BYTES = 256 * 1024;

const bytesOf = (record: FileRecord): number => RECORD_BYTES + (record.type === 'write' ? record.data.length : 0);

/** The durable tree, and the changes that no sync covers. */
function replay(records: readonly FileRecord[]): { readonly image: InodeTable; readonly unsynced: Change[] } {
  const image = new InodeTable();
  const covered = new Set<number | undefined>();
  const isDurable: boolean[] = [];
  let namesAreDurable = false;
  // Backwards, because a sync covers what lies before it.
  for (let i = records.length - 1; i >= 0; i--) {
    const record = records[i];
    if (record.type === 'sync') covered.add(record.inode);
    else if (record.type === 'names') {
      namesAreDurable ||= covered.has(undefined) || record.entries.some(({ directory }) => covered.has(directory));
      namesAreDurable ||= record.created !== undefined && covered.has(record.created);
      isDurable[i] = namesAreDurable;
    } else isDurable[i] = covered.has(undefined) || covered.has(record.inode);
  }
  const unsynced: Change[] = [];
  records.forEach((record, i) => {
    if (record.type === 'sync') return;
    if (isDurable[i]) image.apply(record);
    else unsynced.push(record);
  });
  return { image, unsynced };
}

/** The tree that a machine finds when it boots. */
export function recoverTree(
  { records, integrity }: Recovered<FileRecord>,
  before: JournalHistory | undefined,
  random: () => number,
): InodeTable {
  const continues = before !== undefined && records.at(-1) === before.records[records.length - 1];
  if (!continues || integrity === 'clean') return replay(records).image;
  if (integrity === 'corrupt') return replay(withFlippedBit(before, records.length, random)).image;
  const { image, unsynced } = replay([...records, ...before.records.slice(records.length).filter(isChange)]);
  const reached = random() * unsynced.length;
  for (const change of unsynced.slice(0, reached)) image.apply(change);
  const torn = unsynced[Math.floor(reached)];
  if (torn?.type === 'write') image.apply({ ...torn, data: torn.data.subarray(0, (reached % 1) * torn.data.length) });
  return image;
}

const isChange = (record: FileRecord): boolean => record.type !== 'sync';

/** Damages the first write from position `rotten` on. The file system has no checksums, so the program has to notice. */
function withFlippedBit({ records, synced }: JournalHistory, rotten: number, random: () => number): FileRecord[] {
  const kept = records.slice(0, Math.max(synced, rotten));
  const at = kept.findIndex((record, i) => i >= rotten && record.type === 'write' && record.data.length > 0);
  const record = kept[at];
  if (record?.type !== 'write') return kept;
  const data = Uint8Array.from(record.data);
  data[Math.floor(random() * data.length)] ^= 1 << Math.floor(random() * 8);
  return kept.with(at, { ...record, data });
}

export class FileJournal implements JournalHistory {
  records: FileRecord[];
  synced = 0;
  private readonly storage: Storage<FileRecord>;
  /** The length of the journal when each sync in flight was asked for. */
  private syncing: number[] = [];
  /** The disk's log differs from `records`, and must be rewritten before the next append. */
  private isStale = true;
  private bytesLeft = 0;

  constructor(storage: Storage<FileRecord>, tree: InodeTable) {
    this.storage = storage;
    this.records = [...tree.snapshot(), { type: 'sync' }];
  }

  append(record: FileRecord): void {
    if (this.isStale || this.bytesLeft < 0) this.compact();
    this.records.push(record);
    this.bytesLeft -= bytesOf(record);
    this.storage.append(record, bytesOf(record));
  }

  sync(token: number): void {
    this.syncing.push(this.records.length);
    this.storage.sync(token);
  }

  /** The disk has answered the oldest sync. If it failed, the disk has refused some records. */
  answered(hasFailed: boolean): void {
    const length = this.syncing.shift() ?? 0;
    if (hasFailed) this.isStale = true;
    else this.synced = Math.max(this.synced, length);
  }

  compact(): void {
    const { image, unsynced } = replay(this.records);
    this.records = [...image.snapshot(), { type: 'sync' }, ...unsynced];
    const bytes = this.records.reduce((sum, record) => sum + bytesOf(record), 0);
    this.storage.rewrite([...this.records], bytes);
    this.synced = this.records.length;
    this.syncing = this.syncing.map(() => 0);
    this.bytesLeft = bytes + SLACK_BYTES;
    this.isStale = false;
  }
}
