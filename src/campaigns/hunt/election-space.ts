/** Whether a hunt in a scenario is about an election recipe, and with which of its options fixed. */

import type { HuntSpace } from '../../hunt/hunt-space.ts';
import { isElection } from '../../hunt/hunted-algorithm.ts';
import { isStore } from '../../kinds/replicated-store/store-spec.ts';
import { isWorkerGroup } from '../../kinds/worker-group/worker-group.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { fixedElectionOptions } from './fixed-options.ts';

/**
 * The recipe that is `wanted`; if nothing is, that of the first group of workers, unless clients call a store: then the scenario is
 * about that. `text`: reads the scenario's file.
 */
export function electionSpace(
  { services, clients }: Scenario,
  text: () => string,
  wanted: string | undefined,
): Pick<HuntSpace, 'protocol' | 'options'> | undefined {
  const groups = services.filter(isWorkerGroup);
  const called = services.filter(isStore).some(({ name }) => clients.some(({ target }) => target === name));
  const protocol = wanted ?? (called ? undefined : groups[0]?.election);
  if (protocol === undefined || !isElection(protocol)) return undefined;
  const group = groups.find(({ election }) => election === protocol);
  if (group === undefined) return { protocol, options: {} };
  const fixed = fixedElectionOptions(text(), group.name, protocol);
  return {
    protocol,
    options: Object.fromEntries(Object.entries(group.options).filter(([name]) => fixed.includes(name))),
  };
}
