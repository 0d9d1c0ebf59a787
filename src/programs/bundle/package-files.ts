/**
 * The real files that a program may read: all files of the installed packages in its bundle, and the assets that its own source names
 * literally. Other files beside the source stay hidden, because they may be the data of an earlier run on the real Node.
 */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, posix, relative, resolve, sep } from 'node:path';
import { getOrCreate } from '../../core/get-or-create.ts';
import type { PackageFile } from '../system-calls.ts';
import { APP_FOLDER } from './program-code.ts';

const PACKAGE = /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/;
const BY_URL = /\bnew URL\(\s*(['"`])([^'"`$:]+)\1\s*,\s*import\.meta\.url\s*\)/g;
const BY_FOLDER = /(?:__dirname|import\.meta\.dirname)((?:\s*[,+]\s*(?:'[^'\n]*'|"[^"\n]*"))+|\}[^`$\n]+)/g;
const ASSET = /(?:\.(?:wasm|proto|sql|lua|graphql|html)|package\.json)$/;

export class PackageFiles {
  /** By their paths in the simulated file system. */
  readonly assets = new Map<string, Buffer>();
  private readonly packages = new Map<string, string>();
  private readonly found = new Map<string, PackageFile | undefined>();
  private readonly folder: string;

  /** `folder`: the real folder of the entry file. */
  constructor(folder: string) {
    this.folder = folder;
  }

  /** Where a real file lies in the simulated file system. */
  pathOf(file: string): string {
    return posix.resolve(APP_FOLDER, relative(this.folder, file).replaceAll(sep, '/'));
  }

  addModule(file: string, source: string): void {
    const [root] = PACKAGE.exec(file) ?? [];
    if (root !== undefined) {
      this.packages.set(this.pathOf(root), root);
      return;
    }
    const joined = [...source.matchAll(BY_FOLDER)].map(([, parts]) => `./${parts.replace(/[\s'"+}]/g, '')}`);
    const names = [
      ...[...source.matchAll(BY_URL)].map((match) => match[2]),
      ...joined.map((parts) => parts.replaceAll(',', '/')).filter((name) => ASSET.test(name)),
    ];
    for (const asset of names.map((name) => resolve(dirname(file), name))) {
      const content = readReal(asset);
      if (content instanceof Buffer) this.assets.set(this.pathOf(asset), content);
    }
  }

  /** `path`: absolute and normalized, in the simulated file system. */
  read(path: string): PackageFile | undefined {
    if (this.assets.has(path)) return this.assets.get(path);
    for (let root = path; root !== '/'; root = posix.dirname(root)) {
      const real = this.packages.get(root);
      if (real !== undefined) return getOrCreate(this.found, path, () => readReal(join(real, path.slice(root.length))));
    }
    return undefined;
  }
}

function readReal(file: string): PackageFile | undefined {
  try {
    const status = statSync(file);
    if (status.isDirectory()) return readdirSync(file).sort();
    return status.isFile() ? readFileSync(file) : undefined;
  } catch {
    return undefined;
  }
}
