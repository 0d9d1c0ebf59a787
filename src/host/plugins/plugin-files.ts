/** The files that a plug-in consists of, and what results and journals know it by. */
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { UsedPlugin } from '../../engine/measure/result.ts';

const IMPORTED = /\b(?:from|import)\s*\(?\s*(['"])(\.{1,2}\/[^'"\n]+)\1/g;

/** By plug-in: the digests of the async nodes that it has bundled. No import names their files. */
export const bundledDigests = new Map<string, readonly string[]>();

/** With what they say, its own module first. `file`: an absolute path. */
export function moduleFiles(file: string): ReadonlyMap<string, Buffer> {
  const files = new Map<string, Buffer>();
  const found = new Set([file]);
  for (const each of found) {
    const content = readFileSync(each);
    files.set(each, content);
    for (const [, , path] of content.toString('utf8').matchAll(IMPORTED)) {
      const imported = resolve(dirname(each), path);
      // What only looks like an import, in a comment say, is none.
      if (statSync(imported, { throwIfNoEntry: false })?.isFile()) found.add(imported);
    }
  }
  return files;
}

/**
 * What results say of the plug-ins that took part: enough to know them again. `files`: as they were typed. undefined
 * without any.
 */
export function usedPlugins(files: readonly string[]): readonly UsedPlugin[] | undefined {
  if (files.length === 0) return undefined;
  return files.map((file) => {
    const hash = createHash('sha256');
    for (const content of moduleFiles(resolve(file)).values()) hash.update(content);
    for (const digest of bundledDigests.get(resolve(file)) ?? []) hash.update(digest);
    return { file, sha256: hash.digest('hex') };
  });
}

/**
 * Hashes the source of plug-ins, to distinguish runs made with different code. `plugins` are absolute paths. Returns 64
 * hex digits for each module.
 */
export const codeDigests = (plugins: readonly string[]): string[] =>
  plugins.flatMap((plugin) =>
    [...moduleFiles(plugin).values()]
      .map((content) => createHash('sha256').update(content).digest('hex'))
      .concat(bundledDigests.get(plugin) ?? []),
  );
