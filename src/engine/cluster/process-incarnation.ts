/**
 * One incarnation of a process: its environment, and the events delivered to it. After it has ended it does nothing,
 * even if other code still holds a reference.
 */

import type {
  Compaction,
  Environment,
  Message,
  Process,
  ProcessId,
  Storage,
  TimerId,
} from '../../algorithms/environment.ts';
import { checkingRecord } from '../../algorithms/metric-registry.ts';
import type { ProtocolEvent } from '../../algorithms/protocol-event.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';
import type { HandlerId, Kernel } from '../kernel/kernel.ts';
import type { Trace } from '../kernel/trace.ts';
import type { ClockBank } from './clock.ts';
import type { Host } from './host.ts';
import type { Correspondent } from './network/endpoint.ts';
import type { Network } from './network/network.ts';
import type { Outbox } from './network/outbox.ts';
import { type FlowNumber, NO_FLOW } from './network/tables/flow-table.ts';
import type { Timers } from './timers.ts';

export interface IncarnationParts {
  readonly kernel: Kernel;
  readonly trace: Trace;
  readonly seed: number;
  readonly network: Network;
  readonly timers: Timers;
  readonly clocks: ClockBank;
  /** Fires timer `b` of process `a`. */
  readonly timer: HandlerId;
  readonly halt: (host: Host, reason: string) => void;
}

const NOBODY: Process<Message, unknown> = { start() {}, receive() {}, timeout() {}, synced() {}, storageFailed() {} };

/**
 * Whether what arrives reaches the process: at once, through the CPU if it costs time, or not before its machine goes on
 * and what was held has been handed over.
 */
type Door = 'open' | 'guarded' | 'shut';

export class ProcessIncarnation implements Environment<Message, unknown>, Correspondent {
  // In this order, so that what every message needs shares a cache line.
  door: Door = 'shut';
  /** Undefined after the end. A placeholder until the process has been created. */
  instance: Process<Message, unknown> | undefined = NOBODY;
  answer: FlowNumber = NO_FLOW;
  readonly self: ProcessId;
  /** The CPU that it computes on; -1 if its machine has none. */
  readonly cpu: number;
  readonly outbox: Outbox | undefined;
  private readonly parts: IncarnationParts;
  /** Its machine's. */
  private readonly clock: number;
  readonly host: Host;
  readonly storage: Storage<unknown>;
  readonly incarnation: number;

  constructor(parts: IncarnationParts, host: Host) {
    this.self = host.id;
    this.cpu = host.node.cpu === undefined ? -1 : host.plan.id;
    this.outbox = host.outbox;
    this.parts = parts;
    this.clock = host.plan.id;
    this.host = host;
    this.storage = new IncarnationStorage(this);
    this.incarnation = host.starts++;
    this.setOpen(host.node.open);
  }

  now(): Micros {
    const { clocks, kernel } = this.parts;
    return clocks.now(this.clock, kernel.machineNow);
  }

  wallClock(): Micros {
    return this.host.node.clock.wall(this.parts.kernel.machineNow);
  }

  random(): number {
    const { host } = this;
    if (host.random === undefined) host.random = randomStream(this.parts.seed, `process/${host.process.name}`);
    return host.random();
  }

  setTimer(id: TimerId, delay: Micros): void {
    if (!this.alive) return;
    const { self } = this;
    const { kernel, timers, timer, clocks } = this.parts;
    const wait = clocks.machineDelay(this.clock, delay);
    if (!Number.isFinite(wait)) {
      if (!(wait > 0)) throw new RangeError(`timer ${id} was set to ${delay}: a delay is a number of microseconds`);
      // The queue would look at an event that is never due again and again.
      this.cancelTimer(id);
      return;
    }
    const handle = timers.get(self, id);
    if (handle <= 0 || !kernel.rearm(handle, wait)) timers.set(self, id, kernel.after(wait, timer, self, id));
  }

  cancelTimer(id: TimerId): void {
    if (!this.alive) return;
    const { kernel, timers } = this.parts;
    const handle = timers.get(this.self, id);
    if (handle > 0 && timers.keeps(id) && kernel.disarm(handle)) return;
    if (handle > 0) kernel.cancel(handle);
    timers.set(this.self, id, 0);
  }

  send(to: ProcessId, message: Message, bytes: number): void {
    if (this.alive) this.parts.network.send(this, to, message, bytes);
  }

  sendBacklog(): Micros {
    const work = this.outbox?.work ?? 0;
    // A slowdown may end at any time, so it does not count.
    return work === 0 ? 0 : Math.ceil(work / this.host.node.speed);
  }

  observe(event: ProtocolEvent): void {
    const { kernel, trace } = this.parts;
    if (!this.alive || !trace.wants('protocol')) return;
    const { service, node } = this.host.process;
    trace.publish({ kind: 'protocol', time: kernel.now, service, process: this.self, node, event });
  }

  /** The host of an algorithm that declares metrics replaces it, so that other algorithms need no wrapper. */
  record(metric: string, value: number): void {
    checkingRecord({ name: 'the algorithm' })(metric, value);
  }

  halt(reason: string): void {
    if (this.alive) this.parts.halt(this.host, reason);
  }

  setOpen(open: boolean): void {
    const { process, node } = this.host;
    this.door = !open ? 'shut' : process.cost === undefined || node.cpu === undefined ? 'open' : 'guarded';
  }

  /** Takes its timers with it. */
  end(): void {
    const { kernel, timers } = this.parts;
    this.instance = undefined;
    timers.forEach(this.self, (handle) => void kernel.cancel(handle));
    timers.clear(this.self);
  }

  get alive(): boolean {
    return this.instance !== undefined;
  }
}

/** Its part of the machine's disk. */
class IncarnationStorage implements Storage<unknown> {
  private readonly life: ProcessIncarnation;

  constructor(life: ProcessIncarnation) {
    this.life = life;
  }

  append(record: unknown, bytes: number): void {
    const { alive, host } = this.life;
    if (alive) host.node.disk.append(host.log, record, bytes);
  }

  rewrite(records: readonly unknown[], bytes: number, compaction?: Compaction): void {
    const { alive, host } = this.life;
    if (alive) host.node.disk.rewrite(host.log, records, bytes, compaction);
  }

  sync(token: number): void {
    const { alive, host } = this.life;
    if (alive) host.node.disk.sync(host.log, token);
  }
}
