/**
 * The classes of single incidents, and how often each is expected in a run. Random sources are independent of each other. Periodic ones
 * are not: releases that are all due on the same weekday meet every week, so those that meet form one class.
 */

import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { getOrCreate } from '../../core/get-or-create.ts';
import { type RandomStream, randomStream } from '../../core/random/random-stream.ts';
import { MINUTE, type Micros } from '../../core/time.ts';
import { constantLengths, type Lengths } from './lengths.ts';
import { names, obstacles } from './messages.ts';
import type { Disturbance, DisturbanceSource, SourcePart } from './sources.ts';

export interface SingleClass
  extends Pick<DisturbanceSource, 'origin' | 'services' | 'lengths' | 'hasSetLength' | 'reach'> {
  /** The same in all variants of a comparison. */
  readonly key: string;
  readonly name: string;
  readonly type: string;
  /** The expected incidents of a run, on all members together. */
  readonly count: number;
  readonly members: number;
  /** Whether a member can have a second incident during its first. */
  readonly repeats: boolean;
  /** For a periodic class: the times at which it can happen. They decide its load. */
  readonly times?: readonly Micros[];
  /** Classes with the same source exclude each other, as a good and a bad release do. */
  readonly source: string;
  /** A partition of the class. Single incidents are sampled by role, overlaps are not. */
  readonly roles?: readonly SingleClass[];
  occur(member: number, at: Micros, length: Micros, random: RandomStream): Disturbance[];
}

const OCCURRENCES_MAX = 100_000;
const PATTERNS_MAX = 24;
/** Periodic changes meet if one begins less than this after the expected end of another. */
const MEETING_MARGIN: Micros = 5 * MINUTE;

/** Returns an obstacle instead, if periodic sources form no small set of patterns. */
export function singleClasses(sources: readonly DisturbanceSource[], duration: Micros): SingleClass[] | string {
  const isPeriodic = ({ schedule: { gap, alternates }, lengths }: DisturbanceSource): boolean =>
    gap.kind === 'constant' && (!alternates || lengths.isConstant);
  // A periodic fault whose target is drawn is split by service, and each part has only some of the occurrences.
  const isMeeting = (source: DisturbanceSource): boolean =>
    isPeriodic(source) && source.members * source.schedule.share > 1 - 1e-9;
  const periodic = periodicClasses(sources.filter(isMeeting), duration);
  if (typeof periodic === 'string') return periodic;
  const others = sources.filter((source) => !isMeeting(source)).flatMap((source) => randomClasses(source, duration));
  return [...others, ...periodic].filter(({ count }) => count > 0);
}

function randomClasses(source: DisturbanceSource, duration: Micros): SingleClass[] {
  const { id, origin, services, schedule, defect, hasSetLength, reach } = source;
  const perMember = expectedOccurrences(source, duration) * schedule.share;
  const classOf = (part: SourcePart, isBad: boolean, key: string): SingleClass => ({
    ...{ key, services, hasSetLength, reach, source: id, members: part.members },
    name: isBad ? names.bad(part.name, true) : part.name,
    type: isBad ? names.bad(part.type, true) : part.type,
    origin: isBad ? names.bad(origin, true) : origin,
    count: perMember * part.members * (isBad ? (defect?.chance ?? 0) : 1 - (defect?.chance ?? 0)),
    repeats: hasSetLength && !schedule.alternates && schedule.gap.kind === 'exponential',
    lengths: isBad && defect ? constantLengths(defect.length) : source.lengths,
    occur: (member, at, length) => [part.occur(member, at, length, isBad)],
  });
  const roles = source.roles?.map((role) => {
    const { pooledAs, type } = role;
    const own = classOf(role, false, `${id} ${type}`);
    return pooledAs === undefined ? own : { ...own, key: type, name: pooledAs, services: [] };
  });
  return [{ ...classOf(source, false, id), roles }, classOf(source, true, `${id} bad`)];
}

/** The classes that are sampled: the roles of each class, with those of the same key as one. */
export function sampledClasses(singles: readonly SingleClass[]): SingleClass[] {
  const byKey = new Map<string, SingleClass>();
  for (const role of singles.flatMap((each) => each.roles ?? [each])) {
    const known = byKey.get(role.key);
    byKey.set(role.key, known === undefined ? role : joined(known, role));
  }
  return [...byKey.values()];
}

/** The members of both have the same fault, and so the same rate. */
const joined = (a: SingleClass, b: SingleClass): SingleClass => ({
  ...{ ...a, count: a.count + b.count, members: a.members + b.members },
  occur: (member, ...rest) => (member < a.members ? a.occur(member, ...rest) : b.occur(member - a.members, ...rest)),
});

const RENEWAL = { draws: 200_000, occurrences: 200 };

/**
 * The renewal function of one schedule. A run starts with new machines, so with gaps that are not exponential it differs from the
 * long-run rate: few machines wear out in their first year.
 */
function expectedOccurrences({ schedule, lengths }: DisturbanceSource, duration: Micros): number {
  const gaps = createDistribution(schedule.gap);
  const pause = schedule.alternates ? lengths.mean : 0;
  const first = schedule.startsAtOnce ? 1 : 0;
  const longRun = duration / (gaps.mean + pause);
  if (schedule.gap.kind === 'exponential' || longRun > RENEWAL.occurrences) return first + longRun;
  // The first gap is drawn given that it ends in the run, so that a rare occurrence is counted as precisely as a frequent one.
  const some = 1 - gaps.survival(duration - 1);
  if (some === 0) return first;
  const random = randomStream(0, 'incidents/renewals');
  let [runs, count] = [0, 0];
  for (; count < RENEWAL.draws / 10; runs++) {
    let time = gaps.quantile(some * random());
    do {
      count++;
      time += Math.max(1, pause + gaps.sample(random));
    } while (time < duration);
  }
  return first + (some * count) / runs;
}

interface Meeting {
  readonly parts: readonly { readonly source: DisturbanceSource; readonly offset: Micros }[];
  readonly times: Micros[];
}

function periodicClasses(sources: readonly DisturbanceSource[], duration: Micros): SingleClass[] | string {
  const due: { source: DisturbanceSource; time: Micros }[] = [];
  for (const source of sources) {
    const { gap, from, startsAtOnce, alternates } = source.schedule;
    const period = Math.max(1, Math.round(createDistribution(gap).mean));
    const step = period + (alternates ? source.lengths.mean : 0);
    if (duration / step > OCCURRENCES_MAX) return obstacles.irregular;
    for (let time = from + (startsAtOnce ? 0 : period); time < duration; time += step) due.push({ source, time });
  }
  due.sort((a, b) => a.time - b.time);
  const meetings = new Map<string, Meeting>();
  for (let i = 0; i < due.length; ) {
    const start = due[i].time;
    const parts: Meeting['parts'][number][] = [];
    for (let end = start; i < due.length && due[i].time <= end; i++) {
      const { source, time } = due[i];
      if (parts.some((part) => part.source === source)) return obstacles.tooLong(source.origin);
      parts.push({ source, offset: time - start });
      end = Math.max(end, time + source.lengths.mean + MEETING_MARGIN);
    }
    const key = parts.map(({ source, offset }) => `${source.id}+${offset}`).join();
    getOrCreate(meetings, key, () => ({ parts, times: [] })).times.push(start);
  }
  if (meetings.size > Math.max(PATTERNS_MAX, sources.length)) return obstacles.irregular;
  return [...meetings].flatMap(([key, meeting]) => meetingClasses(key, meeting));
}

/** One class in which all parts are harmless, and one in which some are bad. */
function meetingClasses(key: string, { parts, times }: Meeting): SingleClass[] {
  const sources = parts.map(({ source }) => source);
  const [first] = sources;
  const isAlone = parts.length === 1;
  const types = new Map<string, number>();
  for (const { type } of sources) types.set(type, (types.get(type) ?? 0) + 1);
  const name = isAlone ? first.name : names.together(types);
  const chances = sources.map(({ defect }) => defect?.chance ?? 0);
  const harmlessFrom = (index: number): number => chances.slice(index).reduce((all, each) => all * (1 - each), 1);

  return [false, true].map((someAreBad): SingleClass => {
    const guess = ({ lengths, defect }: DisturbanceSource, isBad: boolean): Micros =>
      isBad && defect ? defect.length : lengths.mean;
    const span = Math.max(...parts.map(({ source, offset }) => offset + guess(source, someAreBad)));
    const labelled = (text: string): string => (someAreBad ? names.bad(text, isAlone) : text);
    return {
      ...{ key: labelled(key), name: labelled(name), type: labelled(isAlone ? first.type : name), times },
      ...{ origin: labelled(isAlone ? first.origin : name), source: key, repeats: false },
      services: [...new Set(sources.flatMap(({ services }) => services))],
      count: times.length * (someAreBad ? 1 - harmlessFrom(0) : harmlessFrom(0)),
      members: isAlone ? first.members : 1,
      lengths: isAlone && !someAreBad ? first.lengths : constantLengths(span),
      hasSetLength: isAlone && first.hasSetLength,
      reach: isAlone
        ? first.reach
        : {
            cutsOff: sources.some(({ reach }) => reach.cutsOff),
            degrades: sources.some(({ reach }) => reach.degrades),
            needsHistory: sources.some(({ reach }) => reach.needsHistory),
          },
      occur(member, at, length, random) {
        let needsBad = someAreBad;
        return parts.map(({ source, offset }, i) => {
          const chance = needsBad ? chances[i] / (1 - harmlessFrom(i)) : someAreBad ? chances[i] : 0;
          const isBad = random() < chance;
          needsBad &&= !isBad;
          if (isAlone) return source.occur(member, at, length, isBad);
          const lasts = source.hasSetLength ? plainLength(source.lengths, random) : guess(source, isBad);
          return source.occur(Math.floor(random() * source.members), at + offset, lasts, isBad);
        });
      },
    };
  });
}

/** A length as it occurs, by rejection: a weight is at most 2. */
export function plainLength(lengths: Lengths, random: RandomStream): Micros {
  for (;;) {
    const { length, weight } = lengths.draw(random());
    if (lengths.isConstant || 2 * random() < weight) return length;
  }
}
