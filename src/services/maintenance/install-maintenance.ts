/**
 * Takes machines out of service one after the other, works on them, and puts them back: what `kubectl drain` and the people
 * who use it do. A disruption budget (`disruption-budget.ts`) says how many machines of a service may be out at a time, so
 * that it waits where faults and releases have been before it; and releases wait for it.
 *
 * Services drain their machines through `Maintainable`.
 *
 * A machine that is down when its turn comes is left until it is back. One that is off since nobody needs it is done at
 * once. Where it cannot go on it says for what it waits, for ever if need be.
 *
 * Where it brings a version of a protocol, that is installed while the machine is off. A rollback turns back wherever it has
 * got to, with the same care.
 */

import type { Cluster } from '../../cluster/cluster.ts';
import type { MachineRepairs } from '../../cluster/control.ts';
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { createDraw } from '../../core/distributions/create-draw.ts';
import { MINUTE, type Micros, SECOND } from '../../core/time.ts';
import { type Kernel, PRIORITY } from '../../kernel/kernel.ts';
import type { MaintenanceObservation, NodeId } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import { kindOf } from '../registry.ts';
import { storeKind } from '../replicated-store/kind.ts';
import type { ReplicatedStore } from '../replicated-store/replicated-store.ts';
import type { Service, Services } from '../service.ts';
import { groupsOf } from '../service.ts';
import { createDisruptionBudget, type Disrupted } from './disruption-budget.ts';
import type { Maintainable } from './maintainable.ts';
import type { MaintenanceSpec } from './maintenance.ts';
import { createStoreDrain } from './store-drain.ts';

export interface MaintainedWorld {
  readonly machines: MachineRepairs;
  readonly services: Services;
}

/** How often it is looked whether something may go on. */
const LOOK_AGAIN = SECOND;
/** An operator insists on an order for so long, then gives it again. */
const INSISTS = MINUTE;
/** Without any step for so long it is waiting. */
const PATIENCE = MINUTE;

/** A version that was there before. */
interface Replaced {
  readonly store: ReplicatedStore;
  readonly node: NodeId;
  readonly version: string;
}

interface Work {
  phase: 'handing-over' | 'draining' | 'off' | 'back';
  /** When that began. */
  since: Micros;
  /** Puts back what was taken away, in this order. */
  readonly undo: (() => void)[];
}

/** After faults are on the calendar, before `cluster.boot`. */
export function installMaintenance(
  cluster: Cluster,
  kernel: Kernel,
  trace: Trace,
  spec: MaintenanceSpec,
  world: MaintainedWorld,
  seed: number,
): void {
  const services = [...world.services.values()].sort((a, b) => Number(hasServers(b)) - Number(hasServers(a)));
  // Leadership transfers and protocol versions exist only in stores.
  const stores = groupsOf(storeKind, services);
  const isCareful = spec.order === 'leader-last';
  const takes = createDistribution(spec.takes);
  let left = [...spec.nodes];
  const works = new Map<NodeId, Work>();
  /** The last step of any machine. */
  let steppedAt: Micros = spec.at;
  let waitsFor: string | undefined;
  /** Ends what releases are held to meanwhile. */
  const limits: (() => void)[] = [];
  const { version, rollback } = spec;
  const upgraded = version === undefined ? [] : stores.filter(({ versions }) => versions?.has(version));
  let replaced: readonly Replaced[] = [];
  let isRolledBack = false;
  let isLooking = false;

  const disrupted = ({ view, maintenance }: Service): readonly Disrupted[] =>
    maintenance?.disrupted?.() ?? [{ name: view.name, nodes: view.replicas(), isWell: cluster.isRunning }];
  const machinesAlone = { name: 'its machine', nodes: spec.nodes, isWell: cluster.isRunning };
  const budget = createDisruptionBudget(spec.unavailable, isCareful ? services.flatMap(disrupted) : [machinesAlone]);
  const isOut = (node: NodeId): boolean => works.has(node);
  const nameOf = (node: NodeId): string => cluster.topology.nodes[node].name;

  function publish(node: NodeId, change: Extract<MaintenanceObservation, { node: NodeId }>['change']): void {
    steppedAt = kernel.now;
    waitsFor = undefined;
    trace.publish({ kind: 'maintenance', time: kernel.now, name: spec.name, node, change });
  }
  const tell = (change: 'begun' | 'waiting' | 'over', detail?: string): void =>
    trace.publish({ kind: 'maintenance', time: kernel.now, name: spec.name, change, detail });

  const { ledFrom, handOver, release } = createStoreDrain(cluster, kernel, stores, {
    isOut,
    isDone: (node) => !left.includes(node),
  });

  /** Undefined while none may. */
  function nextMachine(): NodeId | undefined {
    const others = isCareful ? left.filter((node) => ledFrom(node).length === 0) : [];
    return (others.length > 0 ? others : left).find(
      (node) => !works.has(node) && cluster.isRunning(node) && budget.obstacle(node, isOut) === undefined,
    );
  }

  /** From now on nothing new goes there. */
  function drain(node: NodeId, work: Work): void {
    enter(work, 'draining');
    publish(node, 'draining');
    if (!isCareful) return;
    for (const { vacate } of hostedOn(node)) if (vacate !== undefined) work.undo.push(vacate(node));
  }

  const hostedOn = (node: NodeId): readonly Maintainable[] =>
    services.flatMap(({ view, maintenance }) =>
      maintenance !== undefined && view.replicas().includes(node) ? [maintenance] : [],
    );

  const isEmpty = (node: NodeId): boolean =>
    !isCareful || hostedOn(node).every((service) => service.isEmpty?.(node) !== false);

  /** Puts the version onto a machine that is off, or the former one back. */
  function exchangeVersion(node: NodeId): void {
    if (isRolledBack) {
      for (const former of replaced) if (former.node === node) former.store.versions?.install(node, former.version);
      replaced = replaced.filter((former) => former.node !== node);
      return;
    }
    for (const store of upgraded) {
      if (version === undefined || store.versions === undefined || !store.replicas().includes(node)) continue;
      replaced = [...replaced, { store, node, version: store.versions.installed(node) }];
      store.versions.install(node, version);
    }
  }

  function finalizeUpgrade(): void {
    if (version === undefined || rollback !== undefined) return;
    for (const store of upgraded) {
      const { versions } = store;
      const isEverywhere = store
        .replicas()
        .every((node) => !store.isStarted(node) || versions?.isAtLeast(versions.installed(node), version));
      if (isEverywhere) store.order({ type: 'finalize', version, at: kernel.now, for: INSISTS });
    }
  }

  const back = kernel.register(
    (node) => {
      const work = works.get(node);
      if (work === undefined) return;
      enter(work, 'back');
      for (const undo of work.undo) undo();
      publish(node, 'on');
    },
    { name: 'a machine is back from maintenance' },
  );

  function switchOff(node: NodeId, work: Work): void {
    enter(work, 'off');
    publish(node, 'off');
    // An orderly shutdown closes the connections. After a power cut, peers would lose requests on half-open ones.
    work.undo.unshift(world.machines.turnOff(node, isCareful ? 'stop' : 'crash'));
    exchange(node);
    const name = `maintenance/${spec.name}/${nameOf(node)}`;
    const time: Micros = Math.max(0, Math.round(createDraw(takes, seed, name)()));
    kernel.at(kernel.now + time, PRIORITY.workload, back, node);
  }

  /** What is new about the machine, for good. */
  function exchange(node: NodeId): void {
    exchangeVersion(node);
    if (spec.speed !== undefined) cluster.exchangeCores(node, spec.speed);
  }

  function enter(work: Work, phase: Work['phase']): void {
    work.phase = phase;
    work.since = kernel.now;
  }

  function goOn(node: NodeId, work: Work): void {
    // A transfer may fail, and a leader preference or another order may bring the leadership back.
    const leads = isCareful && (work.phase === 'handing-over' || work.phase === 'draining') && ledFrom(node).length > 0;
    if (leads) handOver(node);
    if (work.phase === 'handing-over' && !leads) drain(node, work);
    if (work.phase === 'draining' && !leads && isEmpty(node) && (!isCareful || release(node))) switchOff(node, work);
    else if (work.phase === 'draining' && kernel.now >= work.since + spec.grace) {
      for (const service of hostedOn(node)) if (service.isEmpty?.(node) === false) service.evict?.(node);
    }
    // A machine whose server has moved away may have nothing left to run.
    const isBack = work.phase === 'back' && (cluster.isRunning(node) || cluster.isSwitchedOff(node));
    if (!isBack || budget.ailing(node) !== undefined) return;
    works.delete(node);
    publish(node, 'done');
  }

  function workOnIdleMachines(): void {
    for (const node of left.filter(cluster.isSwitchedOff)) {
      left = left.filter((other) => other !== node);
      exchange(node);
      publish(node, 'done');
    }
  }

  /** What it is waiting for, where nobody is at work. */
  function obstacle(): string {
    for (const [node, { phase }] of works) {
      const name = nameOf(node);
      const [led] = ledFrom(node);
      if (led !== undefined && phase !== 'back') return `${led.name} is still led from ${name}`;
      if (phase !== 'back') return `${name} still has something to do`;
      return cluster.isRunning(node) ? `${budget.ailing(node)} does not work on ${name} yet` : `${name} is down`;
    }
    for (const node of left) {
      const found = cluster.isRunning(node) ? budget.obstacle(node, isOut) : undefined;
      if (found === undefined) continue;
      const { service, out } = found;
      const why = cluster.isRunning(out) ? 'does not work there' : 'is down there';
      return `${nameOf(out)} is out: ${service} ${why}`;
    }
    return `${nameOf(left[0])} is down`;
  }

  const look = kernel.register(
    () => {
      for (const { maintenance } of services) maintenance?.look?.();
      budget.look();
      for (const [node, work] of works) goOn(node, work);
      workOnIdleMachines();
      for (let node = nextMachine(); node !== undefined; node = nextMachine()) {
        const next = node;
        left = left.filter((other) => other !== next);
        const work: Work = { phase: 'handing-over', since: kernel.now, undo: [] };
        works.set(next, work);
        if (isCareful && ledFrom(next).length > 0) handOver(next);
        else drain(next, work);
      }
      isLooking = left.length + works.size > 0;
      if (!isLooking) {
        for (const lift of limits.splice(0)) lift();
        finalizeUpgrade();
        if (rollback === undefined || isRolledBack) tell('over');
        return;
      }
      const isAtWork = [...works.values()].some(({ phase }) => phase === 'off');
      if (!isAtWork && kernel.now >= steppedAt + PATIENCE) {
        const found = obstacle();
        if (found !== waitsFor) tell('waiting', found);
        waitsFor = found;
      }
      kernel.at(kernel.now + LOOK_AGAIN, PRIORITY.workload, look);
    },
    { name: `maintenance ${spec.name}` },
  );

  function beginLooking(): void {
    if (isLooking) return;
    isLooking = true;
    steppedAt = kernel.now;
    if (isCareful) {
      limits.push(...services.flatMap(({ maintenance }) => maintenance?.begin?.(spec.unavailable) ?? []));
    }
    kernel.at(kernel.now, PRIORITY.workload, look);
  }
  const begin = kernel.register(
    () => {
      tell('begun');
      beginLooking();
    },
    { name: `maintenance ${spec.name} begins` },
  );
  kernel.at(spec.at, PRIORITY.workload, begin);
  if (rollback === undefined) return;
  const rollBack = kernel.register(
    () => {
      isRolledBack = true;
      for (const [node, { phase }] of works) if (phase === 'off') exchangeVersion(node);
      left = spec.nodes.filter((node) => replaced.some((former) => former.node === node));
      beginLooking();
    },
    { name: `rollback of ${spec.name}` },
  );
  kernel.at(rollback, PRIORITY.workload, rollBack);
}

/** Where several services hold up a machine, messages name the first. Those whose servers answer calls and can move come first. */
function hasServers({ spec }: Service): boolean {
  const { callable, movable } = kindOf(spec);
  return callable !== undefined && movable === true;
}
