/**
 * Opens a ticket for each machine that a rule's signal reports, and escalates through the rule's actions until the signal has
 * cleared. Publishes `repair`.
 *
 * Automation runs on the control plane's machine and acts over the network. It does nothing while that machine is down, and nothing
 * to a machine from which it is partitioned. If automation may not or cannot act, the ticket goes to a later action by people; if the
 * rule has none, it waits. An action that has begun is always completed.
 *
 * Every pending step is a scheduled event, so time skipping never passes one.
 */

import type { AlgorithmEnvironment } from '../../../algorithms/algorithm-environment.ts';
import { randomStream } from '../../../core/random/random-stream.ts';
import { MINUTE, type Micros } from '../../../core/time.ts';
import type { Cluster, World } from '../../cluster/cluster.ts';
import { type HandlerId, type Kernel, PRIORITY } from '../../kernel/kernel.ts';
import type { NodeId, RepairObservation } from '../../kernel/observation.ts';
import type { EventHandle } from '../../kernel/queue/event-queue.ts';
import type { Trace } from '../../kernel/trace.ts';
import { CONTROL_PLANE } from '../control-plane/install-control-plane.ts';
import { hostedEnvironment } from '../hosted-environment.ts';
import type { RepairAction, RepairWorld } from './actions.ts';
import { type RepairRule, SIGNALS } from './repair.ts';
import type { RepairPolicy, RepairStep } from './repair-policy.ts';
import { createRepairPolicy } from './repair-policy.ts';
import { type Signals, type Witnesses, watchSignals } from './signals.ts';

/** How long until automation tries again to reach a machine. */
const RETRY_INTERVAL = MINUTE;
const NEVER = Number.POSITIVE_INFINITY;

interface Ticket {
  readonly policy: RepairPolicy;
  /** Undefined if the signal is about a whole service. */
  readonly node: NodeId | undefined;
  /** The index of the step to try next. */
  step: number;
  /** How long to wait for an action to help. It doubles whenever the last step has been tried. */
  backoff: Micros;
  /** An action is in progress. */
  busy: boolean;
  nextReview: EventHandle | undefined;
  /** When the paged operator starts to work. */
  arrival?: EventHandle;
}

const keyOf = ({ node, policy }: Pick<Ticket, 'node' | 'policy'>): NodeId | string => node ?? policy.rule.name;
const nodesOf = ({ node, policy }: Ticket): readonly NodeId[] => (node === undefined ? policy.rule.nodes : [node]);

class RepairController {
  private readonly cluster: Cluster;
  private readonly kernel: Kernel;
  private readonly trace: Trace;
  private readonly policies: readonly RepairPolicy[];
  private readonly world: RepairWorld;
  /** The membership services that rules use as their signal. */
  private readonly witnesses: readonly Witnesses[];
  private readonly signals: Signals;
  private readonly callback: HandlerId;
  private readonly environments = new Map<RepairAction, AlgorithmEnvironment>();
  /** By machine, or by rule if the ticket is about a service. */
  private readonly tickets = new Map<NodeId | string, Ticket>();
  /** When each machine came back from maintenance; `NEVER` while it is off. Its silence is planned, and no reason for a repair. */
  private readonly backAt = new Map<NodeId | undefined, Micros>();

  constructor(
    cluster: Cluster,
    kernel: Kernel,
    trace: Trace,
    policies: readonly RepairPolicy[],
    world: RepairWorld,
    seed: number,
  ) {
    const random = randomStream(seed, 'repair/actions');
    for (const { action } of policies.flatMap(({ steps }) => steps))
      this.environments.set(action, hostedEnvironment(kernel, CONTROL_PLANE, action, random));
    this.cluster = cluster;
    this.kernel = kernel;
    this.trace = trace;
    this.policies = policies;
    this.world = world;
    this.witnesses = world.memberships.filter(({ name }) => policies.some(({ rule }) => rule.when === name));
    this.callback = kernel.register((_a, _b, act) => (act as () => void)(), { name: 'repair' });
    const isLost = (node: NodeId): boolean => cluster.isCutOff(node, world.controlPlane.node);
    const isUnheard = (caller: NodeId, server: NodeId): boolean => isLost(caller) && !isLost(server);
    this.signals = watchSignals(trace, this.witnesses, isUnheard, (signal, node) => this.signalChanged(signal, node));
  }

  maintenanceBegan(node: NodeId): void {
    this.backAt.set(node, NEVER);
  }

  maintenanceEnded(node: NodeId): void {
    this.backAt.set(node, this.kernel.now);
    this.reviewBlocked();
  }

  /** Reviews the tickets that wait for some change rather than for a time or an action. */
  reviewBlocked(): void {
    for (const ticket of this.tickets.values()) {
      if (!ticket.busy && ticket.nextReview === undefined) this.reviewAt(ticket, this.kernel.now);
    }
  }

  private signalChanged(signal: string, node: NodeId | undefined): void {
    for (const policy of this.policies) {
      if (policy.rule.when === signal && this.signals.holds(signal, node)) this.open(policy, node);
    }
    const ticket = node === undefined ? undefined : this.tickets.get(node);
    if (ticket !== undefined && !this.isSignalled(ticket)) {
      if (!ticket.busy) this.reviewAt(ticket, this.kernel.now);
      else if (ticket.arrival !== undefined) this.kernel.makeRoutine(ticket.arrival);
    }
    this.reviewBlocked();
  }

  private open(policy: RepairPolicy, node: NodeId | undefined): void {
    const key = keyOf({ policy, node });
    if (this.tickets.has(key) || (node !== undefined && !policy.rule.nodes.includes(node))) return;
    const backoff = policy.rule.limits.coolDown;
    const ticket: Ticket = { policy, node, step: 0, backoff, busy: false, nextReview: undefined };
    this.tickets.set(key, ticket);
    this.publish(ticket, 'noticed');
    this.reviewAt(ticket, this.kernel.now);
  }

  /** The ticket's signal has cleared. The signal of another rule may still report the machine. */
  private close(ticket: Ticket): void {
    this.tickets.delete(keyOf(ticket));
    const { node } = ticket;
    if (node === undefined) return;
    for (const policy of this.policies) if (this.signals.holds(policy.rule.when, node)) this.open(policy, node);
  }

  /** Closes the ticket, begins its next possible action, or schedules another review. */
  private review(ticket: Ticket): void {
    const { policy } = ticket;
    const { now } = this.kernel;
    if (ticket.busy) return;
    if (!this.isSignalled(ticket)) {
      this.close(ticket);
      return;
    }
    // Alerts reach people without the control plane.
    if (!this.cluster.isRunning(this.world.controlPlane.node) && !this.isAlert(policy.rule)) return;
    const coolDownEnd = this.coolDownEnd(ticket);
    if (coolDownEnd > now) {
      if (coolDownEnd < NEVER) this.reviewAt(ticket, coolDownEnd);
      return;
    }
    let soonest = NEVER;
    for (let step = ticket.step; step < policy.steps.length; step++) {
      const { action } = policy.steps[step];
      const from = action.byPeople ? now : this.automationStart(ticket, action);
      if (from <= now) {
        ticket.step = step;
        this.beginAction(ticket, policy.steps[step]);
        return;
      }
      soonest = Math.min(soonest, from);
    }
    if (soonest < NEVER) this.reviewAt(ticket, soonest);
  }

  /** A machine cools down after an action of any rule, and after maintenance. */
  private coolDownEnd({ node, policy }: Ticket): Micros {
    const afterRepair =
      node === undefined ? this.kernel.now : Math.max(...this.policies.map(({ limits }) => limits.restsUntil(node)));
    return Math.max(afterRepair, (this.backAt.get(node) ?? -NEVER) + policy.rule.limits.coolDown);
  }

  /** The earliest time at which automation may begin the action; `NEVER` if something has to change first. */
  private automationStart(ticket: Ticket, action: RepairAction): Micros {
    const { cluster, world } = this;
    const { rule, limits } = ticket.policy;
    const { node } = ticket;
    const home = world.controlPlane.node;
    if (!cluster.isRunning(home) || action.applies?.(nodesOf(ticket), world) === false) return NEVER;
    if (node === undefined) return action.findsMachine ? limits.affordable() : NEVER;
    if (cluster.isCutOff(home, node) || cluster.isCutOff(node, home)) return this.kernel.now + RETRY_INTERVAL;
    const broken = rule.nodes.filter((each) => this.signals.accused(each) || this.tickets.get(each)?.busy === true);
    return limits.tooMany(broken.length, rule.nodes.length) ? NEVER : limits.affordable();
  }

  private beginAction(ticket: Ticket, { action, takes, reacts }: RepairStep): void {
    const { kernel, world } = this;
    const nodes = nodesOf(ticket);
    ticket.busy = true;
    const act = (): void => {
      this.publish(ticket, 'begun', action.name);
      // A person who is paged and finds nothing wrong does nothing.
      if (action.byPeople && !this.isSignalled(ticket)) this.endAction(ticket, action, []);
      else {
        if (!action.byPeople) ticket.policy.limits.began(kernel.now);
        const after = (then: () => void): void => void this.at(kernel.now + takes(nodes[0]), then);
        action.run({
          ...this.environments.get(action),
          nodes,
          world,
          after,
          done: (cured = []) => this.endAction(ticket, action, cured),
        });
      }
    };
    if (action.byPeople) ticket.arrival = this.at(kernel.now + reacts(nodes[0]), act);
    else act();
  }

  private endAction(ticket: Ticket, action: RepairAction, cured: readonly number[]): void {
    const { policy, node } = ticket;
    const { now } = this.kernel;
    this.publish(ticket, 'done', action.name, cured);
    ticket.busy = false;
    if (node !== undefined) policy.limits.ended(node, now);
    this.reviewAt(ticket, now + ticket.backoff);
    if (ticket.step < policy.steps.length - 1) ticket.step++;
    else ticket.backoff *= 2;
    this.reviewBlocked();
  }

  private reviewAt(ticket: Ticket, time: Micros): void {
    if (ticket.nextReview !== undefined) this.kernel.cancelScheduled(ticket.nextReview);
    ticket.nextReview = this.at(time, () => {
      ticket.nextReview = undefined;
      this.review(ticket);
    });
    if (!this.isSignalled(ticket)) this.kernel.makeRoutine(ticket.nextReview);
  }

  private at(time: Micros, act: () => void): EventHandle {
    return this.kernel.at(time, PRIORITY.workload, this.callback, 0, 0, act);
  }

  private isSignalled({ node, policy }: Ticket): boolean {
    return this.signals.holds(policy.rule.when, node);
  }

  private isAlert({ when }: RepairRule): boolean {
    return !(when in SIGNALS) && this.witnesses.every(({ name }) => name !== when);
  }

  private publish(
    ticket: Ticket,
    change: RepairObservation['change'],
    action?: string,
    cured?: readonly number[],
  ): void {
    this.trace.publish({
      kind: 'repair',
      time: this.kernel.now,
      rule: ticket.policy.rule.name,
      ...(action === undefined ? {} : { action }),
      nodes: nodesOf(ticket),
      change,
      ...(cured === undefined ? {} : { cured }),
    });
  }
}

/** Call after the faults are scheduled and before `cluster.boot`. Throws a RangeError for an unknown action. */
export function installRepair(
  { cluster, kernel, trace }: World,
  rules: readonly RepairRule[],
  world: RepairWorld,
  seed: number,
): void {
  const policies = rules
    .filter(({ nodes }) => nodes.length > 0)
    .map((rule) => createRepairPolicy(rule, cluster.topology, seed));
  const controller = new RepairController(cluster, kernel, trace, policies, world, seed);
  trace.subscribe('maintenance', ({ node, change }) => {
    if (change === 'off') controller.maintenanceBegan(node);
    else if (change === 'on') controller.maintenanceEnded(node);
  });
  trace.subscribe('node', ({ node, change }) => {
    if (node === world.controlPlane.node && (change === 'restart' || change === 'resume')) controller.reviewBlocked();
  });
}
