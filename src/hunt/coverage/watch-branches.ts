/**
 * Which branches an algorithm takes, seen from outside, so that it works for any: what a replica was doing, what came in,
 * and what it did about it: which messages it sent, which timers it set, whether it wrote, what it told. Besides, whether a
 * power failure would now cost it something, and whether its longest timer is about to go off: what is harmless at other
 * times may not be then.
 */

import type { ConsensusProtocol } from '../../algorithms/consensus/consensus.ts';
import { consensusProtocols, withConsensus } from '../../algorithms/consensus/registry.ts';
import { electionRecipes, withElection } from '../../algorithms/election/registry.ts';
import type { Environment, Message, Process, TimerId } from '../../algorithms/environment.ts';
import { replicationSchemes, withReplication } from '../../algorithms/replication/registry.ts';
import type { ReplicationScheme } from '../../algorithms/replication/replication.ts';
import { mixIn, murmur3 } from '../../core/hash.ts';
import type { Micros } from '../../core/time.ts';
import { isDetector } from '../hunted-algorithm.ts';
import { watchCandidates } from './watch-candidates.ts';

/** What has happened to a replica, or what it has done. */
const START = 1;
const TIMEOUT = 2;
const SYNCED = 3;
const FAILED = 4;
const DISCONNECTED = 5;
const PROPOSE = 6;
const READ = 7;
const CHANGE = 8;
const TRANSFER = 9;
const SET = 10;
const CANCEL = 11;
const APPEND = 12;
const REWRITE = 13;
const HALT = 14;
const COMPUTED = 15;

/** Of a timer's delay, what is left of it when it is about to go off. */
const CLOSE = 0.1;

/**
 * Calls `act` while the protocol, scheme or recipe of that name is watched. `met`: told a number for each branch, whenever one is
 * taken. RangeError if there is none.
 */
export function watchingBranches<T>(name: string, met: (branch: number) => void, act: () => T): T {
  const protocol = consensusProtocols.get(name);
  const scheme = replicationSchemes.get(name);
  if (protocol !== undefined) return withConsensus(watchBranches(protocol, met), act);
  if (scheme !== undefined) return withReplication(watchScheme(scheme, met), act);
  // What members of a group think of each other tells more than what they send.
  if (isDetector(name)) return act();
  const recipe = electionRecipes.get(name);
  if (recipe !== undefined) return withElection(watchCandidates(recipe, met), act);
  throw new RangeError(`unknown consensus protocol, replication scheme, failure detector or election recipe: ${name}`);
}

/** The same protocol, watched. */
export function watchBranches(protocol: ConsensusProtocol, met: (branch: number) => void): ConsensusProtocol {
  return {
    ...protocol,
    create(environment, machine, config) {
      const watch = createWatch(environment, met);
      const consensus = protocol.create(watch.environment, machine, config);
      return {
        ...watch.around(consensus),
        propose: (command) => watch.during(PROPOSE, () => consensus.propose(command)),
        read: (token) => watch.during(READ, () => consensus.read(token)),
        changeMembership: (change) => watch.during(CHANGE, () => consensus.changeMembership(change)),
        transferLeadership: (to) => watch.during(TRANSFER, () => consensus.transferLeadership(to)),
        status: () => consensus.status(),
        quiescence: (alive) => consensus.quiescence(alive),
        awaiting: (name) => consensus.awaiting?.(name),
        get state() {
          return consensus.state;
        },
      };
    },
  };
}

function watchScheme(scheme: ReplicationScheme, met: (branch: number) => void): ReplicationScheme {
  return {
    ...scheme,
    create(environment, clients, config) {
      const watch = createWatch(environment, met);
      const replica = scheme.create(watch.environment, clients, config);
      return {
        ...watch.around(replica),
        request(request) {
          const cause = request.command.op === 'read' ? READ : PROPOSE;
          watch.during(cause, () => replica.request(request));
        },
        pending: () => replica.pending(),
        takeOver: () => watch.during(TRANSFER, () => replica.takeOver?.()),
        status: () => replica.status(),
        quiescence: (alive) => replica.quiescence(alive),
        awaiting: (name) => replica.awaiting?.(name),
        get state() {
          return replica.state;
        },
      };
    },
  };
}

interface Armed {
  readonly delay: Micros;
  readonly due: Micros;
}

function createWatch(environment: Environment<Message, unknown>, met: (branch: number) => void) {
  const { self, storage } = environment;
  const timers = new Map<TimerId, Armed>();
  let role = 0;
  let depth = 0;
  /** Of the handler that runs: each once, in any order. */
  const effects: number[] = [];
  /** Operations on the disk: so many were begun, covered by the syncs under way, and are durable. */
  let written = 0;
  const covered: number[] = [];
  let durable = 0;

  const does = (effect: number): void => {
    if (!effects.includes(effect)) effects.push(effect);
  };
  const context = (): number => {
    let longest: Armed | undefined;
    for (const timer of timers.values()) if (timer.delay > (longest?.delay ?? 0)) longest = timer;
    const isClose = longest !== undefined && longest.due - environment.now() < CLOSE * longest.delay;
    return (written > durable ? 1 : 0) + (isClose ? 2 : 0);
  };
  /** A callback may call back in: that belongs to the same handler. */
  const during = <T>(cause: number, handler: () => T): T => {
    if (depth > 0) return handler();
    const before = mixIn(mixIn(role, cause), context());
    effects.length = 0;
    depth++;
    try {
      return handler();
    } finally {
      depth--;
      let sum = 0;
      for (let i = 0; i < effects.length; i++) sum ^= mixIn(effects[i], 1);
      met(mixIn(before, sum));
    }
  };

  const watched: Environment<Message, unknown> = {
    self,
    incarnation: environment.incarnation,
    now: () => environment.now(),
    wallClock: () => environment.wallClock(),
    random: () => environment.random(),
    setTimer(id, delay) {
      does(mixIn(SET, id));
      timers.set(id, { delay, due: environment.now() + delay });
      environment.setTimer(id, delay);
    },
    cancelTimer(id) {
      if (timers.delete(id)) does(mixIn(CANCEL, id));
      environment.cancelTimer(id);
    },
    send(to, message, bytes) {
      does(shapeOf(message));
      environment.send(to, message, bytes);
    },
    storage: {
      append(record, bytes) {
        does(APPEND);
        written++;
        storage.append(record, bytes);
      },
      rewrite(records, bytes) {
        does(REWRITE);
        written++;
        storage.rewrite(records, bytes);
      },
      sync(token) {
        covered.push(written);
        storage.sync(token);
      },
    },
    observe(event) {
      does(hashOf(event.type));
      if (event.type === 'role') role = hashOf(event.role);
      environment.observe(event);
    },
    halt(reason) {
      does(HALT);
      environment.halt(reason);
    },
  };
  const endSync = (): void => {
    durable = covered.shift() ?? durable;
  };

  const around = (process: Process): Process => ({
    start: (recovered) => during(mixIn(START, Math.min(1, recovered.records.length)), () => process.start(recovered)),
    receive: (from, message) => during(shapeOf(message), () => process.receive(from, message)),
    timeout(timer) {
      timers.delete(timer);
      during(mixIn(TIMEOUT, timer), () => process.timeout(timer));
    },
    synced(token) {
      endSync();
      during(SYNCED, () => process.synced(token));
    },
    storageFailed(token, error) {
      endSync();
      during(FAILED, () => process.storageFailed(token, error));
    },
    disconnected: (peer) => during(DISCONNECTED, () => process.disconnected?.(peer)),
    computed: (token) => during(COMPUTED, () => process.computed?.(token)),
  });
  return { environment: watched, around, during };
}

/** Its kind, and of its fields, which are true, absent or empty: what branches hang on. */
function shapeOf(message: Message): number {
  let shape = hashOf(message.kind);
  let place = 1;
  for (const name in message) {
    const value: unknown = message[name as keyof Message];
    place++;
    if (value === true || value === undefined || (Array.isArray(value) && value.length === 0))
      shape = mixIn(shape, place);
  }
  return shape;
}

const hashes = new Map<string, number>();

function hashOf(text: string): number {
  let hash = hashes.get(text);
  if (hash === undefined) {
    hash = murmur3(text);
    hashes.set(text, hash);
  }
  return hash;
}
