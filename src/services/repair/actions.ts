/** The registry of repair actions, by name. Plug-ins add theirs before a scenario is read. */
import type { MachineRepairs } from '../../cluster/control.ts';
import { addToRegistry, whileInRegistry } from '../../core/add-to-registry.ts';
import { constantSpec, type DistributionSpec } from '../../core/distributions/distribution.ts';
import type { Parameters } from '../../core/parameters.ts';
import { HOUR, MINUTE, type Micros, SECOND } from '../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { ReplicatedStore } from '../../kinds/replicated-store/replicated-store.ts';
import type { ControlPlane } from '../control-plane/install-control-plane.ts';
import type { MembershipGroup } from '../detection/member-group.ts';

export interface RepairWorld {
  readonly machines: MachineRepairs;
  readonly controlPlane: ControlPlane;
  readonly stores: readonly ReplicatedStore[];
  readonly memberships: readonly MembershipGroup[];
  /** The machines whose work the control plane can restart elsewhere. */
  readonly movable: ReadonlySet<NodeId>;
  isRunning(node: NodeId): boolean;
  now(): Micros;
}

/** One repair that an action is asked to perform. */
export interface RepairOrder {
  /** One machine, or all machines of a service if the signal does not identify the broken one. */
  readonly nodes: readonly NodeId[];
  readonly world: RepairWorld;
  /** Calls `then` after the time that the action takes. */
  after(then: () => void): void;
  /** Call this once. `cured`: the faults that no longer affect the machine. */
  done(cured?: readonly number[]): void;
}

export interface RepairAction {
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
  /** Whether the action is applicable to these machines. Absent: always. */
  applies?(nodes: readonly NodeId[], world: RepairWorld): boolean;
  run(order: RepairOrder): void;
}

const takes = (standard: DistributionSpec, source: string): Parameters => ({
  takes: { type: 'random-duration', doc: 'how long it takes', default: standard, source },
});

const restart: RepairAction = {
  name: 'restart',
  summary: 'power-cycles the node: ends any pause, and a crash that has no end of its own; does not cure slowness',
  options: takes(constantSpec(MINUTE), 'a choice: firmware, kernel and services are up within about a minute'),
  run({ nodes: [node], world: { machines }, after, done }) {
    const turnOn = machines.turnOff(node);
    after(() => {
      const cured = machines.cure(node, 'restart');
      turnOn();
      done(cured);
    });
  },
};

const replace: RepairAction = {
  name: 'replace',
  summary: 'replaces the node with a new one that has the same name and disk contents: ends all faults of the old one',
  options: takes(constantSpec(97 * SECOND), 'Mao and Humphrey, IEEE CLOUD 2012: Linux on EC2, on average'),
  run({ nodes: [node], world: { machines }, after, done }) {
    const turnOn = machines.turnOff(node);
    after(() => {
      const cured = machines.cure(node, 'replacement');
      turnOn();
      done(cured);
    });
  },
};

const evict: RepairAction = {
  name: 'evict',
  summary: "reschedules the node's work on a free node, if there is one; the node itself is not repaired",
  sparesMachine: true,
  options: {},
  applies: ([node], { movable }) => movable.has(node),
  run({ nodes: [node], world: { controlPlane }, done }) {
    controlPlane.giveUp(node);
    controlPlane.replace();
    done();
  },
};

/** An operator insists on an order for so long. */
const INSISTS: Micros = 10 * MINUTE;

const isLedFrom = (store: ReplicatedStore, nodes: readonly NodeId[]): boolean => {
  const leader = store.leader();
  return leader !== undefined && nodes.includes(leader);
};

const failOver: RepairAction = {
  name: 'fail-over',
  summary: 'transfers the leadership of stores that this node leads to other replicas',
  findsMachine: true,
  sparesMachine: true,
  options: {},
  applies: (nodes, { stores }) => stores.some((store) => isLedFrom(store, nodes)),
  run({ nodes, world: { stores, isRunning, now }, done }) {
    const led = stores.filter((store) => isLedFrom(store, nodes));
    let left = led.length;
    for (const store of led) {
      const leader = store.leader();
      const heir = store.spec.voters.find((voter) => voter !== leader && isRunning(voter));
      const over = (): void => {
        if (--left === 0) done();
      };
      if (heir === undefined) over();
      else store.order({ type: 'transfer-leadership', node: heir, at: now(), for: INSISTS }, over);
    }
  },
};

/** Whether the leader's configuration has the replica of that machine. */
const hasMember = (store: ReplicatedStore, node: NodeId): boolean | undefined => {
  const leader = store.leader();
  const membership = leader === undefined ? undefined : store.status(leader)?.membership;
  if (membership === undefined || !store.replicas().includes(node)) return undefined;
  return [...membership.voters, ...membership.learners].includes(store.processOn(node));
};

/** A machine that is ready to take a copy. */
const spareOf = (store: ReplicatedStore, { isRunning }: RepairWorld): NodeId | undefined =>
  store.replicas().find((node) => isRunning(node) && hasMember(store, node) === false);

const reReplicate: RepairAction = {
  name: 're-replicate',
  summary: "replaces this node's replica of a store with a new one on a spare node",
  sparesMachine: true,
  options: {},
  applies: ([node], world) =>
    world.stores.some((store) => hasMember(store, node) === true && spareOf(store, world) !== undefined),
  run({ nodes: [node], world, done }) {
    const { now } = world;
    const lacking = world.stores.filter((store) => hasMember(store, node) === true);
    let left = lacking.length;
    const over = (): void => {
      if (--left === 0) done();
    };
    for (const store of lacking) {
      const spare = spareOf(store, world);
      if (spare === undefined) over();
      else {
        // One after the other, so that a majority of the old set is one of the new set too.
        store.order({ type: 'add-voter', node: spare, at: now(), for: INSISTS }, () => {
          if (hasMember(store, spare) === true) store.order({ type: 'remove', node, at: now(), for: INSISTS }, over);
          else over();
        });
      }
    }
  },
};

const page: RepairAction = {
  name: 'page',
  summary: 'pages the on-call operator, who then ends any pause, and repairs any fault that does not end by itself',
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
      'Schroeder and Gibson, DSN 2006: lognormal, with means from less than an hour to more than a day; own: in between',
    ),
  },
  run({ nodes, world: { machines }, after, done }) {
    after(() => done(nodes.flatMap((node) => machines.cure(node, 'people'))));
  },
};

const actions = new Map<string, RepairAction>(
  [restart, replace, evict, failOver, reReplicate, page].map((action) => [action.name, action]),
);

export const repairActions: ReadonlyMap<string, RepairAction> = actions;

/** Makes `action` known by its name. Throws if the name is taken, or if something is missing in it. */
export const registerRepairAction = (action: RepairAction): void =>
  addToRegistry(actions, action, { called: 'a repair action', needs: ['options', 'run(order)'] });

/** Calls `act` while `action` is known by its name, in place of one that may have it. What `act` leaves to later does not count. */
export const withRepairAction = <T>(action: RepairAction, act: () => T): T => whileInRegistry(actions, action, act);
