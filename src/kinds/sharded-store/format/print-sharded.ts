/** A sharded store as it is written in a file. */
import type { NodePlan } from '../../../cluster/topology.ts';
import { unlessEverywhere } from '../../../scenario/print/node-list.ts';
import { printAlgorithm, printParameters } from '../../../scenario/print/print-algorithm.ts';
import { printDistribution } from '../../../scenario/print/print-distribution.ts';
import { printLimit, printQuantity } from '../../../scenario/print/print-quantity.ts';
import { printText } from '../../../scenario/print/print-text.ts';
import { differing, type Mapping, mapping, unlessEmpty } from '../../../scenario/print/yaml-layout.ts';
import type { PrintContext } from '../../../scenario/service-format.ts';
import type { RangeAdminOperation, ShardedStoreSpec } from '../sharded-spec.ts';
import { DATA_PER_RANGE, rangeOptions, STARTUP } from './compile-sharded.ts';
import { REPLICAS } from './sharded-shape.ts';

type Unit = Parameters<typeof printQuantity>[0];

const as =
  (unit: Unit) =>
  (value: number): string =>
    printLimit(unit, value);

/** The numbers of a record that differ from their defaults. */
const printNumbers = <Key extends string>(
  values: Readonly<Record<Key, number>>,
  standard: Readonly<Record<Key, number>>,
  units: Readonly<Record<Key, Unit>>,
): Mapping | undefined =>
  unlessEmpty(
    mapping(
      ...(Object.keys(units) as Key[]).map(
        (key) => [key, differing(values[key], standard[key], as(units[key]))] as const,
      ),
    ),
  );

const printOperation = (operation: RangeAdminOperation, servers: readonly NodePlan[]): Mapping =>
  mapping(
    ['at', printQuantity('duration', operation.at)],
    [operation.type, 'node' in operation ? servers[operation.node].name : printText(operation.key)],
    ['to', operation.type === 'move' ? servers[operation.to].name : undefined],
  );

/** Throws a RangeError if the vocabulary does not know one of its algorithms. */
export function printSharded(
  spec: ShardedStoreSpec,
  standard: ShardedStoreSpec,
  { servers, scope, vocabulary }: PrintContext,
): Mapping {
  const protocol = vocabulary.consensus.get(spec.consensus);
  if (protocol === undefined) throw new RangeError(`there is no consensus protocol ${spec.consensus}`);
  const { placement, scaling, operations } = spec;
  const cpu = mapping(
    ['request', differing(spec.requestCost, standard.requestCost, printDistribution)],
    ['message', differing(spec.messageCost, standard.messageCost, printDistribution)],
  );
  return mapping(
    ['kind', spec.kind],
    ['nodes', unlessEverywhere(spec.nodes, servers, scope)],
    ['ranges', String(spec.ranges)],
    ['partitioning', differing(spec.partitioning, standard.partitioning, String)],
    ['keyCount', spec.keyCount?.toString()],
    ['data', differing(spec.data, spec.ranges * DATA_PER_RANGE, as('size'))],
    ['replicas', differing(spec.replicas, REPLICAS, String)],
    ['spreadOver', spec.spreadOver],
    ['consensus', differing(spec.consensus, standard.consensus, printText)],
    ['options', unlessEmpty(mapping(...printParameters(rangeOptions(protocol.options), spec.options)))],
    ['hibernate', differing(spec.hibernate, standard.hibernate, String)],
    [
      'placement',
      differing(placement, standard.placement, ({ name, options }) =>
        printAlgorithm('range placement', name, options, vocabulary.rangePlacements),
      ),
    ],
    ['split', printNumbers(spec.split, standard.split, { size: 'size', load: 'rate' })],
    ['merge', printNumbers(spec.merge, standard.merge, { size: 'size', after: 'duration' })],
    [
      'driver',
      printNumbers(spec.driver, standard.driver, {
        ...{ heartbeat: 'duration', interval: 'duration', lostAfter: 'duration' },
        ...{ moves: 'integer', repairs: 'integer', copyRate: 'bandwidth', storeLimit: 'rate' },
      }),
    ],
    [
      'autoscaler',
      scaling &&
        printAlgorithm('autoscaler', scaling.autoscaler.name, scaling.autoscaler.options, vocabulary.autoscaling),
    ],
    [
      'scaling',
      scaling &&
        mapping(
          ['min', String(scaling.min)],
          ['max', String(spec.nodes.length)],
          ['startup', differing(scaling.startup, STARTUP, as('duration'))],
        ),
    ],
    ['transport', differing(spec.transport, standard.transport, String)],
    ['cpu', unlessEmpty(cpu)],
    ['queueLimit', differing(spec.queueLimit, standard.queueLimit, String)],
    [
      'operations',
      operations.length === 0 ? undefined : { rows: operations.map((each) => printOperation(each, servers)) },
    ],
  );
}
