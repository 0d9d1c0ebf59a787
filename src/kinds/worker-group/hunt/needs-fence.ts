/**
 * Whether the storage of a hunted group of workers checks tokens. A lease is safe only with a fence or with bounded pauses, and a
 * fence hides a leader that stops too late. So a run has one unless its recipe promises to do without, and all of its faults are
 * known to hold up neither a leader nor its writes. That follows from the plan, so that no mutation or shrinking can make it wrong.
 */
import { type Plan, type PlannedFault, STORE } from '../../../hunt/plan.ts';
import { partsOf } from '../../../hunt/shrink/machine-names.ts';
import { leaseTerms } from './lease-terms.ts';

export const needsFence = (plan: Plan): boolean => !leaseTerms(plan).exclusive || !plan.faults.every(sparesWrites);

function sparesWrites({ kind, groups, parameters }: PlannedFault): boolean {
  const parts = groups.flatMap(partsOf);
  const onlyStore = parts.every((part) => part.endsWith(`of ${STORE}`));
  switch (kind) {
    case 'crash':
    case 'kill':
    case 'slow-disk':
    case 'clock-jump':
    case 'heal':
      return true;
    // A worker that is stopped releases its lock at once, while its last write may still be in flight.
    case 'stop':
    case 'pause':
      return onlyStore;
    // The storage stands on a client machine, and so is among the rest.
    case 'isolate':
      return onlyStore || parameters.clients === false;
    case 'partition':
    case 'one-way-partition':
      return groups.length > 1 && !parts.includes('rest');
    case 'tamper':
      return onlyStore || String(parameters.messages).startsWith('store/');
    default:
      return false;
  }
}
