/** The trace lines of cache servers: lookups, fills, invalidations, and when callers drop a server and take it back. */
import { murmur3 } from '../../../core/hash.ts';
import { nameOf, ofKind, type RecordedRun } from '../../../hunt/explain/recorded-run.ts';
import type { TraceLine } from '../../../hunt/explain/trace-line.ts';
import type { CacheObservation } from '../observations.ts';

const TEXTS: Readonly<Record<CacheObservation['change'], (key: string, version: number) => string>> = {
  hit: (key, version) => `finds version ${version} of ${key}`,
  miss: (key) => `misses ${key}`,
  fill: (key, version) => `stores version ${version} of ${key}`,
  refuse: (key, version) => `refuses version ${version} of ${key}, whose lease has ended`,
  invalidate: (key) => `invalidates ${key}`,
  write: (key, version) => `has taken part in the write of version ${version} of ${key}, which is now acknowledged`,
  flush: () => 'drops all its entries',
};

export function tellCaches(run: RecordedRun): TraceLine[] {
  const keys = new Map(ofKind(run, 'operation').map(({ key }) => [murmur3(key), key]));
  const ofServers = ofKind(run, 'cache').map((about): TraceLine => {
    const { time, node, change, key, version } = about;
    const text = `${nameOf(run, node)} ${TEXTS[change](keys.get(key) ?? 'a key', version)}`;
    return { time, about, node, subject: 'log', text, routine: false };
  });
  const ofCallers = ofKind(run, 'routing').flatMap((about): TraceLine[] => {
    const { time, node, event, server } = about;
    if (server === undefined || (event !== 'healthy' && event !== 'unhealthy')) return [];
    const text = `${nameOf(run, node)} ${event === 'healthy' ? 'puts' : 'takes'} ${nameOf(run, server)} ${event === 'healthy' ? 'back on' : 'off'} its ring`;
    return [{ time, about, node, subject: 'machine', text, routine: false }];
  });
  return [...ofServers, ...ofCallers];
}
