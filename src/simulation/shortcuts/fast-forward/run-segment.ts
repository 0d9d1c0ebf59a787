/**
 * Passes one segment of extrapolated time. The clients are held back, and controllers run on metrics from the estimate. The cluster's
 * timers keep running until it is idle. From then on they stand still, and time jumps from one controller event to the next.
 */

import { MILLISECOND, MINUTE, type Micros, toSeconds } from '../../../core/time.ts';
import type { Extrapolation } from '../../../engine/service-runtime/extrapolation/extrapolator.ts';
import { estimateFrom } from '../../../engine/service-runtime/extrapolation/tally.ts';
import { kindOf } from '../../../engine/service-runtime/registry.ts';
import type { Simulation } from '../../build-simulation.ts';
import { commonPeriod } from '../skipping/is-periodic.ts';
import type { ClientTraffic } from './client-traffic.ts';
import type { Oversampler } from './oversampler.ts';
import type { ServiceMeter } from './participants.ts';
import type { ExtrapolatedSegment, PlannerParts } from './plan-segment.ts';

export interface SegmentParts extends PlannerParts {
  readonly traffic: ClientTraffic;
  readonly extras: Oversampler;
}

/** How often a cluster whose timers run is tested for idleness. It is not in step with timers that fire at round times. */
const IDLE_TEST_EVERY: Micros = 730 * MILLISECOND;

/** The timers of a cluster that was found idle. They repeat after `period`. */
export interface IdleTimers {
  readonly period: Micros;
}

/** Ends early at the first change. `idle` and the result are defined if the cluster is idle at the start, and at the end. */
export function runSegment(
  parts: SegmentParts,
  segment: ExtrapolatedSegment,
  idle: IdleTimers | undefined,
): IdleTimers | undefined {
  const { simulation, participants, offered, traffic } = parts;
  const { kernel, faults } = simulation;
  const from = kernel.now;
  const rate = offered.at(segment.middle);
  const loadBetween = (since: Micros, until: Micros): number =>
    rate > 0 ? offered.between(since, until) / rate : toSeconds(until - since);
  const seconds = toSeconds(segment.end - from);
  const deductions = participants.meters.map(({ loadOf }) => parts.extras.deduction(loadOf, segment.middle, seconds));
  const all = participants.meters.map((meter, i) => {
    const extrapolation = beginExtrapolation(meter, segment, traffic, { seconds, kept: 1 - deductions[i].share });
    return meter.checkShare
      ? withoutRealChecks(extrapolation, meter.checkShare(segment.middle), kernel)
      : extrapolation;
  });
  const isMonitored = participants.monitoring?.pace(faults.inert() || parts.changes.mayFreeze()) === true;
  const read = all.filter(({ isRead }) => isRead === true || isMonitored || participants.sharesNodes);

  let advanced = from;
  const advance = (time: Micros): void => {
    if (time <= advanced) return;
    const load = loadBetween(advanced, time);
    advanced = time;
    for (const extrapolation of read) extrapolation.advance?.(load);
  };
  const carryOver = (length: Micros): void => {
    for (const extrapolation of all) extrapolation.carryOver?.(length);
  };
  const timers = passTime(parts, segment, idle, { advance, carryOver });
  advance(kernel.now);
  if (kernel.now === from) return timers;

  const load = loadBetween(from, kernel.now);
  for (const extrapolation of all) if (!read.includes(extrapolation)) extrapolation.advance?.(load);
  for (const extrapolation of all) extrapolation.finish(from, load);
  // The services' meters come first, and a later meter of the same service has the same deduction.
  for (const deduction of deductions.slice(0, participants.names.length)) deduction.settle(load);
  traffic.extrapolate(segment.parts, from, segment.carriedSince);
  for (const { sample, weight } of segment.parts) sample.extrapolated += weight * load * rate;
  return timers;
}

/** A meter's counts are scaled by the requests of the clients that reach its service. `kept`: the share that is not deducted. */
function beginExtrapolation(
  { meter, clients, index }: ServiceMeter,
  segment: ExtrapolatedSegment,
  traffic: ClientTraffic,
  { seconds, kept }: { readonly seconds: number; readonly kept: number },
): Extrapolation {
  const tallies = segment.parts.map(({ sample, weight }) => {
    let rate = 0;
    let sampled = 0;
    for (const client of clients) {
      rate += traffic.rateOf(client, segment.middle, sample);
      sampled += sample.clients.ended[client];
    }
    return {
      tally: sample.tallies[index],
      factor: kept * weight * (sampled > 0 ? rate / sampled : 1 / sample.seconds),
    };
  });
  return meter.extrapolate(estimateFrom(tallies, seconds));
}

/** While the timers run, health checks really make their calls, so that `share` of a service's load must not be added again. */
function withoutRealChecks(inner: Extrapolation, share: number, kernel: Simulation['kernel']): Extrapolation {
  const machineTime = (): Micros => kernel.now - kernel.fastForwarded;
  const rest = (load: number, since: Micros): number => Math.max(0, load - share * toSeconds(machineTime() - since));
  const start = machineTime();
  let advanced = start;
  return {
    isRead: inner.isRead,
    advance(load) {
      inner.advance?.(rest(load, advanced));
      advanced = machineTime();
    },
    carryOver: (length) => inner.carryOver?.(length),
    finish: (from, load) => inner.finish(from, rest(load, start)),
  };
}

interface TimeHooks {
  /** Called before the controller events of each instant. */
  advance(time: Micros): void;
  /** Called before the timers stand still for `length` with requests in flight. */
  carryOver(length: Micros): void;
}

/** The timers run for up to this long to restore their phase. A period that would make it longer is left out. */
const PERIOD_MAX: Micros = MINUTE;

/**
 * How soon a fault is detected depends on the phase of health checks, heartbeats and beacons. If the cluster's timers have stood still for a
 * multiple of their common period in all, a fault meets them in the same phase as in a full simulation. To be called while the cluster is
 * idle.
 */
function timerPeriod({ scenario, services, controlPlane }: Simulation): Micros {
  const periods = [
    ...scenario.services.flatMap((spec) => kindOf(spec).fastForward?.timerPeriods?.(spec) ?? []),
    ...(controlPlane?.rhythms ?? []),
    ...[...services.values()].flatMap(({ steadyState }) => steadyState?.idle()?.phases ?? []),
  ];
  return periods.reduce((common, period) => {
    const next = commonPeriod(common, period) ?? Number.POSITIVE_INFINITY;
    return next <= PERIOD_MAX ? next : common;
  }, 1);
}

function passTime(
  parts: SegmentParts,
  segment: ExtrapolatedSegment,
  idle: IdleTimers | undefined,
  hooks: TimeHooks,
): IdleTimers | undefined {
  const { simulation, changes, participants } = parts;
  const { kernel } = simulation;
  const { end, resumeAt, carriedSince } = segment;
  const { version } = changes;
  const planned = kernel.nextPlanned;
  let timers = carriedSince === undefined ? idle : { period: 1 };
  while (kernel.now < end && changes.version === version && kernel.nextPlanned === planned) {
    if (timers === undefined && changes.mayFreeze() && participants.isIdle())
      timers = { period: timerPeriod(simulation) };
    // The timers run for the last moments before simulation resumes, to get back into phase.
    const stillUntil =
      timers === undefined ? kernel.now : resumeAt - ((kernel.fastForwarded + resumeAt - kernel.now) % timers.period);
    const next = Math.min(kernel.nextScheduled, end);
    if (kernel.now < stillUntil) {
      const until = Math.min(next, stillUntil);
      hooks.advance(until);
      if (carriedSince !== undefined) hooks.carryOver(until - kernel.now);
      kernel.fastForward(until - kernel.now);
      kernel.run(until);
    } else if (kernel.now < next - 1) kernel.run(Math.min(next - 1, kernel.now + IDLE_TEST_EVERY));
    else {
      hooks.advance(next);
      kernel.run(next);
    }
  }
  return timers;
}
