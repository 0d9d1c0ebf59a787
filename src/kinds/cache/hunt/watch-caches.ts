/** The abstract states of a cache: the last three things that a server has done with a key. */
import { mixIn, murmur3 } from '../../../core/hash.ts';
import type { Trace } from '../../../kernel/trace.ts';

export function watchCaches(trace: Trace, note: (hash: number) => void): void {
  const recent = new Map<string, readonly number[]>();
  trace.subscribe('cache', ({ server, key, change }) => {
    const changes = [...(recent.get(`${server} ${key}`) ?? []).slice(-2), murmur3(change)];
    recent.set(`${server} ${key}`, changes);
    note(changes.reduce((hash, each) => mixIn(hash, each)));
  });
}
