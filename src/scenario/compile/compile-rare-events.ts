/**
 * Checks that a scenario allows rare-event sampling. Its cycles must be statistically identical, so nothing may depend
 * on the time of day or on history other than the active faults. A client must also measure the availability.
 */

import type { FaultSpec } from '../../engine/faults/fault.ts';
import { withDefaults } from '../../engine/faults/parameter-values.ts';
import { faultKinds } from '../../engine/faults/registry.ts';
import { kindOf } from '../../engine/service-runtime/registry.ts';
import type { ServiceSpec } from '../../engine/service-runtime/service.ts';
import type { ClientSpec } from '../../engine/workload/client.ts';
import type { RareEventsDraft } from '../format/rare-events-shape.ts';
import type { Reporter } from '../problems/reporter.ts';
import { hasDataFaults } from '../recoverable-stores.ts';
import type { RareEventsSpec, Scenario } from '../scenario.ts';
import { nameOfFault, type PlacedFault } from './compile-faults.ts';
import { rareEventMessages } from './rare-event-messages.ts';

/** Whether its requests come at the same rate all the time. */
const isSteady = (client: ClientSpec): boolean =>
  client.kind === 'probe' ||
  (client.kind === 'open' && (client.arrivals.kind === 'constant' || client.arrivals.kind === 'poisson'));

/** Whether `compileRareEvents` would accept the scenario. */
export const allowsRareEvents = ({ services, clients, faults, configChanges, security }: Scenario): boolean =>
  security === undefined &&
  configChanges === undefined &&
  !hasDataFaults({ faults }) &&
  services.every((spec) => kindOf(spec).hasRareDowntime) &&
  clients.some(({ kind }) => kind === 'probe') &&
  clients.every(isSteady) &&
  faults.length > 0 &&
  faults.every((fault) => memoryOfFault(fault) === undefined);

/** Whether `rareEvents` estimates the loss of data, and not downtime. That needs no clients. */
export const haveDurability = (services: readonly ServiceSpec[]): boolean =>
  services.length > 0 && services.every((service) => kindOf(service).durability !== undefined);

/** `clients` is undefined where they are not known. */
export const compileRareEvents = (
  draft: RareEventsDraft | undefined,
  clients: readonly ClientSpec[] | undefined,
  services: readonly ServiceSpec[],
  placed: readonly PlacedFault[],
  faults: readonly FaultSpec[],
  reporter: Reporter,
): RareEventsSpec | undefined => {
  if (draft === undefined) return undefined;
  const at = draft.node.key ?? draft.node;
  const isAboutLoss = haveDurability(services);
  const elsewhere = isAboutLoss ? undefined : services.find((service) => !kindOf(service).hasRareDowntime);
  if (elsewhere !== undefined) reporter.report(at, rareEventMessages.rareEventsElsewhere(elsewhere.name));
  if (clients !== undefined && !isAboutLoss) {
    if (!clients.some(({ kind }) => kind === 'probe')) reporter.report(at, rareEventMessages.rareEventsWithoutProbe());
    const unsteady = clients.find((client) => !isSteady(client));
    if (unsteady !== undefined) reporter.report(at, rareEventMessages.rareEventsUnsteady(unsteady.name));
  }
  if (placed.length === 0) reporter.report(at, rareEventMessages.rareEventsWithoutFaults());
  for (const fault of faults) {
    const memory = memoryOfFault(fault);
    const written = placed.find((each) => nameOfFault(each) === fault.name);
    if (memory !== undefined) reporter.report(written?.draft.key ?? at, rareEventMessages.rareEventsWithMemory(memory));
  }
  return draft.value;
};

/** Closed: `messages.ts` has a sentence for each. */
export type FaultMemory = 'fixed-time' | 'gap' | 'bounds' | 'burst' | 'endless' | 'heal';

/**
 * Why a fault cannot be biased: its behaviour must depend only on the currently active faults. That leaves failures at
 * exponential gaps, without bounds in time or number, each of which ends by itself. undefined if it has no memory.
 */
function memoryOfFault({ kind, schedule, length, parameters, burst, ...bounds }: FaultSpec): FaultMemory | undefined {
  const known = faultKinds.get(kind);
  if (known?.subject !== undefined) return 'heal';
  if (schedule.type === 'at') return 'fixed-time';
  if ((schedule.type === 'mtbf' ? schedule.mtbf : schedule.gap).kind !== 'exponential') return 'gap';
  if (bounds.from !== undefined || bounds.to !== undefined || bounds.limit !== undefined) return 'bounds';
  if (burst !== undefined) return 'burst';
  if (schedule.type === 'mtbf' && schedule.repair === undefined) return 'endless';
  if (known === undefined || schedule.type === 'mtbf' || length !== undefined || !known.lasting) return undefined;
  const values = withDefaults(kind, known.parameters, parameters);
  return known.naturalLength?.(values, 1) === undefined ? 'endless' : undefined;
}
