/** Settings of pools that have no effect. */

import { autoscalingAlgorithms } from '../../../algorithms/autoscaling/registry.ts';
import type { PoolSpec } from '../../../services/pool/pool.ts';
import { isPool } from '../../../services/pool/pool.ts';
import { DISCIPLINES } from '../../../services/pool/queues/disciplines.ts';
import type { Ineffective } from '../../compile/ineffective-settings.ts';
import type { Scenario } from '../../scenario.ts';

const looksAtPriorities = ({ queue, shedding }: PoolSpec): boolean =>
  DISCIPLINES[queue.discipline].byPriority === true ||
  (shedding !== undefined && shedding.exempt !== Number.POSITIVE_INFINITY);

const decidesOnNumber = (algorithm: string): boolean => autoscalingAlgorithms.get(algorithm)?.decides === undefined;

const idleInPool = (pool: PoolSpec, { clients, maintenance }: Scenario): Ineffective[] => {
  const { queue, startUp, routing, scaling, releases, calls } = pool;
  const at = (...path: readonly (string | number)[]) => ['services', pool.name, ...path];
  const idle: Ineffective[] = [];
  const { byWait, byPriority } = DISCIPLINES[queue.discipline];
  if (!byWait) {
    idle.push({ path: at('queue', 'target'), why: 'codel-only' }, { path: at('queue', 'interval'), why: 'codel-only' });
  }
  if (byPriority && clients.every(({ priorities }) => priorities === undefined)) {
    idle.push({ path: at('queue'), why: 'one-priority' });
  }
  if (startUp.length === 0 && startUp.slowdown > 0)
    idle.push({ path: at('startUp', 'slowdown'), why: 'slow-for-no-time' });
  if (startUp.slowdown === 0 && startUp.length > 0) idle.push({ path: at('startUp', 'length'), why: 'not-slower' });
  if (scaling === undefined && releases.length === 0 && maintenance === undefined)
    idle.push({ path: at('drain'), why: 'nothing-drains' });
  if (routing.options.load === 'in-flight') {
    idle.push(
      { path: at('balancers', 'poll'), why: 'own-load' },
      { path: at('balancers', 'propagation'), why: 'own-load' },
    );
  }
  const { healthChecks, outlierEjection } = routing;
  if (healthChecks !== undefined && healthChecks.timeout > healthChecks.every) {
    idle.push({ path: at('healthChecks', 'every'), why: 'checks-wait' });
  }
  if (
    outlierEjection !== undefined &&
    'baseTime' in outlierEjection &&
    outlierEjection.baseTime > outlierEjection.maxTime
  ) {
    idle.push({ path: at('outlierEjection', 'baseTime'), why: 'above-max-time' });
  }
  if (scaling !== undefined && scaling.min === scaling.max && decidesOnNumber(scaling.algorithm)) {
    idle.push({ path: at('autoscaler'), why: 'always-as-many' });
  }
  if (calls[0]?.parallel) idle.push({ path: at('calls', 0, 'parallel'), why: 'first-call' });
  return idle;
};

/** Parts of a pool that another part makes meaningless. */
export const idleInPools = (scenario: Scenario): readonly Ineffective[] => {
  const pools = scenario.services.filter(isPool);
  const idle = pools.flatMap((pool) => idleInPool(pool, scenario));
  if (pools.some(looksAtPriorities)) return idle;
  return [
    ...idle,
    ...scenario.clients.map(
      ({ name }): Ineffective => ({ path: ['clients', name, 'priorities'], why: 'priorities-unread' }),
    ),
  ];
};
