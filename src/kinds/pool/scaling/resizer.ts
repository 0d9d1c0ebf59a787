/** Vertical scaling: gives the servers of a pool a new number of cores by restarting them, one at a time. */
import type { Pool } from '../install-pool.ts';
import type { ScalingSpec } from '../pool.ts';
import type { CoreQuotas } from './core-quotas.ts';
import type { InstanceRegistry } from './instance-registry.ts';
import type { ScalablePlace } from './node-order.ts';

export interface Resizer {
  /** The cores that every server should have. */
  request: ScalingSpec['request'];
  /** Restarts the next server of another size, unless one is being restarted. */
  resizeNext(): void;
  /** The server has become ready. */
  ready(server: number): void;
}

export function createResizer(
  pool: Pool,
  instances: InstanceRegistry,
  quotas: CoreQuotas,
  order: readonly ScalablePlace[],
  request: Resizer['request'],
): Resizer {
  let restarting: number | undefined;
  const needsResize = ({ server }: ScalablePlace): boolean =>
    instances.ready(server) && pool.wanted(server) && quotas.cores(server) !== quotas.possible(server, resizer.request);
  const resizer: Resizer = {
    request,
    resizeNext() {
      if (restarting !== undefined && pool.wanted(restarting)) return;
      restarting = order.find(needsResize)?.server;
      if (restarting !== undefined) pool.restart(restarting, pool.preStop);
    },
    ready(server) {
      if (server !== restarting) return;
      restarting = undefined;
      resizer.resizeNext();
    },
  };
  return resizer;
}
