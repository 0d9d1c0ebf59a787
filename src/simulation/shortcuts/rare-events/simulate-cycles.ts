/**
 * Regenerative cycles of a scenario under failure biasing, on the whole simulation. A cycle begins when nothing is
 * broken and the cluster is idle, waits for the first failure, and ends when nothing is broken and the cluster is idle
 * again. Failures have no memory, so cycles are alike apart from state that idleness ignores, such as the leader and
 * the length of the log.
 *
 * Many cycles share a simulation, which spares them the boot; a new one is built after a while, with a seed of its own.
 */

import { randomInteger, randomStream } from '../../../core/random/random-stream.ts';
import { type Micros, YEAR } from '../../../core/time.ts';
import {
  addMoments,
  type Cycle,
  type CycleMoments,
  momentsOf,
  noCycles,
} from '../../../engine/measure/rare-events/cycle-moments.ts';
import type { Incident, UntouchedFault, Violation } from '../../../engine/measure/result.ts';
import { kindOf } from '../../../engine/service-runtime/registry.ts';
import { checkRun, type RunCheck } from '../../../engine/verify/check-run.ts';
import type { RareEventsSpec, Scenario } from '../../../scenario/scenario.ts';
import { buildSimulation, type Simulation } from '../../build-simulation.ts';
import { observeSimulation } from '../../observe-simulation.ts';
import { untouchedFaults, untouchedInAll } from '../../untouched-faults.ts';
import { findIdle } from '../skipping/idle-check.ts';
import { createTimeSkipper } from '../skipping/time-skipper.ts';
import { type BiasedFaults, biasFaults, type LikelihoodRatio } from './biased-faults.ts';

export interface CycleOptions {
  /** Whether to skip idle time. Default: true. */
  readonly skip?: boolean;
  /** Called after every cycle with the share done and the events of all cycles so far; answering false stops. */
  readonly onProgress?: (share: number, events: number) => boolean;
}

export interface SimulatedCycles {
  readonly untouchedFaults: readonly UntouchedFault[];
  readonly moments: CycleMoments;
  readonly violations: readonly Violation[];
}

/** How often the cluster is looked at, as in `time-skipper.ts`. */
const LOOK_EVERY = 370_000;
const CYCLES_PER_SIMULATION = 200;
/** Virtual time is exact for 285 years. No cycle begins after the first of these. */
const HORIZON = { lastBeginning: 20 * YEAR, end: 280 * YEAR } as const;
/** A cycle that lasts this many mean times between failures is cut off. */
const BUSY_MAX = 20;
/** A cluster that does not come to rest within this after its warm-up has no cycles. */
const FIRST_IDLE_MAX = 600_000_000;
const SEEDS = 0x1_0000_0000;

/** undefined if `onProgress` stopped it. Deterministic. The scenario's faults have no memory (`compile-rare-events.ts`). */
export function simulateCycles(
  scenario: Scenario,
  seed: number,
  spec: RareEventsSpec,
  options: CycleOptions = {},
): SimulatedCycles | undefined {
  const seeds = randomStream(seed, 'rare-events/seeds');
  const violations: Violation[] = [];
  const batches: SimulatedCycles[] = [];
  let moments = noCycles(0);
  let done = 0;
  let events = 0;
  while (done < spec.cycles) {
    const wanted = Math.min(CYCLES_PER_SIMULATION, spec.cycles - done);
    const simulated = simulateSome(
      // Planned work is done, and leaves the cluster as it was.
      { ...scenario, duration: HORIZON.end, monitoring: undefined, maintenance: undefined },
      randomInteger(seeds, SEEDS),
      spec,
      {
        ...options,
        cycles: wanted,
        onProgress(finished, eventsOfCycle) {
          events += eventsOfCycle;
          return options.onProgress?.((done + finished) / spec.cycles, events) !== false;
        },
      },
    );
    if (simulated === undefined) return undefined;
    batches.push(simulated);
    moments = addMoments({ ...moments, restSeconds: simulated.moments.restSeconds }, simulated.moments);
    for (const violation of simulated.violations) violations.push({ ...violation, seed });
    done += simulated.moments.cycles + simulated.moments.cutOff;
  }
  return { moments, violations, untouchedFaults: untouchedInAll(batches) };
}

interface Batch {
  readonly cycles: number;
  readonly skip?: boolean;
  readonly onProgress: (finished: number, eventsOfCycle: number) => boolean;
}

/** A cycle whose downtime is not known yet: incidents are put together at the end. */
interface FinishedCycle {
  readonly start: Micros;
  readonly end: Micros;
  readonly busy: Micros;
  readonly events: number;
  readonly ratio: LikelihoodRatio;
}

function simulateSome(
  scenario: Scenario,
  seed: number,
  spec: RareEventsSpec,
  batch: Batch,
): SimulatedCycles | undefined {
  const { simulation, faults, check } = build(scenario, seed, spec);
  const { kernel, start, end } = simulation;
  const observed = observeSimulation(simulation, { timeline: false });
  const skipper = batch.skip === false ? undefined : createTimeSkipper(simulation);
  const restSeconds = 1 / faults.restRate / 1e6;
  const busyMax = BUSY_MAX / faults.restRate;
  const recovered = (): boolean => faults.quiet() && findIdle(simulation) !== undefined;
  /** Skips before it looks: a cycle ends where rest is found, not where it is over. */
  const look = (): void => {
    skipper?.skip(end);
    kernel.run(kernel.now + LOOK_EVERY);
  };

  kernel.run(start);
  while (!recovered() && kernel.now < FIRST_IDLE_MAX) kernel.run(kernel.now + LOOK_EVERY);
  const cycles: FinishedCycle[] = [];
  let cutOff = recovered() ? 0 : batch.cycles;
  while (cycles.length < batch.cycles && cutOff === 0 && kernel.now < HORIZON.lastBeginning) {
    const begin = kernel.now;
    const events = kernel.events;
    faults.beginCycle();
    const over = (): boolean => faults.firstInjection !== undefined && recovered();
    while (!over() && kernel.now - (faults.firstInjection ?? kernel.now) < busyMax && kernel.now < end) look();
    if (!over()) cutOff = 1;
    else {
      cycles.push({
        start: begin,
        end: kernel.now,
        busy: kernel.now - (faults.firstInjection ?? begin),
        events: kernel.events - events,
        ratio: faults.likelihoodRatio(),
      });
    }
    if (!batch.onProgress(cycles.length + cutOff, kernel.events - events)) return undefined;
  }

  const { incidents } = observed.finish({
    seed,
    fingerprint: kernel.fingerprint.toString(),
    virtualSeconds: kernel.now / 1e6,
    skippedSeconds: kernel.skipped / 1e6,
    events: kernel.events,
    violations: [],
    load: {},
  });
  const moments = momentsOf(withIncidents(cycles, incidents), restSeconds);
  return {
    moments: { ...moments, cutOff, skippedSeconds: kernel.skipped / 1e6 },
    violations: check.finish(kernel.now),
    untouchedFaults: untouchedFaults(simulation),
  };
}

interface Built {
  readonly simulation: Simulation;
  readonly faults: BiasedFaults;
  readonly check: RunCheck;
}

function build(scenario: Scenario, seed: number, { bias }: RareEventsSpec): Built {
  const { topology } = scenario;
  const redundancies = scenario.services.flatMap((spec) => kindOf(spec).failures?.redundancy?.(spec, scenario) ?? []);
  let faults: BiasedFaults | undefined;
  let check: RunCheck | undefined;
  const simulation = buildSimulation(
    scenario,
    seed,
    (trace) => {
      check = checkRun(trace, { seed, nodes: topology.nodes.map(({ name }) => name) });
    },
    (world, specs) => {
      const { cluster } = world;
      faults = biasFaults(world, specs, {
        bias,
        failuresMax: Math.max(...redundancies.map(({ nodes }) => nodes)),
        reached: () => redundancies.some(({ isEnough }) => !isEnough((node) => cluster.isRunning(node))),
      });
      return faults;
    },
  );
  if (faults === undefined || check === undefined)
    throw new Error('a simulation was built without faults and watchers');
  return { simulation, faults, check };
}

/** An incident belongs to the cycle in which it begins, and has the weight of what happened up to its end. */
function withIncidents(cycles: readonly FinishedCycle[], incidents: readonly Incident[]): Cycle[] {
  let next = 0;
  return cycles.map(({ start, end, busy, events, ratio }) => {
    while (next < incidents.length && incidents[next].startSeconds * 1e6 < start) next++;
    const from = next;
    while (next < incidents.length && incidents[next].startSeconds * 1e6 < end) next++;
    return {
      busySeconds: busy / 1e6,
      weight: ratio(end),
      events,
      incidents: incidents.slice(from, next).map(({ segments, endSeconds }) => ({
        segments,
        weight: ratio(Math.min(end, Math.round(endSeconds * 1e6))),
      })),
    };
  });
}
