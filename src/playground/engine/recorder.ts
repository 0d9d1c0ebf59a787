/**
 * Records a run as trace segments. To go back, it replays the run from the start, which takes as long as the run took
 * and needs no extra memory. It only observes, so the run has the same fingerprint as on the command line.
 */
import type { NodeId } from '../../engine/kernel/observation.ts';
import type { ObservedState } from '../../engine/service-runtime/service-status.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { buildSimulation, type Simulation } from '../../simulation/build-simulation.ts';
import { createMachineViewer, isSameView } from './machine-view.ts';
import { type IndexedLayout, layoutOf } from './run-layout.ts';
import {
  type FaultState,
  type MachineView,
  SEGMENT_EVENTS,
  type SentMessage,
  type ShownCall,
  type Since,
  type TraceSegment,
} from './trace-segment.ts';
import { type TrafficLog, trackCalls, trackMessages } from './track-traffic.ts';
import { type PendingChanges, watchMachines } from './watch-machines.ts';

export interface Recorder {
  /** Segment `number`, from 0. RangeError beyond the end of the run. */
  record(number: number): TraceSegment;
}

export function openRecorder(scenario: Scenario, seed: number): Recorder {
  const list = layoutOf(scenario);
  let replay: Replay | undefined;
  return {
    record(number) {
      const first = number * SEGMENT_EVENTS;
      if (replay === undefined || replay.events > first) replay = startReplay(scenario, seed, list);
      if (replay.events < first) replay.advance(first);
      if (replay.events < first)
        throw new RangeError(`the run ends after ${replay.events} events, before trace segment ${number}`);
      return replay.record(number);
    },
  };
}

/** One pass through the run. */
interface Replay {
  readonly events: number;
  /** Without recording; not beyond the end of the run. */
  advance(events: number): void;
  record(number: number): TraceSegment;
}

/** A simulation with the observers that a recording needs. */
interface ObservedRun {
  readonly simulation: Simulation;
  readonly viewOf: (node: NodeId) => MachineView;
  readonly messages: TrafficLog<SentMessage>;
  readonly calls: TrafficLog<ShownCall>;
  readonly changes: PendingChanges;
}

function buildObservedRun(scenario: Scenario, seed: number, indexed: IndexedLayout): ObservedRun {
  const changes: PendingChanges = { nodes: new Set(), faults: false };
  let observed!: ObservedState;
  let messages!: ObservedRun['messages'];
  let calls!: ObservedRun['calls'];
  const simulation = buildSimulation(scenario, seed, (trace, kernel) => {
    observed = watchMachines(trace, kernel, scenario.clients, changes);
    messages = trackMessages(trace, kernel, indexed);
    calls = trackCalls(trace, kernel, indexed);
  });
  // A restore or a bad configuration is an active fault without an observation of its own.
  simulation.faults.onStep(() => {
    changes.faults = true;
  });
  return { simulation, viewOf: createMachineViewer(simulation, observed), messages, calls, changes };
}

function startReplay(scenario: Scenario, seed: number, indexed: IndexedLayout): Replay {
  const run = buildObservedRun(scenario, seed, indexed);
  const { kernel } = run.simulation;
  const { end } = indexed.layout;
  return {
    get events() {
      return kernel.events;
    },
    advance(events) {
      // Running in steps keeps the traffic of skipped segments from piling up.
      while (kernel.events < events && kernel.run(end, Math.min(events - kernel.events, SEGMENT_EVENTS)) > 0) {
        run.messages.take();
        run.calls.take();
        run.changes.nodes.clear();
      }
    },
    record: (number) => recordSegment(run, indexed, number),
  };
}

/** Runs the next segment event by event, and records every change of a machine's view or of the active faults. */
function recordSegment(
  { simulation, viewOf, messages, calls, changes }: ObservedRun,
  { layout, nodes, placeOf }: IndexedLayout,
  number: number,
): TraceSegment {
  const { kernel } = simulation;
  const first = kernel.events;
  const times = [kernel.now];
  const fingerprints = [kernel.fingerprint.toString()];
  const views = nodes.map((node): Since<MachineView>[] => [{ event: first, value: viewOf(node) }]);
  const faultState: Since<FaultState>[] = [{ event: first, value: faultStateOf(simulation, nodes, placeOf) }];
  messages.beginSegment();
  calls.beginSegment();
  let isLast = false;
  while (kernel.events < first + SEGMENT_EVENTS) {
    changes.nodes.clear();
    changes.faults = false;
    isLast = kernel.run(layout.end, 1) === 0;
    if (isLast) break;
    const event = kernel.events;
    times.push(kernel.now);
    fingerprints.push(kernel.fingerprint.toString());
    // A fault of a clock moves a timeout without an event on its node.
    for (const node of changes.faults ? nodes : changes.nodes) {
      const place = placeOf(node);
      if (place === undefined) continue;
      const history = views[place];
      const view = viewOf(node);
      if (!isSameView(history[history.length - 1].value, view)) history.push({ event, value: view });
    }
    if (changes.faults) faultState.push({ event, value: faultStateOf(simulation, nodes, placeOf) });
  }
  return {
    number,
    first,
    times: Float64Array.from(times),
    fingerprints,
    views,
    faultState,
    flights: messages.take(),
    calls: calls.take(),
    isLast,
  };
}

export function faultStateOf(
  { faults, cluster, scenario }: Simulation,
  nodes: readonly NodeId[],
  placeOf: IndexedLayout['placeOf'],
): FaultState {
  const active = faults.active();
  const servers = nodes.filter((node) => scenario.topology.nodes[node].role === 'server' && cluster.isRunning(node));
  const cut: [number, number][] = [];
  // Without active faults, no machine is cut off.
  if (active.length > 0) {
    for (const [i, a] of servers.entries()) {
      for (const b of servers.slice(i + 1)) {
        if (!cluster.connected(a, b) || !cluster.connected(b, a)) cut.push([placeOf(a)!, placeOf(b)!]);
      }
    }
  }
  return {
    faults: active.map(({ name, kind, effects, description, nodes: affected }) => ({
      name,
      kind,
      effects,
      text: description,
      at: affected.flatMap((node) => placeOf(node) ?? []),
    })),
    cut,
  };
}
