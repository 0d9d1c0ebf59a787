/**
 * Carries out orders that take a store to the machines that it is to run on. It looks at the store once a second, does the
 * next step (`reconfiguration/next-step.ts`), and says what it waits for where there is none. A replica that has left goes on for a while:
 * it tells clients that have not heard of it who leads now. An order that begins during another replaces it.
 */
import type { Cluster } from '../../../cluster/cluster.ts';
import { MINUTE, type Micros, SECOND } from '../../../core/time.ts';
import { type Kernel, PRIORITY } from '../../../kernel/kernel.ts';
import type { NodeId, ReconfigurationObservation } from '../../../kernel/observation.ts';
import type { Trace } from '../../../kernel/trace.ts';
import type { ReplicatedStore } from '../replicated-store.ts';
import type { SingleOperation } from '../schedule-operations.ts';
import type { ServiceOperation } from '../store-spec.ts';
import { type Goal, nextStep, type Step, type StoreNow } from './next-step.ts';

export type ReconfigurationOperation = Extract<ServiceOperation, { readonly type: 'run-on' }>;

/** What an operator can do to the replicas of a store besides giving orders to its leader. */
export interface ReplicaControl {
  start(node: NodeId): void;
  /** In order: what it has written is on its disk. */
  stop(node: NodeId): void;
  /** Of a replication scheme, whose replicas join by themselves: this one is to leave, and not to come back. */
  readonly dismiss?: (node: NodeId) => void;
  /** The replica tells its clients that it is about to be stopped. */
  readonly announce: (node: NodeId) => void;
}

const LOOK_AGAIN = SECOND;
/** While it waits for the same thing. */
const LOOK_AT_LEAST: Micros = MINUTE;
/** An operator insists on a step for so long, then looks again. */
const INSISTS: Micros = MINUTE;
/** Of a replica that has left. Kubernetes: terminationGracePeriodSeconds. */
const LINGERS: Micros = 30 * SECOND;

interface Running {
  /** Counted from 1. */
  readonly number: number;
  readonly operation: ReconfigurationOperation;
  /** What was last told. */
  told: string;
  delay: Micros;
}

/** Before `cluster.boot`. `operations`: in any order. */
export function scheduleReconfigurations(
  cluster: Cluster,
  kernel: Kernel,
  trace: Trace,
  operations: readonly ReconfigurationOperation[],
  store: ReplicatedStore,
  replicas: ReplicaControl,
): void {
  if (operations.length === 0) return;
  const orders = [...operations].sort((a, b) => a.at - b.at);
  const nameOf = (node: NodeId): string => cluster.topology.nodes[node].name;
  let running: Running | undefined;
  /** A step is being carried out. */
  let busy = false;
  /** Who has belonged to the store since the first order. */
  const belonged = new Set<NodeId>();
  const brought = new Set<NodeId>();
  /** Of a scheme: who was told to leave in this life, and does not join again. */
  const dismissed = new Set<NodeId>();
  /** Until when those go on that have left. */
  const lingering = new Map<NodeId, Micros>();
  /** By the leader, at the last look. */
  let committed: number | undefined;

  const isRunning = (node: NodeId): boolean => store.status(node) !== undefined;

  function viewStore({ nodes }: ReconfigurationOperation): StoreNow {
    const leader = store.leader();
    const status = leader === undefined ? undefined : store.status(leader);
    const { voters = [], learners = [], outgoing = [] } = status?.membership ?? {};
    const members = voters.map(cluster.nodeOf);
    const joining = nodes.filter((node) => !members.includes(node) && isRunning(node));
    const seen = committed;
    committed = status?.commitIndex;
    return {
      voters: members,
      learners: replicas.dismiss === undefined ? learners.map(cluster.nodeOf) : joining,
      leader,
      changing: outgoing.length > 0,
      isStarted: store.isStarted,
      isRunning,
      isWell(node) {
        if (leader === undefined || seen === undefined) return false;
        // Where replicas join by themselves, they do so when they have caught up.
        if (replicas.dismiss !== undefined && !members.includes(node)) return false;
        const applied = store.status(node)?.appliedIndex;
        return (
          applied !== undefined &&
          applied >= seen &&
          (node === leader || (cluster.connected(leader, node) && cluster.connected(node, leader)))
        );
      },
      votesOf: (node) => store.votes?.(node) ?? 1,
    };
  }

  function publish(order: Running, change: ReconfigurationObservation['change'], detail?: string): void {
    const on = [...belonged, ...brought].filter((node, i, all) => all.indexOf(node) === i && store.isStarted(node));
    trace.publish({
      ...{ kind: 'reconfiguration', time: kernel.now, service: store.name, order: order.number, change },
      running: store.replicas().filter(store.isStarted),
      surplus: Math.max(0, on.length - order.operation.nodes.length),
      ...(detail === undefined ? {} : { detail }),
    });
  }

  /** Answers whether it is over. */
  function goOn(order: Running): boolean {
    const { operation } = order;
    const goal: Goal = { nodes: operation.nodes, order: operation.order, brought };
    const now = viewStore(operation);
    for (const node of [...now.voters, ...now.learners]) belonged.add(node);
    const step = nextStep(now, goal);
    const isOver = switchOffOthers(now, operation) && step.do === 'nothing';
    const told = step.do === 'nothing' ? 'what has left is switched off' : tell(step, operation.nodes);
    const waits = step.do === 'wait' && step.for !== 'catching-up';
    order.delay = waits && told === order.told ? Math.min(2 * order.delay, LOOK_AT_LEAST) : LOOK_AGAIN;
    const isNews = told !== order.told;
    order.told = told;
    carryOut(step, operation.nodes, now);
    if (!isOver && isNews) publish(order, waits ? 'waiting' : 'step', told);
    return isOver;
  }

  /** Whoever has left is switched off after a while; whether all are. */
  function switchOffOthers(
    { leader, voters, learners }: StoreNow,
    { order, nodes }: ReconfigurationOperation,
  ): boolean {
    if (leader === undefined) return false;
    const gracePeriod = replicas.dismiss === undefined ? LINGERS : LOOK_AGAIN;
    const lingers = order === 'learner-first' ? gracePeriod : 0;
    const stays = (node: NodeId): boolean =>
      voters.includes(node) || (!dismissed.has(node) && (learners.includes(node) || nodes.includes(node)));
    const left = [...belonged, ...brought].filter((node) => !stays(node) && store.isStarted(node));
    for (const node of left) {
      const until = lingering.get(node) ?? kernel.now + lingers;
      lingering.set(node, until);
      if (lingers > 0) replicas.announce(node);
      if (kernel.now < until) continue;
      lingering.delete(node);
      dismissed.delete(node);
      replicas.stop(node);
      // What is told next says so.
      if (running !== undefined) running.told = '';
    }
    return left.every((node) => !store.isStarted(node));
  }

  function carryOut(step: Step, nodes: readonly NodeId[], { learners }: StoreNow): void {
    const order = (operation: WithoutTime<SingleOperation>): void => {
      busy = true;
      store.order({ ...operation, at: kernel.now, for: INSISTS }, () => {
        busy = false;
      });
    };
    switch (step.do) {
      case 'start':
        lingering.delete(step.node);
        brought.add(step.node);
        replicas.start(step.node);
        break;
      case 'stop':
        replicas.stop(step.node);
        break;
      case 'hand-over':
        order({ type: 'transfer-leadership', node: step.node });
        break;
      case 'remove':
        if (replicas.dismiss === undefined) order({ type: 'remove', node: step.node });
        else {
          dismissed.add(step.node);
          replicas.dismiss(step.node);
        }
        break;
      case 'add-learner':
      case 'add-voter':
        brought.add(step.node);
        order({ type: step.do, node: step.node });
        break;
      case 'replace':
        order({ type: 'replace', voters: nodes, learners: learners.filter((node) => !nodes.includes(node)) });
        break;
      default:
    }
  }

  function tell(step: Exclude<Step, { do: 'nothing' }>, nodes: readonly NodeId[]): string {
    if (step.do === 'replace') return `${nodes.map(nameOf).join(', ')} get their votes together`;
    const { node = nodes[0] } = step;
    return SENTENCES[step.do === 'wait' ? step.for : step.do](nameOf(node));
  }

  const look = kernel.register(
    () => {
      if (running === undefined) return;
      const { at, for: insists = Number.POSITIVE_INFINITY } = running.operation;
      const isLate = kernel.now >= at + insists;
      if (!busy && (isLate || goOn(running))) {
        publish(running, isLate ? 'given-up' : 'done');
        running = undefined;
        return;
      }
      kernel.at(kernel.now + running.delay, PRIORITY.workload, look);
    },
    { name: `an operator looks at ${store.name}` },
  );
  const begin = kernel.register(
    (index) => {
      const before = running;
      running = { number: index + 1, operation: orders[index], told: '', delay: LOOK_AGAIN };
      if (before !== undefined) publish(before, 'superseded');
      publish(running, 'begun', `to ${running.operation.nodes.map(nameOf).join(', ')}`);
      // Otherwise the next look is due already.
      if (before === undefined) kernel.at(kernel.now, PRIORITY.workload, look);
    },
    { name: `an order to ${store.name}` },
  );
  orders.forEach(({ at }, index) => {
    kernel.at(at, PRIORITY.workload, begin, index);
  });
}

type WithoutTime<T> = T extends unknown ? Omit<T, 'at' | 'for'> : never;

type Told = Exclude<Step['do'], 'nothing' | 'replace' | 'wait'> | Extract<Step, { do: 'wait' }>['for'];

/** A replica that starts is told of as catching up, which is what takes its time. */
const SENTENCES: Readonly<Record<Told, (node: string) => string>> = {
  start: (node) => `${node} catches up`,
  'add-learner': (node) => `${node} catches up`,
  'catching-up': (node) => `${node} catches up`,
  'add-voter': (node) => `${node} gets its vote`,
  'hand-over': (node) => `${node} takes the lead`,
  remove: (node) => `${node} leaves`,
  stop: (node) => `${node} is switched off`,
  leader: () => 'waits for a leader',
  membership: () => 'waits until the last change of the membership has taken effect',
  machine: (node) => `waits for ${node}, which is down`,
  health: (node) => `waits for ${node}, without which the store would bear fewer failures than it is made for`,
};
