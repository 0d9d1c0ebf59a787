/** The space of a hunt of a sharded store. */
import { parse } from 'yaml';
import { consensusProtocols } from '../../algorithms/consensus/registry.ts';
import { rangePlacements } from '../../algorithms/range-placement/registry.ts';
import { type AlgorithmChoice, defaultValues } from '../../core/parameters.ts';
import type { HuntSpace } from '../../hunt/hunt-space.ts';
import type { ShardedStoreSpec } from '../../kinds/sharded-store/sharded-spec.ts';
import { fixedOptions } from './fixed-options.ts';

/** Every registered policy, with its default options. */
export const allRangePlacements = (): AlgorithmChoice[] =>
  [...rangePlacements.values()].map(({ name, options }) => ({ name, options: defaultValues(options) }));

/** The options and the placement policy that the file `text` sets are fixed. Undefined if `protocol` is no consensus protocol. */
export function rangeSpace(
  store: ShardedStoreSpec,
  text: string,
  protocol = store.consensus,
): Pick<HuntSpace, 'protocol' | 'options' | 'rangePlacements'> | undefined {
  const known = consensusProtocols.get(protocol)?.options;
  if (known === undefined) return undefined;
  const fixed = fixedOptions(text, store.name).filter((option) => option in known);
  const hasPlacement = parse(text, { merge: true })?.services?.[store.name]?.placement !== undefined;
  return {
    protocol,
    options: Object.fromEntries(fixed.map((option) => [option, store.options[option]])),
    rangePlacements: hasPlacement ? [store.placement] : allRangePlacements(),
  };
}
