/** A group of workers that elect one of them. */

import type { WorkerGroupSpec } from '../../../services/worker-group/worker-group.ts';
import { unlessEverywhere } from '../../print/node-list.ts';
import { printAlgorithm } from '../../print/print-algorithm.ts';
import { printDistribution } from '../../print/print-distribution.ts';
import { printText } from '../../print/print-text.ts';
import { differing, type Mapping, mapping } from '../../print/yaml-layout.ts';
import type { PrintContext } from '../service-format.ts';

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
