/** References by the hash of their scenario, one JSON line each. Delete the file after a change of what sequential runs compute. */
import { createHash } from 'node:crypto';
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Reference } from './reference.ts';

export type ReferenceCache = (description: string, make: () => Promise<Reference>) => Promise<Reference>;

/** Without a file, references are kept in memory only. */
export function openReferenceCache(file: string | undefined): ReferenceCache {
  const lines = file !== undefined && existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
  const known = new Map<string, Reference>(lines.map((line) => JSON.parse(line)));
  return async (description, make) => {
    const key = createHash('sha256').update(description).digest('hex');
    const reference = known.get(key) ?? (await make());
    if (file !== undefined && !known.has(key)) {
      mkdirSync(dirname(file), { recursive: true });
      appendFileSync(file, `${JSON.stringify([key, reference])}\n`);
    }
    known.set(key, reference);
    return reference;
  };
}
