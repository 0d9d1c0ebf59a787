/**
 * Draws the fault occurrences of one run without simulating the cluster. With the streams of a seed they are the
 * occurrences of that seed's run: the draws have the order of `engine/faults/occurrence-times.ts` and
 * `engine/faults/install-fault.ts`. Those two work through scheduled events, which is too slow for a million occurrences; a
 * test checks that both ways agree.
 */
import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import type { Distribution, DistributionSpec } from '../../../core/distributions/distribution.ts';
import { getOrCreate } from '../../../core/get-or-create.ts';
import type { RandomStream } from '../../../core/random/random-stream.ts';
import type { Micros } from '../../../core/time.ts';
import { formatTarget } from '../../../engine/faults/format-target.ts';
import { neighbours } from '../../../engine/faults/neighbours.ts';
import type { PreparedFault } from '../../../engine/faults/prepare-fault.ts';
import { createRepairers, type Repairers } from '../../../engine/faults/repairers.ts';
import { resolveGroups } from '../../../engine/faults/resolve-groups.ts';
import { chooseTarget, type Surroundings } from '../../../engine/faults/resolve-target.ts';
import { dependsOnRoles, isRandom, type Target } from '../../../engine/faults/target.ts';

/** One member of a fault, with a schedule of its own. Its random targets have been chosen, unless it also has roles. */
export interface OccurrenceSource {
  /** The position of the fault in the scenario. */
  readonly fault: number;
  readonly targets: readonly Target[];
  /** The name of its random stream. */
  readonly path: string;
}

export interface DrawnOccurrence {
  readonly source: OccurrenceSource;
  readonly start: Micros;
  /** Infinity if it does not end. */
  end: Micros;
}

export interface OccurrenceSettings {
  readonly surroundings: Surroundings;
  readonly duration: Micros;
  /** Stands in for the length of faults that repair rules end. Absent: such faults do not end. */
  readonly repairTime?: DistributionSpec;
}

export type NamedStreams = (name: string) => RandomStream;

/** Returns a function that draws the occurrences of all faults in one run, ordered by their start. */
export function createOccurrenceDrawer(
  faults: readonly PreparedFault[],
  settings: OccurrenceSettings,
): (streams: NamedStreams) => DrawnOccurrence[] {
  const drawers = faults.map((fault, index) => createFaultDrawer(fault, index, settings));
  const heals = faults.map(({ kind, parameters }) => kind.subject && String(parameters[kind.subject]));
  const isHealed = heals.some((name) => name !== undefined);
  return (streams) => {
    const occurrences: DrawnOccurrence[] = [];
    for (const draw of drawers) draw(streams, occurrences);
    if (occurrences.length > 1) occurrences.sort(byStart);
    if (!isHealed) return occurrences;
    let open: DrawnOccurrence[] = [];
    for (const occurrence of occurrences) {
      const healed = heals[occurrence.source.fault];
      if (healed === undefined) open.push(occurrence);
      else {
        for (const each of open) {
          const isMeant = healed === 'all' || healed === faults[each.source.fault].spec.name;
          if (isMeant) each.end = Math.min(each.end, occurrence.start);
        }
        open = open.filter(({ end }) => end > occurrence.start);
      }
    }
    return occurrences;
  };
}

const byStart = (a: DrawnOccurrence, b: DrawnOccurrence): number => a.start - b.start;

const sample = (distribution: Distribution, random: RandomStream, min: Micros): Micros =>
  Math.max(min, Math.round(distribution.sample(random)));

interface BurstFailure {
  readonly source: OccurrenceSource;
  readonly start: Micros;
  readonly length: Micros;
}

interface DueFailure {
  readonly source: OccurrenceSource;
  readonly time: Micros;
  /** For a neighbour in a burst: its repair time, which the burst has drawn. */
  readonly burstRepair?: Micros;
}

/** Failures of the same time are taken in the order in which they were added, as the kernel takes its events. */
class DueFailures {
  /** Latest first. */
  private readonly failures: DueFailure[] = [];

  add(failure: DueFailure): void {
    this.failures.splice(this.failures.findLastIndex(({ time }) => time > failure.time) + 1, 0, failure);
  }

  take(): DueFailure | undefined {
    return this.failures.pop();
  }
}

type FaultDrawer = (streams: NamedStreams, into: DrawnOccurrence[]) => void;

function createFaultDrawer(fault: PreparedFault, index: number, settings: OccurrenceSettings): FaultDrawer {
  const { spec, kind, parameters, members } = fault;
  const { schedule, limit = Infinity } = spec;
  const { surroundings } = settings;
  const earliest = spec.from ?? 0;
  const latest = Math.min(spec.to ?? Infinity, settings.duration - 1);
  const natural = kind.lasting ? (kind.naturalLength?.(parameters, 1) ?? Infinity) : 0;
  const stated = schedule.type === 'mtbf' ? schedule.repair : spec.length;
  const lengthSpec = stated ?? (natural === Infinity ? settings.repairTime : undefined);
  const lengths = lengthSpec && createDistribution(lengthSpec);
  const drawLength = (random: RandomStream): Micros => (lengths === undefined ? natural : sample(lengths, random, 0));
  const gaps =
    schedule.type === 'at' ? undefined : createDistribution(schedule.type === 'mtbf' ? schedule.mtbf : schedule.gap);
  const times = schedule.type === 'at' ? schedule.times.filter((time) => time >= earliest && time <= latest) : [];
  const sources = members.map(({ name, targets }): OccurrenceSource => {
    return { fault: index, targets, path: name === '' ? `faults/${spec.name}` : `faults/${spec.name}/${name}` };
  });
  const occurrence = (source: OccurrenceSource, start: Micros, length: Micros): DrawnOccurrence => {
    return { source, start, end: kind.lasting ? start + length : start };
  };
  const burst = kind.targets === 'nodes' ? spec.burst : undefined;
  const takenAlong = new Map<OccurrenceSource, OccurrenceSource[]>();
  const neighboursOf = (source: OccurrenceSource, within: NonNullable<typeof burst>['within']): OccurrenceSource[] =>
    getOrCreate(takenAlong, source, () =>
      neighbours(surroundings.topology, resolveGroups(source.targets, surroundings, () => 0)[0], within).map(
        ({ name }): OccurrenceSource => {
          return { fault: index, targets: [{ type: 'node', name }], path: `${source.path}/burst/${name}` };
        },
      ),
    );
  const chooses = members.some(({ targets }) => targets.some(isRandom) && !targets.some(dependsOnRoles));
  const chosen = new Map<string, OccurrenceSource>();
  const choose = (source: OccurrenceSource, streams: NamedStreams): OccurrenceSource => {
    if (!chooses) return source;
    const targets = source.targets.map((target) =>
      chooseTarget(target, surroundings, streams(`${source.path}/choices`)),
    );
    return getOrCreate(chosen, `${source.path} ${targets.map(formatTarget)}`, () => ({ ...source, targets }));
  };

  const drawBurst = (source: OccurrenceSource, start: Micros, streams: NamedStreams): BurstFailure[] => {
    const failures: BurstFailure[] = [];
    if (burst === undefined) return failures;
    for (const neighbour of neighboursOf(source, burst.within)) {
      const random = streams(neighbour.path);
      const taken = random() < burst.share;
      const time = start + Math.round(random() * burst.spread);
      const length = drawLength(random);
      if (taken && time <= latest) failures.push({ source: neighbour, start: time, length });
    }
    return failures;
  };

  /** The end of a failure depends on the earlier failures of all members, so these are drawn in the order of time. */
  const drawInTurn = (
    repairers: Repairers,
    upTimes: Distribution,
    streams: NamedStreams,
    into: DrawnOccurrence[],
  ): void => {
    const due = new DueFailures();
    const nextOf = (source: OccurrenceSource, since: Micros): void => {
      const time = since + sample(upTimes, streams(source.path), 1);
      if (time <= latest) due.add({ source, time });
    };
    for (const source of sources) nextOf(source, earliest);
    let left = limit;
    for (let failure = due.take(); failure !== undefined; failure = due.take()) {
      const { source, time, burstRepair } = failure;
      if (burstRepair === undefined && left-- <= 0) continue;
      const length = repairers.wait(time) + (burstRepair ?? drawLength(streams(source.path)));
      repairers.assign(time, length);
      const chosenSource = burstRepair === undefined ? choose(source, streams) : source;
      into.push(occurrence(chosenSource, time, length));
      if (burstRepair !== undefined) continue;
      for (const taken of drawBurst(chosenSource, time, streams))
        due.add({ source: taken.source, time: taken.start, burstRepair: taken.length });
      nextOf(source, time + length);
    }
  };

  return (streams, into) => {
    const repairers = createRepairers(schedule);
    if (repairers !== undefined && gaps !== undefined) return drawInTurn(repairers, gaps, streams, into);
    const first = into.length;
    for (const source of sources) {
      const random = streams(source.path);
      for (const time of times) into.push(occurrence(choose(source, streams), time, drawLength(random)));
      if (gaps === undefined) continue;
      for (let time = earliest + sample(gaps, random, 1), count = 0; time <= latest && count < limit; count++) {
        const length = drawLength(random);
        into.push(occurrence(choose(source, streams), time, length));
        time += (schedule.type === 'mtbf' ? length : 0) + sample(gaps, random, 1);
      }
    }
    if (into.length - first > limit) {
      for (const kept of into.splice(first).sort(byStart).slice(0, limit)) into.push(kept);
    }
    if (burst === undefined) return;
    for (const { source, start } of into.slice(first))
      for (const taken of drawBurst(source, start, streams))
        into.push(occurrence(taken.source, taken.start, taken.length));
  };
}
