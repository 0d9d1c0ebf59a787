/** One run: a pure function of (scenario, seed). A worker thread, a browser page and a job queue all call this one. */

import type { Micros } from '../core/time.ts';
import type { NodeStatistics } from '../engine/cluster/cluster.ts';
import type { Kernel } from '../engine/kernel/kernel.ts';
import type { NodeId } from '../engine/kernel/observation.ts';
import type { Trace } from '../engine/kernel/trace.ts';
import type { RunFacts, RunObserver } from '../engine/measure/observe-run.ts';
import type { NodeUse } from '../engine/measure/observe-services.ts';
import type { OverviewOptions } from '../engine/measure/overview/watch-overview.ts';
import type { RunResult } from '../engine/measure/result.ts';
import { watchSteadyStateLatencies } from '../engine/measure/steady-state-latencies.ts';
import { isMovable, kindOf } from '../engine/service-runtime/registry.ts';
import { haveDurability } from '../scenario/compile/compile-rare-events.ts';
import { usesFastForward } from '../scenario/fast-forward-eligibility.ts';
import { whyEveryRequest, whyNeverIdle } from '../scenario/memory/shortcuts.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { buildSimulation, type Simulation } from './build-simulation.ts';
import { checkScenario, type ScenarioCheck } from './check-scenario.ts';
import { limitEvents } from './event-limit.ts';
import { finishRequests } from './finish-requests.ts';
import { watchDisturbances } from './observe-disturbances.ts';
import { observedServers, withServiceSeries } from './observe-servers.ts';
import { observeSimulation } from './observe-simulation.ts';
import { FastForward, type SampleOptions } from './shortcuts/fast-forward/fast-forward.ts';
import { simulateCycles } from './shortcuts/rare-events/simulate-cycles.ts';
import { withLosses } from './shortcuts/rare-events/simulate-losses.ts';
import { createTimeSkipper } from './shortcuts/skipping/time-skipper.ts';
import { type UnskippedTime, watchUnskippedTime } from './shortcuts/skipping/unskipped-time.ts';
import { systemCost } from './system-cost.ts';
import { untouchedFaults, untouchedInAll } from './untouched-faults.ts';
import { WorkForecast } from './work-forecast.ts';

export interface RunOptions {
  /** Whether to skip simulated time while the cluster is idle. Default: true. */
  readonly skip?: boolean;
  /** Overrides the scenario's `fastForward`. It has no effect without `skip`. */
  readonly fastForward?: Scenario['fastForward'];
  /** Present if the run is one of many samples of a longer one. */
  readonly sample?: SampleOptions;
  /** Reads the state of the simulation at the times that it asks for. */
  readonly inspector?: RunInspector;
  /** Keep the timeline of this run for the charts. */
  readonly timeline?: boolean;
  /** Keep the overview of this run, which the first screen of a report draws. */
  readonly overview?: boolean;
  /** Further observers; they cannot change the run. */
  readonly watch?: (trace: Trace, kernel: Kernel) => void;
  /**
   * Called at least a thousand times per run with the completed share of simulated time, and that of the predicted work, which may
   * also fall. Returning false stops the run.
   */
  readonly onProgress?: (share: number, work: number) => boolean;
  /**
   * Called after every simulated hour in which nothing could be skipped, although skipping could have saved much time.
   */
  readonly onSlowRun?: (notice: UnskippedTime) => void;
  /** @deprecated Use `onSlowRun`. */
  readonly onStandstill?: RunOptions['onSlowRun'];
}

export interface RunInspector {
  /** Infinity for never. */
  readonly nextLook: Micros;
  /** `served`: the requests that a node has had since the start. */
  look(simulation: Simulation, served: RunObserver['served']): void;
}

const SLICES = 1000;
/** A slice with more events reports its progress after each part of this many. */
const EVENTS_PER_REPORT = 20_000;
/** The plain run's share of the progress, if rare-event cycles follow it. */
const PLAIN_SHARE = 0.5;

/** Simulates the whole run. */
export function runScenario(scenario: Scenario, seed: number): RunResult;
/** Returns undefined if `onProgress` stopped the run. */
export function runScenario(scenario: Scenario, seed: number, options: RunOptions): RunResult | undefined;
export function runScenario(scenario: Scenario, seed: number, options: RunOptions = {}): RunResult | undefined {
  const { simulation, check } = buildChecked(scenario, seed, options.watch);
  const { kernel, cluster, start, end } = simulation;
  const { rareEvents } = scenario;
  const { inspector } = options;
  const onSlowRun = options.onSlowRun ?? options.onStandstill;
  const extrapolates =
    options.skip !== false &&
    (options.sample?.isRough
      ? whyEveryRequest(scenario) === undefined
      : usesFastForward({ ...scenario, fastForward: options.fastForward ?? scenario.fastForward }));
  const skips = options.skip !== false && !extrapolates && whyNeverIdle(scenario) === undefined;
  const steady = skips ? watchSteadyStateLatencies(simulation.trace) : undefined;
  if (steady && simulation.channels) simulation.channels.onFirstHandshake = steady.awaitHandshake;
  const sumsFrom = options.sample?.focus?.from;
  const isKept = options.overview === true;
  const overview: OverviewOptions | undefined =
    isKept || options.sample === undefined
      ? {
          services: observedServers(simulation, {
            total: () => forward?.saved() ?? kernel.skipped,
            skippedUse: (node) => skipper?.skippedUse(node),
          }),
          isSwitchedOff: cluster.isSwitchedOff,
          hasSkips: skips,
          regionOf: (node) => scenario.topology.nodes[node].region,
          timeoutOf: (client) => scenario.clients.find(({ name }) => name === client)?.timeout ?? Infinity,
          kept: isKept ? watchDisturbances(simulation, options.sample !== undefined) : undefined,
          incidentsFrom: sumsFrom,
        }
      : undefined;
  const observed = observeSimulation(simulation, { timeline: options.timeline ?? false, steady, overview }, sumsFrom);
  const forward = extrapolates ? new FastForward(simulation, onSlowRun, options.sample) : undefined;

  const limited = limitEvents(simulation);
  const held = options.sample?.bootsIdle ? simulation.clients.flatMap(({ loads }) => loads) : [];
  for (const load of held) load.suspend();
  limited.run(start);
  for (const load of held) load.resume(start);
  // Copies: if the first records lived long, the engine would put the millions that follow where it seldom clears up.
  const before = scenario.topology.nodes.map(({ id }) => ({ ...cluster.statistics(id) }));
  const skipper = steady && createTimeSkipper(simulation, steady);
  observed.look(start);
  const noteSkip = onSlowRun && skipper && watchUnskippedTime(simulation, onSlowRun);
  const shortcut = forward ?? (skipper && { saved: () => kernel.skipped });
  const forecast = options.onProgress && new WorkForecast(simulation, shortcut);
  const scale = rareEvents === undefined ? 1 : PLAIN_SHARE;
  const goesOn = (): boolean =>
    options.onProgress?.(
      scale * Math.min(1, (kernel.now - start) / (end - start)),
      scale * (forecast?.update() ?? 0),
    ) !== false;
  // Each slice ends a segment of extrapolated time, which would be most of the work of a short sample.
  const sliceLength = (end - start) / (options.sample === undefined ? SLICES : 1);
  let slice = 0;
  let reportedAt = kernel.events;
  while (kernel.now < end) {
    const until = Math.min(
      skipper?.nextLook ?? kernel.now + sliceLength,
      observed.nextLook,
      inspector?.nextLook ?? end,
      end,
    );
    while (!(forward?.run(Math.ceil(until), EVENTS_PER_REPORT) ?? limited.run(until, EVENTS_PER_REPORT)))
      if (!goesOn()) return undefined;
    if (forward !== undefined) limited.check();
    const skipped = skipper?.skip(end) === true;
    noteSkip?.(skipped, skipper?.undecidedAlert);
    observed.look(kernel.now);
    while (inspector !== undefined && inspector.nextLook <= kernel.now) inspector.look(simulation, observed.served);
    const share = (kernel.now - start) / (end - start);
    if (Math.floor(share * SLICES) === slice && kernel.events < reportedAt + EVENTS_PER_REPORT) continue;
    slice = Math.floor(share * SLICES);
    reportedAt = kernel.events;
    if (!goesOn()) return undefined;
  }

  // What is told of the run ends here; only the outcome of requests is still to come.
  const facts: RunFacts = {
    seed,
    fingerprint: kernel.fingerprint.toString(),
    virtualSeconds: scenario.duration / 1e6,
    skippedSeconds: (kernel.skipped - kernel.fastForwarded) / 1e6,
    events: kernel.events,
    violations: [...limited.violations, ...check.finish(kernel.now)].sort((a, b) => a.atSeconds - b.atSeconds),
    histories: scenario.verify.linearizability ? check.histories : undefined,
    unchecked: check.unchecked,
    load: loadOf(simulation, before, skipper?.skippedUse),
  };
  if (!finishRequests(simulation, () => observed.inFlight, goesOn)) return undefined;
  const measured = observed.finish({ ...facts, ...(forward && { fastForward: forward.result() }) });
  const untouched = untouchedFaults(simulation);
  const result = {
    ...measured,
    ...(measured.overview && { overview: withServiceSeries(measured.overview, scenario, measured) }),
    cost: systemCost(scenario, measured),
    ...(untouched.length > 0 && { untouchedFaults: untouched }),
  };
  if (rareEvents === undefined) return result;
  const onProgress = (ofCycles: number, events?: number): boolean => {
    const share = PLAIN_SHARE + (1 - PLAIN_SHARE) * ofCycles;
    // The cycles can be thousands of times the work of the plain run.
    const work = events && ofCycles > 0 ? (facts.events + events) / (facts.events + events / ofCycles) : share;
    return options.onProgress?.(share, work) !== false;
  };
  if (haveDurability(scenario.services)) return withLosses(result, scenario, rareEvents, onProgress);
  const cycles = simulateCycles(scenario, seed, rareEvents, { skip: options.skip, onProgress });
  if (cycles === undefined) return undefined;
  const { untouchedFaults: _, ...rest } = result;
  const stillUntouched = untouchedInAll([result, cycles]);
  return {
    ...rest,
    ...(stillUntouched.length > 0 && { untouchedFaults: stillUntouched }),
    rareEvents: cycles.moments,
    violations: [...result.violations, ...cycles.violations],
  };
}

const NO_USE: NodeStatistics = { busy: 0, available: 0, queueIntegral: 0, observed: 0 };

/**
 * What machines have counted since the measured period began, by service. `before`: what they had counted by then;
 * `skipped`: what they would have counted in skipped time.
 */
function loadOf(
  { scenario, cluster, services }: Simulation,
  before: readonly NodeStatistics[],
  skipped: (node: NodeId) => NodeStatistics = () => NO_USE,
): RunFacts['load'] {
  const useOf = (node: NodeId): NodeUse => {
    const now = cluster.statistics(node);
    const then = before[node];
    const more = skipped(node);
    const available = now.available - then.available + more.available;
    const span = now.observed - then.observed + more.observed;
    const all = span * scenario.topology.nodes[node].machine.cores;
    return {
      node,
      busyShare: available > 0 ? (now.busy - then.busy + more.busy) / available : 0,
      queueMean: span > 0 ? (now.queueIntegral - then.queueIntegral + more.queueIntegral) / span : 0,
      onShare: all > 0 ? available / all : 0,
    };
  };
  const loaded = [...services.values()].filter(({ spec }) => kindOf(spec).hasLoad);
  return Object.fromEntries(
    loaded.map(({ spec, view }) => {
      const uses = view.replicas().map(useOf);
      // Only the machines of movable services are switched on and off on purpose.
      return [spec.name, isMovable(spec) ? uses : uses.map((use) => ({ ...use, onShare: undefined }))];
    }),
  );
}

/** The invariants watch from before the boot: what replicas tell of themselves then counts. */
export function buildChecked(
  scenario: Scenario,
  seed: number,
  watch: RunOptions['watch'],
): { readonly simulation: Simulation; readonly check: ScenarioCheck } {
  let simulation: Simulation | undefined;
  let check!: ScenarioCheck;
  simulation = buildSimulation(scenario, seed, (trace, kernel) => {
    watch?.(trace, kernel);
    check = checkScenario(scenario, seed, trace, { simulation: () => simulation });
  });
  return { simulation, check };
}
