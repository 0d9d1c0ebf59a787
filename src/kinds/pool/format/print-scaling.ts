/** The autoscaler of a pool, its bounds and its node pools. */
import type { NodePlan } from '../../../cluster/topology.ts';
import { nodeList } from '../../../scenario/print/node-list.ts';
import { printAlgorithm } from '../../../scenario/print/print-algorithm.ts';
import { printDistribution } from '../../../scenario/print/print-distribution.ts';
import { printQuantity } from '../../../scenario/print/print-quantity.ts';
import { printText } from '../../../scenario/print/print-text.ts';
import {
  differing,
  type Mapping,
  mapping,
  same,
  unlessEmpty,
  type Written,
} from '../../../scenario/print/yaml-layout.ts';
import type { Vocabulary } from '../../../scenario/vocabulary.ts';
import type { NodePoolSpec, PoolSpec, ScalingSpec } from '../pool.ts';

const duration = (value: number): string => printQuantity('duration', value);
const count = (value: number): string => printQuantity('integer', value);
const number = (value: number): string => printQuantity('number', value);

const printNodePool = (pool: NodePoolSpec, standard: NodePoolSpec, servers: readonly NodePlan[]): Mapping =>
  mapping(
    ['name', printText(pool.name)],
    ['nodes', nodeList(pool.nodes, servers)],
    ['price', differing(pool.pricePerHour, standard.pricePerHour, number)],
    ['provisioning', differing(pool.provisioning, standard.provisioning, printDistribution)],
  );

/** `cores`: of the largest machine. */
const printBounds = (
  scaling: ScalingSpec,
  standard: ScalingSpec,
  { name, nodes, pricePerHour }: PoolSpec,
  cores: number,
  servers: readonly NodePlan[],
): Mapping | undefined => {
  const standardPool = { ...standard.nodePools[0], pricePerHour };
  const { min, max, every, metrics, request, nodePools } = scaling;
  return unlessEmpty(
    mapping(
      ['min', differing(min, standard.min, count)],
      ['max', servers[nodes[0]].owner === name ? count(max) : differing(max, nodes.length, count)],
      ['every', differing(every, standard.every, duration)],
      [
        'metrics',
        unlessEmpty(
          mapping(
            ['every', differing(metrics.every, standard.metrics.every, duration)],
            ['window', differing(metrics.window, standard.metrics.window, duration)],
            ['delay', differing(metrics.delay, standard.metrics.delay, duration)],
          ),
        ),
      ],
      ['request', differing(request, cores, number)],
      [
        'pools',
        same(nodePools, [{ ...standardPool, nodes }])
          ? undefined
          : { rows: nodePools.map((pool) => printNodePool(pool, standardPool, servers)) },
      ],
    ),
  );
};

export const printScaling = (
  pool: PoolSpec,
  standard: PoolSpec,
  cores: number,
  servers: readonly NodePlan[],
  { autoscaling }: Vocabulary,
): [string, Written | undefined][] => {
  const { scaling } = pool;
  if (scaling === undefined) return [];
  return [
    ['autoscaler', printAlgorithm('autoscaler', scaling.algorithm, scaling.options, autoscaling)],
    ['scaling', printBounds(scaling, standard.scaling ?? scaling, pool, cores, servers)],
  ];
};
