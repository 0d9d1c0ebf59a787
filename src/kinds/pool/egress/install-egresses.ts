/** Puts the client libraries of one server onto its machine, one process for each service that it calls. */

import type { NodeId } from '../../../kernel/observation.ts';
import type { Egress } from '../../../services/egress.ts';
import type { SessionPath } from '../../../services/probe-path.ts';
import type { InstallContext } from '../../../services/service-kind.ts';
import { callsOfServer } from '../../cache/cache-server.ts';
import type { PoolCache } from '../../cache/pool-cache.ts';
import type { PoolSpec } from '../pool.ts';

/** How a pool finds the services that it calls, and its own callers. */
export interface CalledServices extends Pick<InstallContext, 'connect'> {
  /** Where the balancers of a pool stand: the zone of each. */
  balancerZones(pool: string): readonly string[];
  /** The calls that probes with a `path` make. Absent: there are no such probes. */
  readonly paths?: readonly SessionPath[];
  /** Required if the pool has a cache. */
  readonly cache?: PoolCache;
}

export interface EgressPlace {
  readonly spec: PoolSpec;
  readonly node: NodeId;
  /** Number of the server. */
  readonly server: number;
  /** The name of the server's process. */
  readonly name: string;
  readonly services: CalledServices;
}

/** In the order of `callsOfServer`. RangeError for a target that cannot be called. */
export function installEgresses({ spec, node, server, name, services }: EgressPlace): Egress[] {
  return callsOfServer(spec).map((call, index, calls) => {
    const earlier = calls.slice(0, index).filter(({ target }) => target === call.target).length;
    const process = `${name}→${call.target}${earlier === 0 ? '' : `#${earlier + 1}`}`;
    return services.connect({ name: process, service: spec.name, node, index: server, call });
  });
}
