import { safeLatency } from '../../../algorithms/retry/next-attempt.ts';
import { deepEqual } from '../../../core/deep-equal.ts';
import type { ClientSpec } from '../../../engine/workload/client.ts';

const haveSameAttempts = (a: ClientSpec, b: ClientSpec): boolean =>
  a.attemptTimeout === b.attemptTimeout && deepEqual(a.retry, b.retry);

/** Whether `other` makes the same calls as the probe from all of its zones, and waits at least as long. */
export function callsLike(probe: ClientSpec, other: ClientSpec): boolean {
  if (probe.kind !== 'probe' || other.kind === 'probe' || other.target !== probe.target) return false;
  if ('path' in probe && probe.path !== undefined) return false;
  return (
    other.timeout >= probe.timeout &&
    (safeLatency(probe) === probe.timeout || haveSameAttempts(probe, other)) &&
    other.hedge === undefined &&
    probe.hedge === undefined &&
    other.priorities === undefined &&
    deepEqual(probe.endpoints, other.endpoints) &&
    probe.zones.length === other.zones.length &&
    probe.zones.every((zone) => other.zones.includes(zone))
  );
}
