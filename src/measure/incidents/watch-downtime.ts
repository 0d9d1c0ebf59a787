import { type ProbePlace, watchProbes } from '../availability/probe-log.ts';
import { failoversOf } from '../failover.ts';
import type { MeasuredRun, ObserveRunOptions } from '../observe-options.ts';
import { watchDefects } from '../pools/defect-log.ts';
import { watchPoolCauses } from '../pools/pool-causes.ts';
import { watchPoolConditions } from '../pools/pool-conditions.ts';
import { NO_PHASES, type watchRepairs } from '../repair/watch-repairs.ts';
import type { RepairPhases } from '../result.ts';
import type { Piece, PlaceContext } from './attribute-outage.ts';
import { OVERCOME } from './causes.ts';
import type { FaultLog } from './fault-log.ts';
import { watchFaults, watchRefusals } from './fault-log.ts';
import type { Failover, Incident } from './incident-result.ts';
import { incidentsOf } from './incidents.ts';
import { watchLeaderless } from './leaderless.ts';
import { watchLeadership } from './leadership.ts';

type Leaderships = Parameters<typeof watchPoolCauses>[1]['leaderships'];
type Repairs = ReturnType<typeof watchRepairs>;

export interface DowntimeWatch {
  readonly faults: FaultLog;
  /** Attributes failed requests to defective releases. */
  readonly blame: ReturnType<typeof watchDefects>;
  /** The causes that are known of a place's failed probes. Absent without probed pools. */
  readonly known?: ReturnType<typeof watchPoolCauses>['known'];
  /** To be called once, at the end of the run. `repairs` is absent if the scenario has no repair rules. */
  finish(repairs: Repairs | undefined): { places: readonly ProbePlace[]; incidents: Incident[]; failovers: Failover[] };
}

/** `within`: the observations until the end of the measured period. */
export function watchDowntime(options: ObserveRunOptions, within: MeasuredRun['trace']): DowntimeWatch {
  const { trace, clients, start, end, connected, pools = [] } = options;
  const period = { start, end };
  const probes = watchProbes(trace, clients, period);
  const faults = watchFaults(within, options.degradationOf);
  const isProbed = clients.some(({ probe }) => probe !== undefined);
  const refusals = isProbed ? watchRefusals(within) : () => [];
  const { machines } = probes;
  const conditionsOf = new Map(
    (isProbed ? pools : []).map(({ name: service, nodes: voters }) => [
      service,
      watchPoolConditions(within, { service, voters, connected, machines }),
    ]),
  );
  const ofStores = options.services.map(
    ({ name: service, store: name = service, voters, votes, scheme: waitsForEach, writesNeed: needed, ...needs }) => ({
      service,
      name,
      leadership:
        needed === undefined
          ? watchLeadership(within, { service, voters, votes, faults, connected, machines, waitsForEach, ...needs })
          : watchLeaderless(within, { service, voters, needed, connected, machines, ...needs }),
    }),
  );
  const leaderships = [
    ...ofStores,
    ...[...conditionsOf].map(([name, leadership]) => ({ service: name, name, leadership })),
  ];
  const blame = watchDefects(trace, pools, clients, conditionsOf);
  const poolCauses =
    conditionsOf.size === 0
      ? undefined
      : watchPoolCauses(trace, { pools, clients, period, faults, blame, conditionsOf, leaderships });

  const contextOf = (place: ProbePlace, repairs: Repairs | undefined): PlaceContext => {
    const { service, node, every, timeout } = place;
    const leadership = leaderships.find((candidate) => candidate.service === service)?.leadership;
    return {
      conditions: leadership?.conditions ?? [],
      cuts: leadership?.cuts.get(node) ?? [],
      faults,
      nodes: new Set([...(leadership?.voters ?? []), node]),
      grace: every + timeout,
      refusals: refusals(service),
      known: poolCauses?.known(place),
      explain: poolCauses && ((stretch) => poolCauses.explain(place, stretch)),
      waited: repairs && ((piece) => repairWait(piece, service, conditionsOf.has(service), leaderships, repairs)),
    };
  };

  return {
    faults,
    blame,
    known: poolCauses?.known,
    finish(repairs) {
      for (const { leadership } of leaderships) leadership.finish();
      const places = probes.finish();
      return {
        places,
        incidents: incidentsOf(places, (place) => contextOf(place, repairs), end),
        failovers: leaderships.flatMap(({ service, leadership }) => failoversOf(service, leadership.episodes, period)),
      };
    },
  };
}

/** How long a piece of a service's downtime waited for the repair of a machine, by phase. */
function repairWait(
  { start, end, cause }: Piece,
  service: string,
  isPool: boolean,
  leaderships: Leaderships,
  repairs: Repairs,
): RepairPhases {
  // A pool stops using a dead server only once the failure has been detected.
  if (OVERCOME.has(cause) && !(cause === 'replica down' && isPool)) return NO_PHASES;
  const machines = leaderships
    .filter(({ name }) => name === service)
    .flatMap(({ leadership }) => [...leadership.voters]);
  return repairs.waited(machines, start, end);
}
