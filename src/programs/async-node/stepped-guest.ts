/**
 * A Node.js process whose events are the steps of a search. The search may fire any timer, however late that makes the others. The
 * earlier timers of the same process then run first, as after a stall of the event loop.
 */

import type { TimerId } from '../../algorithms/environment.ts';
import { MILLISECOND, type Micros } from '../../core/time.ts';
import type { SystemEnvironment } from '../../search/protocols/system.ts';
import type { SystemTimer } from '../../search/protocols/system-names.ts';
import type { ProgramCode } from '../bundle/program-code.ts';
import type { GuestOptions } from '../guest-process.ts';
import { IMMEDIATE_ROUNDS, NodeProcess } from '../node-process.ts';
import type { SystemCalls } from '../system-calls.ts';
import { PooledRealm } from './pooled-realm.ts';

export type SteppedGuestOptions = Pick<GuestOptions, 'hostname' | 'owner' | 'ended'>;

interface GuestTimer {
  readonly id: TimerId;
  readonly name: string;
  readonly due: Micros;
}

/** The first function that a callback calls, without the step counter of the bundle. */
const FIRST_CALL = /\b(?!__|(?:async|function|if|for|while|switch|return|await)\b)([a-z_]\w*)\(/i;

/** A name from the code stays the same when shrinking removes other timers, and tells the reader of a trace which timer it is. */
const labelOf = (callback: { readonly name: string } | undefined): string =>
  callback?.name.replace(/^bound /, '') || FIRST_CALL.exec(String(callback))?.[1] || 'sleep';

export class SteppedGuest extends NodeProcess {
  private readonly node: SystemEnvironment;
  /** In the order in which they must fire. */
  private readonly armed: GuestTimer[] = [];
  private immediateTimer: TimerId | undefined;
  private immediateRounds = 0;

  constructor(code: ProgramCode, node: SystemEnvironment, options: SteppedGuestOptions) {
    const { now, wallClock, random } = node;
    super(code, {
      ...options,
      environment: { now, wallClock, random, setTimer() {}, cancelTimer() {} },
      // Messages take no time in a search.
      limits: { eventsPerSecond: Infinity },
      staysAlive: true,
      output() {},
    });
    this.node = node;
  }

  fire(name: SystemTimer): void {
    const { armed } = this;
    for (const timer of armed.slice(0, armed.findIndex((each) => each.name === name) + 1)) {
      if (!armed.includes(timer)) continue;
      this.disarm(timer.id);
      this.timeout(timer.id);
    }
  }

  /** Runs a callback that only reads. It is cheaper than an event. */
  inspect(callback: () => void): void {
    this.control.run(callback, undefined, undefined);
    if (this.end !== undefined) this.abort(this.end);
  }

  /** Ends the process between events. */
  release(): void {
    if (this.isRunning) (this.realm as PooledRealm).release();
    this.kill();
  }

  protected override openRealm(code: ProgramCode, calls: SystemCalls, outOfSteps: () => never): PooledRealm {
    return PooledRealm.open(code, calls, outOfSteps);
  }

  protected override setTimer(delay: Micros, callback: () => void, source?: { readonly name: string }): TimerId {
    const { armed, node } = this;
    const id = super.setTimer(delay, callback);
    const label = labelOf(source);
    let slot = 0;
    while (armed.some(({ name }) => name === `${label}-${slot}`)) slot++;
    const timer = {
      id,
      name: `${label}-${slot}`,
      due: callback === this.onImmediates ? -Infinity : node.now() + delay,
    };
    armed.splice(armed.findLastIndex(({ due }) => due <= timer.due) + 1, 0, timer);
    node.setTimer(timer.name, delay);
    return id;
  }

  protected override clearTimer(id: TimerId): void {
    this.disarm(id);
    super.clearTimer(id);
  }

  /** Immediates are a step of their own, since messages may arrive before them. */
  protected override scheduleImmediates(): void {
    if (this.immediateTimer !== undefined) return;
    const delay = ++this.immediateRounds % IMMEDIATE_ROUNDS === 0 ? MILLISECOND : 0;
    this.immediateTimer = this.setTimer(delay, this.onImmediates, { name: 'setImmediate' });
  }

  private readonly onImmediates = (): void => {
    this.immediateTimer = undefined;
    this.runImmediates();
  };

  private disarm(id: TimerId): void {
    const [{ name }] = this.armed.splice(
      this.armed.findIndex((each) => each.id === id),
      1,
    );
    this.node.cancelTimer(name);
  }
}
