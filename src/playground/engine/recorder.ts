/**
 * Films a run, reel by reel. To go back, it replays the run from its start: that takes as long as the run took, and no memory.
 * It only watches: the run has the fingerprint that it has on the command line.
 */
import { getOrCreate } from '../../core/get-or-create.ts';
import { describeCall } from '../../hunt/explain/tell-operations.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { MessageObservation, NodeId, OperationObservation } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { buildSimulation, type Simulation } from '../../simulation/build-simulation.ts';
import type { ClientSpec } from '../../workload/client.ts';
import { describeFields } from './describe-fields.ts';
import { createLogTails } from './log-tails.ts';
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

export interface Recorder {
  /** Reel `number`, from 0. RangeError beyond the end of the run. */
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
        throw new RangeError(`the run ends after ${replay.events} events, before reel ${number}`);
      return replay.record(number);
    },
  };
}

/** One pass through the run. */
interface Replay {
  readonly events: number;
  /** Without filming; not beyond the end of the run. */
  advance(events: number): void;
  record(number: number): TraceSegment;
}

/** So few keys are known by their names. */
const FEW_KEYS = 40;

const hasFewKeys = ({ keys }: ClientSpec): boolean => keys.count <= FEW_KEYS;

function startReplay(scenario: Scenario, seed: number, { layout, nodes, placeOf }: IndexedLayout): Replay {
  const logs = createLogTails();
  const tasks = new Map<string, number>();
  const roles = new Map<string, { readonly role: string; readonly term: number }>();
  /** In the order in which they first were served: what servers are told of a key is a hash. */
  const keyNumbers = new Map<number, number>();
  const servedBy = new Map<number, NodeId>();
  const keys = new Map<string, readonly number[]>();
  const inFlight = new Map<number, SentMessage>();
  const openCalls = new Map<string, ShownCall>();
  /** By kind and link, those sent in the microsecond `sentAt`. */
  const sentNow = new Map<string, number>();
  let sentAt = Number.NaN;
  /** What has to be looked at after the event. */
  const touched = new Set<NodeId>();
  let faultStateChanged = false;
  let flights: SentMessage[] = [];
  let calls: ShownCall[] = [];

  const noteMessage = (kernel: Kernel, about: MessageObservation): void => {
    const { type, id, time, fromNode, toNode, message, reason } = about;
    touched.add(toNode);
    if (type !== 'send') {
      const flight = inFlight.get(id);
      if (flight === undefined) return;
      inFlight.delete(id);
      flight.ended = time;
      flight.endedBy = kernel.events;
      if (type === 'drop') flight.lost = reason ?? 'lost';
      return;
    }
    logs.read(message);
    const [from, to] = [placeOf(fromNode), placeOf(toNode)];
    if (from === undefined || to === undefined || from === to) return;
    if (sentAt !== time) sentNow.clear();
    sentAt = time;
    const key = `${message.kind}/${from}/${to}`;
    const before = sentNow.get(key) ?? 0;
    sentNow.set(key, before + 1);
    const text = describeFields(message);
    const flight: SentMessage = { id, from, to, kind: message.kind, text, sent: time, sentBy: kernel.events, before };
    inFlight.set(id, flight);
    flights.push(flight);
  };

  const noteCall = (kernel: Kernel, about: OperationObservation): void => {
    const from = placeOf(about.node);
    if (from === undefined) return;
    const id = `${about.node}/${about.id}`;
    if (about.type === 'invoke') {
      const call: ShownCall = { id, from, text: describeCall(about), madeBy: kernel.events };
      openCalls.set(id, call);
      calls.push(call);
      return;
    }
    const call = openCalls.get(id);
    if (call === undefined) return;
    openCalls.delete(id);
    call.endedBy = kernel.events;
    call.endedAt = about.time;
    call.outcome = about.type;
    if (about.type !== 'ok') call.answer = about.reason;
    else if (about.f === 'read') call.answer = about.value === null ? 'nothing' : JSON.stringify(about.value);
  };

  const watch = (trace: Trace, kernel: Kernel): void => {
    kernel.watch((_time, _handler, kind, a, b) => {
      const node = kind.node?.(a, b);
      if (node !== undefined) touched.add(node);
    });
    trace.subscribe('message', (about) => noteMessage(kernel, about));
    trace.subscribe('operation', (about) => noteCall(kernel, about));
    trace.subscribe('log', (about) => {
      touched.add(about.node);
      logs.note(about);
    });
    trace.subscribe('node', ({ node }) => {
      touched.add(node);
      faultStateChanged = true;
    });
    trace.subscribe('fault', () => {
      faultStateChanged = true;
    });
    trace.subscribe('instance', ({ node }) => touched.add(node));
    trace.subscribe('protocol', ({ service, node, event }) => {
      touched.add(node);
      if (event.type === 'role') roles.set(`${service}/${node}`, event);
    });
    const named = new Set(scenario.clients.filter(hasFewKeys).map(({ target }) => target));
    if (named.size > 0) {
      trace.subscribe('attempt', ({ service, node, outcome, key }) => {
        if (key === undefined || outcome !== 'ok' || !named.has(service)) return;
        const number = getOrCreate(keyNumbers, key, () => keyNumbers.size);
        const holder = servedBy.get(number);
        if (holder === node) return;
        servedBy.set(number, node);
        const inHand = (of: NodeId): number[] => [...servedBy].flatMap(([one, by]) => (by === of ? [one] : []));
        for (const one of holder === undefined ? [node] : [node, holder]) {
          touched.add(one);
          keys.set(`${service}/${one}`, inHand(one));
        }
      });
    }
    trace.subscribe('task', ({ service, node, change }) => {
      touched.add(node);
      const key = `${service}/${node}`;
      tasks.set(key, (tasks.get(key) ?? 0) + (change === 'started' ? 1 : -1));
    });
  };

  const simulation = buildSimulation(scenario, seed, watch);
  const { kernel } = simulation;
  const viewOf = createMachineViewer(simulation, {
    logs,
    keys: (service, node) => keys.get(`${service}/${node}`),
    tasks: (service, node) => tasks.get(`${service}/${node}`) ?? 0,
    role: (service, node) => roles.get(`${service}/${node}`),
  });

  const record = (number: number): TraceSegment => {
    const first = kernel.events;
    const times = [kernel.now];
    const fingerprints = [kernel.fingerprint.toString()];
    const views = nodes.map((node): Since<MachineView>[] => [{ event: first, value: viewOf(node) }]);
    const faultState: Since<FaultState>[] = [{ event: first, value: faultStateOf(simulation, nodes, placeOf) }];
    flights = [...inFlight.values()].map((flight) => ({ ...flight }));
    for (const flight of flights) inFlight.set(flight.id, flight);
    calls = [...openCalls.values()].map((call) => ({ ...call }));
    for (const call of calls) openCalls.set(call.id, call);
    touched.clear();
    faultStateChanged = false;
    let isLast = false;
    while (kernel.events < first + SEGMENT_EVENTS && !isLast) {
      if (kernel.run(layout.end, 1) === 0) {
        isLast = true;
        break;
      }
      const event = kernel.events;
      times.push(kernel.now);
      fingerprints.push(kernel.fingerprint.toString());
      for (const node of touched) {
        const place = placeOf(node);
        if (place === undefined) continue;
        const seen = views[place];
        const look = viewOf(node);
        if (!isSameView(seen[seen.length - 1].value, look)) seen.push({ event, value: look });
      }
      touched.clear();
      if (faultStateChanged) faultState.push({ event, value: faultStateOf(simulation, nodes, placeOf) });
      faultStateChanged = false;
    }
    const segment = {
      number,
      first,
      times: Float64Array.from(times),
      fingerprints,
      views,
      faultState,
      flights,
      calls,
      isLast,
    };
    flights = [];
    calls = [];
    return segment;
  };

  return {
    get events() {
      return kernel.events;
    },
    advance(events) {
      // In steps, so that what is only noted for the next reel does not pile up.
      while (kernel.events < events && kernel.run(layout.end, Math.min(events - kernel.events, SEGMENT_EVENTS)) > 0) {
        flights = [];
        calls = [];
        touched.clear();
      }
    },
    record,
  };
}

function faultStateOf(
  { faults, cluster, scenario }: Simulation,
  nodes: readonly NodeId[],
  placeOf: IndexedLayout['placeOf'],
): FaultState {
  const active = faults.active();
  const servers = nodes.filter((node) => scenario.topology.nodes[node].role === 'server' && cluster.isRunning(node));
  const cut: [number, number][] = [];
  // Nobody is cut off while nothing is wrong.
  if (active.length > 0) {
    for (const [i, a] of servers.entries()) {
      for (const b of servers.slice(i + 1)) {
        if (!cluster.connected(a, b) || !cluster.connected(b, a)) cut.push([placeOf(a)!, placeOf(b)!]);
      }
    }
  }
  return {
    faults: active.map(({ name, kind, description, nodes: struck }) => ({
      name,
      kind,
      text: description,
      at: struck.flatMap((node) => placeOf(node) ?? []),
    })),
    cut,
  };
}
