/** Turns a long scenario into a short one that has only the given disturbances, at a given moment of the load cycle. */

import { constantSpec } from '../../core/distributions/distribution.ts';
import { MILLISECOND, type Micros, SECOND } from '../../core/time.ts';
import type { FaultSpec } from '../../faults/fault.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { PlannedOccurrence } from '../../services/failure-model.ts';
import { kindOf } from '../../services/registry.ts';
import type { ArrivalSpec, ClientSpec } from '../../workload/client.ts';
import { configChangeId, type Disturbance, type InjectedFault, maintenanceId } from './sources.ts';

export interface SampleDesign {
  readonly disturbances: readonly Disturbance[];
  /** The time in the long run that time 0 of the sample stands for. */
  readonly shift: Micros;
  readonly duration: Micros;
  /** The share of the open-loop load that the sample has. */
  readonly loadShare: number;
}

export function sampleScenario(
  scenario: Scenario,
  { disturbances, shift, duration, loadShare }: SampleDesign,
): Scenario {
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
    services: scenario.services.map((spec) => {
      const { only, reduction } = kindOf(spec).failures ?? {};
      const quiet = only?.(spec, planned) ?? spec;
      return ((loadShare < 1 && reduction?.reduce?.(quiet, loadShare)) || quiet) as typeof spec;
    }),
    clients: scenario.clients.map((client) =>
      client.kind === 'open' ? { ...client, arrivals: shifted(client.arrivals, shift, loadShare) } : client,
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

function shifted(arrivals: ArrivalSpec, shift: Micros, share: number): ArrivalSpec {
  if (arrivals.kind !== 'diurnal') return 'rate' in arrivals ? { ...arrivals, rate: arrivals.rate * share } : arrivals;
  const { low, high, period, peak } = arrivals;
  return { ...arrivals, low: low * share, high: high * share, peak: (((peak - shift) % period) + period) % period };
}

/** Further probes may add this share to the lowest load of their target. */
const PROBE_LOAD_MAX = 0.02;
const PROBE_INTERVAL_MIN: Micros = 250 * MILLISECOND;

/** More probes see a short outage in more samples. They are added only where the other clients' load hides them. */
export function withDenseProbes(scenario: Scenario): Scenario {
  const lowestRate = (client: ClientSpec): number => {
    if (client.kind !== 'open') return 0;
    const { arrivals } = client;
    if (arrivals.kind === 'diurnal') return arrivals.low;
    return arrivals.kind === 'poisson' || arrivals.kind === 'constant' ? arrivals.rate : 0;
  };
  const clients = scenario.clients.map((client) => {
    if (client.kind !== 'probe') return client;
    const load = scenario.clients.reduce(
      (sum, each) => sum + (each.target === client.target ? lowestRate(each) : 0),
      0,
    );
    const own = (client.zones.length * SECOND) / client.every;
    const factor = Math.floor(Math.min(1 + (PROBE_LOAD_MAX * load) / own, client.every / PROBE_INTERVAL_MIN));
    return factor < 2 ? client : { ...client, every: Math.round(client.every / factor) };
  });
  return { ...scenario, clients };
}
