/** A host for one unit under test. It records what the unit does; the test sets the clock and delivers every input. */
import type { Environment, Message } from '../../src/algorithms/environment.ts';
import type { ProtocolEvent } from '../../src/algorithms/protocol-event.ts';

type Sent = Message & { readonly to: number; readonly wireBytes: number; readonly [field: string]: unknown };

export class RecordingHost {
  now = 0;
  /** The result of every draw. */
  random = 0.5;
  /** The latest delay of each timer that has not been cancelled. */
  readonly timers = new Map<number, number>();
  /** The tokens of the requested syncs. */
  readonly syncs: number[] = [];
  readonly halts: string[] = [];
  records: unknown[] = [];
  readonly environment: Environment;
  private sent: Sent[] = [];
  private readonly events: ProtocolEvent[] = [];

  constructor(self = 0, incarnation = 0) {
    this.environment = {
      self,
      incarnation,
      now: () => this.now,
      wallClock: () => this.now,
      random: () => this.random,
      setTimer: (id, delay) => void this.timers.set(id, delay),
      cancelTimer: (id) => void this.timers.delete(id),
      send: this.send,
      storage: {
        append: (record) => void this.records.push(record),
        rewrite: (records) => {
          this.records = [...records];
        },
        sync: (token) => void this.syncs.push(token),
      },
      observe: (event) => void this.events.push(event),
      halt: (reason) => void this.halts.push(reason),
    };
  }

  readonly send = (to: number, message: Message, wireBytes = 0): void => {
    this.sent.push({ ...message, to, wireBytes });
  };

  /** Removes and returns the sent messages whose kind begins with `prefix`. */
  take(prefix = ''): Sent[] {
    const taken = this.sent.filter(({ kind }) => kind.startsWith(prefix));
    this.sent = this.sent.filter((message) => !taken.includes(message));
    return taken;
  }

  /** Like `take`, but returns only the receivers. */
  receivers(prefix = ''): number[] {
    return this.take(prefix).map(({ to }) => to);
  }

  observed(type: ProtocolEvent['type']): ProtocolEvent[] {
    return this.events.filter((event) => event.type === type);
  }

  /** Completes all syncs, including those that the completions start. */
  syncAll(process: { synced(token: number): unknown }): void {
    while (this.syncs.length > 0) process.synced(this.syncs.shift()!);
  }
}

/** The default options of an algorithm, with `changes`. */
export const optionsOf = ({ options }: { readonly options: object }, changes: object = {}) => ({
  ...Object.fromEntries(Object.entries(options).map(([name, option]) => [name, option.default])),
  ...changes,
});
