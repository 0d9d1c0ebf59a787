/**
 * Tracks the active faults. Every injection is one occurrence with its own id, which lasts from the observation of its
 * start to that of its end. Its effect is undone exactly once, when it expires or is healed.
 */

import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { getOrCreate } from '../../core/get-or-create.ts';
import type { ParameterValues } from '../../core/parameters.ts';
import type { RandomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';
import type { Cure, MachineRepairs } from '../cluster/control.ts';
import { isWantedKind } from '../cluster/link-touch.ts';
import type { NodePlan } from '../cluster/topology.ts';
import type { NodeId, NodeObservation, ObservationKind } from '../kernel/observation.ts';
import type { FaultEffects } from '../kernel/observations/fault-effects.ts';
import { ENDS_PROCESSES, hasAnyEffect, hasOnlyEffects } from '../kernel/observations/fault-effects.ts';
import type { EventHandle } from '../kernel/queue/event-queue.ts';
import { servicesNamedBy } from './data-fault.ts';
import { effectsOf } from './declared-effects.ts';
import { describeGroup, describeGroupInGeneral, isPlural } from './describe-group.ts';
import { isNamed } from './fault.ts';
import type { FaultInjection, FaultKind, Heal } from './fault-kind.ts';
import { actsOnMachines, FaultReach, NEEDS_PROCESSES } from './fault-reach.ts';
import type { FaultTimers } from './fault-timers.ts';
import { traitsOf } from './fault-traits.ts';
import { createOutageHolds } from './overlapping-outages.ts';
import { withDefaults } from './parameter-values.ts';
import { createPerNodeUndo, type PerNodeUndo } from './per-node-undo.ts';
import { resolveGroups } from './resolve-groups.ts';
import { namesNode, type Target } from './target.ts';
import type { FaultWorld } from './world.ts';

export interface ActiveFault {
  /** Numbers the occurrences of a run, from 0. */
  readonly id: number;
  /** The fault's name in the scenario. */
  readonly name: string;
  readonly kind: string;
  readonly effects?: FaultEffects;
  readonly description: string;
  readonly nodes: readonly NodeId[];
  /** Simulated times. Without `until`, the fault lasts until it is healed. */
  readonly since: Micros;
  readonly until?: Micros;
  /** The fault causes no further changes until it ends. */
  readonly inert: boolean;
  /** It reacts to messages, so none may be left out. */
  readonly watchesMessages?: boolean;
}

export interface PlannedInjection {
  readonly name: string;
  readonly kind: FaultKind;
  readonly targets: readonly Target[];
  readonly parameters: ParameterValues;
  /** Until healed, or until its natural end, if absent. */
  readonly length?: Micros;
  /** The part of `length` for which it waits for a repairer. */
  readonly repairWait?: Micros;
  /** Called when it is over. */
  readonly over?: () => void;
  /** Draws for random targets, and for the kind's own choices. */
  readonly choices: RandomStream;
  readonly effects: RandomStream;
  /** That of the fault which injects this one. Default: its own. */
  readonly reach?: FaultReach;
}

export interface Occurrences {
  /**
   * Injects the fault and returns the affected servers. Returns undefined for a miss: a target currently selects no
   * machine, or the fault has no end and still affects the same machines, so that repeating it would have no effect.
   */
  inject(attempt: PlannedInjection): { readonly servers: readonly NodeId[]; readonly end: Heal } | undefined;
  /** The active faults, in order of injection. */
  active(): readonly ActiveFault[];
  /** What an active fault was injected with, and the machines that its targets selected. */
  injectionOf(id: number): Pick<Entry, 'attempt' | 'groups'> | undefined;
  /** Whether all active faults are inert: they cause no further changes until they end, like a machine that is down. */
  inert(): boolean;
  /** `listener` is called after each step that an active fault takes by itself, as when a link flaps. One at most. */
  onStep(listener: (fault: ActiveFault) => void): void;
  /** Ends the active occurrences of a fault, or of all of them. Their schedules go on. */
  heal(name?: string): void;
  /** What the injections of the named fault have reached so far. */
  reachOf(name: string): FaultReach;
  /** The operations that repair rules use. */
  readonly repairs: MachineRepairs;
}

interface Entry extends ActiveFault {
  /** The affected machines that have not been repaired since. */
  nodes: readonly NodeId[];
  readonly category: string;
  readonly endedBy: FaultKind['endedBy'];
  readonly endsWithProcess?: true;
  readonly nodeUndo: PerNodeUndo;
  readonly reach: FaultReach;
  readonly attempt: PlannedInjection;
  readonly groups: readonly (readonly NodeId[])[];
  readonly addedLatency?: Micros;
  readonly losesData?: true;
  readonly timers: Set<EventHandle>;
  readonly watchers: Map<ObservationKind, (observation: never) => void>;
  undo?: Heal;
}

const isCrashedClient = ({ kind, targets }: PlannedInjection, { name, canCrash }: NodePlan): boolean =>
  kind.crashesClients === true && canCrash === true && namesNode(targets[0], name);

const describeWait = ({ repairWait = 0 }: PlannedInjection): string =>
  repairWait > 0 ? ' (waits for a repairer)' : '';

const RUNS_AGAIN: ReadonlySet<NodeObservation['change']> = new Set(['start', 'restart', 'resume'] as const);

/** What an unnamed fault injects in turn has the name of its kind. */
const isDefaultName = (fault: ActiveFault): boolean => fault.name === fault.kind || !isNamed(fault);

export function createOccurrences(world: FaultWorld, timers: FaultTimers): Occurrences {
  const { kernel, trace, cluster } = world;
  const surroundings = {
    topology: cluster.topology,
    services: world.services,
    isRunning: (node: NodeId) => cluster.isRunning(node),
  };
  const servers = new Set(cluster.topology.nodes.filter(({ role }) => role !== 'client').map(({ id }) => id));
  const holds = createOutageHolds(cluster);
  const entries = new Map<number, Entry>();
  const reaches = new Map<string, FaultReach>();
  const reachOf = (name: string): FaultReach => getOrCreate(reaches, name, () => new FaultReach());
  let next = 0;
  let stepped: ((fault: ActiveFault) => void) | undefined;

  const publish = (entry: Entry, phase: 'start' | 'end'): void => {
    const { id, kind: fault, description, category, nodes, until, effects, losesData, addedLatency } = entry;
    const observation = {
      kind: 'fault',
      time: kernel.now,
      id,
      phase,
      fault,
      description,
      category,
      nodes,
      until,
      effects,
      losesData,
      addedLatency,
    } as const;
    trace.publish(isDefaultName(entry) ? observation : { ...observation, name: entry.name });
  };

  const isDownSinceBefore = ({ id }: Entry, node: NodeId): boolean =>
    touching(node).some((other) => other.id < id && hasAnyEffect(other.effects, ENDS_PROCESSES));

  const end = (entry: Entry): void => {
    if (!entries.delete(entry.id)) return;
    for (const timer of entry.timers) timers.cancel(timer);
    entry.undo?.();
    if (hasOnlyEffects(entry.effects, NEEDS_PROCESSES))
      for (const node of entry.nodes) if (isDownSinceBefore(entry, node)) entry.reach.discount(node);
    publish(entry, 'end');
    entry.attempt.over?.();
  };

  const heal = (name: string | undefined, except?: number): void => {
    for (const entry of [...entries.values()]) {
      if (entry.id !== except && (name === undefined || entry.name === name)) end(entry);
    }
  };

  /** Ends the fault on one machine. The occurrence ends with its last machine. */
  const letGo = (entry: Entry, node: NodeId): void => {
    if (entry.nodes.length === 1) end(entry);
    else {
      entry.nodes = entry.nodes.filter((other) => other !== node);
      entry.nodeUndo.undoOn(node);
    }
  };
  const touching = (node: NodeId): Entry[] => [...entries.values()].filter(({ nodes }) => nodes.includes(node));
  // Repairs, maintenance, releases, admin operations, autoscalers and other faults all restart machines.
  trace.subscribe('node', ({ node, change, processes }) => {
    if (!RUNS_AGAIN.has(change) || processes !== undefined) return;
    for (const entry of touching(node)) if (entry.endsWithProcess) letGo(entry, node);
  });
  /** A fault with an end of its own lasts until then, unless it ends with its process or leaves with its machine. */
  const cure = (node: NodeId, by: Cure): readonly number[] => {
    const cured = touching(node).filter(({ until, endedBy, endsWithProcess }) => {
      if (endsWithProcess) return true;
      if (by === 'people') return until === undefined;
      if (by === 'replacement') return endedBy !== undefined;
      return until === undefined && endedBy === by;
    });
    for (const entry of cured) {
      if (by === 'people' && entry.until === undefined) end(entry);
      else letGo(entry, node);
    }
    // An operator also restarts the processes that halted by themselves.
    if (by === 'people') holds.revive(node);
    return cured.map(({ id }) => id);
  };

  const afterFor =
    (entry: Entry): FaultInjection['after'] =>
    (delay, action) => {
      const timer = timers.at(kernel.now + delay, entry.id, () => {
        entry.timers.delete(timer);
        action();
        stepped?.(entry);
      });
      entry.timers.add(timer);
    };

  const restartInPlace = (entry: Entry, random: RandomStream): void => {
    for (const node of entry.nodes) {
      const spec = world.services.find((each) => each.restartInPlace && each.replicas().includes(node))?.restartInPlace;
      if (spec === undefined) continue;
      const delay = Math.max(1, Math.round(createDistribution(spec).sample(random)));
      afterFor(entry)(delay, () => entry.nodes.includes(node) && letGo(entry, node));
    }
  };

  /** When it will be over, if that is known; a length beyond exact time is for ever. */
  const endTime = ({ kind, parameters, length }: PlannedInjection, affected: number): Micros | undefined => {
    if (!kind.lasting) return kernel.now;
    const until = kernel.now + (length ?? kind.naturalLength?.(parameters, affected) ?? Number.POSITIVE_INFINITY);
    return until <= Number.MAX_SAFE_INTEGER ? until : undefined;
  };

  const sameGroups = (a: Entry['groups'], b: Entry['groups']): boolean =>
    a.every((group, i) => group.length === b[i].length && group.every((node, j) => node === b[i][j]));
  const holdsAlready = (name: string, groups: Entry['groups']): boolean =>
    [...entries.values()].some((entry) => entry.name === name && sameGroups(entry.groups, groups));

  /** The trace keeps its subscribers for ever, so all faults share one for each kind. */
  const watched = new Set<ObservationKind>();
  const watch = (entry: Entry, kind: ObservationKind, watcher: (observation: never) => void): void => {
    entry.watchers.set(kind, watcher);
    if (watched.has(kind)) return;
    watched.add(kind);
    trace.subscribe(kind, (observation) => {
      for (const { watchers } of entries.values()) watchers.get(kind)?.(observation as never);
    });
  };

  const injectFaultFor =
    (parent: Entry, { choices, effects }: PlannedInjection): FaultInjection['injectFault'] =>
    (kind, groups, length = Number.POSITIVE_INFINITY, over) => {
      const named = (node: NodeId): Target => ({ type: 'node', name: cluster.topology.nodes[node].name });
      return occurrences.inject({
        kind,
        over,
        choices,
        effects,
        reach: reachOf(parent.name),
        name: isDefaultName(parent) ? kind.name : parent.name,
        targets: groups.map((group): Target => ({ type: 'union', parts: group.map(named) })),
        parameters: withDefaults(kind.name, kind.parameters, {}),
        length: Math.min(length, (parent.until ?? Number.POSITIVE_INFINITY) - kernel.now),
      })?.end;
    };

  const occurrences: Occurrences = {
    inject(attempt) {
      const { name, kind, targets, parameters, reach = reachOf(name) } = attempt;
      reach.attempts++;
      const groups = resolveGroups(targets, surroundings, attempt.choices);
      if (targets.some(({ type }, index) => type !== 'rest' && groups[index].length === 0)) return undefined;
      const affected = groups
        .flat()
        .filter((node) => servers.has(node) || isCrashedClient(attempt, cluster.topology.nodes[node]));
      if (kind.targets === 'nodes' && affected.length === 0) return undefined;
      const until = endTime(attempt, affected.length);
      if (until === undefined && holdsAlready(name, groups)) return undefined;

      const texts = targets.map((target, index) => describeGroup(target, groups[index], cluster.topology));
      const named = groups.filter((_, index) => targets[index].type !== 'rest').flat();
      const effects = effectsOf(kind, parameters);
      const { inert, endedBy, endsWithProcess } = traitsOf(kind, parameters);
      const entry: Entry = {
        id: next++,
        name,
        kind: kind.name,
        description: kind.describe(texts, parameters, isPlural(targets[0])) + describeWait(attempt),
        category: kind.describe(targets.map(describeGroupInGeneral), parameters, isPlural(targets[0])),
        nodes: kind.targets === 'nodes' ? affected : named,
        since: kernel.now,
        until,
        groups,
        timers: new Set(),
        watchers: new Map(),
        inert,
        effects,
        losesData: kind.losesData,
        addedLatency: kind.addedLatency?.(parameters),
        endedBy,
        endsWithProcess,
        nodeUndo: createPerNodeUndo(cluster, holds, effects, reach),
        reach,
        attempt,
      };
      entries.set(entry.id, entry);
      reach.injections++;
      if (actsOnMachines(kind, effects)) for (const node of affected) reach.actOn(node);
      publish(entry, 'start');
      const after = afterFor(entry);
      entry.undo = (kind.inject ?? kind.strike)?.call(kind, {
        cluster: entry.nodeUndo.cluster,
        holds: entry.nodeUndo.holds,
        groups,
        servers: affected,
        parameters,
        random: attempt.effects,
        after,
        healNamed(healed) {
          const before = entries.size;
          heal(healed, entry.id);
          reach.isTouched ||= entries.size < before;
        },
        watch: (observed, watcher) =>
          watch(entry, observed, (observation: Parameters<typeof watcher>[0]) => {
            if (observation.kind === 'message')
              isWantedKind(parameters.messages as string | undefined, observation.message.kind, reach);
            watcher(observation);
          }),
        injectFault: injectFaultFor(entry, attempt),
        flushCaches() {
          const named = servicesNamedBy(targets);
          const services = world.services.filter((service) => named.length === 0 || named.includes(service.name));
          for (const service of services) for (const node of affected) service.flushCache?.(node);
        },
        affectData(effect) {
          const { nodes } = entry;
          const description = isDefaultName(entry) ? entry.description : name;
          world.injectDataFault?.({ effect, kind: kind.name, description, nodes, services: servicesNamedBy(targets) });
        },
      });
      if (kind.endedBySupervisor) restartInPlace(entry, attempt.effects);
      if (!kind.lasting) end(entry);
      else if (entry.until !== undefined) after(entry.until - kernel.now, () => end(entry));
      return { servers: affected, end: () => end(entry) };
    },
    active: () =>
      [...entries.values()].map(({ id, name, kind, effects, description, nodes, since, until, inert, watchers }) => ({
        id,
        name,
        kind,
        effects,
        description,
        nodes,
        since,
        until,
        inert,
        watchesMessages: watchers.has('message'),
      })),
    injectionOf: (id) => entries.get(id),
    onStep(listener) {
      stepped = listener;
    },
    inert: () => [...entries.values()].every(({ inert }) => inert),
    heal,
    reachOf,
    repairs: { turnOff: (node, how = 'crash') => holds.down(node, how), cure },
  };
  return occurrences;
}
