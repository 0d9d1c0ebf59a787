/** `fs.Stats` and `fs.Dirent`. */
import type { FileStatus } from '../../system-calls.ts';

class FileType {
  readonly #isDirectory: boolean;

  constructor(isDirectory: boolean) {
    this.#isDirectory = isDirectory;
  }

  isFile(): boolean {
    return !this.#isDirectory;
  }

  isDirectory(): boolean {
    return this.#isDirectory;
  }
}

for (const other of ['isSymbolicLink', 'isBlockDevice', 'isCharacterDevice', 'isFIFO', 'isSocket'])
  Object.assign(FileType.prototype, { [other]: () => false });

export class Stats extends FileType {
  constructor({ inode, isDirectory, size, modified }: FileStatus) {
    super(isDirectory);
    const mode = isDirectory ? 0o40755 : 0o100644;
    Object.assign(this, { dev: 1, mode, nlink: 1, uid: 1000, gid: 1000, rdev: 0, blksize: 4096, ino: inode, size });
    for (const time of ['atime', 'mtime', 'ctime', 'birthtime'])
      Object.assign(this, { [`${time}Ms`]: modified, [time]: new Date(modified) });
  }
}

export class Dirent extends FileType {
  constructor(name: string, parentPath: string, isDirectory: boolean) {
    super(isDirectory);
    Object.assign(this, { name, parentPath, path: parentPath });
  }
}
