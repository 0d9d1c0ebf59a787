/** The size of each key's value. It is the same on all servers and in all runs. */
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import { mix32, murmur3 } from '../../core/hash.ts';
import type { ClientSpec } from '../../workload/client.ts';
import { keyName } from '../../workload/request-source.ts';

const TWO_TO_32 = 4_294_967_296;

/** Returns bytes, at least 1, by the hash of a key. A key of a recording has the largest size that was recorded for it. */
export function entrySizes(spec: DistributionSpec, clients: readonly ClientSpec[]): (key: number) => number {
  const recorded = new Map<number, number>();
  for (const { keys } of clients) {
    if (keys.kind !== 'recorded') continue;
    for (const [request, size] of keys.sizes?.entries() ?? []) {
      const key = murmur3(keyName(keys.sequence[request]));
      recorded.set(key, Math.max(size, recorded.get(key) ?? 0));
    }
  }
  const distribution = createDistribution(spec);
  let state = 0;
  const random = (): number => {
    state = (state + 0x9e3779b9) | 0;
    return ((mix32(state) >>> 0) + 0.5) / TWO_TO_32;
  };
  return (key) => {
    state = key;
    return Math.max(1, Math.round(recorded.get(key) ?? distribution.sample(random)));
  };
}
