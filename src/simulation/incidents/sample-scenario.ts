/** Turns a long scenario into a short one that has only the given disturbances, at a given moment of the load cycle. */

import { constantSpec } from '../../core/distributions/distribution.ts';
import type { Micros } from '../../core/time.ts';
import type { FaultSpec } from '../../faults/fault.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { PlannedOccurrence } from '../../services/failure-model.ts';
import { kindOf } from '../../services/registry.ts';
import type { ArrivalSpec } from '../../workload/client.ts';
import { configChangeId, type Disturbance, type InjectedFault, maintenanceId } from './sources.ts';

export interface SampleDesign {
  readonly disturbances: readonly Disturbance[];
  /** The time in the long run that time 0 of the sample stands for. */
  readonly shift: Micros;
  readonly duration: Micros;
}

export function sampleScenario(scenario: Scenario, { disturbances, shift, duration }: SampleDesign): Scenario {
  const { configChanges = [], maintenance = [], compare, ...rest } = scenario;
  const planned = disturbances.filter((each): each is PlannedOccurrence => 'id' in each);
  const occurrenceOf = (id: string): PlannedOccurrence[] => planned.filter((each) => each.id === id);
  const pushes = configChanges.flatMap(({ recurrence, bad, ...change }) =>
    occurrenceOf(configChangeId(change.name)).map(({ at, isBad }) => ({
      ...{ ...change, at },
      ...(isBad && bad && { bad: { ...bad, chance: 1 } }),
    })),
  );
  const rotations = maintenance.flatMap(({ recurrence, bad, ...plan }) =>
    occurrenceOf(maintenanceId(plan.name)).map(({ at, isBad }) => {
      return { ...plan, at, takes: isBad && bad ? bad.takes : plan.takes };
    }),
  );
  return {
    ...{ ...rest, duration, runs: 1, expect: [] },
    services: scenario.services.map((spec) => (kindOf(spec).failures?.only?.(spec, planned) ?? spec) as typeof spec),
    clients: scenario.clients.map((client) =>
      client.kind === 'open' ? { ...client, arrivals: shifted(client.arrivals, shift) } : client,
    ),
    faults: disturbances.filter((each) => 'fault' in each).map(singleFault),
    ...(pushes.length > 0 && { configChanges: pushes }),
    ...(rotations.length > 0 && { maintenance: rotations }),
  };
}

function singleFault(injected: InjectedFault, index: number, all: readonly InjectedFault[]): FaultSpec {
  const { fault, targets, at, length } = injected;
  const { kind, schedule, parameters, burst } = fault;
  const isRepeated = all.findIndex((each) => each.fault === fault) < index;
  const hasLength = (schedule.type === 'mtbf' ? schedule.repair : fault.length) !== undefined;
  return {
    name: isRepeated || fault.name.startsWith(`${kind}#`) ? `${kind}#${index + 1}` : fault.name,
    ...{ kind, targets, parameters, schedule: { type: 'at', times: [at] } },
    ...(hasLength && { length: constantSpec(Math.max(1, length)) }),
    ...(burst && { burst }),
  };
}

function shifted(arrivals: ArrivalSpec, shift: Micros): ArrivalSpec {
  if (arrivals.kind !== 'diurnal') return arrivals;
  const { period, peak } = arrivals;
  return { ...arrivals, peak: (((peak - shift) % period) + period) % period };
}
