/**
 * The machines, as everything above this floor sees them: a place to put processes and the levers that faults pull.
 * `createCluster` is in `create-cluster.ts`.
 */
import type { Environment, Message, Process, ProcessId } from '../algorithms/environment.ts';
import type { Micros } from '../core/time.ts';
import type { NodeId } from '../kernel/observation.ts';
import type { ClusterControl } from './control.ts';
import type { Transport } from './topology.ts';

/** CPU time that handling a message takes before the process sees it. 0 bypasses the CPU. */
export interface MessageCost {
  /**
   * The message does not wait for long jobs, such as batch tasks: while they hold every core, it is handled at once. This stands in
   * for the time slices of an operating system, which the CPU model lacks.
   */
  readonly preempts?: boolean;
  readonly time: Micros;
  /** `serial`: one at a time per process and in order (a protocol's single thread). `parallel`: on any free core. */
  readonly thread: 'serial' | 'parallel';
}

export interface ProcessPlan {
  /** Unique; names the process' random streams. Convention: `store@n1`, `probes@eu/a`. */
  readonly name: string;
  readonly service: string;
  readonly node: NodeId;
  /** For messages that it sends. */
  readonly transport: Transport;
  /** Called at every boot of the node: a process never outlives a crash. */
  create(environment: Environment<Message, unknown>): Process<Message, unknown>;
  /** Called at the end of every life, after its process is gone: for the books of whoever placed it. */
  ended?(): void;
  cost?(message: Message): MessageCost;
  /**
   * It is there whenever its machine is, and is no work: a machine that has one is on from the boot, and stands by while all
   * others on it are off.
   */
  readonly daemon?: true;
  /** Messages that wait for the CPU beyond this many are passed to `refuse` (or dropped without one). */
  readonly queueLimit?: number;
  refuse?(from: ProcessId, message: Message, environment: Environment<Message, unknown>): void;
}

export interface NodeStatistics {
  /** Core-microseconds used, and core-microseconds there were while it was up. */
  readonly busy: number;
  readonly available: number;
  /** Integral of the run queue's length (waiting, not running) over time, in job·µs, and the time it was taken over. */
  readonly queueIntegral: number;
  readonly observed: Micros;
}

export interface Cluster extends ClusterControl {
  /**
   * Adds a process, before or after `boot`. Ids are assigned from 0, in order, and are never reused.
   *
   * On a running node the process starts before this call returns, so `plan.create` must take its id from `Environment.self`. A
   * node that is switched off is powered on for it. On any other node it starts when the node boots, restarts or resumes.
   */
  addProcess(plan: ProcessPlan): ProcessId;
  /**
   * Ends a process for good, cancels its timers and CPU jobs, and deletes its storage. Its connections are closed; later datagrams
   * to it are dropped and later connections refused. Messages that it has already sent still arrive. `nodeOf` keeps working for it,
   * and `switchOn`, `switchOff` and a second removal ignore it. A process may remove itself.
   *
   * As with `switchOff`, observers see a node event only if the node's power changes: the node is shut down if all its remaining
   * processes are switched off. A node without processes stays up. Throws a RangeError for an id that was never assigned.
   */
  removeProcess(process: ProcessId): void;
  /** Starts every node, but for those whose processes are all switched off. */
  boot(): void;
  /**
   * Ends processes in order, as an operator does: they stay off whatever happens to their machine, until `switchOn`. A
   * machine all of whose processes are off has no power, and a crash or stop only keeps it from starting until it is repaired;
   * with a daemon it stands by, and its cores do not count. Before `boot`: not even started.
   */
  switchOff(processes: readonly ProcessId[]): void;
  /** Starts those that are off; on a machine that has crashed, when it is repaired. */
  switchOn(processes: readonly ProcessId[]): void;
  /** The machine has cores of this speed from now on, see `MachineSpec`. */
  exchangeCores(node: NodeId, speed: number): void;
  /** Whether all of its processes are off, and so its machine: nobody needs it now. */
  isSwitchedOff(node: NodeId): boolean;
  nodeOf(process: ProcessId): NodeId;
  /** The living process, undefined while its node is down. For observers and tests; never for algorithms. */
  processAt(process: ProcessId): Process | undefined;
  /** Whether a message sent now from one node to the other could arrive: neither is down, no partition between them. */
  connected(from: NodeId, to: NodeId): boolean;
  /** Whether the network lets nothing through from one machine to the other, be they up or down. */
  isCutOff(from: NodeId, to: NodeId): boolean;
  /**
   * Puts `work` microseconds at nominal speed on a free core of the machine, or into its run queue; `Process.computed` hears
   * when it is done. A process that ends takes its work with it. RangeError on a machine without a CPU.
   */
  compute(process: ProcessId, work: Micros, token: number): void;
  /** Takes back all work that was put there with `token`: done or not, nothing more is heard of it. */
  cancelCompute(process: ProcessId, token: number): void;
  /** Messages under way that a fault held up or copied: they may outlast it. */
  lateMessages(): number;
  /**
   * Makes the next sync of that machine one of the few that take longer than `limit`: for whoever skips calendar and knows
   * that there would have been one. Answers whether it is over.
   */
  slowNextSync(node: NodeId, limit: Micros): () => boolean;
  /** CPU figures since the boot. */
  statistics(node: NodeId): NodeStatistics;
  /** `statistics(node).busy`, without an allocation. */
  busyTime(node: NodeId): number;
  /** Adds extrapolated work to the statistics of a node. */
  addUse(node: NodeId, busy: number, queueIntegral: number): void;
  /** The present speed of its cores, with all slowdowns. */
  speedOf(node: NodeId): number;
  /** Every core of the machine is busy, and more work is waiting. */
  isSaturated(node: NodeId): boolean;
}
