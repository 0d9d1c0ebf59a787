/** Decides how a caller connects to the servers of its target. docs/connections.md names the real clients. */
import type { CallPolicy } from '../../../algorithms/retry/call-policy.ts';
import type { ConnectionPlan, SharedConnection } from '../../cluster/network/endpoint.ts';
import { TCP_TIMEOUT } from '../../cluster/network/retransmission.ts';
import type { Topology } from '../../cluster/topology.ts';

/** `checks`: the caller's health checks. Undefined if the caller connects like a peer, as all do under a `streamTimeout`. */
export function connectionPlanOf(
  { timeout, sharedConnection, persistentConnections }: CallPolicy,
  { streamTimeout }: Topology,
  checks?: SharedConnection['checks'],
): ConnectionPlan | undefined {
  const limit = sharedConnection?.timeout;
  if (streamTimeout !== undefined && limit === undefined) return undefined;
  // TCP stops retransmitting even if the caller waits for ever.
  const wait = timeout === Infinity ? TCP_TIMEOUT : timeout;
  return (sharedConnection ?? persistentConnections) === undefined
    ? { kind: 'separate', waitMax: Math.max(wait, checks?.waitMax ?? 0) }
    : { kind: 'shared', timeout: limit ?? TCP_TIMEOUT, checks };
}
