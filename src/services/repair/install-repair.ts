/**
 * Whoever repairs: for each machine that a rule is about, one action after the other until nobody says any more that something
 * is wrong with it. Publishes `repair`.
 *
 * Automation runs on the machine of the control plane and acts over the network. While that machine is down it does nothing, and
 * nothing to a machine that it is cut off from. Where automation may not act or cannot, people who stand further back in the rule
 * take over; without any, it waits. What has been begun is carried through.
 *
 * All of it is on the calendar: what is still to come is an appointment, which nobody who skips calendar passes.
 */
import type { Cluster } from '../../cluster/cluster.ts';
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { createDraw } from '../../core/distributions/create-draw.ts';
import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import type { ParameterValues } from '../../core/parameters.ts';
import { MINUTE, type Micros } from '../../core/time.ts';
import type { EventHandle } from '../../kernel/event-queue.ts';
import { type Kernel, PRIORITY } from '../../kernel/kernel.ts';
import type { NodeId, RepairObservation } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import { type RepairAction, type RepairWorld, repairActions } from './actions.ts';
import { createLimitKeeper, type LimitKeeper } from './limits.ts';
import { type RepairRule, SIGNALS } from './repair.ts';
import { watchSignals } from './signals.ts';

/** How long until automation tries again to reach a machine. */
const TRY_AGAIN = MINUTE;
const NEVER = Number.POSITIVE_INFINITY;

/** An action of a rule, with the times that it takes. */
interface Step {
  readonly action: RepairAction;
  /** One draw for that machine. */
  takes(node: NodeId): Micros;
  reacts(node: NodeId): Micros;
}

interface Policy {
  readonly rule: RepairRule;
  readonly steps: readonly Step[];
  readonly limits: LimitKeeper;
}

/** A machine that is being looked after; or a service, where nobody says which machine it is. */
interface Case {
  readonly policy: Policy;
  readonly node: NodeId | undefined;
  /** What is tried next. */
  step: number;
  /** How long to wait for what was done to help: the longer, the more often it has not. */
  patience: Micros;
  busy: boolean;
  appointment: EventHandle | undefined;
}

/** After faults are on the calendar, before `cluster.boot`. RangeError for an unknown action. */
export function installRepair(
  cluster: Cluster,
  kernel: Kernel,
  trace: Trace,
  rules: readonly RepairRule[],
  world: RepairWorld,
  seed: number,
): void {
  const home = world.controlPlane.node;
  const policies = rules.map(
    (rule): Policy => ({
      rule,
      steps: rule.do.map(({ name, options }) => stepOf(rule, name, options)),
      limits: createLimitKeeper(rule.limits),
    }),
  );
  const witnesses = world.memberships.filter(({ name }) => rules.some(({ when }) => when === name));
  const isAlert = ({ when }: RepairRule): boolean => !(when in SIGNALS) && witnesses.every(({ name }) => name !== when);
  /** By machine; those of a service by their rule. */
  const cases = new Map<NodeId | string, Case>();

  /** When each machine came back from maintenance; `NEVER` while it is off. Its silence is planned, and no reason for a repair. */
  const backAt = new Map<NodeId | undefined, Micros>();

  function stepOf(rule: RepairRule, name: string, options: ParameterValues): Step {
    const action = repairActions.get(name);
    if (action === undefined) throw new RangeError(`unknown repair action ${name}`);
    const draws = (what: 'takes' | 'reacts'): ((node: NodeId) => Micros) => {
      const spec = options[what] as DistributionSpec | undefined;
      if (spec === undefined) return () => 0;
      const distribution = createDistribution(spec);
      const byNode = new Map<NodeId, () => number>();
      return (node) => {
        const path = `repair/${rule.name}/${name}/${what}/${cluster.topology.nodes[node].name}`;
        const draw = byNode.get(node) ?? createDraw(distribution, seed, path);
        byNode.set(node, draw);
        return Math.max(0, Math.round(draw()));
      };
    };
    return { action, takes: draws('takes'), reacts: draws('reacts') };
  }

  const keyOf = ({ node, policy }: Pick<Case, 'node' | 'policy'>): NodeId | string => node ?? policy.rule.name;
  const nodesOf = ({ node, policy }: Case): readonly NodeId[] => (node === undefined ? policy.rule.nodes : [node]);
  const stillWrong = ({ node, policy }: Case): boolean => signals.holds(policy.rule.when, node);
  const publish = (of: Case, change: RepairObservation['change'], action?: string, cured?: readonly number[]): void =>
    trace.publish({
      kind: 'repair',
      time: kernel.now,
      rule: of.policy.rule.name,
      ...(action === undefined ? {} : { action }),
      nodes: nodesOf(of),
      change,
      ...(cured === undefined ? {} : { cured }),
    });

  const appointment = kernel.register((_a, _b, act) => (act as () => void)(), { name: 'repair' });
  const at = (time: Micros, act: () => void): EventHandle => kernel.at(time, PRIORITY.workload, appointment, 0, 0, act);

  function lookAt(of: Case, time: Micros): void {
    if (of.appointment !== undefined) kernel.cancelScheduled(of.appointment);
    of.appointment = at(time, () => {
      of.appointment = undefined;
      consider(of);
    });
  }

  function take(policy: Policy, node: NodeId | undefined): void {
    const key = keyOf({ policy, node });
    if (cases.has(key) || (node !== undefined && !policy.rule.nodes.includes(node))) return;
    const taken: Case = {
      policy,
      node,
      step: 0,
      patience: policy.rule.limits.coolDown,
      busy: false,
      appointment: undefined,
    };
    cases.set(key, taken);
    publish(taken, 'noticed');
    lookAt(taken, kernel.now);
  }

  /** Nothing is wrong any more, says whom the rule goes by. Others may see that differently. */
  function close(closed: Case): void {
    cases.delete(keyOf(closed));
    const { node } = closed;
    if (node === undefined) return;
    for (const policy of policies) if (signals.holds(policy.rule.when, node)) take(policy, node);
  }

  const looksBroken = (node: NodeId): boolean => signals.accused(node) || cases.get(node)?.busy === true;

  /** When automation may begin, as far as that is known: now, later, or when something has changed. */
  function mayBegin(of: Case, action: RepairAction): Micros {
    const { rule, limits } = of.policy;
    const { node } = of;
    if (action.applies?.(nodesOf(of), world) === false) return NEVER;
    if (node === undefined) return action.findsMachine ? limits.affordable() : NEVER;
    if (cluster.isCutOff(home, node) || cluster.isCutOff(node, home)) return kernel.now + TRY_AGAIN;
    if (limits.tooMany(rule.nodes.filter(looksBroken).length, rule.nodes.length)) return NEVER;
    return limits.affordable();
  }

  function consider(of: Case): void {
    const { policy, node } = of;
    const { now } = kernel;
    if (of.busy) return;
    if (!stillWrong(of)) {
      close(of);
      return;
    }
    // Alerts reach people by themselves.
    if (!cluster.isRunning(home) && !isAlert(policy.rule)) return;
    // Whichever rule it was that has done something to it.
    const rests = node === undefined ? now : Math.max(...policies.map(({ limits }) => limits.restsUntil(node)));
    const waitsUntil = Math.max(rests, (backAt.get(node) ?? -NEVER) + policy.rule.limits.coolDown);
    if (waitsUntil > now) {
      if (waitsUntil < NEVER) lookAt(of, waitsUntil);
      return;
    }
    let soonest = NEVER;
    for (let step = of.step; step < policy.steps.length; step++) {
      const { action } = policy.steps[step];
      const from = action.byPeople ? now : cluster.isRunning(home) ? mayBegin(of, action) : NEVER;
      if (from <= now) {
        of.step = step;
        begin(of, policy.steps[step]);
        return;
      }
      soonest = Math.min(soonest, from);
    }
    if (soonest < NEVER) lookAt(of, soonest);
  }

  function begin(of: Case, { action, takes, reacts }: Step): void {
    const { policy } = of;
    const nodes = nodesOf(of);
    of.busy = true;
    const act = (): void => {
      publish(of, 'begun', action.name);
      // Whoever was woken and finds nothing wrong goes back to sleep.
      if (action.byPeople && !stillWrong(of)) end(of, action, []);
      else {
        if (!action.byPeople) policy.limits.began(kernel.now);
        const after = (then: () => void): void => void at(kernel.now + takes(nodes[0]), then);
        action.run({ nodes, world, after, done: (cured = []) => end(of, action, cured) });
      }
    };
    if (action.byPeople) at(kernel.now + reacts(nodes[0]), act);
    else act();
  }

  function end(of: Case, action: RepairAction, cured: readonly number[]): void {
    const { policy, node } = of;
    publish(of, 'done', action.name, cured);
    of.busy = false;
    if (node !== undefined) policy.limits.ended(node, kernel.now);
    lookAt(of, kernel.now + of.patience);
    if (of.step < policy.steps.length - 1) of.step++;
    else of.patience *= 2;
    considerAll();
  }

  /** What was not to be done may be done now. Only those that wait for nothing else are looked at. */
  function considerAll(): void {
    for (const of of cases.values()) if (!of.busy && of.appointment === undefined) lookAt(of, kernel.now);
  }

  const signals = watchSignals(trace, witnesses, (signal, node) => {
    for (const policy of policies) if (policy.rule.when === signal && signals.holds(signal, node)) take(policy, node);
    const own = node === undefined ? undefined : cases.get(node);
    if (own !== undefined && !own.busy && !stillWrong(own)) lookAt(own, kernel.now);
    considerAll();
  });
  trace.subscribe('maintenance', ({ node, change }) => {
    if (change === 'off') backAt.set(node, NEVER);
    if (change !== 'on') return;
    backAt.set(node, kernel.now);
    considerAll();
  });
  trace.subscribe('node', ({ node, change }) => {
    if (node === home && (change === 'restart' || change === 'resume')) considerAll();
  });
}
