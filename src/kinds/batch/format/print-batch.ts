/** A cluster that runs jobs made of tasks. */

import { printForNodes, unlessEverywhere } from '../../../scenario/print/node-list.ts';
import { printAlgorithm } from '../../../scenario/print/print-algorithm.ts';
import { printQuantity } from '../../../scenario/print/print-quantity.ts';
import { differing, type Mapping, mapping } from '../../../scenario/print/yaml-layout.ts';
import type { PrintContext } from '../../../scenario/service-format.ts';
import type { BatchSpec, SpeculationSpec } from '../batch.ts';

const share = (value: number): string => printQuantity('share', value);

const printSpeculation = (
  { slowerThan, finishedShare, maxShare }: SpeculationSpec,
  standard: SpeculationSpec | undefined,
): Mapping => {
  return mapping(
    ['slowerThan', differing(slowerThan, standard?.slowerThan, () => printQuantity('number', slowerThan))],
    ['finishedShare', differing(finishedShare, standard?.finishedShare, () => share(finishedShare))],
    ['maxShare', differing(maxShare, standard?.maxShare, () => share(maxShare))],
  );
};

/** RangeError if the vocabulary does not know its scheduler. */
export const printBatch = (
  batch: BatchSpec,
  standard: BatchSpec,
  { servers, scope, vocabulary: { scheduling } }: PrintContext,
): Mapping => {
  const { kind, nodes, memory, scheduler, options, speculation } = batch;
  const [standardMemory] = standard.memory;
  return mapping(
    ['kind', kind],
    ['nodes', unlessEverywhere(nodes, servers, scope)],
    ['memory', printForNodes(memory, nodes, servers, standardMemory, (size) => printQuantity('size', size))],
    ['scheduler', printAlgorithm('scheduler', scheduler, options, scheduling)],
    ['speculation', speculation && printSpeculation(speculation, standard.speculation)],
  );
};
