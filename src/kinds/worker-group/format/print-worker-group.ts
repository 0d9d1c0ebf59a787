/** A group of workers that elect one of them. */

import { unlessEverywhere } from '../../../scenario/print/node-list.ts';
import { printAlgorithm } from '../../../scenario/print/print-algorithm.ts';
import { printDistribution } from '../../../scenario/print/print-distribution.ts';
import { printText } from '../../../scenario/print/print-text.ts';
import { differing, type Mapping, mapping } from '../../../scenario/print/yaml-layout.ts';
import type { PrintContext } from '../../../scenario/service-format.ts';
import type { WorkerGroupSpec } from '../worker-group.ts';

/** RangeError if the vocabulary does not know its recipe. */
export const printWorkerGroup = (
  { kind, nodes, store, election, options, writeEvery, fence }: WorkerGroupSpec,
  standard: WorkerGroupSpec,
  { servers, scope, vocabulary: { elections } }: PrintContext,
): Mapping => {
  return mapping(
    ['kind', kind],
    ['nodes', unlessEverywhere(nodes, servers, scope)],
    ['store', printText(store)],
    ['election', printAlgorithm('election recipe', election, options, elections)],
    ['writeEvery', differing(writeEvery, standard.writeEvery, printDistribution)],
    ['fence', differing(fence, standard.fence, String)],
  );
};
