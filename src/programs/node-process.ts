/**
 * A Node.js program in a fresh `node:vm` context. The context has its own microtask queue, which is drained after every event, so the
 * simulation stays synchronous. Dropping the object frees the context. `vm` is not a security boundary.
 */

import { inspect } from 'node:util';
import type { TimerId } from '../algorithms/environment.ts';
import { MILLISECOND, type Micros } from '../core/time.ts';
import type { ProgramCode, ProgramFactory } from './bundle/program-code.ts';
import { callerFrames } from './caller-frames.ts';
import { DEFAULT_LIMITS, failureOf, type GuestOptions, GuestProcess, wallClockOf } from './guest-process.ts';
import { advice, programMessages } from './messages.ts';
import { builtin, forEachMissing, hasGlobal, membersOf, realGlobal } from './node-members.ts';
import { NodeRealm } from './node-realm.ts';
import { installPromiseHooks, running } from './promise-hooks.ts';
import { HOST_ERRORS, SHARED_GLOBALS } from './shared-globals.ts';
import type { GuestControl, PromiseHooks, SystemCalls } from './system-calls.ts';
import { takeRejections } from './take-rejections.ts';

/** Immediates take no time, except that a chain of this many takes a millisecond: a program may poll the clock with them. */
export const IMMEDIATE_ROUNDS = 100;
const NOTHING = (): void => {};

export class NodeProcess extends GuestProcess {
  private readonly code: ProgramCode;
  protected readonly realm: NodeRealm;
  protected readonly control: GuestControl;
  private readonly program: ReturnType<ProgramFactory>;
  /** When each of the timers is due, on the process's clock. */
  private readonly dueTimes: Micros[] = [];
  private readonly startOrder: number[] = [];
  private timersStarted = 0;
  private promiseHooks: PromiseHooks | undefined;
  /** During the event of a timer: when it was due. */
  private timerPhase: Micros | undefined;
  private isStarting = false;
  private isYielding = false;

  constructor(code: ProgramCode, options: GuestOptions) {
    super(options, DEFAULT_LIMITS);
    this.code = code;
    this.realm = this.openRealm(code, this.systemCalls(), () => this.outOfSteps());
    this.control = this.realm.control;
    this.program = this.realm.program;
  }

  protected openRealm(code: ProgramCode, calls: SystemCalls, outOfSteps: () => never): NodeRealm {
    return new NodeRealm(code, calls, outOfSteps);
  }

  start(): void {
    this.isStarting = true;
    this.enter(this.control.main, this.program.main, undefined);
  }

  override timeout(id: TimerId): void {
    if (this.timers[id] !== undefined) this.timerPhase = this.dueTimes[id];
    super.timeout(id);
  }

  input(text: string | null): void {
    this.enter(this.control.input, text, undefined);
  }

  signal(name: string): void {
    this.enter(this.control.signal, name, undefined);
  }

  protected allow(steps: number): void {
    this.program.allow(steps);
  }

  protected handle<A, B>(callback: (a: A, b: B) => void, a: A, b: B): void {
    const outerHooks = running.hooks;
    running.hooks = this.promiseHooks;
    this.turn(callback, a, b);
    while (this.end === undefined && this.options.staysAlive !== true && !this.control.isAlive()) {
      this.turn(this.control.drained, false, undefined);
      if (this.end === undefined && !this.control.isAlive()) this.turn(this.control.drained, true, undefined);
    }
    running.hooks = outerHooks;
  }

  private turn<A, B>(callback: (a: A, b: B) => void, a: A, b: B): void {
    const { control, timerPhase, isStarting } = this;
    this.timerPhase = undefined;
    this.isStarting = false;
    control.run(callback, a, b);
    this.settle();
    if (control.immediates() > 0) this.scheduleImmediates(timerPhase, isStarting);
  }

  protected scheduleImmediates(timerPhase: Micros | undefined, isStarting: boolean): void {
    const { control } = this;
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
      this.runImmediates();
    }
  }

  /** Runs those that are waiting now. */
  protected runImmediates(): void {
    for (let due = this.control.immediates(); due > 0 && this.end === undefined; due--) {
      this.control.runImmediate();
      this.settle();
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
      this.clearTimer(id);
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
      do this.realm.runMicrotasks();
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

  protected override setTimer(delay: Micros, callback: () => void, _source?: { readonly name: string }): TimerId {
    const id = super.setTimer(delay, callback);
    this.dueTimes[id] = this.options.environment.now() + delay;
    this.startOrder[id] = this.timersStarted++;
    return id;
  }

  protected frames(): string {
    return this.code.mapFrames(callerFrames());
  }

  private systemCalls(): SystemCalls {
    const { environment, hostname, args = [], env = {}, globals, sockets, files, owner } = this.options;
    return {
      hostname,
      args,
      env,
      sockets,
      files,
      owner,
      builtin,
      entry: this.code.entry,
      errors: HOST_ERRORS,
      membersOf,
      forEachMissing,
      hasGlobal,
      realGlobal,
      packageFile: (path) => this.code.files.read(path),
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
      setTimer: (delay, callback, source) => this.setTimer(delay, this.end === undefined ? callback : NOTHING, source),
      clearTimer: (id) => this.clearTimer(id),
      write: (stream, text) => this.write(stream, this.code.mapStack(text)),
      exit: (code) => this.finish({ reason: 'exit', code, detail: programMessages.nodeExit(code) + this.frames() }),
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
        const problem = programMessages.unsupported(what, importer ?? caller);
        this.finish(failureOf('unsupported-module', problem, advice.unsupported, frames));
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
