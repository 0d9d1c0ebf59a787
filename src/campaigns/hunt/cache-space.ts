/** The space of a hunt of a cache. */
import { parse } from 'yaml';
import type { HuntSpace } from '../../hunt/hunt-space.ts';
import { cacheServiceOf, isCoherent } from '../../kinds/cache/cache.ts';
import { cacheProtocol } from '../../kinds/cache/hunt/cache-protocol.ts';
import { isPool } from '../../kinds/pool/pool.ts';
import type { Scenario } from '../../scenario/scenario.ts';

/**
 * For the first `kind: cache` of the file `text`, whose settings of the protocol are fixed. Undefined if it has none, and a message if the
 * cache promises nothing that a hunt could refute.
 */
export function cacheSpace(
  { services }: Scenario,
  text: string,
): Pick<HuntSpace, 'protocol' | 'options'> | string | undefined {
  const pool = services.filter(isPool).find(cacheServiceOf);
  if (pool?.cache === undefined) return undefined;
  const { name, cache } = pool;
  if (!isCoherent(cache, cache.origin))
    return `${name} may serve stale values by design, so a hunt has nothing to check: it needs leases, and writes: invalidate (or through, if it reads through)`;
  const written = parse(text, { merge: true })?.services?.[name] ?? {};
  const values = {
    mode: cache.mode,
    writes: cache.writes,
    rejoin: cache.rejoin,
    coalesce: cache.coalesce,
    policy: cache.policy.name,
  };
  return {
    protocol: cacheProtocol.name,
    options: Object.fromEntries(Object.entries(values).filter(([key]) => key in written)),
  };
}
