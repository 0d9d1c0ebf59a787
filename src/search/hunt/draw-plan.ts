/**
 * Draws a run: a configuration, the fault patterns that are on in it, the load, the healing. A pure function of (space, seed).
 * Swarm testing: a run with few features goes deeper into them than one that has a little of everything.
 * Source: Groce et al., Swarm Testing (ISSTA 2012).
 */
import { randomStream } from '../../core/random/random-stream.ts';
import { MILLISECOND, type Micros, SECOND } from '../../core/time.ts';
import { createDraw, type Draw } from './draw/draw.ts';
import { drawConfiguration } from './draw/draw-configuration.ts';
import { drawMachineOptions, USUAL_MACHINE } from './draw/draw-options.ts';
import type { FaultPattern } from './draw/fault-pattern.ts';
import { clocks } from './draw/fault-patterns/clocks.ts';
import { rollingUpgrade } from './draw/fault-patterns/rolling-upgrade.ts';
import { faultPatternsFor } from './draw/fault-patterns.ts';
import { type ClientProfile, createPlanBuilder, type Decisions, type PlanBuilder } from './draw/plan-builder.ts';
import { addRecoveryProbe } from './draw/recovery-probes.ts';
import { injectDuring } from './draw/secondary-faults.ts';
import { enforceFaultModel, OPERATIONS_MAX } from './enforce-fault-model.ts';
import type { HuntSpace } from './hunt-space.ts';
import { huntedAlgorithm, isDetector, isElection, takesMembershipChanges } from './hunted-algorithm.ts';
import type { Plan, PlannedOperation } from './plan.ts';
import { machineName, partsOf } from './shrink/machine-names.ts';

/** The share of the fault patterns, and of the message kinds, that is enabled in a run. */
const ON = 0.25;
/**
 * The probabilities that the run's main fault pattern gets its hints, is the only pattern, and is chosen where another
 * could be.
 */
const GRANTED = 0.7;
const ALONE = 0.35;
const ON_THEME = 0.5;
/**
 * The number of patterns in a run. It is usually small, because one pattern tends to clear the stuck state that another
 * left. For the same reason the main pattern comes last.
 */
const PATTERN_COUNTS = { small: [1, 1, 1, 2, 2, 3], large: [1, 1, 1, 2, 2, 3, 4, 6] };
/**
 * The share of small runs: at most three voters unless the pattern asks for more, few heartbeats per timeout, few patterns and
 * little background load. Most bugs need no more. The other runs have none of these limits.
 */
const SMALL = 0.75;
/** Background load fills a small run up to this number of calls. */
const SMALL_OPERATIONS = 12;
/** The share of upgrade runs whose main pattern is the rolling upgrade. */
const UPGRADING = 0.8;
/** The share of runs that inject a secondary fault during a fault pattern. */
const PAIRED = 0.3;
/** The share of runs that have a recovery probe. */
const FOLLOWED_UP = 0.4;
/** The probability that the machines that stay cut off can still send to the others. */
const DEAF = 0.5;
/** The first call after the healing. */
const FIRST_CALLS = [
  { call: 'write', weight: 55 },
  { call: 'read', weight: 35 },
  { call: 'append', weight: 4 },
  { call: 'cas', weight: 3 },
  { call: 'delete', weight: 3 },
] as const;
/**
 * Most runs have clients that back off for long, because a retry that a leaderless cluster refuses reaches no new state. The
 * other runs keep the quick retries that reach a leader in its first milliseconds.
 */
const SLOW_RETRIES = 0.85;
const SLOW_BACKOFF = { min: 60 * MILLISECOND, max: SECOND };
const CLIENTS_MAX = 3;
const LONGEST = 5 * SECOND;
const KEYS = ['x', 'y', 'z'];
const WRITES: readonly (readonly PlannedOperation['f'][])[] = [
  ['write'],
  ['append'],
  ['write', 'append', 'cas'],
  ['write', 'write', 'write', 'cas', 'delete'],
];

/** RangeError if the registry knows no such protocol. `only` replaces the fault patterns. */
export function drawPlan(space: HuntSpace, seed: number, only?: FaultPattern): Plan {
  const protocol = huntedAlgorithm(space.protocol);
  const draw = createDraw(randomStream(seed, 'hunt/plan'));
  const known = only === undefined ? faultPatternsFor(space) : [only];
  const isStore = !isDetector(protocol.name) && !isElection(protocol.name);
  // Choose the main pattern. With an upgrade, it is usually the rolling upgrade.
  const theme =
    space.upgrade !== undefined && draw.chance(UPGRADING) ? rollingUpgrade : draw.weighted(known, evenlySpread(seed));
  const isSmall = draw.chance(SMALL);
  const share = draw.chance(ALONE) ? 0 : ON;
  // Where a bound on drifting clocks was asked for, they are wanted in every run, and so is an upgrade.
  const wanted = new Set([
    ...(space.driftBound === undefined ? [] : [clocks]),
    ...(space.upgrade === undefined ? [] : [rollingUpgrade]),
  ]);
  const on = [theme, ...known.filter((pattern) => pattern !== theme && (draw.chance(share) || wanted.has(pattern)))];
  const configuration = drawConfiguration(space, protocol, draw, {
    isSmall,
    ...(draw.chance(GRANTED) ? theme.hints : {}),
  });
  const kinds = space.messageKinds.length === 0 ? [] : draw.some(space.messageKinds, ON);
  const builder = createPlanBuilder(configuration, drawClientProfile(draw), space, kinds, draw);

  const { timeout } = configuration.timing;
  const fitting = (list: readonly FaultPattern[]) => list.filter((pattern) => pattern.fits?.(builder) ?? true);
  const patterns = fitting(on).length > 0 ? fitting(on) : draw.some(fitting(known), ON);
  const count = only !== undefined ? 1 : draw.pick(PATTERN_COUNTS[isSmall ? 'small' : 'large']);
  const longest = Math.max(LONGEST, 8 * timeout.max);
  // Most runs wait for a leader before the first fault, and some do not.
  const latest = (isSmall ? 2 : 3) * timeout.max;
  const begin = draw.chance(0.8) ? draw.between(1.2 * timeout.max, latest) : draw.between(1, timeout.max);
  const paired = draw.chance(PAIRED);
  let time = begin;
  for (let i = 0; i < count && time < longest; i++) {
    const pattern =
      patterns.includes(theme) && (i === count - 1 || draw.chance(ON_THEME)) ? theme : draw.weighted(patterns);
    const before = builder.decisions();
    time = pattern.inject(builder, time);
    if (paired) injectDuring(builder, addedSince(before, builder.decisions()));
  }
  const calm = Math.min(longest, Math.round(time + draw.between(timeout.min / 10, 3 * timeout.max)));
  const end = isStore && draw.chance(FOLLOWED_UP) ? addRecoveryProbe(builder, calm) : calm;
  steadyLoad(builder, calm, isSmall ? SMALL_OPERATIONS : OPERATIONS_MAX);

  const { protocol: name, options, voters, spares, transport, latency, fsync } = configuration;
  const without = draw.chance(0.6) ? leftOut(builder) : [];
  const deaf = draw.chance(DEAF) ? { deaf: true } : {};
  const first = draw.weighted(FIRST_CALLS).call;
  const machineOptions = takesMembershipChanges(name)
    ? drawMachineOptions(space.stateMachine ?? USUAL_MACHINE, draw)
    : undefined;
  const plan: Plan = {
    seed,
    protocol: name,
    options,
    voters,
    spares,
    transport,
    latency,
    fsync,
    duration: end,
    ...(space.stateMachine === undefined ? {} : { stateMachine: space.stateMachine }),
    ...(machineOptions === undefined ? {} : { machineOptions }),
    ...(space.clientLibrary === undefined ? {} : { clientLibrary: space.clientLibrary }),
    ...(space.forwarding === undefined ? {} : { forwarding: space.forwarding }),
    ...(isStore && draw.chance(SLOW_RETRIES) ? { backoff: SLOW_BACKOFF } : {}),
    ...(configuration.keepers === undefined ? {} : { keepers: configuration.keepers }),
    ...builder.decisions(),
    healing: { at: end, without, within: 0, ...deaf, ...(first === 'write' ? {} : { first }) },
  };
  return enforceFaultModel(plan, end, space, protocol);
}

/**
 * The fractional part of seed × golden ratio. Any few consecutive seeds cover [0, 1) evenly, so a hunt tries each fault pattern
 * early, where independent draws would repeat some and miss others.
 */
const evenlySpread = (seed: number): number => (Math.imul(seed, 0x9e3779b9) >>> 0) / 2 ** 32;

function addedSince(before: Decisions, after: Decisions): Decisions {
  const added = <T>(known: readonly T[], list: readonly T[]): T[] => {
    const old = new Set(known);
    return list.filter((each) => !old.has(each));
  };
  return {
    faults: added(before.faults, after.faults),
    adminOperations: added(before.adminOperations, after.adminOperations),
    operations: added(before.operations, after.operations),
  };
}

const drawClientProfile = (draw: Draw): ClientProfile => ({
  keys: KEYS.slice(0, 1 + draw.integer(KEYS.length)),
  clients: 1 + draw.integer(CLIENTS_MAX),
  writes: draw.pick(WRITES),
});

/** Adds background calls, until the plan has about `most` calls together with those of its fault patterns. */
function steadyLoad(builder: PlanBuilder, end: Micros, most: number): void {
  const { draw, clientProfile } = builder;
  const room = most - builder.decisions().operations.length;
  if (draw.chance(0.2) || room <= 0) return;
  const gap = Math.max(draw.between(20 * MILLISECOND, 500 * MILLISECOND), (1.2 * end) / room);
  const reading = draw.pick([0, 0.3, 0.6]);
  const roaming = draw.pick([0, 0.2, 0.5]);
  for (let at = draw.between(1, 2 * gap); at < end; at += draw.between(gap / 4, 2 * gap)) {
    if (builder.isLoadSuppressed(at)) continue;
    const via = draw.chance(roaming) ? { via: builder.machine() } : {};
    builder.call(at, draw.chance(reading) ? 'read' : draw.pick(clientProfile.writes), via);
  }
}

/**
 * The machines that stay cut off after the healing; the fault model later trims them to a minority. They are random, or
 * those with the fewest faults come first, so that progress depends on the others.
 */
function leftOut({ draw, voters, decisions }: PlanBuilder): readonly number[] {
  const first = draw.integer(voters);
  const count = draw.integer(voters);
  const machines = Array.from({ length: voters }, (_, i) => (first + i) % voters);
  if (draw.chance(0.5)) return machines.slice(0, count);
  const named = decisions().faults.flatMap(({ groups }) => groups.flatMap(partsOf));
  const faultCount = (machine: number) => named.filter((name) => name === machineName(machine)).length;
  return machines.sort((a, b) => faultCount(a) - faultCount(b));
}
