/**
 * The run loop of the simulation. An event is a registered handler, two integers and a payload. Events are delivered in the order
 * (time, priority, sequence number): earlier first; at the same instant the smaller priority; among those, in the order in which
 * they were scheduled.
 *
 * There are two clocks, each with its queue and its way to add an event:
 *
 *     machine time     `after(delay, …)`   *machine events*: the timers, messages, disks and CPUs of nodes
 *     simulated time   `at(time, …)`       *scheduled events*: faults, arrivals and measurements
 *
 * Both advance together, except that `skip` advances only simulated time: `simulated = start + machine + skipped`. Nodes cannot
 * observe a skip.
 *
 * Both clocks hold whole microseconds. The time of a new event is rounded. The constructor, `run` and `skip` set a clock directly, and
 * throw a RangeError for a fraction.
 */
import { type Micros, wholeMicros } from '../../core/time.ts';
import type { EventKind, EventWatcher } from './event-watch.ts';
import { Fingerprint } from './fingerprint.ts';
import { type EventHandle, EventQueue, type Prefetch, UNSET_TIME } from './queue/event-queue.ts';
import { PlannedEvents } from './queue/planned-events.ts';

/** Called with the two integers and the payload that the event was scheduled with. */
export type Handler = (a: number, b: number, payload: unknown) => void;
/** A registered handler; numbers instead of closures keep events in typed arrays. */
export type HandlerId = number;

/** Priorities at one instant: machine events first, then the workload, then faults, then measurements. */
export const PRIORITY = { machine: 0, workload: 1, fault: 2, measure: 3 } as const;

const UNNAMED: EventKind = { name: 'event' };

/** The project's tests define this function, to keep the sum of their simulated events within a budget. */
const countEvents: ((events: number) => void) | undefined = Reflect.get(
  globalThis,
  Symbol.for('fivenines.countEvents'),
);

/** With a fraction on a clock, sums of times are inexact, and a timer can fire just before the deadline that its handler tests. */
function requireWhole(time: Micros): void {
  if (Math.floor(time) !== time) throw new RangeError(`the kernel counts whole microseconds, and was given ${time}`);
}

export class Kernel {
  /** The simulated time of the event being delivered. Negative during a warm-up. */
  now: Micros = UNSET_TIME;
  /** Events delivered so far. */
  events = 0;
  /** The part of `skipped` that was passed by `fastForward`. */
  fastForwarded: Micros = UNSET_TIME;
  readonly fingerprint = new Fingerprint();

  private readonly sequence = { next: 0 };
  private readonly prefetches: (Prefetch | undefined)[] = [];
  private readonly machineQueue = new EventQueue(this.sequence, this.prefetches);
  private readonly simulatedQueue = new EventQueue(this.sequence);
  private readonly handlers: Handler[] = [];
  private readonly isRoutine: boolean[] = [];
  private readonly planned = new PlannedEvents(this.simulatedQueue);
  private watcher: EventWatcher | undefined;
  private readonly start: Micros = UNSET_TIME;
  /** Simulated time minus machine time. */
  private offset: Micros = UNSET_TIME;
  /** No scheduled event is due before this time. It saves the run loop a look at their queue for each machine event. */
  private scheduledTimeMin: Micros = Number.POSITIVE_INFINITY;
  private stopped = false;

  /** `start`: the initial simulated time. A warm-up lies before zero, so that measurement starts at zero. */
  constructor(start: Micros = 0) {
    requireWhole(start);
    this.now = start;
    this.start = start;
    this.offset = start;
    this.fastForwarded = 0;
  }

  // The run loop

  /**
   * Registers a handler; always in the same order, since ids go into the fingerprint. `prefetch` is for machine events of
   * which a large cluster has very many.
   */
  register(handler: Handler, kind: EventKind = UNNAMED, prefetch?: Prefetch): HandlerId {
    const { watcher } = this;
    const id = this.handlers.length;
    const watched: Handler = (a, b, payload) => {
      watcher?.(this.now, id, kind, a, b);
      handler(a, b, payload);
    };
    this.prefetches.push(prefetch);
    this.isRoutine.push(kind.routine === true);
    this.handlers.push(watcher === undefined ? handler : watched);
    return id;
  }

  /**
   * Delivers all events up to and including the simulated time `until`, advances to that time, and returns the number
   * of events. Stops early after `atMost` events, which guards against handlers that trigger each other without delay.
   */
  run(until: Micros, atMost = Number.POSITIVE_INFINITY): number {
    requireWhole(until);
    const { machineQueue, simulatedQueue, handlers, fingerprint } = this;
    const before = this.events;
    const last = before + atMost;
    this.stopped = false;
    while (!this.stopped && this.events < last) {
      const machineTime = machineQueue.peekTime() + this.offset;
      let queue = machineQueue;
      let time = machineTime;
      if (machineTime >= this.scheduledTimeMin) {
        this.scheduledTimeMin = simulatedQueue.peekTime();
        if (
          this.scheduledTimeMin < machineTime ||
          (this.scheduledTimeMin === machineTime && simulatedQueue.peekOrder() < machineQueue.peekOrder())
        ) {
          queue = simulatedQueue;
          time = this.scheduledTimeMin;
        }
      }
      if (time > until || time === Number.POSITIVE_INFINITY) break;
      queue.take();
      this.now = time;
      this.events++;
      const handler = queue.poppedHandler;
      const a = queue.poppedA;
      const b = queue.poppedB;
      fingerprint.mixEvent(time, handler, a, b);
      const payload = queue.poppedPayload;
      queue.poppedPayload = undefined;
      handlers[handler](a, b, payload);
    }
    if (!this.stopped && this.events < last && this.now < until) this.now = until;
    countEvents?.(this.events - before);
    return this.events - before;
  }

  /** Ends `run` after the current event. */
  stop(): void {
    this.stopped = true;
  }

  /** Shows every event to `watcher`. Before the first handler is registered: afterwards it throws a RangeError. */
  watch(watcher: EventWatcher): void {
    if (this.handlers.length > 0) throw new RangeError('events can be watched from the start only');
    this.watcher = watcher;
  }

  /** The number of pending events, on both clocks. */
  get pending(): number {
    return this.machineQueue.size + this.simulatedQueue.size;
  }

  // Machine events: timers, messages, disks and CPUs

  /** Machine time: 0 at the start. It advances with simulated time, except during skips. */
  get machineNow(): Micros {
    return this.now - this.offset;
  }

  /** Schedules a machine event `delay` (rounded to whole microseconds, at least 0) from now. */
  after(delay: Micros, handler: HandlerId, a = 0, b = 0, payload?: unknown): EventHandle {
    const wait = delay > 0 ? Math.round(delay) : 0;
    return this.machineQueue.push(this.now - this.offset + wait, PRIORITY.machine, handler, a, b, payload);
  }

  /** Cancels a machine event. Returns false if it is not pending. */
  cancel(handle: EventHandle): boolean {
    return this.machineQueue.cancel(handle);
  }

  /** Cancels a machine event that may be needed again. If this returns true, `rearm` can restore it more cheaply than `after`. */
  disarm(handle: EventHandle): boolean {
    return this.machineQueue.disarm(handle);
  }

  /** Moves a pending or disarmed machine event to `delay` from now. Returns false if it is neither. */
  rearm(handle: EventHandle, delay: Micros): boolean {
    const wait = delay > 0 ? Math.round(delay) : 0;
    return this.machineQueue.rearm(handle, this.now - this.offset + wait);
  }

  isPending(handle: EventHandle): boolean {
    return this.machineQueue.isPending(handle);
  }

  /** Time left until a pending machine event; Infinity if it is not pending. */
  timeLeft(handle: EventHandle): Micros {
    return this.machineQueue.timeOf(handle) - (this.now - this.offset);
  }

  // Scheduled events: faults, arrivals and measurements

  /** Schedules an event at an absolute simulated time, which must not be in the past. */
  at(time: Micros, priority: number, handler: HandlerId, a = 0, b = 0, payload?: unknown): EventHandle {
    const due = time > this.now ? Math.round(time) : this.now;
    if (due < this.scheduledTimeMin) this.scheduledTimeMin = due;
    const handle = this.simulatedQueue.push(due, priority, handler, a, b, payload);
    if (!this.isRoutine[handler]) this.planned.add(handle, due);
    return handle;
  }

  /** Cancels a scheduled event. Returns false if it is not pending. */
  cancelScheduled(handle: EventHandle): boolean {
    return this.simulatedQueue.cancel(handle);
  }

  /** Declares one scheduled event routine, because it is known by now to change nothing. It is still delivered. */
  makeRoutine(handle: EventHandle): void {
    this.planned.remove(handle);
  }

  /** The time of the next event of either kind if no time is skipped; Infinity if there is none. */
  get nextEvent(): Micros {
    return Math.min(this.machineQueue.peekTime() + this.offset, this.simulatedQueue.peekTime());
  }

  /** The time of the next scheduled event; Infinity if there is none. */
  get nextScheduled(): Micros {
    return this.simulatedQueue.peekTime();
  }

  /** The time of the next scheduled event that is not routine; Infinity if there is none. */
  get nextPlanned(): Micros {
    return this.planned.next;
  }

  // Skipping time

  /** Advances simulated time by `duration`, but not past its next event. Machine time does not advance. O(1). */
  skip(duration: Micros): void {
    if (!(duration >= 0) || this.now + duration > this.simulatedQueue.peekTime()) {
      throw new RangeError(`cannot skip ${duration} µs at ${this.now}: an event is scheduled before that`);
    }
    requireWhole(duration);
    this.offset += duration;
    this.now += duration;
  }

  /** As `skip`, for time in which the cluster is taken to be busy. Machines count it as time that they were on. */
  fastForward(duration: Micros): void {
    this.skip(duration);
    this.fastForwarded += duration;
  }

  /** The simulated time that has been skipped so far. */
  get skipped(): Micros {
    return this.offset - this.start;
  }

  // Hot paths: an event that is never cancelled or moved needs no handle, which saves the queue work

  /** `after` without a handle. */
  post(delay: Micros, handler: HandlerId, a: number, b: number, payload?: unknown): void {
    const wait = delay > 0 ? Math.round(delay) : 0;
    this.machineQueue.place(this.now - this.offset + wait, PRIORITY.machine, handler, a, b, payload);
  }

  /** `after` without a handle or a payload, at a machine time that is whole and not in the past. */
  postAt(time: Micros, handler: HandlerId, a: number, b: number): void {
    this.machineQueue.post(time, PRIORITY.machine, handler, a, b);
  }

  /** `at` without a handle or arguments, for a routine event. */
  postScheduled(time: Micros, priority: number, handler: HandlerId): void {
    const due = time > this.now ? wholeMicros(time) : this.now;
    if (due < this.scheduledTimeMin) this.scheduledTimeMin = due;
    this.simulatedQueue.post(due, priority, handler, 0, 0);
  }

  // Earlier names, which plug-ins may use

  /** @deprecated Use `fastForwarded`. */
  get frozen(): Micros {
    return this.fastForwarded;
  }

  /** @deprecated Use `nextScheduled`. */
  get nextAppointment(): Micros {
    return this.nextScheduled;
  }

  /** @deprecated Use `disarm`. */
  rest(handle: EventHandle): boolean {
    return this.disarm(handle);
  }
}
