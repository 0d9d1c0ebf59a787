/** The registry of repair actions, by name. Plug-ins add theirs before a scenario is read. */

import type { AlgorithmEnvironment } from '../../../algorithms/algorithm-environment.ts';
import { addWithMetrics, whileWithMetrics } from '../../../algorithms/metric-registry.ts';
import type { MeteredAlgorithm } from '../../../algorithms/own-metrics.ts';
import { constantSpec, type DistributionSpec } from '../../../core/distributions/distribution.ts';
import type { Parameters } from '../../../core/parameters.ts';
import { HOUR, MINUTE, type Micros, SECOND } from '../../../core/time.ts';
import type { MachineRepairs } from '../../cluster/control.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { ControlPlane } from '../control-plane/install-control-plane.ts';
import type { MembershipGroup } from '../detection/member-group.ts';
import type { ServiceSpec } from '../service.ts';

export interface RepairWorld {
  readonly machines: MachineRepairs;
  readonly controlPlane: ControlPlane;
  readonly memberships: readonly MembershipGroup[];
  /** The machines whose work the control plane can restart elsewhere. */
  readonly movable: ReadonlySet<NodeId>;
  isRunning(node: NodeId): boolean;
  now(): Micros;
}

/** One repair that an action is asked to perform. The members of `AlgorithmEnvironment` are absent only in a test's own order. */
export interface RepairOrder extends Partial<AlgorithmEnvironment> {
  /** One machine, or all machines of a service if the signal does not identify the broken one. */
  readonly nodes: readonly NodeId[];
  readonly world: RepairWorld;
  /** Calls `then` after the time that the action takes. */
  after(then: () => void): void;
  /** Call this once. `cured`: the faults that no longer affect the machine. */
  done(cured?: readonly number[]): void;
}

export interface RepairAction extends MeteredAlgorithm {
  /** Kebab-case, as scenarios write it. */
  readonly name: string;
  readonly summary: string;
  /** `takes`: the action's duration, if that is not simulated. `reacts`: the time until an operator begins. */
  readonly options: Parameters;
  /**
   * Human operators perform the action. They need no network path to the machine, and the repair limits do not apply.
   */
  readonly byPeople?: true;
  /** The action affects only the work on the machine, and does not repair the machine itself. */
  readonly sparesMachine?: true;
  /** The action can locate the broken machine if only the service is known. */
  readonly findsMachine?: true;
  /** Whether it can ever apply to the machines of this service. A rule without such an action gets a warning. Absent: it can. */
  suits?(service: ServiceSpec, kind: { readonly movable?: boolean }): boolean;
  /** Whether the action is applicable to these machines. Absent: always. */
  applies?(nodes: readonly NodeId[], world: RepairWorld): boolean;
  run(order: RepairOrder): void;
}

const takes = (standard: DistributionSpec, source: string): Parameters => ({
  takes: { type: 'random-duration', doc: 'how long the repair action takes', default: standard, source },
});

function powerCycle(
  { nodes: [node], world: { machines }, after, done }: RepairOrder,
  cure: 'restart' | 'replacement',
): void {
  const turnOn = machines.turnOff(node);
  after(() => {
    const cured = machines.cure(node, cure);
    turnOn();
    done(cured);
  });
}

const restart: RepairAction = {
  name: 'restart',
  summary:
    'power-cycles the node: this ends any pause, and a crash for which the scenario sets no duration. It does not cure slowness',
  options: takes(constantSpec(MINUTE), 'a choice: firmware, kernel and services are up within about a minute'),
  run: (context) => powerCycle(context, 'restart'),
};

const replace: RepairAction = {
  name: 'replace',
  summary: 'replaces the node by a new one with its name and disk contents; ends faults such as crashes and slow disks',
  options: takes(constantSpec(97 * SECOND), 'Mao and Humphrey, IEEE CLOUD 2012: Linux on EC2, on average'),
  run: (context) => powerCycle(context, 'replacement'),
};

const evict: RepairAction = {
  name: 'evict',
  summary: "reschedules the node's work on a free node, if there is one; the node itself is not repaired",
  sparesMachine: true,
  options: {},
  suits: (_, { movable }) => movable === true,
  applies: ([node], { movable }) => movable.has(node),
  run({ nodes: [node], world: { controlPlane }, done }) {
    controlPlane.giveUp(node);
    controlPlane.replace();
    done();
  },
};

const page: RepairAction = {
  name: 'page',
  summary: 'pages the on-call operator, who then ends any pause, and any fault for which the scenario sets no duration',
  byPeople: true,
  options: {
    reacts: {
      type: 'random-duration',
      doc: 'the time until the operator starts to work',
      default: constantSpec(5 * MINUTE),
      source:
        'greatcircle.com, "How often should your engineers be on call?", 2018: 5 min at Google where it is urgent',
    },
    ...takes(
      { kind: 'lognormal', median: HOUR, p99: 24 * HOUR },
      'Schroeder and Gibson, DSN 2006: lognormal, with means from less than an hour to more than a day; the default lies in between',
    ),
  },
  run({ nodes, world: { machines }, after, done }) {
    after(() => done(nodes.flatMap((node) => machines.cure(node, 'people'))));
  },
};

const actions = new Map<string, RepairAction>([restart, replace, evict, page].map((action) => [action.name, action]));

export const repairActions: ReadonlyMap<string, RepairAction> = actions;

/** Makes `action` known by its name. Throws if the name is taken, or if something is missing in it. */
export const registerRepairAction = (action: RepairAction): void =>
  addWithMetrics(actions, action, { called: 'a repair action', needs: ['options', 'run(order)'] });

/** Calls `act` while `action` is known by its name, in place of one that may have it. What `act` leaves to later does not count. */
export const withRepairAction = <T>(action: RepairAction, act: () => T): T => whileWithMetrics(actions, action, act);
