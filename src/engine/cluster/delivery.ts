/**
 * From a machine's doorstep to its processes: held while the node is paused, queued for the CPU if it costs time, then
 * handed over. Timers, finished syncs and broken connections run at once, also past messages that wait for the CPU;
 * only a break stays behind the messages of its process that wait in the serial lane.
 *
 * A message whose sender has paid for it waits only for the sending that is in progress, so that it passes one run queue and not two.
 */
import type { ProcessId, StorageError } from '../../algorithms/environment.ts';
import { MILLISECOND, type Micros } from '../../core/time.ts';
import { type CpuBank, parallelLane, serialLane } from './cpu.ts';
import type { Host } from './host.ts';
import type { MessageObserver } from './network/message-observer.ts';
import { type ClusterNode, type HeldEvent, setOpen } from './node.ts';
import type { ProcessIncarnation } from './process-incarnation.ts';
import { HELD, type Timers } from './timers.ts';

/** Stands in the CPU's queue for the end of a connection. */
const DISCONNECTED = Symbol('disconnected');
/** Stands for what a process computes; its number is the process' token. */
const COMPUTING = Symbol('computing');
/** Work at nominal speed from which a job is long, see `MessageCost.preempts`. An own value: many time slices of any scheduler. */
const LONG_JOB = 100 * MILLISECOND;

export const NO_SENDER = -1;

export class Delivery {
  /** The sender of the message that a process is handling. */
  sender: ProcessId = NO_SENDER;
  private readonly observer: MessageObserver;
  private readonly timers: Timers;
  private readonly cpus: CpuBank;
  /** By process id. */
  private readonly hosts: readonly Host[];

  constructor(observer: MessageObserver, timers: Timers, cpus: CpuBank, hosts: readonly Host[]) {
    this.hosts = hosts;
    this.observer = observer;
    this.timers = timers;
    this.cpus = cpus;
  }

  private hold(type: HeldEvent['type'], life: ProcessIncarnation, number: number, payload: unknown): void {
    life.host.node.held.push({ type, life, number, payload });
  }

  message(life: ProcessIncarnation, from: ProcessId, payload: unknown): void {
    if (life.door === 'open') this.handOver(life, from, payload);
    else if (life.door === 'guarded') this.charge(life, from, payload);
    else this.hold('message', life, from, payload);
  }

  /** Has the CPU work on a message before its process sees it. */
  private charge(life: ProcessIncarnation, from: ProcessId, payload: unknown): void {
    const { host, outbox } = life;
    const { process } = host;
    // The door knows that it is there; the compiler does not.
    if (process.cost === undefined) return;
    const isFromPeer =
      outbox !== undefined &&
      this.hosts[from].outbox !== undefined &&
      outbox.plan.isRequest?.(this.observer.peek(payload)) !== true;
    const cost = isFromPeer ? outbox.plan.receive?.() : process.cost(this.observer.peek(payload));
    if (cost === undefined) {
      if (!this.waitsForSending('message', life, from, payload)) this.handOver(life, from, payload);
      return;
    }
    const { time, thread, preempts } = cost;
    const lane = thread === 'serial' ? serialLane(life.self) : parallelLane(life.self);
    if (thread === 'parallel') {
      host.requests ??= this.cpus.requestsOf(life.cpu, life.self);
      host.requests.arrived++;
    }
    // The queue limit is for arriving messages, but the outbox shares their lane.
    const sendJobs = thread === 'serial' ? (outbox?.jobs ?? 0) : 0;
    if (thread === 'parallel' && outbox !== undefined && outbox.length > outbox.refusesAbove)
      this.refuse(life, from, payload);
    else if (time <= 0 && (thread === 'parallel' || this.cpus.isFree(lane))) this.handOver(life, from, payload);
    else if (preempts === true && this.cpus.isHeldByJobsOf(life.cpu, LONG_JOB)) this.handOver(life, from, payload);
    else if (
      this.cpus.waitingIn(lane) - sendJobs < (process.queueLimit ?? Number.POSITIVE_INFINITY) ||
      (isFromPeer && outbox.plan.isLossless)
    ) {
      this.cpus.run(life.cpu, lane, time, from, payload);
    } else this.refuse(life, from, payload);
  }

  /** Keeps the event for `handOverArrivals` if the process is sending, and returns whether it did. */
  private waitsForSending(
    type: HeldEvent['type'],
    life: ProcessIncarnation,
    number: number,
    payload: unknown,
  ): boolean {
    const { host, outbox } = life;
    if (host.arrivals === undefined && !outbox?.isSending) return false;
    const event = { type, life, number, payload, since: this.cpus.kernel.machineNow };
    if (host.arrivals === undefined) host.arrivals = [event];
    else host.arrivals.push(event);
    return true;
  }

  /** To be called when a job of the outbox is done, and when the process has ended. */
  handOverArrivals(host: Host): void {
    const { arrivals } = host;
    if (arrivals === undefined) return;
    host.arrivals = undefined;
    for (const event of arrivals) {
      const { type, life, number, payload, since } = event;
      this.cpus.addWait(life.cpu, this.cpus.kernel.machineNow - since);
      if (!life.alive || life.door === 'shut') this.release(event);
      else if (type === 'message') this.handOver(life, number, payload);
      else life.instance?.disconnected?.(number);
    }
  }

  private refuse(life: ProcessIncarnation, from: ProcessId, payload: unknown): void {
    this.observer.dropped(life.self, payload, 'queue full');
    life.host.process.refuse?.(from, this.observer.peek(payload), life);
  }

  private handOver(life: ProcessIncarnation, from: ProcessId, payload: unknown): void {
    const delivered = this.observer.delivered(life.self, payload);
    this.sender = from;
    life.instance?.receive(from, delivered);
    this.sender = NO_SENDER;
  }

  disconnected(life: ProcessIncarnation, peer: ProcessId): void {
    if (life.door === 'shut') {
      this.hold('disconnected', life, peer, undefined);
      return;
    }
    const lane = serialLane(life.self);
    const needsNoCore =
      life.outbox !== undefined && life.outbox.plan.receive === undefined && this.hosts[peer].outbox !== undefined;
    if (needsNoCore) {
      if (!this.waitsForSending('disconnected', life, peer, undefined)) life.instance?.disconnected?.(peer);
    } else if (life.cpu >= 0 && !this.cpus.isFree(lane)) this.cpus.run(life.cpu, lane, 0, peer, DISCONNECTED);
    else life.instance?.disconnected?.(peer);
  }

  synced(life: ProcessIncarnation, token: number, error: StorageError | undefined): void {
    if (life.door === 'shut') this.hold('synced', life, token, error);
    else if (error === undefined) life.instance?.synced(token);
    else life.instance?.storageFailed(token, error);
  }

  timer(life: ProcessIncarnation, id: number): void {
    if (life.door === 'shut') {
      this.timers.set(life.self, id, HELD);
      this.hold('timer', life, id, undefined);
    } else {
      this.timers.set(life.self, id, 0);
      life.instance?.timeout(id);
    }
  }

  private release({ type, life, number, payload }: HeldEvent): void {
    if (!life.alive) {
      if (type === 'message') this.observer.dropped(life.self, payload, 'lost in the crash');
    } else if (type === 'message') this.message(life, number, payload);
    else if (type === 'synced') this.synced(life, number, payload as StorageError | undefined);
    else if (type === 'disconnected') this.disconnected(life, number);
    // Not if an earlier event of the pause has cancelled or re-armed it.
    else if (this.timers.get(life.self, number) === HELD) this.timer(life, number);
  }

  compute(life: ProcessIncarnation, work: Micros, token: number): void {
    if (life.cpu < 0) throw new RangeError(`${life.host.plan.name} has no CPU to compute on`);
    this.cpus.run(life.cpu, parallelLane(life.self), work, token, COMPUTING);
  }

  resizeCompute({ self, host }: ProcessIncarnation, token: number, workOf: (left: Micros) => Micros): void {
    host.node.cpu?.resize(parallelLane(self), token, COMPUTING, workOf);
  }

  cancelCompute({ self, host }: ProcessIncarnation, token: number): void {
    host.node.cpu?.withdraw(parallelLane(self), token, COMPUTING);
  }

  /** A job of the process' CPU lanes is done. */
  worked(life: ProcessIncarnation, from: ProcessId, payload: unknown): void {
    if (payload === COMPUTING) life.instance?.computed?.(from);
    else if (payload === DISCONNECTED) life.instance?.disconnected?.(from);
    else this.handOver(life, from, payload);
  }

  /** Hands over what was held, in order. */
  drain(node: ClusterNode): void {
    if (node.state !== 'running') return;
    setOpen(node, true);
    for (const event of node.held.splice(0)) this.release(event);
  }

  /** Forgets what is held for dead processes. */
  forgetHeld(node: ClusterNode): void {
    for (const event of node.held.splice(0)) {
      if (event.life.alive) node.held.push(event);
      else if (event.type === 'message') this.observer.dropped(event.life.self, event.payload, 'lost in the crash');
    }
  }
}
