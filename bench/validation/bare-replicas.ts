/**
 * Replicas of a replication scheme without a simulation around them: messages take what they are told to, work as well, and
 * disks take no time.
 */
import type { Environment, Message, ProcessId, TimerId } from '../../src/algorithms/environment.ts';
import type { ClientRequest, StoreAnswer } from '../../src/algorithms/replication/client-request.ts';
import { createConfigurationService } from '../../src/algorithms/replication/configuration/configuration.ts';
import { replicationSchemes } from '../../src/algorithms/replication/registry.ts';
import type { SchemeReplica } from '../../src/algorithms/replication/replication.ts';
import { keyValue } from '../../src/algorithms/state-machine/key-value.ts';
import type { KeyValueCommand } from '../../src/algorithms/state-machine/key-value-command.ts';
import { defaultValues, type ParameterValues } from '../../src/core/parameters.ts';
import { randomStream } from '../../src/core/random/random-stream.ts';
import type { Micros } from '../../src/core/time.ts';
import { Kernel } from '../../src/engine/kernel/kernel.ts';
import type { EventHandle } from '../../src/engine/kernel/queue/event-queue.ts';

export interface BareReplicas {
  readonly kernel: Kernel;
  /** Asks a replica after `delay`; `answered` hears what it said, in the instant in which it says it. */
  call(delay: Micros, replica: ProcessId, command: KeyValueCommand, answered: (answer: StoreAnswer) => void): void;
  /** Until nothing is under way. Has no end where timers go off. */
  drain(): void;
  /** For good. */
  stop(replica: ProcessId): void;
}

export interface BareWorld {
  /** Microseconds on the wire. */
  readonly delayOf: (message: Message, to: ProcessId) => number;
  /** How long a message, or a client's request, keeps a replica busy, which takes up one after another. Absent: no time. */
  readonly workOf?: (received: Message | ClientRequest, replica: ProcessId) => Micros;
  /** Whether they go off. Default: no. */
  readonly timers?: boolean;
}

/** Longer than anything is under way. */
const LONG = 1e9;

/** All clocks are right. The configuration service, where the scheme has one, is the process after the last replica. */
export function bareReplicas(name: string, options: ParameterValues, count: number, world: BareWorld): BareReplicas {
  const scheme = replicationSchemes.get(name);
  if (scheme === undefined) throw new RangeError(`no replication scheme ${name}`);
  const { delayOf, workOf, timers = false } = world;
  const kernel = new Kernel();
  const processes = Array.from({ length: count }, (_, process) => process);
  const waiting = new Map<number, (answer: StoreAnswer) => void>();
  const stopped = new Set<ProcessId>();
  /** When each has done what it was given so far. */
  const freeAt = processes.map(() => 0);
  let operations = 0;

  const hand = (to: ProcessId, from: ProcessId, received: Message | ClientRequest): void => {
    if (stopped.has(to)) return;
    if (to === count) service.receive(from, received as Parameters<typeof service.receive>[1]);
    else if ('command' in received) replicas[to].request(received);
    else replicas[to].receive(from, received);
  };
  const done = kernel.register((from, to, received) => hand(to, from, received as Message | ClientRequest));
  const deliver = kernel.register((from, to, payload) => {
    const received = payload as Message | ClientRequest;
    if (workOf === undefined || to === count) {
      hand(to, from, received);
      return;
    }
    freeAt[to] = Math.max(kernel.now, freeAt[to]) + workOf(received, to);
    kernel.post(freeAt[to] - kernel.now, done, from, to, received);
  });
  const sync = kernel.register((replica, token) => {
    if (!stopped.has(replica)) replicas[replica].synced(token);
  });
  const goOff = kernel.register((process, timer) => {
    if (process === count) service.timeout(timer);
    else if (!stopped.has(process)) replicas[process].timeout(timer);
  });

  const environmentOf = (self: ProcessId): Environment => {
    const random = randomStream(1, `replica/${self}`);
    const armed = new Map<TimerId, EventHandle>();
    const cancelTimer = (timer: TimerId): void => {
      const handle = armed.get(timer);
      if (handle !== undefined) kernel.cancel(handle);
    };
    return {
      self,
      now: () => kernel.now,
      wallClock: () => kernel.now,
      random,
      setTimer(timer, delay) {
        cancelTimer(timer);
        if (timers) armed.set(timer, kernel.after(delay, goOff, self, timer));
      },
      cancelTimer,
      send: (to, message) => kernel.post(Math.round(delayOf(message, to)), deliver, self, to, message),
      storage: { append() {}, rewrite() {}, sync: (token) => kernel.post(0, sync, self, token) },
      observe() {},
      halt(reason) {
        throw new Error(reason);
      },
    };
  };
  const clients = {
    answer({ operation }: { readonly operation: number }, answer: StoreAnswer): void {
      waiting.get(operation)?.(answer);
      waiting.delete(operation);
    },
  };
  const service = createConfigurationService(environmentOf(count), processes);
  const replicas: SchemeReplica[] = processes.map((self) =>
    scheme.create(environmentOf(self), clients, {
      replicas: processes,
      configurationService: count,
      options: defaultValues(scheme.options, options),
      machine: keyValue,
      machineOptions: defaultValues(keyValue.options),
    }),
  );
  for (const replica of replicas) replica.start({ records: [], integrity: 'clean' });

  return {
    kernel,
    call(delay, replica, command, answered) {
      const operation = operations++;
      waiting.set(operation, answered);
      const request: ClientRequest = { from: -1, operation, attempt: 1, command, bytes: 0 };
      kernel.post(Math.round(delay), deliver, 0, replica, request);
    },
    drain: () => void kernel.run(kernel.now + LONG),
    stop: (replica) => void stopped.add(replica),
  };
}
