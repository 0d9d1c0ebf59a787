/** Caches: races between fills, writes and changes of the ring that leave an old value. */
import type { Mutant } from '../mutant.ts';

export const cache: readonly Mutant[] = [
  {
    id: 'CA1',
    protocol: 'cache',
    set: 'seen',
    wrong: 'accepts a fill whose lease was revoked, so a slow fill overwrites a later invalidation',
    source: 'the stale set of Nishtala et al., NSDI 2013, §3.2.1',
    properties: ['cache-coherence'],
    pattern: 'a read misses, a write overtakes its fill, a read',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/caching/cache-node.ts',
        find: 'if (this.rules.leases && this.leases.get(key)?.token !== lease) return false;',
        replace: '',
      },
    ],
  },
  {
    id: 'CA2',
    protocol: 'cache',
    set: 'seen',
    wrong: 'invalidates the key first and writes to the origin second',
    source: 'a known mistake in the cache-aside pattern',
    properties: ['cache-coherence'],
    pattern: 'a write, a read between its invalidation and its commit, a read',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/caching/cache-client.ts',
        find: '    paths.writeOrigin(request, (outcome) => {\n',
        replace:
          "    if (rules.writes === 'invalidate') {\n      paths.update(request, undefined, (failure) =>\n        failure === undefined ? paths.writeOrigin(request, done) : done({ ok: false, failure }),\n      );\n      return;\n    }\n    paths.writeOrigin(request, (outcome) => {\n",
      },
    ],
  },
  {
    id: 'CA3',
    protocol: 'cache',
    set: 'seen',
    wrong: 'a server returns to the ring with its old entries, although it is to be flushed',
    source: 'a known hazard of automatic failover between memcached servers',
    properties: ['cache-coherence'],
    pattern: 'a read, its server is cut off, a write through another server, a read after the heal',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/caching/cache-node.ts',
        find: '    this.keys = this.host.createKeys();\n',
        replace: '',
      },
    ],
  },
  {
    id: 'CA4',
    protocol: 'cache',
    set: 'seen',
    wrong: 'a write-through leaves the lease of an earlier miss valid',
    source: 'devised here; see: a write revokes the leases on its key',
    properties: ['cache-coherence'],
    pattern: 'a read misses, a write-through overtakes its fill, a read',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/caching/cache-node.ts',
        find: 'if (this.leases.size > 0) this.leases.delete(key);',
        replace: '',
      },
    ],
  },
];
