/** A tree of files and directories, and the changes that can be made to it. The page cache and the durable image are one each. */

export const ROOT = 1;

export interface DirectoryEntry {
  readonly directory: number;
  readonly name: string;
  /** 0 removes the entry. */
  readonly inode: number;
  readonly isDirectory: boolean;
}

export type DataChange =
  | { readonly type: 'write'; readonly inode: number; readonly offset: number; readonly data: Uint8Array }
  | { readonly type: 'truncate'; readonly inode: number; readonly size: number };

/** Atomic. A rename has two entries. `created`: the new inode, if there is one. */
export interface NameChange {
  readonly type: 'names';
  readonly entries: readonly DirectoryEntry[];
  readonly created?: number;
}

export class Inode {
  readonly id: number;
  /** Undefined for a file. */
  readonly children: Map<string, Inode> | undefined;
  size = 0;
  modified = 0;
  /** Zero beyond `size`. */
  private bytes = new Uint8Array(0);

  constructor(id: number, isDirectory: boolean) {
    this.id = id;
    this.children = isDirectory ? new Map() : undefined;
  }

  get content(): Uint8Array {
    return this.bytes.subarray(0, this.size);
  }

  apply(change: DataChange): void {
    const size = change.type === 'write' ? Math.max(this.size, change.offset + change.data.length) : change.size;
    if (size > this.bytes.length) {
      const larger = new Uint8Array(Math.max(size, 2 * this.bytes.length));
      larger.set(this.bytes);
      this.bytes = larger;
    }
    if (change.type === 'write') this.bytes.set(change.data, change.offset);
    else this.bytes.fill(0, size, this.size);
    this.size = size;
  }
}

export class InodeTable {
  readonly root = new Inode(ROOT, true);
  readonly inodes = new Map([[ROOT, this.root]]);

  /** An inode comes to exist with the first change that names it. */
  get(id: number, isDirectory: boolean): Inode {
    const inode = this.inodes.get(id) ?? new Inode(id, isDirectory);
    this.inodes.set(id, inode);
    return inode;
  }

  apply(change: DataChange | NameChange): void {
    if (change.type !== 'names') {
      this.get(change.inode, false).apply(change);
      return;
    }
    for (const { directory, name, inode, isDirectory } of change.entries) {
      const { children } = this.get(directory, true);
      if (inode === 0) children?.delete(name);
      else children?.set(name, this.get(inode, isDirectory));
    }
  }

  /** The changes that build the tree from nothing. */
  snapshot(directory: Inode = this.root): (DataChange | NameChange)[] {
    return [...(directory.children ?? [])].flatMap(([name, inode]) => {
      const entry = { directory: directory.id, name, inode: inode.id, isDirectory: inode.children !== undefined };
      const inside = entry.isDirectory
        ? this.snapshot(inode)
        : [{ type: 'write', inode: inode.id, offset: 0, data: inode.content.slice() } as const];
      return [{ type: 'names', entries: [entry] } as const, ...inside];
    });
  }
}
