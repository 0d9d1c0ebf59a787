/** A pool of servers and how callers reach it, as far as it differs from the defaults. */

import type { Micros } from '../../../core/time.ts';
import type { NodePlan } from '../../../engine/cluster/topology.ts';
import { mostCores } from '../../../scenario/compile/service-context.ts';
import type { KeyValues } from '../../../scenario/decode/record.ts';
import { printRecord, Resolved, resolved } from '../../../scenario/decode/record.ts';
import { printAlerts } from '../../../scenario/format/alerts-shape.ts';
import { writtenTiming } from '../../../scenario/format/timing-fields.ts';
import { highestPrice } from '../../../scenario/machine-price.ts';
import { nodeList, printForNodes, unlessEverywhere } from '../../../scenario/print/node-list.ts';
import { printCalls } from '../../../scenario/print/print-calls.ts';
import { printQuantity } from '../../../scenario/print/print-quantity.ts';
import { type Mapping, mapping, same, unlessEmpty, unlessSame } from '../../../scenario/print/yaml-layout.ts';
import type { PrintContext } from '../../../scenario/service-format.ts';
import { printCacheService, printLocalCache } from '../../cache/format/print-cache.ts';
import type { NodePoolSpec, PoolSpec, ScalingSpec } from '../pool.ts';
import { writtenReadiness } from '../readiness/format.ts';
import type { ReleaseSpec } from '../releases/release.ts';
import { isGuided } from '../releases/release.ts';
import { defaultConcurrency } from '../server-policies.ts';
import { preStopFor, ROLLING, revertAfterFor, usualTimes } from './compile-release.ts';
import { standardNodePool, standardProvisioning } from './compile-scaling.ts';
import { printConsumes } from './consumes.ts';
import { withoutEdge } from './edge.ts';
import { printEndpoints } from './endpoints.ts';
import { poolShape } from './pool-shape.ts';
import { releaseShape } from './release-shape.ts';
import { nodePoolShape, scalingShape } from './scaling-shape.ts';

function printRelease(release: ReleaseSpec, discovery: Micros): Mapping {
  const { bad } = release;
  const keys = {
    ...release,
    ...writtenTiming(release),
    bad: bad && { ...bad, revertAfter: unlessSame(bad.revertAfter ?? Infinity, revertAfterFor(release)) },
  };
  if (!isGuided(release))
    return printRecord(releaseShape, { ...keys, batch: { value: release.batch }, pause: unlessSame(release.pause, 0) });
  return printRecord(releaseShape, {
    ...keys,
    strategy: unlessSame(release.strategy, ROLLING),
    minReady: unlessSame(release.minReady, usualTimes.minReady().value),
    progressDeadline: unlessSame(release.progressDeadline, usualTimes.progressDeadline().value),
    preStop: unlessSame(release.preStop, preStopFor(discovery)),
    analysis: new Resolved(release.analysis && unlessEmpty(printAlerts(release.analysis))),
  });
}

const nodePoolRows = (
  nodePools: readonly NodePoolSpec[],
  pricePerHour: number,
  servers: readonly NodePlan[],
): Mapping[] =>
  nodePools.map((pool) =>
    printRecord(nodePoolShape, {
      ...pool,
      nodes: new Resolved(nodeList(pool.nodes, servers)),
      price: unlessSame(pool.pricePerHour, pricePerHour),
      provisioning: same(pool.provisioning, standardProvisioning().value) ? undefined : pool.provisioning,
    }),
  );

/** The autoscaler of a pool, its bounds and its node pools. `cores`: of the largest machine. */
function writtenScaling(
  scaling: ScalingSpec,
  { name, nodes, pricePerHour }: PoolSpec,
  cores: number,
  servers: readonly NodePlan[],
): KeyValues {
  const { algorithm, options, max, request, nodePools } = scaling;
  const rows = nodePoolRows(nodePools, pricePerHour, servers);
  const bounds = printRecord(scalingShape, {
    ...scaling,
    max: servers[nodes[0]].owner === name ? max : unlessSame(max, nodes.length),
    request: unlessSame(request, cores),
    pools: new Resolved(same(nodePools, [standardNodePool(nodes, pricePerHour)]) ? undefined : { rows }),
  });
  return { autoscaler: { name: algorithm, options }, scaling: new Resolved(unlessEmpty(bounds)) };
}

/** The keys that pools share with their presets, for `printRecord`. */
function writtenKeys(pool: PoolSpec, { servers, scope, vocabulary, kinds }: PrintContext): KeyValues {
  const { nodes, scaling, fixedNodePools, releases } = pool;
  const routing = withoutEdge(pool.routing, vocabulary);
  const { balancer, options, panicThreshold = 0 } = routing;
  const cores = mostCores(nodes, { nodes: servers });
  const discovery = Math.max(routing.discovery, routing.edge ?? 0);
  return {
    ...pool,
    ...routing,
    ...writtenReadiness(pool, routing, kinds),
    ...(scaling && writtenScaling(scaling, pool, cores, servers)),
    ...(fixedNodePools && {
      autoscaler: 'none',
      scaling: new Resolved(mapping(['pools', { rows: nodePoolRows(fixedNodePools, pool.pricePerHour, servers) }])),
    }),
    ...(scope[0]?.owner === pool.name
      ? { initial: undefined, spares: unlessSame(nodes.length - (scaling?.max ?? pool.initial), 0) }
      : { initial: unlessSame(pool.initial, Math.min(scaling?.min ?? Infinity, nodes.length)) }),
    ...resolved([
      ['nodes', unlessEverywhere(nodes, servers, scope)],
      ['weights', printForNodes(pool.weights, nodes, servers, 1, (weight) => printQuantity('number', weight))],
      ['releases', releases.length === 0 ? undefined : { rows: releases.map((each) => printRelease(each, discovery)) }],
    ]),
    // `printPool` puts these last.
    consumes: undefined,
    consumeOrder: undefined,
    calls: undefined,
    endpoints: undefined,
    cache: undefined,
    // Those of the routing are balancers, and `printService` prints those of the pool.
    instances: undefined,
    concurrency: unlessSame(pool.concurrency, defaultConcurrency(pool.queue.discipline, cores)),
    balancer: { name: balancer, options },
    balancers: {
      ...routing,
      ...routing.view,
      panicThreshold: unlessSame(panicThreshold, vocabulary.balancing.get(balancer)?.panicThreshold ?? 0),
    },
    price: unlessSame(pool.pricePerHour, highestPrice(nodes, servers)),
    requestSize: pool.requestBytes,
    responseSize: pool.responseBytes,
  };
}

/** RangeError if the vocabulary does not know an algorithm. */
export const printPool = (pool: PoolSpec, context: PrintContext): Mapping => {
  const { cache } = pool;
  const keys = writtenKeys(pool, context);
  if (cache !== undefined && cache.mode !== 'local') return printCacheService(pool, cache, keys, context);
  return mapping(
    ...printRecord(poolShape(context.vocabulary), keys).fields,
    ...printConsumes(pool),
    ['calls', printCalls(pool.calls, context.kinds)],
    ['endpoints', printEndpoints(pool, context.kinds)],
    ['cache', cache && printLocalCache(pool, cache, context)],
  );
};
