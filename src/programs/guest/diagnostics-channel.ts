/** `node:diagnostics_channel`. Programs publish to channels of their own; the simulated modules publish nothing. */

import type { AsyncLocalStorage } from './async-hooks.ts';
import { nextTick, refuse, requireFunction } from './event-loop.ts';
import type { Callback } from './host.ts';
import { resets } from './host.ts';

type Name = string | symbol;
type Trace = { result?: unknown; error?: unknown };

/** The channels on which the real Node publishes. A subscriber would wait in vain. */
const BUILT_IN = /^(?:tracing:)?(?:http\.(?:client|server)|net\.(?:client|server)|udp)\./;
const PHASES = ['start', 'end', 'asyncStart', 'asyncEnd', 'error'] as const;
const channels = new Map<Name, DiagnosticsChannel>();
resets.push(() => channels.clear());

export class DiagnosticsChannel {
  readonly name: Name;
  #subscribers: readonly Callback[] = [];
  readonly #stores = new Map<AsyncLocalStorage, Callback>();

  constructor(name: Name) {
    this.name = name;
  }

  get hasSubscribers(): boolean {
    return this.#subscribers.length > 0 || this.#stores.size > 0;
  }

  subscribe(subscriber: Callback): void {
    requireFunction(subscriber);
    if (BUILT_IN.test(String(this.name))) refuse(`the channel ${String(this.name)} of node:diagnostics_channel`);
    this.#subscribers = [...this.#subscribers, subscriber];
  }

  unsubscribe(subscriber: Callback): boolean {
    const index = this.#subscribers.indexOf(subscriber);
    this.#subscribers = this.#subscribers.filter((_, each) => each !== index);
    return index >= 0;
  }

  publish(message: unknown): void {
    for (const subscriber of this.#subscribers) {
      try {
        subscriber(message, this.name);
      } catch (error) {
        nextTick(() => {
          throw error;
        });
      }
    }
  }

  bindStore(store: AsyncLocalStorage, transform: Callback = (message) => message): void {
    this.#stores.set(store, transform);
  }

  unbindStore(store: AsyncLocalStorage): boolean {
    return this.#stores.delete(store);
  }

  runStores(message: unknown, callback: Callback, self?: unknown, ...args: unknown[]): unknown {
    let run = (): unknown => {
      this.publish(message);
      return callback.apply(self, args);
    };
    for (const [store, transform] of this.#stores) {
      const inner = run;
      run = () => store.run(transform(message), inner);
    }
    return run();
  }
}

type Phases<T> = Record<(typeof PHASES)[number], T>;

class TracingChannel {
  declare readonly start: DiagnosticsChannel;
  declare readonly end: DiagnosticsChannel;
  declare readonly asyncStart: DiagnosticsChannel;
  declare readonly asyncEnd: DiagnosticsChannel;
  declare readonly error: DiagnosticsChannel;

  constructor(name: string | Phases<DiagnosticsChannel>) {
    for (const phase of PHASES)
      Object.assign(this, { [phase]: typeof name === 'string' ? channel(`tracing:${name}:${phase}`) : name[phase] });
  }

  get hasSubscribers(): boolean {
    return PHASES.some((phase) => this[phase].hasSubscribers);
  }

  subscribe(subscribers: Partial<Phases<Callback>>): void {
    for (const phase of PHASES) if (subscribers[phase]) this[phase].subscribe(subscribers[phase]);
  }

  unsubscribe(subscribers: Partial<Phases<Callback>>): boolean {
    return PHASES.map((phase) => !subscribers[phase] || this[phase].unsubscribe(subscribers[phase])).every(Boolean);
  }

  traceSync(work: Callback, trace: Trace = {}, self?: unknown, ...args: unknown[]): unknown {
    if (!this.hasSubscribers) return work.apply(self, args);
    return this.#traced(trace, () => {
      trace.result = work.apply(self, args);
      return trace.result;
    });
  }

  tracePromise(work: Callback, trace: Trace = {}, self?: unknown, ...args: unknown[]): unknown {
    if (!this.hasSubscribers) return work.apply(self, args);
    const settled = (): void => {
      this.asyncStart.publish(trace);
      this.asyncEnd.publish(trace);
    };
    return this.#traced(trace, () =>
      Promise.resolve(work.apply(self, args)).then(
        (result) => {
          trace.result = result;
          settled();
          return result;
        },
        (error) => {
          this.#failed(trace, error);
          settled();
          throw error;
        },
      ),
    );
  }

  traceCallback(work: Callback, position = -1, trace: Trace = {}, self?: unknown, ...args: unknown[]): unknown {
    if (!this.hasSubscribers) return work.apply(self, args);
    const callback = args.at(position);
    requireFunction(callback);
    const tracer = this;
    args.splice(position, 1, function (this: unknown, ...results: unknown[]) {
      if (results[0]) tracer.#failed(trace, results[0]);
      else trace.result = results[1];
      return tracer.asyncStart.runStores(trace, () => {
        try {
          return callback.apply(this, results);
        } finally {
          tracer.asyncEnd.publish(trace);
        }
      });
    });
    return this.#traced(trace, () => work.apply(self, args));
  }

  #traced(trace: Trace, work: () => unknown): unknown {
    return this.start.runStores(trace, () => {
      try {
        return work();
      } catch (error) {
        this.#failed(trace, error);
        throw error;
      } finally {
        this.end.publish(trace);
      }
    });
  }

  #failed(trace: Trace, error: unknown): void {
    trace.error = error;
    this.error.publish(trace);
  }
}

export const channel = (name: Name): DiagnosticsChannel =>
  channels.get(name) ?? (channels.set(name, new DiagnosticsChannel(name)).get(name) as DiagnosticsChannel);
export const tracingChannel = (name: string | Phases<DiagnosticsChannel>): object => new TracingChannel(name);
export const hasSubscribers = (name: Name): boolean => channels.get(name)?.hasSubscribers ?? false;
export const subscribe = (name: Name, subscriber: Callback): void => channel(name).subscribe(subscriber);
export const unsubscribe = (name: Name, subscriber: Callback): boolean => channel(name).unsubscribe(subscriber);
export { DiagnosticsChannel as Channel };
