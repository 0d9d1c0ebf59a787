/** The writes that the source of a cache has acknowledged. It tells whether a value is stale, and since when. */
import { firstIndex } from '../../core/first-index.ts';
import type { Micros } from '../../core/time.ts';

interface Write {
  readonly version: number;
  readonly time: Micros;
}

/** Beyond this many writes of one key, every second of the older ones is forgotten. That makes very old values look younger. */
const WRITES_PER_KEY = 128;
/** The log remembers at least this many of the most recently written keys. */
const KEYS_KEPT = 1_000_000;

export class WriteLog {
  /** The number of writes so far: the version of a value that is read now. */
  version = 0;
  private recent = new Map<number, Write[]>();
  private older = new Map<number, Write[]>();

  record(key: number, time: Micros): void {
    let writes = this.writesOf(key) ?? [];
    if (writes.length >= WRITES_PER_KEY) writes = writes.filter((_, i) => i % 2 === 0 || i >= WRITES_PER_KEY / 2);
    writes.push({ version: ++this.version, time });
    if (this.recent.size >= KEYS_KEPT) {
      this.older = this.recent;
      this.recent = new Map();
    }
    this.recent.set(key, writes);
  }

  has(key: number): boolean {
    return this.writesOf(key) !== undefined;
  }

  /** When the key's value of this version was overwritten; Infinity if it is current. */
  overwrittenAt(key: number, version: number): Micros {
    const writes = version < this.version ? this.writesOf(key) : undefined;
    return writes?.[firstIndex(writes, (write) => write.version > version)]?.time ?? Number.POSITIVE_INFINITY;
  }

  private writesOf(key: number): Write[] | undefined {
    return this.recent.get(key) ?? this.older.get(key);
  }
}
