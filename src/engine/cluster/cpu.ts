/**
 * The CPU of a machine: identical cores in front of one first-in, first-out run queue (an M/M/c station under Poisson
 * arrivals and exponential work). Jobs belong to *lanes*: a `parallel` lane may use every free core, a `serial` lane
 * one core at a time and in order; a job whose serial lane is busy lets later jobs of other lanes pass. No time slices,
 * no priorities, no cost for switching. A change of speed, also to 0, stretches the jobs that are running.
 */
import { getOrCreate } from '../../core/get-or-create.ts';
import { NumberArena } from '../../core/number-arena.ts';
import type { Micros } from '../../core/time.ts';
import type { HandlerId, Kernel } from '../kernel/kernel.ts';
import type { NodeStatistics } from './cluster.ts';
import { JobQueue } from './job-queue.ts';
import { NO_REQUEST_QUEUE, type RequestQueueStatistics, WaitingRequests } from './waiting-requests.ts';

/** Called when a job is done, with what it was submitted with; `owner` is its lane's. */
export type JobDone = (owner: number, a: number, payload: unknown) => void;

/** The payload of a job with several steps. Each step ends like a job, but the next one keeps the core. */
export class JobStep {
  nextStep: JobStep | undefined = undefined;
  work: Micros = 0;
}

/** Every owner has two lanes, by number. */
export type Lane = number;
export const serialLane = (owner: number): Lane => 2 * owner;
export const parallelLane = (owner: number): Lane => 2 * owner + 1;
const ownerOf = (lane: Lane): number => lane >> 1;
const isSerial = (lane: Lane): boolean => (lane & 1) === 0;

/**
 * Records of one cache line each: a CPU's, followed by those of its cores. A CPU's record has the integrals over time
 */
const RECORD = 8;
const ACCOUNTED_UNTIL = 0;
const BUSY = 1;
const QUEUE_INTEGRAL = 2;
/** of what runs and waits now; its speed and cores; the core that became idle last, or `NONE`. */
const RUNNING = 3;
const WAITING = 4;
const SPEED = 5;
const CORES = 6;
const LAST_IDLE = 7;
/** A core's record has the event of its job, the lane (`NONE` while idle), */
const EVENT = 0;
const LANE = 1;
/** what was submitted with it (while idle: the core that became idle before it, or `NONE`), */
const A = 2;
/** and the work left at a time, in microseconds at nominal speed. */
const LEFT = 3;
const SINCE = 4;
const NONE = -1;

/** Where the record of a core begins, if that of its CPU begins `at`. */
const coreOf = (at: number, index: number): number => at + RECORD * (1 + index);

/**
 * The CPUs of a cluster and what they do, in one array: in a large cluster each object of its own would be one more wait for
 * memory whenever a job begins or ends.
 */
export class CpuBank {
  readonly kernel: Kernel;
  private readonly completion: HandlerId;
  private readonly done: JobDone;
  private readonly serviceOf: (owner: number) => string;
  readonly numbers = new NumberArena();
  /** By CPU: where its records begin. */
  readonly places: number[] = [];
  /** By record of a core. */
  readonly payloads: unknown[] = [];
  /** By CPU. */
  readonly cpus: (Cpu | undefined)[] = [];
  /** By lane: whether a serial one has a core, and the jobs that wait. */
  readonly running: boolean[] = [];
  readonly queues: (JobQueue | undefined)[] = [];
  /** By serial lane: the time for which it has had a core, less the machine time at which its running job began. */
  readonly threadTimes: number[] = [];
  private sequence = 0;

  /** `completion` is a handler registered by the owner that calls `finish`. */
  constructor(kernel: Kernel, completion: HandlerId, done: JobDone, serviceOf: (owner: number) => string) {
    this.serviceOf = serviceOf;
    this.kernel = kernel;
    this.completion = completion;
    this.done = done;
  }

  /** Nothing of the lane waits or runs. */
  isFree(lane: Lane): boolean {
    return !this.running[lane] && this.waitingIn(lane) === 0;
  }

  waitingIn(lane: Lane): number {
    return this.queues[lane]?.length ?? 0;
  }

  /** Whether every core runs a job that had at least `work` to do when it began, or when the speed last changed. */
  isHeldByJobsOf(cpu: number, work: Micros): boolean {
    const { values } = this.numbers;
    const at = this.places[cpu];
    if (values[at + RUNNING] < values[at + CORES]) return false;
    for (let i = 0; i < values[at + CORES]; i++) if (values[coreOf(at, i) + LEFT] < work) return false;
    return true;
  }

  /** Submits `work` microseconds at nominal speed, on a lane of an owner that the CPU knows. */
  run(cpu: number, lane: Lane, work: Micros, a: number, payload: unknown): void {
    const at = this.places[cpu];
    this.account(at);
    const { values } = this.numbers;
    // A free core means that whatever waits is held up by its own serial lane.
    if (values[at + RUNNING] < values[at + CORES] && (!isSerial(lane) || this.isFree(lane))) {
      this.start(cpu, lane, work, a, payload);
      return;
    }
    const queue = this.queues[lane] ?? this.addQueue(cpu, lane);
    queue.push(this.sequence++, work, a, payload);
    queue.requests?.change(this.kernel.machineNow, 1);
    values[at + WAITING]++;
  }

  /** Adds to the integral of the run queue, for work that has waited outside it. */
  addWait(cpu: number, time: Micros): void {
    this.numbers.values[this.places[cpu] + QUEUE_INTEGRAL] += time;
  }

  requestsOf(cpu: number, owner: number): WaitingRequests {
    return (this.cpus[cpu] as Cpu).requestsOf(this.serviceOf(owner));
  }

  private addQueue(cpu: number, lane: Lane): JobQueue {
    const queue = new JobQueue();
    if (!isSerial(lane)) queue.requests = this.requestsOf(cpu, ownerOf(lane));
    this.queues[lane] = queue;
    return queue;
  }

  /** The event of core `index` fired. */
  finish(cpu: number, index: number): void {
    const at = this.places[cpu];
    this.account(at);
    const { values } = this.numbers;
    const core = coreOf(at, index);
    const lane = values[core + LANE];
    const a = values[core + A];
    const payload = this.payloads[core / RECORD];
    this.release(at, index);
    const next = payload instanceof JobStep ? payload.nextStep : undefined;
    if (next !== undefined) this.start(cpu, lane, next.work, a, next);
    else if (values[at + WAITING] > 0) this.cpus[cpu]?.dispatch();
    this.done(ownerOf(lane), a, payload);
  }

  start(cpu: number, lane: Lane, work: Micros, a: number, payload: unknown): void {
    const { kernel, numbers } = this;
    const idle = numbers.values[this.places[cpu] + LAST_IDLE];
    const index = idle === NONE ? (this.cpus[cpu] as Cpu).addCore() : idle;
    const { values } = numbers;
    const at = this.places[cpu];
    const core = coreOf(at, index);
    const speed = values[at + SPEED];
    values[at + LAST_IDLE] = values[core + A];
    values[at + RUNNING]++;
    values[core + LANE] = lane;
    values[core + A] = a;
    values[core + LEFT] = work;
    values[core + SINCE] = kernel.machineNow;
    values[core + EVENT] = speed > 0 ? kernel.after(work / speed, this.completion, cpu, index) : 0;
    this.payloads[core / RECORD] = payload;
    if (!isSerial(lane)) return;
    this.running[lane] = true;
    this.threadTimes[lane] -= kernel.machineNow;
  }

  release(at: number, index: number): void {
    const { values } = this.numbers;
    const core = coreOf(at, index);
    const lane = values[core + LANE];
    if (isSerial(lane)) {
      this.running[lane] = false;
      this.threadTimes[lane] += this.kernel.machineNow;
    }
    values[core + LANE] = NONE;
    values[core + A] = values[at + LAST_IDLE];
    values[at + LAST_IDLE] = index;
    values[at + RUNNING]--;
    this.payloads[core / RECORD] = undefined;
  }

  account(at: number): void {
    const { values } = this.numbers;
    const now = this.kernel.machineNow;
    const elapsed = now - values[at + ACCOUNTED_UNTIL];
    if (elapsed <= 0) return;
    values[at + ACCOUNTED_UNTIL] = now;
    if (values[at + SPEED] > 0) values[at + BUSY] += elapsed * values[at + RUNNING];
    values[at + QUEUE_INTEGRAL] += elapsed * values[at + WAITING];
  }

  /** The event of the core's job is another from now on. */
  reschedule(cpu: number, index: number, speed: number): void {
    const { kernel, numbers } = this;
    const { values } = numbers;
    const core = coreOf(this.places[cpu], index);
    if (speed === 0) kernel.cancel(values[core + EVENT]);
    else if (!kernel.rearm(values[core + EVENT], values[core + LEFT] / speed)) {
      values[core + EVENT] = kernel.after(values[core + LEFT] / speed, this.completion, cpu, index);
    }
  }
}

/** The operations on a CPU other than running jobs. */
export class Cpu {
  private readonly bank: CpuBank;
  private readonly id: number;
  /** One lane for each of its owners. */
  private readonly lanes: Lane[] = [];
  /** Cores get records when they are first needed. `made` cores have one, and there is room for `room`. */
  private made = 0;
  private room = 1;
  private powered = true;
  private readonly observedSince: Micros;
  /** Cores that were there, over time, up to `availableUntil`. */
  private available = 0;
  private availableUntil: Micros;
  /** By service. Undefined until a request has arrived or has had to wait. */
  private requests: Map<string, WaitingRequests> | undefined = undefined;
  /** The part of the run queue's integral that was extrapolated. */
  private addedQueue = 0;
  private busiestThread = 0;

  constructor(bank: CpuBank, id: number, cores: number, speed: number) {
    this.bank = bank;
    this.id = id;
    this.observedSince = bank.kernel.machineNow;
    this.availableUntil = this.observedSince;
    const at = this.place(this.room);
    while (bank.places.length <= id) {
      bank.places.push(0);
      bank.cpus.push(undefined);
    }
    bank.places[id] = at;
    bank.cpus[id] = this;
    const { values } = bank.numbers;
    values[at + ACCOUNTED_UNTIL] = this.observedSince;
    values[at + SPEED] = speed;
    values[at + CORES] = cores;
    values[at + LAST_IDLE] = NONE;
  }

  /** Its jobs may come here from now on, on both of its lanes. */
  addOwner(owner: number): void {
    const { running, queues, threadTimes } = this.bank;
    this.lanes.push(serialLane(owner), parallelLane(owner));
    while (running.length <= parallelLane(owner)) {
      running.push(false);
      queues.push(undefined);
      threadTimes.push(0);
    }
  }

  /** Undoes `addOwner`. The owner must have no jobs left. */
  removeOwner(owner: number): void {
    this.lanes.splice(this.lanes.indexOf(serialLane(owner)), 2);
    this.bank.queues[serialLane(owner)] = undefined;
    this.bank.queues[parallelLane(owner)] = undefined;
  }

  /** Work per microsecond from now on; 0 freezes. */
  setSpeed(speed: number): void {
    const { bank, at } = this;
    bank.account(at);
    const { values } = bank.numbers;
    const now = bank.kernel.machineNow;
    for (let i = 0; i < this.made; i++) {
      const core = coreOf(at, i);
      if (values[core + LANE] === NONE) continue;
      values[core + LEFT] = Math.max(0, values[core + LEFT] - (now - values[core + SINCE]) * values[at + SPEED]);
      values[core + SINCE] = now;
      bank.reschedule(this.id, i, speed);
    }
    values[at + SPEED] = speed;
  }

  /** Power off: everything in it is gone. Power on: empty and ready. */
  setPower(on: boolean): void {
    const { bank, at } = this;
    bank.account(at);
    this.countAvailable();
    this.powered = on;
    for (let i = 0; i < this.made; i++) if (bank.numbers.values[coreOf(at, i) + LANE] !== NONE) this.interrupt(i);
    for (const lane of this.lanes) this.clearWaiting(lane, nobody);
  }

  /** Forgets the jobs of one lane, also the one that is running; `lost` is told of each. */
  clearLane(lane: Lane, lost: JobDone): void {
    const { bank, at } = this;
    bank.account(at);
    const { values } = bank.numbers;
    for (let i = 0; i < this.made; i++) {
      const core = coreOf(at, i);
      if (values[core + LANE] !== lane) continue;
      const a = values[core + A];
      const payload = bank.payloads[core / RECORD];
      this.interrupt(i);
      lost(ownerOf(lane), a, payload);
    }
    this.clearWaiting(lane, lost);
    this.dispatch();
  }

  /** Takes back the jobs of a lane that were submitted with `a` and `payload`, waiting or running. */
  withdraw(lane: Lane, a: number, payload: unknown): void {
    const { bank, at } = this;
    bank.account(at);
    const { values } = bank.numbers;
    const queue = bank.queues[lane];
    const removed = queue?.remove(a, payload) ?? 0;
    queue?.requests?.change(bank.kernel.machineNow, -removed);
    values[at + WAITING] -= removed;
    for (let i = 0; i < this.made; i++) {
      const core = coreOf(at, i);
      if (values[core + LANE] === lane && values[core + A] === a && bank.payloads[core / RECORD] === payload) {
        this.interrupt(i);
      }
    }
    this.dispatch();
  }

  /** Replaces the remaining work of the jobs that `withdraw` would take back. Each keeps its core or its place in the queue. */
  resize(lane: Lane, a: number, payload: unknown, workOf: (left: Micros) => Micros): void {
    const { bank, at, speed } = this;
    const { values } = bank.numbers;
    const now = bank.kernel.machineNow;
    for (let i = 0; i < this.made; i++) {
      const core = coreOf(at, i);
      if (values[core + LANE] !== lane || values[core + A] !== a || bank.payloads[core / RECORD] !== payload) continue;
      const left = Math.max(0, values[core + LEFT] - (now - values[core + SINCE]) * speed);
      values[core + LEFT] = workOf(left);
      values[core + SINCE] = now;
      if (values[core + LEFT] !== left) bank.reschedule(this.id, i, speed);
    }
    const queue = bank.queues[lane];
    for (let i = 0; queue !== undefined && i < queue.length; i++) {
      const sequence = queue.headSequence;
      queue.shift();
      const own = queue.takePayload();
      queue.push(sequence, queue.a === a && own === payload ? workOf(queue.work) : queue.work, queue.a, own);
    }
  }

  /** Every core is busy, and more work is waiting. False while the machine is paused. */
  isSaturated(): boolean {
    const { at } = this;
    const { values } = this.bank.numbers;
    return values[at + SPEED] > 0 && values[at + WAITING] > 0 && values[at + RUNNING] >= values[at + CORES];
  }

  get speed(): number {
    return this.bank.numbers.values[this.at + SPEED];
  }

  busyTime(): number {
    const { bank, at } = this;
    bank.account(at);
    return bank.numbers.values[at + BUSY];
  }

  /** The busy time of the busiest serial lane, summed over the periods between the calls. The busiest lane may change. */
  threadTime(): number {
    const { running, threadTimes, kernel } = this.bank;
    let most = 0;
    for (let i = 0; i < this.lanes.length; i += 2) {
      const lane = this.lanes[i];
      const runningUntil = running[lane] ? kernel.machineNow : 0;
      most = Math.max(most, threadTimes[lane] + runningUntil);
      threadTimes[lane] = -runningUntil;
    }
    this.busiestThread += most;
    return this.busiestThread;
  }

  addThreadTime(time: number): void {
    this.busiestThread += time;
  }

  addUse(busy: number, queueIntegral: number): void {
    const { bank, at } = this;
    bank.numbers.values[at + BUSY] += busy;
    bank.numbers.values[at + QUEUE_INTEGRAL] += queueIntegral;
    this.addedQueue += queueIntegral;
  }

  requestsOf(service: string): WaitingRequests {
    this.requests ??= new Map();
    return getOrCreate(this.requests, service, () => new WaitingRequests());
  }

  requestQueue(service: string): RequestQueueStatistics {
    const { bank, at } = this;
    const requests = this.requests?.get(service);
    if (requests === undefined) return NO_REQUEST_QUEUE;
    bank.account(at);
    return {
      waited: requests.waitedUntil(bank.kernel.machineNow),
      allWaited: bank.numbers.values[at + QUEUE_INTEGRAL] - this.addedQueue,
      arrived: requests.arrived,
    };
  }

  statistics(): NodeStatistics {
    const { bank, at } = this;
    bank.account(at);
    this.countAvailable();
    const { values } = bank.numbers;
    return {
      busy: values[at + BUSY],
      available: this.available,
      queueIntegral: values[at + QUEUE_INTEGRAL],
      observed: this.availableUntil - this.observedSince,
    };
  }

  /** Makes a record for a core that has had no job. */
  addCore(): number {
    const { bank, at, made } = this;
    const { numbers, payloads } = bank;
    if (made === this.room) {
      const size = RECORD * (1 + made);
      this.room = 2 * made;
      const moved = this.place(this.room);
      numbers.values.copyWithin(moved, at, at + size);
      for (let i = 0; i < made; i++) {
        payloads[coreOf(moved, i) / RECORD] = payloads[coreOf(at, i) / RECORD];
        payloads[coreOf(at, i) / RECORD] = undefined;
      }
      numbers.release(at, size);
      bank.places[this.id] = moved;
    }
    numbers.values[coreOf(this.at, made) + A] = NONE;
    return this.made++;
  }

  /** Starts waiting jobs, oldest first, while there are cores and jobs whose lane lets them. */
  dispatch(): void {
    const { bank } = this;
    const { numbers, queues, running } = bank;
    while (
      numbers.values[this.at + WAITING] > 0 &&
      numbers.values[this.at + RUNNING] < numbers.values[this.at + CORES]
    ) {
      let best: JobQueue | undefined;
      let of = NONE;
      for (const lane of this.lanes) {
        const queue = queues[lane];
        if (queue === undefined || queue.length === 0 || running[lane]) continue;
        if (best !== undefined && queue.headSequence > best.headSequence) continue;
        best = queue;
        of = lane;
      }
      if (best === undefined) return;
      best.shift();
      best.requests?.change(bank.kernel.machineNow, -1);
      numbers.values[this.at + WAITING]--;
      bank.start(this.id, of, best.work, best.a, best.takePayload());
    }
  }

  private get at(): number {
    return this.bank.places[this.id];
  }

  /** Room for its record and those of `cores`. */
  private place(cores: number): number {
    const { numbers, payloads } = this.bank;
    const at = numbers.allocate(RECORD * (1 + cores));
    while (payloads.length * RECORD < numbers.values.length) payloads.push(undefined);
    return at;
  }

  /** Its job will not end. */
  private interrupt(index: number): void {
    const { bank, at } = this;
    bank.kernel.cancel(bank.numbers.values[coreOf(at, index) + EVENT]);
    bank.release(at, index);
  }

  private clearWaiting(lane: Lane, lost: JobDone): void {
    const { bank, at } = this;
    const queue = bank.queues[lane];
    while (queue !== undefined && queue.length > 0) {
      queue.requests?.change(bank.kernel.machineNow, -1);
      queue.shift();
      bank.numbers.values[at + WAITING]--;
      lost(ownerOf(lane), queue.a, queue.takePayload());
    }
  }

  private countAvailable(): void {
    const { bank, at } = this;
    const now = bank.kernel.machineNow + bank.kernel.fastForwarded;
    if (this.powered) this.available += (now - this.availableUntil) * bank.numbers.values[at + CORES];
    this.availableUntil = now;
  }
}

const nobody = (): void => {};
