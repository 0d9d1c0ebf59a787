/**
 * Lets the calendar jump over time at rest, while machine time and all timers stand still. O(1) for any length.
 *
 * A *leap* goes to shortly before the next appointment (a fault, its end, an operator's order, the end of the run). Requests
 * that fall into it are not made but credited, with latencies of the same steady state. Until enough of those were
 * simulated (`sample-size.ts`), there are only *hushes*: from one request to shortly before the next.
 *
 * A leap is cut short or refused where it would change an alert (`alert-guard.ts`) or a catch-up (`catch-up-guard.ts`).
 *
 * Without a quorum there are only hushes as well (`without-quorum.ts`).
 *
 * The length is a multiple of the period after which a cluster at rest repeats itself, so that where nothing is random
 * (see `is-periodic.ts`) a run continues exactly as if it had been simulated. Otherwise it continues as it might have.
 */

import type { NodeStatistics } from '../../cluster/cluster.ts';
import { STREAM_OPTIONS } from '../../cluster/network/stream.ts';
import type { Micros } from '../../core/time.ts';
import type { NodeId, RequestCredit } from '../../kernel/observation.ts';
import type { SteadyStateLatencies } from '../../measure/steady-state-latencies.ts';
import { whyNeverAtRest } from '../../scenario/scenario.ts';
import type { Load } from '../../workload/load.ts';
import type { Simulation } from '../build-simulation.ts';
import { membershipsOf } from '../groups.ts';
import { createAlertGuard } from './alert-guard.ts';
import { createCatchUpGuard } from './catch-up-guard.ts';
import { createRequestDrain } from './drain-requests.ts';
import { atRest, type Rest } from './idle-check.ts';
import { commonPeriod, isPeriodic } from './is-periodic.ts';
import { createMachineUse } from './machine-use.ts';
import { createRecoveryGuard } from './recovery-guard.ts';
import { createRiskBudget, type Offer } from './risk-budget.ts';
import { createSampleSize } from './sample-size.ts';
import { createTrafficSample } from './traffic-sample.ts';
import { watchQuorums } from './without-quorum.ts';

/** Chance of missing something in the whole run that is accepted, unless set. */
const SKIP_CHANCE_MAX = 1e-6;

export interface RestSkipper {
  /** Skips what can be skipped now, at most to calendar time `end`. Returns whether anything was. */
  skip(end: Micros): boolean;
  /** When it is worth while to try again. */
  readonly nextLook: Micros;
  /** Bound on the chance that something happened in the skipped calendar, 0..1. */
  readonly chance: number;
  /** The name of an alert that is too close to its threshold for a leap. */
  readonly undecidedAlert: string | undefined;
  /** The last leap was refused until more writes have been simulated, which takes a bounded time. */
  readonly awaitsWrites: boolean;
  /** What a machine would have done in skipped calendar. */
  skippedUse(node: NodeId): NodeStatistics;
}

/** How often the cluster is looked at, to see whether it is at rest. Not in step with probes, which tick at whole seconds. */
const LOOK_EVERY = 370_000;
/** Time that is simulated before an appointment, in multiples of the longest timeout and tick of any client. */
const LEAD_IN_TIMEOUTS = 1;
const LEAD_MIN = 2_000_000;
/** Shorter hushes are not worth the look. */
const HUSH_MIN = 100_000;
/**
 * Where nothing is random and a machine is down, the others' attempts to reach it repeat themselves with the user timeout
 * of their connections, once each of them has begun anew after whatever happened last.
 */
const KNOCKING = STREAM_OPTIONS.userTimeout;
const SETTLING = 3 * KNOCKING;

/** `steady`: where credited requests get their latencies from. Without it nothing is simulated for their sake. */
export function createTimeSkipper(
  simulation: Simulation,
  steady?: SteadyStateLatencies,
  chanceMax = SKIP_CHANCE_MAX,
): RestSkipper {
  const { kernel, trace, clients, scenario, cluster, monitoring } = simulation;
  const loads = clients.flatMap((client) => client.loads);
  const skippable = whyNeverAtRest(scenario) === undefined;
  const lead = leadBefore(simulation);
  const periodic = isPeriodic(scenario);
  const servers = scenario.topology.nodes.filter(({ role }) => role === 'server');
  const shares = new Map<string, number>();
  const risk = createRiskBudget(simulation, chanceMax);
  const sample = steady && createSampleSize(simulation, steady);
  const traffic = steady && createTrafficSample(kernel);
  const answers = createRecoveryGuard(simulation);
  const alerts = createAlertGuard(simulation, steady);
  // Rare-event cycles, which have no `steady`, report no catch-ups.
  const catchUps = steady && createCatchUpGuard(simulation);
  const withoutQuorum = watchQuorums(simulation);
  const use = createMachineUse(kernel, cluster, scenario.topology.nodes.length);
  let nextLook = 0;
  let awaitsWrites = false;
  let last: Rest | undefined;
  let stirred: Micros = kernel.now;
  const stir = ({ time }: { readonly time: Micros }): void => {
    stirred = time;
    awaitsWrites = false;
  };
  for (const kind of ['node', 'fault', 'protocol'] as const) trace.subscribe(kind, stir);

  /** `first`: when the first of the requests would have come. */
  const creditsOf = (load: Load, first: Micros, requests: number): RequestCredit[] => {
    const service = scenario.clients.find(({ name }) => name === load.client)?.target ?? '';
    const servedBy = last?.services.find(({ name }) => name === service)?.leader;
    const { client, zone, probe, period } = load;
    const rhythm = period === undefined ? {} : { rhythm: { first, every: period } };
    return Object.entries(load.mix).map(([f, weight]) => {
      // What does not make a whole request is carried over.
      const key = `${client}/${zone}/${f}`;
      const exact = requests * weight + (shares.get(key) ?? 0);
      const count = Math.round(exact);
      shares.set(key, exact - count);
      return { service, client, zone, probe, f: f as RequestCredit['f'], count, ...rhythm, servedBy };
    });
  };
  /** Lets requests come again, and credits those that would have come since `from`. */
  const resume = (some: readonly Load[], from: Micros): void => {
    const { now } = kernel;
    const credits = some.flatMap((load) => {
      const first = load.next();
      const passed = load.resume(now);
      return passed === 0 ? [] : creditsOf(load, first, passed);
    });
    if (now === from && credits.length === 0) return;
    const unmeasured = catchUps?.unmeasured() ?? [];
    const state = last?.state ?? '';
    trace.publish({ kind: 'skip', time: now, from, state, credits, ...(unmeasured.length > 0 ? { unmeasured } : {}) });
  };
  const lull = createRequestDrain(simulation, loads, {
    isWanted: (length) => {
      const state = steady?.present;
      if (answers.due || alerts.isWaiting() || catchUps?.allowed(length) === 0) return false;
      return sample === undefined || state === undefined || sample.isEnoughFor(length, state);
    },
    release: (held) => resume(held, kernel.now),
  });

  /** Of which the length has to be a multiple; undefined while the run does not repeat itself exactly and would have to. */
  const periodOf = ({ period, beaconPeriod }: Rest): Micros | undefined => {
    if (!periodic) return period ?? beaconPeriod;
    if (servers.every(({ id }) => cluster.isRunning(id))) return period;
    return kernel.now - stirred < SETTLING ? undefined : commonPeriod(period, KNOCKING);
  };
  /** How much could be skipped if no requests had to be made; nothing if that is too little. Loads are off the calendar. */
  const offerLeap = (rest: Rest, end: Micros): Offer | undefined => {
    const wanted = Math.min(kernel.nextAppointment, end) - lead - kernel.now;
    const period = wanted < lead ? undefined : periodOf(rest);
    if (period === undefined) return undefined;
    const { length, take } = risk.leap(wanted, lead + period, rest);
    const whole = Math.floor(length / period) * period;
    return whole >= lead ? { length: whole, take } : undefined;
  };
  /** Whether enough answers were simulated in this state to credit others after their example. */
  const isSampled = (length: Micros, { state, period }: Rest): boolean =>
    sample?.isEnoughFor(length, state, periodic ? period : undefined) !== false;
  /** The part of a leap that changes no alert and no catch-up. */
  const guarded = (leap: Offer, rest: Rest): Offer | undefined => {
    awaitsWrites = catchUps?.allowed(leap.length) === 0;
    if (awaitsWrites) return undefined;
    const from = kernel.now + lead;
    const quiet = Math.min(leap.length, alerts.quietUntil(from + leap.length, rest.state) - from);
    const length = quiet > 0 ? (catchUps?.allowed(quiet) ?? quiet) : 0;
    return length < leap.length ? offerLeap(rest, from + length) : leap;
  };
  /** Skips to `beat` before the next request. */
  const hush = (end: Micros, beat: Micros, state: string, offer: (wanted: Micros) => Offer): boolean => {
    nextLook = kernel.now + Math.min(beat, LOOK_EVERY);
    if (monitoring?.readsCpu()) return false;
    const next = Math.min(kernel.nextAppointment, end);
    const { length: most, take } = offer(next - beat - kernel.now);
    const length = Math.floor(most);
    if (!(length >= HUSH_MIN)) return false;
    kernel.skip(length);
    take(length);
    use.hushed(length, state, () => kernel.run(next - 1));
    nextLook = next + Math.min(beat, LOOK_EVERY);
    return true;
  };
  const hushAtRest = (rest: Rest, end: Micros): boolean => {
    const beats = rest.services.map(({ keepAliveInterval }) => keepAliveInterval);
    const beat = beats.length === 0 ? LOOK_EVERY : Math.max(...beats);
    return hush(end, beat, rest.state, (wanted) => {
      const { length, take } = risk.hush(wanted, rest);
      return { length: Math.floor(length / rest.beaconPeriod) * rest.beaconPeriod, take };
    });
  };
  const hushWithoutQuorum = (end: Micros): boolean => {
    const state = withoutQuorum();
    return state !== undefined && hush(end, LOOK_EVERY, state, (length) => ({ length, take() {} }));
  };

  return {
    get chance() {
      return risk.spent;
    },
    get nextLook() {
      return nextLook;
    },
    get undecidedAlert() {
      return alerts.undecided;
    },
    get awaitsWrites() {
      return awaitsWrites;
    },
    skip(end) {
      nextLook = kernel.now + LOOK_EVERY;
      if (!skippable) return false;
      const rest = atRest(simulation);
      if (rest === undefined) {
        // Where nothing is random, not even a short lull would leave the run as it is.
        if (periodic) return false;
        lull.restless(end);
        // Whoever watches over others may be about to notice something.
        return membershipsOf(simulation.services, simulation.controlPlane).length === 0 && hushWithoutQuorum(end);
      }
      last = rest;
      use.found(rest.state, steady?.present === rest.state);
      traffic?.found(rest, steady?.present === rest.state);
      sample?.found(rest.state);
      for (const load of loads) load.suspend();
      monitoring?.suspend();
      const from = kernel.now;
      const offer = offerLeap(rest, end);
      const hasTraffic = traffic?.isEnoughFor(offer?.length ?? 0) !== false;
      const isWanted = offer !== undefined && hasTraffic && !answers.due && isSampled(offer.length, rest);
      const leap = isWanted ? guarded(offer, rest) : undefined;
      if (leap !== undefined) {
        const { length } = leap;
        kernel.skip(length);
        leap.take(length);
        use.leapt(length, rest.state);
        sample?.skipped(length, rest.state);
        nextLook = kernel.now + LOOK_EVERY;
      }
      resume(loads, from);
      monitoring?.resume();
      const soon = offer !== undefined || risk.awaitsSync;
      lull.over(leap !== undefined ? 'skipped' : soon ? 'too soon' : 'refused');
      return leap !== undefined || (soon && hasTraffic && !periodic && hushAtRest(rest, end));
    },
    skippedUse: use.skipped,
  };
}

/** Long enough for every client to have called once and been answered. */
function leadBefore({ scenario }: Simulation): Micros {
  const longest = scenario.clients.map((client) => client.timeout + (client.kind === 'probe' ? client.every : 0));
  return Math.max(LEAD_MIN, LEAD_IN_TIMEOUTS * Math.max(0, ...longest));
}
