/** Chooses the protocol to explore, and its options, from the scenario file and `--protocol`. */
import { readFileSync } from 'node:fs';
import { consensusProtocols } from '../../algorithms/consensus/registry.ts';
import { nearestName } from '../../core/nearest-name.ts';
import type { ExplorationRequest } from '../../explore/explore.ts';
import { fixedOptions } from '../../hunt/fixed-options.ts';
import { isStore } from '../../kinds/replicated-store/store-spec.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { UsageError } from '../exit.ts';

/** Describes the first replicated store of the scenario. `wanted` replaces its protocol. Throws a UsageError. */
export function exploredStore(scenario: Scenario, file: string, wanted: string | undefined): ExplorationRequest {
  const store = scenario.services.find(isStore);
  if (store === undefined) throw new UsageError(`${file} has nothing to explore: it needs a replicated-store service`);
  const name = wanted ?? store.consensus;
  const protocol = consensusProtocols.get(name);
  if (protocol === undefined) {
    const names = [...consensusProtocols.keys()];
    const nearest = nearestName(name, names);
    const hint =
      nearest === undefined ? `explore takes ${names.join(', ')}, or one from --plugin` : `did you mean ${nearest}?`;
    throw new UsageError(`"${name}" is not a consensus protocol: ${hint}`);
  }
  const options = fixedOptions(readFileSync(file, 'utf8'), store, protocol);
  return { protocol, options, transport: store.transport, bounds: { replicas: store.voters.length } };
}
