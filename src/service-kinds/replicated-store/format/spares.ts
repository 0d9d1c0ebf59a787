/** The key `spares` of a store: nodes by name, or their number. */

import type { NodeId } from '../../../engine/kernel/observation.ts';
import { quantity } from '../../../scenario/decode/quantity.ts';
import { type Located, located, type Shape } from '../../../scenario/decode/shape.ts';
import { nodesShape } from '../../../scenario/format/service-fields.ts';
import type { Reporter } from '../../../scenario/problems/reporter.ts';
import type { ScalarNode } from '../../../scenario/yaml/tree.ts';
import { storeMessages } from './messages.ts';

export interface SparesDraft {
  readonly named: readonly ScalarNode[];
  readonly count?: Located<number>;
}

const count = located(quantity('integer', { min: 0, max: 1e6 }));

export const sparesShape: Shape<SparesDraft> = {
  what: `a number, or ${nodesShape.what}`,
  schema: (definitions) => ({ anyOf: [count.schema(definitions), nodesShape.schema(definitions)] }),
  print: nodesShape.print,
  decode(node, reporter) {
    if (node.type === 'scalar' && /^-?[\d.]+$/.test(node.text)) {
      const decoded = count.decode(node, reporter);
      return decoded && { named: [], count: decoded };
    }
    const named = nodesShape.decode(node, reporter);
    return named && { named };
  },
};

/** The last `value` of the nodes that are `free`. */
export function countedSpares({ value, node }: Located<number>, free: readonly NodeId[], reporter: Reporter): NodeId[] {
  if (value <= free.length) return free.slice(free.length - value);
  reporter.report(node, storeMessages.tooManySpares(value, free.length));
  return [];
}
