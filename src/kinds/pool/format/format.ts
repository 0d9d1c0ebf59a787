/** Services of kind `pool` in scenario files. */

import type { ServiceFormat } from '../../../scenario/service-format.ts';
import { CACHE, cacheShape } from '../../cache/format/cache-shape.ts';
import { checkRecordedRequests } from '../../cache/format/check-recorded-requests.ts';
import { allowWrites, checkCacheClient, poolMetricNames } from '../../cache/format/compile-cache.ts';
import { configureBackends, LOAD_BALANCER, loadBalancerShape } from '../../load-balancer/load-balancer.ts';
import { poolKind } from '../kind.ts';
import type { PoolSpec } from '../pool.ts';
import { isSeries } from '../releases/release.ts';
import { checkPoolLoad, holdingTime, poolCapacity } from './check-pool-load.ts';
import { checkSharedNodes } from './check-pools.ts';
import { compilePool } from './compile-pool.ts';
import { idleInPools } from './idle-settings.ts';
import { poolCost } from './pool-cost.ts';
import type { PoolDraft } from './pool-shape.ts';
import { poolShape } from './pool-shape.ts';
import { poolNodeCount } from './pool-size.ts';
import { printPool } from './print-pool.ts';

export const poolFormat: ServiceFormat<PoolSpec, PoolDraft> = {
  kind: poolKind,
  placeholder: '<pool>',
  distinctiveKeys: ['serviceTime', 'waitTime', 'balancer'],
  minimal: 'pool: {kind: pool, serviceTime: 1s}',
  shape: poolShape,
  presets: { [LOAD_BALANCER]: loadBalancerShape, [CACHE]: cacheShape },
  prepare: (drafts, reporter) => allowWrites(configureBackends(drafts, reporter)),
  references: ({ consumes = [] }) => consumes,
  nodeSelections: ({ scaling }) => scaling?.value.pools?.value.length ?? 0,
  nodeCount: poolNodeCount,
  instances: ({ initial }) => initial,
  compile: compilePool,
  check: checkSharedNodes,
  checkClient: checkCacheClient,
  checkRecording: checkRecordedRequests,
  responseTime: holdingTime,
  capacity: poolCapacity,
  checkLoad: checkPoolLoad,
  idleSettings: idleInPools,
  print: printPool,
  failsAtRandom: ({ releases }) => releases.some(isSeries),
  cost: poolCost,
  metricNames: poolMetricNames,
};
