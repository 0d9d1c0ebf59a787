/**
 * Takes the machines of one maintenance through their phases: hand over leadership, drain, switch off, come back, recover.
 *
 * A machine that is down when its turn comes waits until it is back. A machine that is switched off because it is not needed is
 * done at once.
 */

import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import { createDraw } from '../../../core/distributions/create-draw.ts';
import type { Micros } from '../../../core/time.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { MachineRepairs } from '../../cluster/control.ts';
import { type HandlerId, type Kernel, PRIORITY } from '../../kernel/kernel.ts';
import type { MaintenanceObservation, NodeId } from '../../kernel/observation.ts';
import { kindOf } from '../registry.ts';
import type { Service } from '../service.ts';
import { createDisruptionBudget, type Disrupted, type DisruptionBudget } from './disruption-budget.ts';
import type { Maintainable } from './maintainable.ts';
import type { MaintainedReplicas } from './maintained-replicas.ts';
import type { MaintenanceSpec } from './maintenance.ts';
import { createStoreDrain, type StoreDrain } from './store-drain.ts';
import { createVersionUpgrade, type VersionUpgrade } from './version-upgrade.ts';

export interface RotationPlan {
  readonly spec: MaintenanceSpec;
  readonly seed: number;
  readonly machines: MachineRepairs;
  readonly services: readonly Service[];
  /** The stores among `services`. Only they transfer their leadership, and have protocol versions. */
  readonly stores: readonly MaintainedReplicas[];
  /** A machine has taken a step. */
  stepped(node: NodeId, change: Extract<MaintenanceObservation, { node: NodeId }>['change']): void;
}

/** The work on one machine. */
interface Work {
  phase: 'handing-over' | 'draining' | 'off' | 'back';
  /** When the phase began. */
  since: Micros;
  /** Called in this order to put the machine back into service. */
  readonly undo: (() => void)[];
}

export class MachineRotation {
  /** Whether services are drained and their budgets respected. Otherwise the power is simply cut. */
  readonly isGraceful: boolean;
  readonly upgrade: VersionUpgrade;

  private readonly cluster: Cluster;
  private readonly kernel: Kernel;
  private readonly plan: RotationPlan;
  private readonly budget: DisruptionBudget;
  private readonly storeDrain: StoreDrain;
  private duration: ReturnType<typeof createDistribution>;
  /** Counted from 1. */
  private occurrence = 1;
  private readonly switchOn: HandlerId;
  /** The machines whose turn has not come yet. */
  private waiting: NodeId[];
  private readonly inProgress = new Map<NodeId, Work>();
  private readonly isOut = (node: NodeId): boolean => this.inProgress.has(node);

  constructor(cluster: Cluster, kernel: Kernel, plan: RotationPlan) {
    const { spec, services, stores } = plan;
    this.cluster = cluster;
    this.kernel = kernel;
    this.plan = plan;
    this.isGraceful = spec.order === 'leader-last';
    this.duration = createDistribution(spec.takes);
    this.waiting = [...spec.nodes];
    this.upgrade = createVersionUpgrade(stores, spec.version);
    const disrupted = ({ view, maintenance }: Service): readonly Disrupted[] =>
      maintenance?.disrupted?.() ?? [{ name: view.name, nodes: view.replicas(), isWell: cluster.isRunning }];
    const machinesAlone = { name: 'its machine', nodes: spec.nodes, isWell: cluster.isRunning };
    this.budget = createDisruptionBudget(
      spec.unavailable,
      this.isGraceful ? services.flatMap(disrupted) : [machinesAlone],
    );
    const isDone = (node: NodeId): boolean => !this.waiting.includes(node);
    this.storeDrain = createStoreDrain(cluster, kernel, stores, { isOut: this.isOut, isDone });
    this.switchOn = kernel.register((node) => this.bringBack(node), { name: 'a machine is back from maintenance' });
  }

  /** Puts all machines in line. A bad occurrence keeps each of them off for longer. */
  begin(occurrence: number, isBad: boolean): void {
    const { nodes, takes, bad } = this.plan.spec;
    this.occurrence = occurrence;
    this.duration = createDistribution(isBad && bad !== undefined ? bad.takes : takes);
    this.waiting = [...nodes];
  }

  isFinished(): boolean {
    return this.waiting.length + this.inProgress.size === 0;
  }

  hasMachineOff(): boolean {
    return [...this.inProgress.values()].some(({ phase }) => phase === 'off');
  }

  /** Takes every step that is possible now. */
  advance(): void {
    for (const { maintenance } of this.plan.services) maintenance?.look?.();
    this.budget.look();
    for (const [node, work] of this.inProgress) this.advanceMachine(node, work);
    for (const node of this.waiting.filter(this.cluster.isSwitchedOff)) {
      this.dequeue(node);
      this.applyChanges(node);
      this.plan.stepped(node, 'done');
    }
    for (let node = this.nextMachine(); node !== undefined; node = this.nextMachine()) {
      this.dequeue(node);
      const work: Work = { phase: 'handing-over', since: this.kernel.now, undo: [] };
      this.inProgress.set(node, work);
      if (this.mustHandOver(node)) this.storeDrain.handOver(node);
      else this.drain(node, work);
    }
  }

  /** Starts over with the machines that have been upgraded, to restore their previous version. */
  rollBack(): void {
    const { upgrade } = this;
    upgrade.rollBack();
    for (const [node, { phase }] of this.inProgress) if (phase === 'off') upgrade.install(node);
    this.waiting = this.plan.spec.nodes.filter(upgrade.isUpgraded);
  }

  /** What the maintenance is waiting for. Requires that it is unfinished and that no machine is off. */
  obstacle(): string {
    const { cluster, budget } = this;
    for (const [node, { phase }] of this.inProgress) {
      const name = this.nameOf(node);
      const [led] = this.storeDrain.ledFrom(node);
      if (led !== undefined && phase !== 'back') return `${led.name} is still led from ${name}`;
      if (phase !== 'back') return `${name} is still draining`;
      return cluster.isRunning(node) ? `${budget.ailing(node)} does not work on ${name} yet` : `${name} is down`;
    }
    for (const node of this.waiting) {
      const found = cluster.isRunning(node) ? budget.obstacle(node, this.isOut) : undefined;
      if (found === undefined) continue;
      const { service, out } = found;
      const why = cluster.isRunning(out) ? 'does not work there' : 'is down there';
      return `${this.nameOf(out)} is out: ${service} ${why}`;
    }
    return `${this.nameOf(this.waiting[0])} is down`;
  }

  /** The next machine that the budget allows, with leaders last. Those that cannot name their successor come after those that can. */
  private nextMachine(): NodeId | undefined {
    const { cluster, budget, isOut } = this;
    const elected = this.isGraceful
      ? this.plan.services
          .filter(({ spec, maintenance }) => kindOf(spec).hasLeader && maintenance?.stores === undefined)
          .map(({ view }) => view.leader())
      : [];
    const others = this.waiting.filter((node) => !elected.includes(node));
    const followers = others.filter((node) => !this.mustHandOver(node));
    return [followers, others, this.waiting]
      .find(({ length }) => length > 0)
      ?.find((node) => !isOut(node) && cluster.isRunning(node) && budget.obstacle(node, isOut) === undefined);
  }

  private advanceMachine(node: NodeId, work: Work): void {
    const { cluster } = this;
    // A transfer may fail, and a leader preference or an admin operation may bring the leadership back.
    const leads = (work.phase === 'handing-over' || work.phase === 'draining') && this.mustHandOver(node);
    if (leads) this.storeDrain.handOver(node);
    if (work.phase === 'handing-over' && !leads) this.drain(node, work);
    if (work.phase === 'draining') this.continueDrain(node, work, leads);
    // A machine whose server has moved away may have nothing left to run.
    const isBack = work.phase === 'back' && (cluster.isRunning(node) || cluster.isSwitchedOff(node));
    if (!isBack || this.budget.ailing(node) !== undefined) return;
    this.inProgress.delete(node);
    this.plan.stepped(node, 'done');
  }

  /** No new work goes to the machine from now on. */
  private drain(node: NodeId, work: Work): void {
    this.enter(work, 'draining');
    this.plan.stepped(node, 'draining');
    if (!this.isGraceful) return;
    for (const { vacate } of this.servicesOn(node)) if (vacate !== undefined) work.undo.push(vacate(node));
  }

  /** Switches the machine off once it is empty, and evicts what is left after the grace period. */
  private continueDrain(node: NodeId, work: Work, leads: boolean): void {
    const hosted = this.servicesOn(node);
    const isBusy = (service: Maintainable): boolean => service.isEmpty?.(node) === false;
    if (!this.isGraceful || (!leads && !hosted.some(isBusy) && this.storeDrain.release(node))) {
      this.switchOff(node, work);
    } else if (this.kernel.now >= work.since + this.plan.spec.grace) {
      for (const service of hosted) if (isBusy(service)) service.evict?.(node);
    }
  }

  private switchOff(node: NodeId, work: Work): void {
    const { spec, seed, machines } = this.plan;
    this.enter(work, 'off');
    this.plan.stepped(node, 'off');
    // An orderly shutdown closes the connections. After a power cut, peers would lose requests on half-open ones.
    work.undo.unshift(machines.turnOff(node, this.isGraceful ? 'stop' : 'crash'));
    this.applyChanges(node);
    const stream = `maintenance/${spec.name}/${this.nameOf(node)}`;
    const draw = createDraw(this.duration, seed, this.occurrence === 1 ? stream : `${stream}/${this.occurrence}`);
    this.kernel.at(this.kernel.now + Math.max(0, Math.round(draw())), PRIORITY.workload, this.switchOn, node);
  }

  private bringBack(node: NodeId): void {
    const work = this.inProgress.get(node);
    if (work === undefined) return;
    this.enter(work, 'back');
    for (const undo of work.undo) undo();
    this.plan.stepped(node, 'on');
  }

  /** The lasting changes to the machine: its protocol version and its speed. */
  private applyChanges(node: NodeId): void {
    const { speed } = this.plan.spec;
    this.upgrade.install(node);
    if (speed !== undefined) this.cluster.exchangeCores(node, speed);
  }

  private mustHandOver(node: NodeId): boolean {
    return this.isGraceful && this.storeDrain.ledFrom(node).length > 0;
  }

  private servicesOn(node: NodeId): readonly Maintainable[] {
    return this.plan.services.flatMap(({ view, maintenance }) =>
      maintenance !== undefined && view.replicas().includes(node) ? [maintenance] : [],
    );
  }

  private dequeue(node: NodeId): void {
    this.waiting = this.waiting.filter((other) => other !== node);
  }

  private enter(work: Work, phase: Work['phase']): void {
    work.phase = phase;
    work.since = this.kernel.now;
  }

  private nameOf(node: NodeId): string {
    return this.cluster.topology.nodes[node].name;
  }
}
