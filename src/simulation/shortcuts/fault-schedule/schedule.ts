/** The schedule of a scenario: draws the disturbances of any number of runs, and builds short scenarios that have only some of them. */

import { mix32, mixIn, murmur3 } from '../../../core/hash.ts';
import type { RandomStream } from '../../../core/random/random-stream.ts';
import type { Micros } from '../../../core/time.ts';
import { kindOf } from '../../../engine/service-runtime/registry.ts';
import type { ClientSpec } from '../../../engine/workload/client.ts';
import { rateCurveOf } from '../../../engine/workload/rate-curve.ts';
import { offered } from '../../../scenario/offered-load.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { Disturbance, DisturbanceSource, DisturbanceType, Excerpt } from './disturbance.ts';
import { FIXED_TIMES, namedAs } from './disturbance.ts';
import type { NamedStreams } from './draw-occurrences.ts';
import { disturbanceNames } from './messages.ts';
import { backupSource } from './sources/backups.ts';
import { certificateSource } from './sources/certificates.ts';
import { changeSource } from './sources/changes.ts';
import { faultSource } from './sources/faults.ts';
import { loadSource } from './sources/load.ts';
import { type ServiceTrigger, triggerSource } from './sources/triggers.ts';

const SOURCES = [faultSource, changeSource, loadSource, backupSource, certificateSource];

/** A run may start with too few servers or an empty cache. */
export const START: DisturbanceType = {
  ...namedAs(disturbanceNames.start),
  id: 'start',
  source: 'start',
  family: FIXED_TIMES,
  services: [],
  length: 'expected',
  meanLength: 0,
  isRoutine: true,
  isImmovable: true,
  reach: {},
};

export interface Schedule {
  readonly random: DisturbanceSource['random'];
  /** The disturbances of a run, ordered by their start. They depend only on the scenario's seed and the number of the run. */
  draw(run: number): Disturbance[];
  /** `disturbances` have the times of the long run. */
  excerpt(disturbances: readonly Disturbance[], duration: Micros, excerpt: Excerpt): Scenario;
}

export function scheduleOf(scenario: Scenario, triggers: readonly ServiceTrigger[] = []): Schedule {
  const sources: DisturbanceSource[] = [
    ...SOURCES.map((create) => create(scenario)),
    triggerSource(scenario, triggers),
  ];
  const streamsOf = createRunStreams(scenario.seed);
  return {
    random: sources.flatMap(({ random }) => random),
    draw(run) {
      const all: Disturbance[] = [{ type: START, start: 0, end: 0 }];
      const streams = streamsOf(run);
      for (const source of sources) source.draw(streams, all);
      return all.sort((a, b) => a.start - b.start);
    },
    excerpt(disturbances, duration, excerpt) {
      const { compare, ...rest } = scenario;
      const moved = disturbances.map(({ type, start, end }) => ({
        type,
        start: start - excerpt.shift,
        end: end - excerpt.shift,
      }));
      let short: Scenario = { ...rest, duration, runs: 1, expect: [] };
      for (const source of sources) {
        const own = moved.filter(({ type }) => type.source === source.name);
        short = source.only(short, own, excerpt);
      }
      return excerpt.isStart ? short : withStartingSizes(short);
    },
  };
}

/** An excerpt from the middle of a run must not begin in an overload that the run never has, such as noon with the servers of the night. */
function withStartingSizes(short: Scenario): Scenario {
  const rateAtStart = (client: ClientSpec): number =>
    client.kind === 'open' ? (rateCurveOf(client.arrivals)?.at(0) ?? 0) : 0;
  const rates = offered(short.services, short.clients, rateAtStart);
  const services = short.services.map(
    (spec) => (kindOf(spec).failures?.sizedFor?.(spec, rates.get(spec.name) ?? 0, short) ?? spec) as typeof spec,
  );
  return { ...short, services };
}

const GOLDEN_RATIO = 0x9e37_79b9;
const WORDS = 0x1_0000_0000;

/**
 * Named streams for each of many runs, so that the variants of a comparison have the same disturbances wherever they have the same
 * settings. They are hashed counters (SplitMix), since seeding an ordinary stream for each node and run would take most of the time.
 */
function createRunStreams(seed: number): (run: number) => NamedStreams {
  const streams = new Map<string, RandomStream>();
  let current = { run: 0 };
  const create = (name: string): RandomStream => {
    const key = murmur3(`${seed}/${name}`);
    let seededFor: typeof current | undefined;
    let state = 0;
    const stream = (): number => {
      if (seededFor !== current) state = mix32(mixIn(key, current.run));
      seededFor = current;
      state = (state + GOLDEN_RATIO) | 0;
      return (mix32(state ^ key) >>> 0) / WORDS;
    };
    streams.set(name, stream);
    return stream;
  };
  return (run) => {
    current = { run };
    return (name) => streams.get(name) ?? create(name);
  };
}
