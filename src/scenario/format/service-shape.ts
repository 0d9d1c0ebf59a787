/** `services.<name>`: what the cluster runs. Which keys it has depends on its kind. */

import { byKind } from '../decode/alternatives.ts';
import type { Shape } from '../decode/shape.ts';
import { withProductKeys } from '../products/product-keys.ts';
import type { ServiceDraft } from '../service-format.ts';
import { serviceFormats, writtenKinds } from '../service-formats.ts';
import type { Vocabulary } from '../vocabulary.ts';

/** The kind of a service that has no `kind`: by its keys, or else the first. Keys of callable kinds are the weaker sign. */
const guess = (keys: readonly string[]): string => {
  const formats = [...serviceFormats().values()];
  const matching = formats.filter(({ distinctiveKeys = [] }) => distinctiveKeys.some((key) => keys.includes(key)));
  return (matching.find(({ kind }) => kind.callable === undefined) ?? matching[0] ?? formats[0]).kind.name;
};

export const serviceShape = (vocabulary: Vocabulary): Shape<ServiceDraft> =>
  byKind<ServiceDraft, ServiceDraft['kind']>(
    'kind of service',
    'a service such as {kind: replicated-store, consensus: raft} or {kind: pool, serviceTime: {exponential: 10ms}}',
    Object.fromEntries([...writtenKinds()].map(([name, shape]) => [name, withProductKeys(name, shape(vocabulary))])),
    guess,
  );
