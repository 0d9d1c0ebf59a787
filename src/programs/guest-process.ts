/**
 * One run of a program: a fresh `node:vm` context on a virtual clock. The context has its own microtask queue, which is drained after
 * every event, so the simulation stays synchronous. Dropping the object frees the context. `vm` is not a security boundary.
 */
import { createRequire } from 'node:module';
import { inspect } from 'node:util';
import { type Context, constants, createContext, Script } from 'node:vm';
import type { Environment, TimerId } from '../algorithms/environment.ts';
import { MILLISECOND, type Micros, SECOND } from '../core/time.ts';
import type { ProgramCode, ProgramFactory } from './bundle/program-code.ts';
import { guestScript } from './guest-script.ts';
import { programMessages } from './messages.ts';
import { membersOf } from './node-members.ts';
import { installPromiseHooks, running } from './promise-hooks.ts';
import { HOST_ERRORS, SHARED_GLOBALS } from './shared-globals.ts';
import type { FileCalls, GuestControl, OutputStream, PromiseHooks, SocketCalls, SystemCalls } from './system-calls.ts';
import { takeRejections } from './take-rejections.ts';

export interface ProcessLimits {
  /** Function calls and loop iterations within one event. More is an endless loop. */
  readonly steps: number;
  /** Events within one second of the process's clock. More is a message storm. */
  readonly eventsPerSecond: number;
}

/** An event of 20 million steps would block a real event loop for a tenth of a second or more. */
export const DEFAULT_LIMITS: ProcessLimits = { steps: 20_000_000, eventsPerSecond: 20_000 };

export type ProcessFailure =
  | 'uncaught-exception'
  | 'unhandled-rejection'
  | 'endless-loop'
  | 'message-storm'
  | 'unsupported-module';

/** `exit`: by `process.exit`, a signal or an empty event loop. `detail` has a stack trace in the program's source, if there is one. */
export type ProcessEnd =
  | { readonly reason: 'exit'; readonly code: number; readonly detail: string }
  | { readonly reason: ProcessFailure; readonly detail: string };

export interface GuestOptions {
  /** The process uses the timer ids from `FIRST_GUEST_TIMER` up. Its owner passes them to `timeout`. */
  readonly environment: Pick<Environment, 'now' | 'wallClock' | 'random' | 'setTimer' | 'cancelTimer'>;
  readonly hostname: string;
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly limits?: Partial<ProcessLimits>;
  /** Further globals. */
  readonly globals?: Readonly<Record<string, unknown>>;
  /** The process does not exit when its event loop is empty. */
  readonly staysAlive?: boolean;
  readonly sockets?: SocketCalls;
  readonly files?: FileCalls;
  /** Called during an event, with text as it was written: not necessarily whole lines. */
  output(stream: OutputStream, text: string): void;
  /** Called after every event. */
  idle?(): void;
  /** Called once, after the last event. Not called after `kill`. */
  ended(end: ProcessEnd): void;
}

/** The ids below it are left to the owner. */
export const FIRST_GUEST_TIMER: TimerId = 2;

/** The wall clock at time 0 of a run. */
const EPOCH_MS = Date.UTC(2025, 0, 1);

/** Milliseconds since 1970, as a program on the machine reads them. */
export const wallClockOf = (environment: Pick<Environment, 'wallClock'>): number =>
  EPOCH_MS + environment.wallClock() / MILLISECOND;

/** Immediates take no time, except that a chain of this many takes a millisecond: a program may poll the clock with them. */
const IMMEDIATE_ROUNDS = 100;
/** Writes to standard output and standard error within one event. More is an endless loop. */
const STEPS_PER_WRITE = 100;
/** Unwinds the stack of a process that has ended. */
const ENDED = Object.freeze(new Error('the simulated process has ended'));
const DRAIN = new Script('');
const builtin = createRequire(import.meta.url);
const NOTHING = (): void => {};

export class GuestProcess {
  private readonly code: ProgramCode;
  private readonly options: GuestOptions;
  private readonly limits: ProcessLimits;
  private readonly context: Context;
  private readonly control: GuestControl;
  private readonly program: ReturnType<ProgramFactory>;
  private readonly timers: ((() => void) | undefined)[] = [];
  /** When each of the timers is due, on the process's clock. */
  private readonly dueTimes: Micros[] = [];
  private readonly startOrder: number[] = [];
  private timersStarted = 0;
  private promiseHooks: PromiseHooks | undefined;
  /** During the event of a timer: when it was due. */
  private timerPhase: Micros | undefined;
  private isStarting = false;
  private readonly freeTimers: TimerId[] = [];
  private state: 'idle' | 'busy' | 'gone' = 'idle';
  private end: ProcessEnd | undefined;
  private isYielding = false;
  private writes = 0;
  private secondEnds: Micros = Number.NEGATIVE_INFINITY;
  private eventsLeft = 0;

  constructor(code: ProgramCode, options: GuestOptions) {
    this.code = code;
    this.options = options;
    this.limits = { ...DEFAULT_LIMITS, ...options.limits };
    // Before its first promise, so that a run does not depend on what the thread has run before.
    if (code.mayFollowPromises) installPromiseHooks();
    // An ordinary global object: those with interceptors are some 30 times slower.
    this.context = createContext(constants.DONT_CONTEXTIFY, { microtaskMode: 'afterEvaluate' });
    const install = guestScript().script.runInContext(this.context) as (host: SystemCalls) => GuestControl;
    this.control = install(this.systemCalls());
    this.program = (code.script.runInContext(this.context) as ProgramFactory)(() => this.outOfSteps());
  }

  get isRunning(): boolean {
    return this.state !== 'gone';
  }

  /** Runs the entry file. */
  start(): void {
    this.isStarting = true;
    this.enter(this.control.main, this.program.main, undefined);
  }

  timeout(id: TimerId): void {
    const callback = this.timers[id];
    if (callback === undefined) return;
    this.releaseTimer(id);
    this.timerPhase = this.dueTimes[id];
    this.enter(callback, undefined, undefined);
  }

  /** Text for standard input; null closes it. */
  input(text: string | null): void {
    this.enter(this.control.input, text, undefined);
  }

  /** Without a listener, the signal ends the process. */
  signal(name: string): void {
    this.enter(this.control.signal, name, undefined);
  }

  /** Ends the process between events, as SIGKILL does. */
  kill(): void {
    this.state = 'gone';
    this.timers.forEach((callback, id) => {
      if (callback !== undefined) this.options.environment.cancelTimer(id);
    });
    this.timers.length = 0;
  }

  /** Raises the limit of events for the current second, because a client has caused work. */
  allowEvents(count: number): void {
    this.eventsLeft += count;
  }

  /** Calls a function of the guest as an event. Must not be called during another event of this process. */
  enter<A, B>(callback: (a: A, b: B) => void, a: A, b: B): void {
    if (this.state === 'gone') return;
    if (this.state === 'busy') throw new Error('an event was delivered to a program during another one');
    this.state = 'busy';
    this.writes = 0;
    const outerHooks = running.hooks;
    running.hooks = this.promiseHooks;
    this.program.allow(this.limits.steps);
    this.countEvent();
    if (this.end === undefined) this.turn(callback, a, b);
    while (this.end === undefined && this.options.staysAlive !== true && !this.control.isAlive()) {
      this.turn(this.control.drained, false, undefined);
      if (this.end === undefined && !this.control.isAlive()) this.turn(this.control.drained, true, undefined);
    }
    running.hooks = outerHooks;
    this.state = 'idle';
    this.options.idle?.();
    if (this.end !== undefined) this.abort(this.end);
  }

  /** Ends the process between events, and tells its owner. */
  abort(end: ProcessEnd): void {
    if (this.state === 'gone') return;
    this.kill();
    this.options.ended(end);
  }

  private turn<A, B>(callback: (a: A, b: B) => void, a: A, b: B): void {
    const { control, timerPhase, isStarting } = this;
    this.timerPhase = undefined;
    this.isStarting = false;
    control.run(callback, a, b);
    this.settle();
    if (control.immediates() === 0) return;
    if (timerPhase !== undefined) this.mayRunTimersDueAt(timerPhase);
    else if (isStarting && this.startsSlowly()) {
      this.yieldToClock();
      return;
    }
    for (let round = 0; this.end === undefined && control.immediates() > 0; round++) {
      if (round === IMMEDIATE_ROUNDS) {
        this.yieldToClock();
        return;
      }
      for (let due = control.immediates(); due > 0 && this.end === undefined; due--) {
        control.runImmediate();
        this.settle();
      }
    }
  }

  /** Node runs timers that are due together before any immediate, unless a millisecond began between their starts. */
  private mayRunTimersDueAt(time: Micros): void {
    const { timers, dueTimes, options } = this;
    const due = this.timersDueAt(time).map((id) => [id, timers[id]] as const);
    if (due.length === 0 || options.environment.random() < 0.5) return;
    for (const [id, callback] of due) {
      if (this.end !== undefined || callback === undefined || timers[id] !== callback || dueTimes[id] !== time)
        continue;
      options.environment.cancelTimer(id);
      this.releaseTimer(id);
      this.program.allow(this.limits.steps);
      this.control.run(callback, undefined, undefined);
      this.settle();
    }
  }

  /** After a CommonJS entry file, a timer of one millisecond may already be due when the event loop starts. */
  private startsSlowly(): boolean {
    const { environment } = this.options;
    if (!this.code.isCommonJs || this.timersDueAt(environment.now() + MILLISECOND).length === 0) return false;
    return environment.random() < 0.5;
  }

  /** In the order of their starts. */
  private timersDueAt(time: Micros): TimerId[] {
    const { timers, dueTimes, startOrder } = this;
    const ids: TimerId[] = [];
    for (let id = dueTimes.indexOf(time); id >= 0; id = dueTimes.indexOf(time, id + 1))
      if (timers[id] !== undefined) ids.push(id);
    return ids.sort((a, b) => startOrder[a] - startOrder[b]);
  }

  /** Runs microtasks and next ticks until there are none, and then reports unhandled rejections, in Node's order. */
  private settle(): void {
    const { control } = this;
    for (;;) {
      do DRAIN.runInContext(this.context);
      while (this.end === undefined && control.runTicks());
      const rejections = takeRejections();
      if (rejections.length === 0 || this.end !== undefined) return;
      for (const { reason, promise, isHandled } of rejections) {
        if (this.end !== undefined) return;
        if (isHandled) control.run(control.handledLate, promise, undefined);
        else control.run(control.rejected, reason, promise);
      }
    }
  }

  private yieldToClock(): void {
    if (this.isYielding) return;
    this.isYielding = true;
    this.setTimer(MILLISECOND, this.resume);
  }

  private readonly resume = (): void => {
    this.isYielding = false;
  };

  private countEvent(): void {
    const now = this.options.environment.now();
    if (now >= this.secondEnds) {
      this.secondEnds = now + SECOND;
      this.eventsLeft = this.limits.eventsPerSecond;
    }
    if (--this.eventsLeft < 0)
      this.finish({ reason: 'message-storm', detail: programMessages.storm(this.limits.eventsPerSecond) });
  }

  private setTimer(delay: Micros, callback: () => void): TimerId {
    const id = this.freeTimers.pop() ?? Math.max(this.timers.length, FIRST_GUEST_TIMER);
    this.timers[id] = callback;
    this.dueTimes[id] = this.options.environment.now() + delay;
    this.startOrder[id] = this.timersStarted++;
    this.options.environment.setTimer(id, delay);
    return id;
  }

  private releaseTimer(id: TimerId): void {
    this.timers[id] = undefined;
    this.freeTimers.push(id);
  }

  /** The first reason counts. Every function and loop of the program throws from now on. */
  private finish(end: ProcessEnd): void {
    this.end ??= end;
    this.program.allow(-1);
  }

  private outOfSteps(): never {
    if (this.end === undefined)
      this.finish({ reason: 'endless-loop', detail: programMessages.endlessLoop(this.limits.steps) + this.frames() });
    throw ENDED;
  }

  /** The program's frames on the current stack. */
  private frames(): string {
    const { stackTraceLimit, prepareStackTrace } = Error;
    Error.stackTraceLimit = 30;
    Error.prepareStackTrace = (_, frames) => this.code.mapFrames(frames.map(String));
    const { stack = '' } = new Error();
    Object.assign(Error, { stackTraceLimit, prepareStackTrace });
    return stack;
  }

  private write(stream: OutputStream, text: string): void {
    if (this.end !== undefined) return;
    this.writes += STEPS_PER_WRITE;
    if (this.writes > this.limits.steps) this.outOfSteps();
    this.options.output(stream, this.code.mapStack(text));
  }

  private systemCalls(): SystemCalls {
    const { environment, hostname, args = [], env = {}, globals, sockets, files } = this.options;
    return {
      ...{ hostname, args, env, sockets, files, builtin, entry: this.code.entry, errors: HOST_ERRORS },
      ...{ membersOf, realGlobals: globalThis, packageFile: (path) => this.code.files.read(path) },
      followPromises: (hooks) => {
        installPromiseHooks();
        this.promiseHooks = hooks;
        running.hooks = hooks;
      },
      shared: globals === undefined ? SHARED_GLOBALS : { ...SHARED_GLOBALS, ...globals },
      pid: 100 + Math.floor(environment.random() * 30_000),
      now: () => environment.now(),
      wallClock: () => wallClockOf(environment),
      random: () => environment.random(),
      setTimer: (delay, callback) => this.setTimer(delay, this.end === undefined ? callback : NOTHING),
      clearTimer: (id) => {
        environment.cancelTimer(id);
        this.releaseTimer(id);
      },
      write: (stream, text) => this.write(stream, text),
      exit: (code) => this.finish({ reason: 'exit', code, detail: programMessages.exit(code) + this.frames() }),
      fail: (reason, error) => {
        if (this.end !== undefined) return;
        const detail = this.code.mapStack(describeThrown(error));
        // These globals cannot be refusals, because libraries test for them.
        const [line, runtime] = /^ReferenceError: (Deno|Bun) is not defined/.exec(detail) ?? [];
        if (line === undefined) this.finish({ reason, detail });
        else
          this.finish({
            reason: 'unsupported-module',
            detail: detail.replace(line, programMessages.otherRuntime(runtime)),
          });
      },
      refuse: (what, importer) => {
        const frames = this.frames();
        const [, caller] = /([^\s(]+):\d+:\d+/.exec(frames) ?? [];
        const detail = programMessages.unsupported(what, importer ?? caller) + frames;
        this.finish({ reason: 'unsupported-module', detail });
      },
      mapFrames: (frames) => this.code.mapFrames(frames),
    };
  }
}

/** Runs the program's getters, which may throw. */
function describeThrown(thrown: unknown): string {
  try {
    const { stack } = Object(thrown) as { stack?: unknown };
    return typeof stack === 'string' ? stack : `thrown: ${inspect(thrown)}`;
  } catch {
    return 'an exception that cannot be printed';
  }
}
