/** A pool of servers and how callers reach it, as far as it differs from the defaults. */

import { mostCores } from '../../../scenario/compile/service-context.ts';
import { highestPrice } from '../../../scenario/machine-price.ts';
import { printForNodes, unlessEverywhere } from '../../../scenario/print/node-list.ts';
import { printAlgorithm } from '../../../scenario/print/print-algorithm.ts';
import { printCalls } from '../../../scenario/print/print-calls.ts';
import { printDistribution } from '../../../scenario/print/print-distribution.ts';
import { printLimit, printQuantity } from '../../../scenario/print/print-quantity.ts';
import { printText } from '../../../scenario/print/print-text.ts';
import {
  differing,
  type Mapping,
  mapping,
  oneOrMore,
  unlessEmpty,
  type Written,
} from '../../../scenario/print/yaml-layout.ts';
import type { PrintContext } from '../../../scenario/service-format.ts';
import { printCache, printCacheService } from '../../cache/format/print-cache.ts';
import { withoutEdge } from '../../load-balancer/edge.ts';
import type { PoolSpec, QueueSpec } from '../pool.ts';
import { printEndpoints } from './endpoints.ts';
import { printRelease } from './print-release.ts';
import { printRouting } from './print-routing.ts';
import { printScaling } from './print-scaling.ts';

const duration = (value: number): string => printQuantity('duration', value);
const count = (value: number): string => printQuantity('integer', value);
const number = (value: number): string => printQuantity('number', value);
const share = (value: number): string => printQuantity('share', value);
const size = (value: number): string => printQuantity('size', value);

const printQueue = ({ discipline, limit, target, interval }: QueueSpec, standard: QueueSpec): Written | undefined => {
  const { fields } = mapping(
    ['discipline', differing(discipline, standard.discipline, String)],
    ['limit', differing(limit, standard.limit, count)],
    ['target', differing(target, standard.target, duration)],
    ['interval', differing(interval, standard.interval, duration)],
  );
  const [first, second] = fields;
  if (first === undefined) return undefined;
  const [key, value] = first;
  return second === undefined && (key === 'discipline' || key === 'limit') ? value : { fields };
};

const printStartUp = (
  { readiness, length, slowdown }: PoolSpec['startUp'],
  standard: PoolSpec['startUp'],
): Mapping | undefined =>
  unlessEmpty(
    mapping(
      ['readiness', differing(readiness, standard.readiness, printDistribution)],
      ['length', differing(length, standard.length, duration)],
      ['slowdown', differing(slowdown, standard.slowdown, number)],
    ),
  );

const printShedding = ({ expectedWait, exempt }: NonNullable<PoolSpec['shedding']>): Mapping =>
  mapping(
    ['expectedWait', duration(expectedWait)],
    ['exempt', exempt === Number.POSITIVE_INFINITY ? undefined : printLimit('integer', exempt)],
  );

/** RangeError if the vocabulary does not know an algorithm. */
export const printPool = (pool: PoolSpec, standard: PoolSpec, context: PrintContext): Mapping => {
  const { cache } = pool;
  const written = { ...pool, routing: withoutEdge(pool.routing, standard.routing, context.vocabulary) };
  const asPool = printServers(written, standard, context);
  if (cache === undefined) return asPool;
  if (cache.mode !== 'local') return printCacheService(written, cache, asPool, standard, context);
  return mapping(...asPool.fields, ['cache', mapping(...printCache(cache, context.vocabulary))]);
};

const printServers = (
  pool: PoolSpec,
  standard: PoolSpec,
  { servers, scope, kinds, vocabulary }: PrintContext,
): Mapping => {
  const { nodes, hiccup, calls, routing, scaling, releases } = pool;
  const cores = mostCores(nodes, { nodes: servers });
  const initial = scaling === undefined ? nodes.length : Math.min(scaling.min, nodes.length);
  const hasOwnNodes = scope[0]?.owner === pool.name;
  const { balancer, options } = routing;
  const discovery = Math.max(routing.discovery, routing.edge ?? 0);
  return mapping(
    ['kind', pool.kind],
    ['role', pool.role],
    ['nodes', unlessEverywhere(nodes, servers, scope)],
    hasOwnNodes
      ? ['spares', differing(nodes.length - (scaling?.max ?? pool.initial), 0, count)]
      : ['initial', differing(pool.initial, initial, count)],
    ['weights', printForNodes(pool.weights, nodes, servers, 1, number)],
    ['serviceTime', printDistribution(pool.serviceTime)],
    ['waitTime', pool.waitTime && printDistribution(pool.waitTime)],
    ['hiccup', hiccup && mapping(['chance', share(hiccup.chance)], ['time', printDistribution(hiccup.time)])],
    ['concurrency', differing(pool.concurrency, cores, count)],
    ['queue', printQueue(pool.queue, standard.queue)],
    ['shedding', pool.shedding && printShedding(pool.shedding)],
    ['dropExpired', differing(pool.dropExpired, standard.dropExpired, String)],
    ['startUp', printStartUp(pool.startUp, standard.startUp)],
    ['drain', differing(pool.drain, standard.drain, duration)],
    [
      'balancer',
      differing({ balancer, options }, { balancer: standard.routing.balancer, options: standard.routing.options }, () =>
        printAlgorithm('balancer', balancer, options, vocabulary.balancing),
      ),
    ],
    ['edge', routing.edge === undefined ? undefined : duration(routing.edge)],
    ...printRouting(routing, {
      ...standard.routing,
      panicThreshold: vocabulary.balancing.get(balancer)?.panicThreshold ?? 0,
    }),
    ...printScaling(pool, standard, cores, servers, vocabulary),
    ['price', differing(pool.pricePerHour, highestPrice(nodes, servers), number)],
    ['releases', releases.length === 0 ? undefined : { rows: releases.map((each) => printRelease(each, discovery)) }],
    ['transport', differing(pool.transport, standard.transport, String)],
    ['requestSize', differing(pool.requestBytes, standard.requestBytes, size)],
    ['responseSize', differing(pool.responseBytes, standard.responseBytes, size)],
    ['consumes', pool.consumes && oneOrMore(pool.consumes.map(printText))],
    ['calls', printCalls(calls, kinds)],
    ['endpoints', printEndpoints(pool, kinds)],
  );
};
