/** Watches probes, faults and the health of the services, and attributes downtime and lost requests. */

import type { Micros } from '../../../core/time.ts';
import { type ProbePlace, watchProbes } from '../availability/probe-log.ts';
import { FailureAttribution } from '../causes/attribute-failure.ts';
import type { RunSystem } from '../causes/attribution.ts';
import { watchFaultSources } from '../causes/fault-sources.ts';
import { indirectSources } from '../causes/indirect-sources.ts';
import { sourceOfCause, type WatchedPart } from '../causes/inquiry.ts';
import { neighbourhoods } from '../causes/neighbourhoods.ts';
import { type CauseWatch, type TraceLosses, watchCauses } from '../causes/watch-causes.ts';
import { watchSystem } from '../causes/watch-system.ts';
import { failoversOf } from '../failover.ts';
import type { Period } from '../measured-requests.ts';
import type { MeasuredRun, ObserveRunOptions } from '../observe-options.ts';
import { NO_PHASES, type RepairWatch } from '../repair/watch-repairs.ts';
import type { RepairPhases } from '../result.ts';
import type { BlamedPiece, Piece, PlaceContext } from './attribute-outage.ts';
import { SHORT_TIMEOUT, traitsOfCause } from './causes.ts';
import { type FaultLog, watchFaults, watchRefusals } from './fault-log.ts';
import type { Failover, Incident } from './incident-result.ts';
import { incidentsOf } from './incidents.ts';

export interface Downtime {
  readonly places: readonly ProbePlace[];
  readonly incidents: Incident[];
  readonly failovers: Failover[];
  readonly system: RunSystem;
}

export interface DowntimeWatch extends Pick<MeasuredRun, 'attribute'> {
  readonly faults: FaultLog;
  readonly causes: CauseWatch;
  /** After `finish`: when the service, or one of its shards, was down. */
  outagesOf(service: string): Period[];
  /** Those so far. One that has not ended is censored at the end of the period. */
  failovers(): Failover[];
  /** See `RunObserver.look`. */
  look(now: Micros): void;
  /** To be called once, at the end of the run. `repairs` is absent if the scenario has no repair rules. */
  finish(repairs: RepairWatch | undefined): Downtime;
}

/** `within`: the observations until the end of the measured period. */
export function watchDowntime(options: ObserveRunOptions, within: MeasuredRun['trace']): DowntimeWatch {
  const { trace, clients, start, end, degradationOf } = options;
  const period = { start, end };
  const probes = watchProbes(trace, clients, period);
  const faults = watchFaults(within, degradationOf, options.isMild);
  const diskless = new Set(options.system.filter(({ isDiskless }) => isDiskless).map(({ name }) => name));
  const findSource = watchFaultSources(trace, degradationOf, options.isMild, diskless);
  const refusals = clients.some(({ probe }) => probe !== undefined) ? watchRefusals(within) : undefined;
  const system = watchSystem(options.system, { trace: within, faults, machines: probes.machines }, period);
  const traceLosses: TraceLosses = (losses) =>
    indirectSources(losses, neighbourhoods(options.system, system.parts, findSource), end - start);
  const attribution = new FailureAttribution(system.parts, findSource);
  const causes = watchCauses(trace, attribution, clients, period, traceLosses);

  const blame = (name: string, piece: Piece): BlamedPiece => {
    const part = system.parts.get(name);
    const times = { since: piece.start, until: piece.end, began: piece.episode?.start ?? piece.start };
    const source = piece.named ?? piece.fault ?? (part && sourceOfCause(findSource, part, piece.cause, times));
    return { ...piece, service: part?.service ?? name, source };
  };
  const contextOf = (place: ProbePlace, repairs: RepairWatch | undefined): PlaceContext => {
    const { service, node, every, timeout, cpuShortages = [] } = place;
    const log = system.parts.get(service)?.log;
    return {
      conditions: log?.conditions ?? [],
      cuts: log?.cuts?.get(node) ?? [],
      faults,
      nodes: new Set([...(log?.nodes ?? []), node]),
      grace: every + timeout,
      otherwise: timeout < SHORT_TIMEOUT ? 'slow response' : 'unknown',
      refusals: refusals?.(service),
      known: causes.probesFrom(node),
      kept: causes.keptProbesFrom(node),
      cpuShortages,
      bandwidthShortages: place.bandwidthShortages,
      blame: (piece) => blame(service, piece),
      waited: repairs && ((piece) => repairWait(piece, system.parts, repairs)),
    };
  };

  const failovers = (): Failover[] =>
    [...system.parts].flatMap(([name, { log }]) => failoversOf(name, log.episodes ?? [], period));

  return {
    faults,
    causes,
    failovers,
    attribute: (failure) => attribution.attribute(failure),
    look: system.look,
    outagesOf: (service) =>
      [...system.parts.values()]
        .filter((part) => part.service === service)
        .flatMap(({ log: { conditions } }) =>
          conditions.flatMap(({ state, time }, i) =>
            state === 'down' ? { start: time, end: conditions[i + 1]?.time ?? end } : [],
          ),
        ),
    finish(repairs) {
      const services = system.finish();
      const places = probes.finish();
      return {
        places,
        incidents: incidentsOf(places, (place) => contextOf(place, repairs), end, traceLosses),
        failovers: failovers(),
        system: {
          clients: clients.map(({ name, target = '', probe }) => ({ name, target, probe: probe !== undefined })),
          services,
        },
      };
    },
  };
}

/** How long a piece of downtime waited for the repair of a machine of the service that is to blame, by phase. */
function repairWait(
  { start, end, cause, service }: BlamedPiece,
  parts: ReadonlyMap<string, WatchedPart>,
  repairs: RepairWatch,
): RepairPhases {
  const logs = [...parts.values()].filter((part) => part.service === service).map(({ log }) => log);
  const isUndetected = cause === 'replica down' && logs.some(({ awaitsDetection }) => awaitsDetection);
  if (traitsOfCause(cause).isOvercome && !isUndetected) return NO_PHASES;
  const machines = logs.flatMap(({ nodes }) => [...nodes]);
  return repairs.waited(machines, start, end);
}
