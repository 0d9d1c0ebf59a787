/** The keys of a sharded store whose printing does not follow from their shapes. */
import type { NodePlan } from '../../../cluster/topology.ts';
import type { KeyValues } from '../../../scenario/decode/record.ts';
import { Resolved } from '../../../scenario/decode/record.ts';
import { printParameters } from '../../../scenario/print/print-algorithm.ts';
import { printQuantity } from '../../../scenario/print/print-quantity.ts';
import { printText } from '../../../scenario/print/print-text.ts';
import { type Mapping, mapping, unlessEmpty } from '../../../scenario/print/yaml-layout.ts';
import type { PrintContext } from '../../../scenario/service-format.ts';
import type { RangeAdminOperation, ShardedStoreSpec } from '../sharded-spec.ts';
import { DATA_PER_RANGE, rangeOptions } from './compile-sharded.ts';

const printOperation = (operation: RangeAdminOperation, servers: readonly NodePlan[]): Mapping =>
  mapping(
    ['at', printQuantity('duration', operation.at)],
    [operation.type, 'node' in operation ? servers[operation.node].name : printText(operation.key)],
    ['to', operation.type === 'move' ? servers[operation.to].name : undefined],
  );

/** Throws a RangeError if the vocabulary does not know one of its algorithms. */
export function writtenSharded(spec: ShardedStoreSpec, { servers, vocabulary }: PrintContext): KeyValues {
  const protocol = vocabulary.consensus.get(spec.consensus);
  if (protocol === undefined) throw new RangeError(`there is no consensus protocol ${spec.consensus}`);
  const { data, ranges, scaling, operations } = spec;
  return {
    data: data === ranges * DATA_PER_RANGE ? undefined : data,
    options: new Resolved(unlessEmpty(mapping(...printParameters(rangeOptions(protocol.options), spec.options)))),
    autoscaler: scaling?.autoscaler,
    scaling: scaling && { ...scaling, max: spec.nodes.length },
    cpu: { request: spec.requestCost, message: spec.messageCost },
    operations: new Resolved(
      operations.length === 0 ? undefined : { rows: operations.map((each) => printOperation(each, servers)) },
    ),
  };
}
