/** The key `endpoint` of a client or a call: one endpoint of the target, or a mix. */

import { either } from '../decode/alternatives.ts';
import { mapOf } from '../decode/collections.ts';
import { quantity } from '../decode/quantity.ts';
import { optional } from '../decode/record.ts';
import { references } from '../decode/scalars.ts';
import { refine } from '../decode/shape.ts';
import type { ScalarNode } from '../yaml/tree.ts';
import { completeShares } from './shares.ts';

export type EndpointDraft = readonly { readonly key: ScalarNode; readonly share: number }[];

const one = refine(
  { ...references('the name of an endpoint'), schema: () => ({ type: ['string', 'number'] }) },
  ([key]): EndpointDraft => [{ key, share: 1 }],
);

const mix = refine(
  mapOf('shares by endpoint such as {browse: 90%, checkout: 10%}', quantity('share', { min: 0, max: 1 })),
  (named, node, reporter): EndpointDraft | undefined => {
    if (named.some(({ value }) => value === undefined)) return undefined;
    const shares = completeShares(
      named.map(({ value }) => value),
      'the shares of the endpoints',
      node,
      reporter,
    );
    return named.map(({ key }, index) => ({ key, share: shares[index] }));
  },
);

export const endpointField = optional(
  either(one, mix),
  "which of the target's `endpoints` (its named kinds of request) is called; or several of them, each with its share (default: all of them, with the shares that the target gives them)",
);
