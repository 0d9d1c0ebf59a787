/** The search space of consensus protocols and replication schemes. */

import { consensusProtocols } from '../../../algorithms/consensus/registry.ts';
import { replicationSchemes } from '../../../algorithms/replication/registry.ts';
import { watchStates } from '../../../search/hunt/coverage/watch-states.ts';
import { fixedOptions } from '../../../search/hunt/fixed-options.ts';
import type { SearchSpace } from '../../../search/hunt/search-space.ts';
import { isStore } from '../store-spec.ts';
import { watchStoreEnd } from './run-end.ts';
import { storeSystem } from './store-system.ts';
import { watchCopies } from './watch-copies.ts';
import { watchInstances } from './watch-instances.ts';

const algorithmNamed = (name: string) => consensusProtocols.get(name) ?? replicationSchemes.get(name);

export const storeSpace: SearchSpace = {
  precedence: 3,
  /** The protocol, the state machine, the client library and the forwarding of the first store. */
  choose({ scenario, file, text, wanted, upgrade }) {
    const store = scenario.services.find(isStore);
    const algorithm = algorithmNamed(wanted ?? store?.consensus ?? '');
    if (algorithm === undefined) return undefined;
    if (store === undefined) return `${file} has no replicated store, which a hunt of ${wanted} needs`;
    const { stateMachine, clientLibrary, forwarding } = store;
    return {
      protocol: algorithm.name,
      options: fixedOptions(text, store, algorithm),
      ...(upgrade && { upgrade }),
      ...(stateMachine && { stateMachine }),
      ...(clientLibrary && { clientLibrary }),
      ...(forwarding && { forwarding }),
    };
  },
  owns: ({ protocol }) => algorithmNamed(protocol) !== undefined,
  system: storeSystem,
  cover({ plan, trace, simulation }, note) {
    watchStates(trace, note);
    const scheme = replicationSchemes.get(plan.protocol);
    if (scheme?.ordersByDependencies) watchInstances(trace, note);
    else if (scheme?.left !== undefined) watchCopies(trace, simulation, note);
  },
  watchEnd: watchStoreEnd,
};
