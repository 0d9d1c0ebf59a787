/**
 * Draws the samples of a class: the members, the lengths, the moment of the load cycle and the phase of the timers. Each of these follows
 * a low-discrepancy sequence with a random shift, so every sample has the right distribution, and a few of them cover it evenly. A sample
 * depends only on the seed, the key of its class and its index, which pairs the variants of a comparison.
 */

import { murmur3 } from '../../core/hash.ts';
import { poissonCount } from '../../core/random/poisson-count.ts';
import { type RandomStream, randomStream } from '../../core/random/random-stream.ts';
import { HOUR, MINUTE, type Micros, SECOND } from '../../core/time.ts';
import { whyNoFastForward } from '../../scenario/fast-forward-eligibility.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { type OverlapClass, RECOVERY } from './overlap-classes.ts';
import { involvementsIn, reducibleShare } from './reduce-load.ts';
import type { SampleTask } from './run-sample.ts';
import { withReducedServices, withSampleLoad } from './sample-load.ts';
import { sampleScenario } from './sample-scenario.ts';
import { plainLength, type SingleClass } from './single-classes.ts';
import { type Disturbance, haveLeaders } from './sources.ts';
import { sumOf } from './sums.ts';

/** The index of the sample at the peak of the load. It warns of a collapse, and is in no mean. */
export const AT_PEAK = -1;

export interface DrawnSample {
  readonly seed: number;
  readonly weight: number;
  /** The disturbances of each of its classes. The first of them begins at `start`. */
  readonly parts: readonly { readonly of: SingleClass; readonly disturbances: readonly Disturbance[] }[];
  readonly start: Micros;
  /** Earlier faults, which are over by `start` and are not measured. */
  readonly history?: readonly Disturbance[];
  /** The time in the long run that `start` stands for. */
  readonly moment: Micros;
}

/** The time before and after an incident. Autoscalers and caches need it to settle, and it costs little if it is fast-forwarded. */
const MARGIN = { forwarded: 20 * MINUTE, exact: 3 * MINUTE };
const STEADY_LENGTH = { forwarded: HOUR, exact: 10 * MINUTE };
/** The requests that a fast-forward samples of each regime: around an incident, and in the first and the later steady samples. */
const REQUESTS = { incident: 150, steady: 1000, steadyLater: 8000 };
const FIRST_STEADY_SAMPLES = 8;

/** Fractional parts of square roots of primes: the steps of the sequences. */
const STEPS = [
  0.618_033_988_75, 0.414_213_562_37, 0.732_050_807_57, 0.645_751_311_06, 0.316_624_790_36, 0.605_551_275_46,
];

/** Van der Corput's sequence, whose first 2ⁿ points are evenly spaced. */
function radicalInverse(index: number): number {
  let sum = 0;
  for (let rest = index, unit = 0.5; rest > 0; rest >>= 1, unit /= 2) sum += (rest & 1) * unit;
  return sum;
}

const cycleOf = ({ clients }: Scenario): { readonly period: Micros; readonly peak: Micros } | undefined =>
  clients
    .flatMap((client) => (client.kind === 'open' && client.arrivals.kind === 'diurnal' ? [client.arrivals] : []))
    .sort((a, b) => b.high - b.low - (a.high - a.low))[0];

export const hasLoadCycle = (scenario: Scenario): boolean => cycleOf(scenario) !== undefined;

export const probeInterval = ({ clients }: Scenario): Micros =>
  Math.max(0, ...clients.map((client) => (client.kind === 'probe' ? client.every : 0)));

const paceOf = (scenario: Scenario): 'forwarded' | 'exact' =>
  whyNoFastForward(scenario) === undefined ? 'forwarded' : 'exact';

interface Draws {
  readonly seed: number;
  readonly random: RandomStream;
  readonly start: Micros;
  /** The next coordinate of the sample's point, in [0, 1). */
  next(): number;
  /** Takes the members in turn. */
  member(count: number): number;
  moment(times: readonly Micros[] | undefined): Micros;
}

function drawsOf(scenario: Scenario, key: string, index: number): Draws {
  const shifts = randomStream(scenario.seed, `incidents/${key}`);
  const random = randomStream(scenario.seed, `incidents/${key}/${index}`);
  const position = Math.max(0, index);
  const [ofLoad, ofProbes, ofMembers] = [shifts(), shifts(), shifts()];
  const [cycles, timers] = [random(), random()];
  const every = probeInterval(scenario) || MINUTE;
  const phase = Math.floor((timers * 2 * MINUTE) / every) + ((ofProbes + position * STEPS[0]) % 1);
  let dimension = 0;
  return {
    seed: murmur3(`${scenario.seed}/${key}/${index}`) >>> 0,
    random,
    start: MARGIN[paceOf(scenario)] + Math.round(phase * every),
    next: () => (++dimension < STEPS.length ? (shifts() + position * STEPS[dimension]) % 1 : random()),
    member: (count) => (Math.floor(ofMembers * count) + position) % count,
    moment(times) {
      const u = (ofLoad + radicalInverse(position)) % 1;
      if (times !== undefined) return times[Math.floor(u * times.length)];
      const { period = 0, peak = 0 } = cycleOf(scenario) ?? {};
      if (index === AT_PEAK || period === 0) return peak;
      if (period > scenario.duration) return Math.round(u * scenario.duration);
      return Math.round((Math.floor(cycles * Math.floor(scenario.duration / period)) + u) * period);
    },
  };
}

export function drawSteady(scenario: Scenario, index: number): DrawnSample {
  const { seed, start, moment } = drawsOf(scenario, 'steady', index);
  return { seed, start, moment: moment(undefined), weight: 1, parts: [] };
}

/** `all`: the single classes of the scenario. */
export function drawSingle(
  scenario: Scenario,
  single: SingleClass,
  index: number,
  all: readonly SingleClass[],
): DrawnSample {
  const { seed, start: first, random, next, member, moment } = drawsOf(scenario, single.key, index);
  const { length, weight } = single.lengths.draw(next());
  const step = 2 * MARGIN[paceOf(scenario)];
  const earlier = single.reach.needsHistory ? drawHistory(scenario, single, all, random) : [];
  const history = earlier.flatMap((each, i) =>
    each.occur(Math.floor(random() * each.members), first + i * step, Math.min(step / 2, each.lengths.mean), random),
  );
  const start = first + earlier.length * step;
  const disturbances = single.occur(member(single.members), start, length, random);
  return { seed, start, history, weight, moment: moment(single.times), parts: [{ of: single, disturbances }] };
}

const HISTORY_MAX = 4;

/** The faults that may have moved a leader before a random moment of the run. Of many, a few are enough to forget the start. */
function drawHistory(
  scenario: Scenario,
  { services }: SingleClass,
  all: readonly SingleClass[],
  random: RandomStream,
): SingleClass[] {
  const stores = haveLeaders(scenario).filter(({ name }) => services.includes(name));
  const movers = all
    .filter((each) => each.hasSetLength && stores.some(({ name }) => each.services.includes(name)))
    .map((each) => each.roles?.[0] ?? each);
  const count = poissonCount(random() * sumOf(movers, (each) => each.count), random);
  const length = count === 0 ? 0 : 1 + ((count - 1) % HISTORY_MAX);
  return Array.from({ length }, () => pick(movers, (each) => each.count, random()));
}

/** The last part begins while the others are active. Those have the lengths of active incidents, and uniform ages. */
export function drawOverlap(
  scenario: Scenario,
  overlap: OverlapClass,
  index: number,
  lengthOf: (single: SingleClass) => Micros,
): DrawnSample {
  const { seed, start, random, next, moment } = drawsOf(scenario, overlap.key, index);
  const { parts } = pick(overlap.combinations, ({ count }) => count, random());
  const last = pick([...parts.keys()], (i) => 1 / (lengthOf(parts[i]) + RECOVERY), random());
  const timed = parts.map((of, i) => {
    if (i === last) return { of, length: plainLength(of.lengths, random), age: 0 };
    const length = of.lengths.isConstant ? of.lengths.mean : of.lengths.drawActive(next(), RECOVERY);
    return { of, length, age: Math.round(next() * ((of.hasSetLength ? length : lengthOf(of)) + RECOVERY)) };
  });
  const oldest = Math.max(...timed.map(({ age }) => age));
  const members = membersOf(parts, Math.max(0, index), randomStream(scenario.seed, `incidents/${overlap.key}/members`));
  const periodic = timed.find(({ of }) => of.times !== undefined);
  return {
    ...{ seed, start, weight: 1 },
    moment: moment(periodic?.of.times) - (periodic === undefined ? 0 : oldest - periodic.age),
    parts: timed.map(({ of, length, age }, i) => {
      return { of, disturbances: of.occur(members[i], start + oldest - age, length, random) };
    }),
  };
}

/** Counts through the combinations of members, from a random one. The part with the fewest members changes fastest. */
function membersOf(parts: readonly SingleClass[], index: number, shifts: RandomStream): number[] {
  const members = new Array<number>(parts.length);
  let rest = index;
  for (const i of [...parts.keys()].sort((a, b) => parts[a].members - parts[b].members)) {
    const part = parts[i];
    const isFree = (member: number): boolean =>
      part.repeats || !parts.some((other, j) => other === part && members[j] === member);
    const free = Array.from({ length: part.members }, (_, member) => member).filter(isFree);
    members[i] = free[(Math.floor(shifts() * free.length) + rest) % free.length];
    rest = Math.floor(rest / free.length);
  }
  return members;
}

function pick<T>(items: readonly T[], weightOf: (item: T) => number, u: number): T {
  let rest = u * items.reduce((sum, item) => sum + weightOf(item), 0);
  for (const item of items) {
    rest -= weightOf(item);
    if (rest < 0) return item;
  }
  return items[items.length - 1];
}

export interface SampleLoad {
  readonly loadShare: number;
  /** The classes that decide how it is reduced, which a run with some of its parts shares. */
  readonly involved: readonly SingleClass[];
  /** See `Estimation.isClean`. */
  readonly isClean?: boolean;
}

/** The run of a sample. */
export function taskOf(
  scenario: Scenario,
  { seed, start, moment, parts, history = [] }: DrawnSample,
  index: number,
  { loadShare, involved, isClean = false }: SampleLoad,
): SampleTask {
  const pace = paceOf(scenario);
  const own = parts.flatMap((part) => part.disturbances);
  const isSteady = parts.length === 0;
  const end = isSteady ? start + STEADY_LENGTH[pace] : Math.max(...own.map(({ at, length }) => at + length));
  const duration = Math.ceil(end + (isSteady ? 0 : MARGIN[pace]));
  const short = sampleScenario(scenario, { disturbances: [...history, ...own], shift: moment - start, duration });
  const involvementOf = involvementsIn(scenario, involved);
  const isBusy = reducibleShare(scenario) < 1;
  // Further samples of a clean steady state look for rare timeouts.
  const lean = isSteady && isClean && isBusy ? withReducedServices(short, scenario, 1, involvementOf) : short;
  const loaded = withSampleLoad(lean, scenario, loadShare, involvementOf);
  const isFirst = index < FIRST_STEADY_SAMPLES && !isBusy;
  const [lasting] = own.flatMap((each) => {
    const { after, length } = ('defect' in each && each.defect) || {};
    return after === undefined || !length ? [] : { from: each.at + after, to: each.at + after + length };
  });
  return {
    // Each task is identified by what it simulates.
    scenario: { ...loaded, name: '', description: '', sha256: '', seed },
    ...(lasting && { lasting }),
    ...(isClean && !isSteady && { isClean }),
    ...{ start, end, loadShare },
    requests: !isSteady ? REQUESTS.incident : isFirst ? REQUESTS.steady : REQUESTS.steadyLater,
    ...(isSteady && { standsFor: scenario.duration / duration }),
  };
}

/** An onset is simulated request by request, so it is short. */
const ONSET = { warmup: 5 * SECOND, start: 3 * SECOND, length: 20 * SECOND };

/** The first seconds of a fault at the peak of the load, with that share of it. */
export function onsetOf(scenario: Scenario, single: SingleClass, loadShare: number): SampleTask {
  const { seed, random, moment } = drawsOf(scenario, single.key, AT_PEAK);
  const [start, end] = [ONSET.start, ONSET.start + ONSET.length];
  const disturbances = single.occur(0, start, single.lengths.mean, random);
  const short = sampleScenario(scenario, { disturbances, shift: moment(single.times) - start, duration: end });
  const loaded = withSampleLoad(short, scenario, loadShare, involvementsIn(scenario, [single]));
  const warmup = Math.min(scenario.warmup, ONSET.warmup);
  return {
    scenario: { ...loaded, name: '', description: '', sha256: '', seed, warmup, fastForward: 'never' },
    ...{ start, end, loadShare, requests: 0 },
  };
}
