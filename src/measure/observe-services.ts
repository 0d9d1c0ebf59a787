import type { NodeId } from '../kernel/observation.ts';
import { watchBatches } from '../kinds/batch/measure/watch-batches.ts';
import { type PoolWatch, watchPools } from '../kinds/pool/measure/watch-pools.ts';
import type { RequestsServed } from './load.ts';
import type { MeasuredRun, ObserveRunOptions } from './observe-options.ts';
import { watchConsensusLosses } from './replication/lost-by-consensus.ts';
import { watchStores } from './replication/watch-stores.ts';
import type { NodeLoad, RunResult } from './result.ts';

export interface NodeUse {
  readonly node: NodeId;
  readonly busyShare: number;
  readonly queueMean: number;
  /** For a server of a pool: the share of the period in which the machine was on. */
  readonly onShare?: number;
}

/** By service. */
export type NodeUses = Readonly<Record<string, readonly NodeUse[]>>;

export interface ServiceObservers {
  readonly pools: Pick<PoolWatch, 'nextLook' | 'look'>;
  /** `served`: the requests of services that do not count their own. */
  finish(
    uses: NodeUses,
    served: RequestsServed,
  ): { readonly load: RunResult['load']; readonly sections: Partial<RunResult> };
}

/** `within`: the observations until the end of the measured period. */
export function observeServices(options: ObserveRunOptions, within: MeasuredRun['trace']): ServiceObservers {
  const { trace, nodes: names, services, start, end, timeline, degradationOf } = options;
  const period = { start, end };
  const pools = watchPools(trace, {
    pools: options.pools ?? [],
    names,
    period,
    heat: timeline,
    use: options.use ?? (() => ({ busy: 0, available: 0, waited: 0 })),
    watchCalls: options.watchCalls ?? (() => {}),
    arrivals: options.arrivals ?? (() => []),
  });
  const batches = watchBatches(within, { batches: options.batches ?? [], names, period, heat: timeline });
  const stores = watchStores(
    trace,
    services.filter(({ scheme }) => scheme),
    period,
  );
  const consensusLosses = watchConsensusLosses(
    trace,
    services.filter(({ scheme }) => !scheme),
    start,
  );
  const declared = options.observeServices?.({ trace: within, names, period, timeline, degradationOf });
  const poolNames = new Set(options.pools?.map(({ name }) => name));

  return {
    pools,
    finish(uses, served) {
      // Pools finish before the load is read, because they then count the requests that are still at a server.
      const ofPools = pools.finish();
      const ofBatches = batches.finish();
      const ofStores = { ...consensusLosses(), ...stores() };
      for (const [name, total] of options.lostWrites ?? [])
        ofStores[name] = { ...ofStores[name], lostWrites: total(ofStores[name]?.lostWrites ?? 0) };
      const sections = {
        ...(Object.keys(ofPools).length === 0 ? {} : { pools: ofPools }),
        ...(Object.keys(ofBatches).length === 0 ? {} : { batches: ofBatches }),
        ...(Object.keys(ofStores).length === 0 ? {} : { stores: ofStores }),
        ...declared?.(),
      };
      const others: ServiceLoad = {
        arrived: (service, node) => batches.started(service, node) ?? served(service, node),
      };
      return { sections, load: loadOf(uses, names, (service) => (poolNames.has(service) ? pools : others)) };
    },
  };
}

/** Where the load of a service's nodes is read from. A pool counts its own attempts and queued requests. */
type ServiceLoad = { readonly arrived: RequestsServed } & Partial<Pick<PoolWatch, 'queueMean'>>;

const loadOf = (
  load: NodeUses,
  names: readonly string[],
  watchOf: (service: string) => ServiceLoad,
): Record<string, NodeLoad[]> =>
  Object.fromEntries(
    Object.entries(load).map(([service, uses]) => {
      const { arrived, queueMean } = watchOf(service);
      return [
        service,
        uses.map(({ node, ...use }) => ({
          id: names[node] ?? `node ${node}`,
          requests: arrived(service, node),
          busyShare: use.busyShare,
          queueMean: queueMean?.(service, node) ?? use.queueMean,
          ...(use.onShare === undefined ? {} : { onShare: use.onShare }),
        })),
      ];
    }),
  );
