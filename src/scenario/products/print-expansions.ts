/** The comment of `validate --print` that shows the setting behind each key of a product. */
import type { ExplainedKey, ProductExpansion } from './expand-products.ts';

const assignment = ({ service, key, value }: ExplainedKey): string =>
  `${service === undefined ? '' : `${service}.`}${key}: ${value}`;

export const printExpansions = (expansions: readonly ProductExpansion[]): string[] =>
  expansions.flatMap(({ service, product, keys, notModelled }) => {
    const width = Math.min(40, Math.max(...keys.map((key) => assignment(key).length)));
    const explain = (key: ExplainedKey): string => {
      const reasons = [key.because.join(', ') || `always in ${product}`, key.note];
      if (key.isOverridden) reasons.push('not used: the scenario has this key');
      return `  ${assignment(key).padEnd(width)}  ← ${reasons.filter((each) => each !== undefined).join('; ')}`;
    };
    return [`${service} is ${product}:`, ...keys.map(explain), ...notModelled.map((each) => `  not modelled: ${each}`)];
  });
