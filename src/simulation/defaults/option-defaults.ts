/** The options of algorithms that declare `limits`, as limiting defaults. */

import { type LimitingOption, limitingOptions } from '../../algorithms/metric-registry.ts';
import type { ParameterValue } from '../../core/parameters.ts';
import { printParameter } from '../../scenario/decode/algorithm-shape.ts';
import { childrenOf } from '../../scenario/yaml/paths.ts';
import type { TreeNode } from '../../scenario/yaml/tree.ts';
import type { LimitingDefault } from './limiting-default.ts';

/** The mappings that could hold the options of an algorithm: the one under its name, and `options` beside the key that names it. */
function optionPaths(algorithm: string, node: TreeNode | undefined, path: string): string[] {
  return (node === undefined ? [] : childrenOf(node)).flatMap(([key, child]) => {
    if (child.type === 'scalar' && child.text === algorithm) return [`${path}.${key}.${algorithm}`, `${path}.options`];
    return [...(key === algorithm ? [`${path}.${key}`] : []), ...optionPaths(algorithm, child, `${path}.${key}`)];
  });
}

function declarationOf({ algorithm, option, parameter, metric, title, alternative }: LimitingOption): LimitingDefault {
  const value = printParameter(parameter, parameter.default as ParameterValue);
  return {
    name: `${option} of ${algorithm}`,
    counter: title,
    alternative: printParameter(parameter, alternative),
    counts: ({ limitCounts }) => limitCounts?.[metric] ?? {},
    // The owner of a metric need not be the service that names the algorithm, as with the balancer of a load balancer.
    keys: (_, { written }) =>
      ['services', 'clients']
        .flatMap((section) => optionPaths(algorithm, written(section), section))
        .map((path) => ({ path: `${path}.${option}`, value })),
  };
}

export const optionDefaults = (): LimitingDefault[] => limitingOptions().map(declarationOf);
