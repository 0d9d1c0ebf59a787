/** Records a clip. It only observes, so the run is the one that the comparison has measured, simulated event by event. */
import type { ProcessId } from '../../../algorithms/environment.ts';
import type { Role } from '../../../algorithms/protocol-event.ts';
import type { Micros } from '../../../core/time.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';
import type { Trace } from '../../../engine/kernel/trace.ts';
import type { ObservedState } from '../../../engine/service-runtime/service-status.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { isPool } from '../../../service-kinds/pool/pool.ts';
import type { PoolRequest } from '../../../service-kinds/pool/pool-messages.ts';
import { buildSimulation } from '../../../simulation/build-simulation.ts';
import { createMachineViewer, isSameView } from '../../engine/machine-view.ts';
import { faultStateOf } from '../../engine/recorder.ts';
import { type IndexedLayout, layoutOf } from '../../engine/run-layout.ts';
import { ringOf, turnOfKey } from '../../engine/shown-ring.ts';
import type { FaultState, MachineView } from '../../engine/trace-segment.ts';
import { watchMachines } from '../../engine/watch-machines.ts';
import type { CastVote, Clip, From, Hop } from './clip.ts';
import { watchCache } from './watch-cache.ts';
import { isAboutValues, watchValues } from './watch-values.ts';

const SAMPLES = 1500;
/** About a second of work. */
const EVENTS_MAX = 300_000;

export interface ClipOptions {
  /** Show the entries of the first cache, if there is one. */
  readonly ofCache: boolean;
  /** The lab's metrics. See `isAboutValues`. */
  readonly metrics?: readonly string[];
  /** How often the machines are looked at, and the events after which the clip ends. */
  readonly samples?: number;
  readonly events?: number;
  /** Called after each sample. */
  readonly onProgress?: () => void;
}

/**
 * A pool shows only its requests, since the replies would hide them. Messages between replicas that have roles get one of two
 * kinds, since two protocols together have more kinds than there are colours.
 */
function watchHops(trace: Trace, { layout, placeOf }: IndexedLayout, seed: number): Hop[] {
  const hops: Hop[] = [];
  const roles = new Map<NodeId, Role>();
  trace.subscribe('protocol', ({ node, event }) => event.type === 'role' && roles.set(node, event.role));
  const kindBetween = (...nodes: readonly NodeId[]): string | undefined => {
    if (!nodes.every((node) => roles.has(node))) return undefined;
    return nodes.some((node) => roles.get(node)?.endsWith('candidate')) ? 'election' : 'replication or heartbeat';
  };
  const turnOf = turnOfKey(seed);
  trace.subscribe('message', ({ type, time, fromNode, toNode, message }) => {
    const from = placeOf(fromNode);
    const to = placeOf(toNode);
    if (type !== 'send' || time < 0 || from === undefined || to === undefined || from === to) return;
    const { kind } = message;
    if (kind === 'pool/request') {
      const { attempt, key } = message as PoolRequest;
      hops.push({ time, from, to, kind, isRepeated: attempt > 1, turn: layout.ring && turnOf(key) });
    } else if (!kind.startsWith('pool/')) hops.push({ time, from, to, kind: kindBetween(fromNode, toNode) ?? kind });
  });
  return hops;
}

function watchVotes(trace: Trace, { placeOf }: IndexedLayout): CastVote[] {
  const votes: CastVote[] = [];
  const nodes = new Map<ProcessId, NodeId>();
  trace.subscribe('protocol', ({ time, node, process, event }) => {
    nodes.set(process, node);
    if (event.type !== 'promise') return;
    const voter = placeOf(node);
    const candidate = placeOf(nodes.get(event.proposer) ?? -1);
    if (voter !== undefined && candidate !== undefined) votes.push({ time, voter, candidate, term: event.term });
  });
  return votes;
}

/** Probes count only if there is no other client. */
function watchOutcomes(
  trace: Trace,
  { clients }: Scenario,
  { nodes, placeOf }: IndexedLayout,
): Pick<Clip, 'answered' | 'failed' | 'rejected'> {
  const hasUsers = clients.some(({ kind }) => kind !== 'probe');
  const answered: Micros[] = [];
  const failed: Micros[] = [];
  const rejected = nodes.map((): Micros[] => []);
  trace.subscribe('operation', ({ type, time, invokedAt, probe }) => {
    if (type !== 'invoke' && invokedAt >= 0 && !(probe && hasUsers)) (type === 'ok' ? answered : failed).push(time);
  });
  trace.subscribe('attempt', ({ time, node, outcome }) => {
    if (time >= 0 && (outcome === 'refused' || outcome === 'dropped')) rejected[placeOf(node) ?? -1]?.push(time);
  });
  return { answered, failed, rejected };
}

/** The servers that an autoscaler has asked for, and whose machines are still off. */
function watchProvisioning(trace: Trace): ReadonlySet<NodeId> {
  const nodes = new Set<NodeId>();
  trace.subscribe('instance', ({ node, change }) => (change === 'requested' ? nodes.add(node) : nodes.delete(node)));
  return nodes;
}

const asStarting = ({ parts }: MachineView): MachineView => ({
  power: 'up',
  parts: parts.map((part) => ({ ...part, state: 'starting' })),
});

function append<T>(changes: From<T>[], time: Micros, value: T, isSame: (a: T, b: T) => boolean): void {
  const last = changes.at(-1);
  if (last === undefined || !isSame(last.value, value)) changes.push({ time, value });
}

const isSameFaultState = (a: FaultState, b: FaultState): boolean => JSON.stringify(a) === JSON.stringify(b);

export function recordClip(scenario: Scenario, seed: number, options: ClipOptions): Clip {
  const { ofCache, metrics = [], samples = SAMPLES, events = EVENTS_MAX, onProgress } = options;
  const plain = layoutOf(scenario);
  const indexed = { ...plain, layout: { ...plain.layout, ring: ringOf(scenario, seed) } };
  const { layout, nodes, placeOf } = indexed;
  const cache = ofCache ? scenario.services.filter(isPool).find((pool) => pool.cache !== undefined) : undefined;
  let observed!: ObservedState;
  let provisioning!: ReadonlySet<NodeId>;
  let traffic!: Pick<Clip, 'hops' | 'votes' | 'answered' | 'failed' | 'rejected'>;
  let cacheClip: ReturnType<typeof watchCache> | undefined;
  const simulation = buildSimulation(scenario, seed, (trace, kernel) => {
    observed = watchMachines(trace, kernel, scenario.clients, { nodes: new Set(), faults: false });
    provisioning = watchProvisioning(trace);
    cacheClip = cache && watchCache(trace, cache);
    traffic = {
      hops: watchHops(trace, indexed, seed),
      votes: watchVotes(trace, indexed),
      ...watchOutcomes(trace, scenario, indexed),
    };
  });
  const { kernel } = simulation;
  const viewer = createMachineViewer(simulation, observed);
  const viewOf = (node: NodeId): MachineView => {
    const view = viewer(node);
    return view.power === 'off' && provisioning.has(node) ? asStarting(view) : view;
  };
  const values = cache || !isAboutValues(scenario, metrics) ? undefined : watchValues(simulation, seed, indexed);
  const runUntil = (time: Micros): void => {
    if (values === undefined) kernel.run(time, events - kernel.events);
    else while (kernel.events < events && kernel.run(time, 1) > 0) values.look();
  };
  const views = nodes.map((): From<MachineView>[] => []);
  const faultState: From<FaultState>[] = [];
  for (let sample = 0; sample <= samples && kernel.events < events; sample++) {
    runUntil(Math.round((layout.end * sample) / samples));
    for (const [place, node] of nodes.entries()) append(views[place], kernel.now, viewOf(node), isSameView);
    append(faultState, kernel.now, faultStateOf(simulation, nodes, placeOf), isSameFaultState);
    onProgress?.();
  }
  return {
    layout,
    end: Math.max(0, kernel.events < events ? layout.end : kernel.now),
    views,
    faultState,
    ...traffic,
    cache: cacheClip?.(),
    values: values?.clip(),
  };
}
