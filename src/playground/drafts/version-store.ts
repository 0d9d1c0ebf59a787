/**
 * The versions of all texts that a student has written, in the browser's storage. Each version has a key of its own, and only the tab
 * that created a key writes to it. Tabs therefore cannot overwrite each other, although `localStorage` has no locks.
 */
import { readReleasedWork } from './released-work.ts';

const PREFIX = 'fivenines/draft/1/';

/** Says which editor a text belongs to. */
export interface DraftSubject {
  /** `scenario`, `rule`, or the name of an algorithm's function. */
  readonly part: string;
  /** The file name and the title of the lab or scene. */
  readonly name: string;
  readonly title: string;
  /** Identifies the original. All `file:` pages share one storage, and their labs may have the same name. */
  readonly of: string;
}

export interface DraftVersion extends DraftSubject {
  readonly key: string;
  /** Milliseconds since 1970; 0 if unknown. */
  readonly time: number;
  /** Absent: the editor went back to its original. */
  readonly text?: string;
}

/** The part of `Storage` that the store uses. Every member may throw. */
export interface KeyValueStorage {
  readonly length: number;
  key(index: number): string | null;
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
  removeItem(key: string): void;
}

function readVersion(key: string, json: string): DraftVersion[] {
  try {
    const saved = JSON.parse(json);
    if (!key.startsWith(PREFIX)) return readReleasedWork(key, saved);
    return typeof saved.time === 'number' && typeof (saved.text ?? '') === 'string' ? [{ ...saved, key }] : [];
  } catch {
    return [];
  }
}

/** The random part keeps two tabs apart. */
export const newKey = (): string => PREFIX + crypto.getRandomValues(new Uint32Array(2)).join('-');

/** Release 0.9.0 keeps several texts under one key, and its pages may still be in use. */
export const isRemovable = ({ key }: DraftVersion): boolean => key.startsWith(PREFIX);

export class VersionStore {
  /** The newest first. */
  versions: readonly DraftVersion[] = [];
  /** The versions that the storage has refused, by key. They last as long as the page. */
  private readonly unsaved = new Map<string, DraftVersion>();
  private readonly listeners = new Set<() => void>();
  private readonly storage: () => KeyValueStorage;

  /** `storage` throws if the browser forbids it. */
  constructor(storage: () => KeyValueStorage) {
    this.storage = storage;
    this.refresh();
  }

  /** False if closing the page would lose a text. */
  get isStored(): boolean {
    return this.unsaved.values().every(({ text }) => text === undefined);
  }

  /** Calls `listener` after every change. Returns the function that ends this. */
  subscribe(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Adds versions, or replaces those with the same keys. */
  save(...versions: readonly DraftVersion[]): void {
    for (const version of versions) this.unsaved.set(version.key, version);
    this.flush();
    const others = this.versions.filter(({ key }) => versions.every((version) => version.key !== key));
    this.publish([...versions, ...others]);
  }

  remove({ key }: DraftVersion): void {
    this.unsaved.delete(key);
    try {
      this.storage().removeItem(key);
    } catch {
      // A forbidden storage does not have the version.
    }
    this.publish(this.versions.filter((version) => version.key !== key));
  }

  /** Reads what other tabs have written. */
  refresh(): void {
    const stored = this.read().filter(({ key }) => !this.unsaved.has(key));
    // No tab removes the last version, so the storage was cleared. The open page still has the texts, and the next change stores them.
    if (stored.length === 0)
      for (const version of this.versions) {
        const key = isRemovable(version) ? version.key : newKey();
        this.unsaved.set(key, { ...version, key });
      }
    this.publish([...this.unsaved.values(), ...stored]);
  }

  private read(): DraftVersion[] {
    try {
      const storage = this.storage();
      const keys = Array.from({ length: storage.length }, (_, index) => storage.key(index) ?? '');
      return keys.flatMap((key) => (key.startsWith('fivenines/') ? readVersion(key, storage.getItem(key) ?? '') : []));
    } catch {
      return [];
    }
  }

  private flush(): void {
    for (const { key, ...fields } of this.unsaved.values()) {
      try {
        this.storage().setItem(key, JSON.stringify(fields));
        this.unsaved.delete(key);
      } catch {
        // The storage is full or forbidden. The next change tries again.
      }
    }
  }

  private publish(versions: DraftVersion[]): void {
    this.versions = versions.sort((a, b) => b.time - a.time || (a.key < b.key ? 1 : -1));
    for (const listener of this.listeners) listener();
  }
}
