/**
 * Draws one run of a hunt of a program: a pure function of the space and the seed. A run is a few episodes, each a fault with
 * operations around it, and uses only some kinds of episodes (Groce et al., Swarm Testing, ISSTA 2012). There is no coverage feedback.
 *
 * Any number of nodes may be down or cut off at once, because liveness is required only after everything has healed.
 */
import type { OperationName } from '../../algorithms/client-library/client-library.ts';
import { constantSpec } from '../../core/distributions/distribution.ts';
import type { ParameterValues, Range } from '../../core/parameters.ts';
import { type RandomStream, randomInteger, randomStream } from '../../core/random/random-stream.ts';
import { MILLISECOND, type Micros } from '../../core/time.ts';
import type { PlannedFault } from '../../hunt/plan.ts';
import { programNamed } from '../../kinds/program/registry.ts';
import type { ScriptedOperation } from '../../workload/client.ts';
import type { ProgramAdapter } from '../adapter.ts';
import { loadedPrograms } from '../load-program.ts';
import { drawTransaction, isolationModelOf } from '../transactions.ts';
import type { ProgramPlan, ProgramSpace } from './program-plan.ts';

const EPISODE_COUNTS = [1, 1, 2, 2, 3, 4];
/** The chance of each kind of episode to be possible in a run. */
const ENABLED = 0.4;
/** How long a fault lasts, in multiples of the start-up time. */
const LENGTHS = [0.1, 0.5, 1, 1.5, 2, 3, 5];
const POLLS = 8;
/** The share of episodes that have a second fault. */
const SECONDARY = 0.4;

class PlanDraft {
  readonly faults: PlannedFault[] = [];
  readonly operations: ScriptedOperation[] = [];
  readonly space: ProgramSpace;
  readonly latency: Range;
  readonly leader: string;
  readonly followers: string;
  readonly all: string;
  private readonly random: RandomStream;
  private readonly keys: readonly string[];
  private readonly writes: readonly OperationName[];

  constructor(space: ProgramSpace, seed: number) {
    const { name, program } = space.service;
    this.space = space;
    this.random = randomStream(seed, 'hunt/program');
    [this.leader, this.followers, this.all] = ['leader', 'followers', 'nodes'].map((role) => `${role} of ${name}`);
    // Slow enough for messages to cross, and far below the program's timeouts.
    const slowest = Math.min(this.pick([1, 2, 5, 20]) * MILLISECOND, space.startup / 50);
    this.latency = { min: Math.round(slowest / 5), max: Math.round(slowest) };
    this.keys = this.pick([['x'], ['x'], ['x', 'y']]);
    const writes = programNamed(program).operations.filter((f) => f !== 'read');
    this.writes = this.chance(0.6) ? ['write'] : writes;
  }

  chance(probability: number): boolean {
    return this.random() < probability;
  }

  pick<T>(choices: readonly T[]): T {
    return choices[randomInteger(this.random, choices.length)];
  }

  /** Up to `longest`, in whole milliseconds. */
  upTo(longest: Micros): Micros {
    return Math.round((this.random() * longest) / MILLISECOND) * MILLISECOND;
  }

  length(): Micros {
    const length = this.pick(LENGTHS) * this.space.startup;
    return Math.max(MILLISECOND, Math.round(length / 2) + this.upTo(length));
  }

  /** The leader, more often than not. */
  victim(): string {
    return this.chance(0.6) ? this.leader : `n${this.pick(this.space.service.nodes) + 1}`;
  }

  /** Two groups that are not empty. */
  halves(): [string, string] {
    const names = this.space.service.nodes.map((node) => ({ name: `n${node + 1}`, rank: this.random() }));
    const shuffled = names.sort((a, b) => a.rank - b.rank).map(({ name }) => name);
    const cut = 1 + randomInteger(this.random, shuffled.length - 1);
    return [shuffled.slice(0, cut).join(' and '), shuffled.slice(cut).join(' and ')];
  }

  fault(kind: string, groups: readonly string[], at: Micros, length?: Micros, parameters: ParameterValues = {}): void {
    this.faults.push({ kind, groups, at, parameters, ...(length !== undefined && { for: length }) });
  }

  /** At one node, or at all of them, since only the program knows which ones believe that they lead. */
  operate(at: Micros, kind: 'read' | 'write', everywhere = this.chance(0.5)): void {
    const { nodes } = this.space.service;
    const key = this.pick(this.keys);
    for (const via of everywhere ? nodes : [this.pick(nodes)])
      this.operations.push({ at, f: kind === 'read' ? kind : this.pick(this.writes), key, via });
  }

  /** One node takes writes at a steady pace, and all nodes are read in between. This finds short periods with two leaders. */
  poll(at: Micros, length: Micros): void {
    const { nodes } = this.space.service;
    const [key, writer] = [this.pick(this.keys), this.pick(nodes)];
    const half = MILLISECOND * Math.ceil(Math.min(length, 1.5 * this.space.startup) / (2 * POLLS * MILLISECOND));
    for (let time = at + half, polls = 0; polls < POLLS; polls++, time += 2 * half) {
      this.operations.push({ at: time, f: 'write', key, via: writer });
      for (const via of nodes) this.operations.push({ at: time + half, f: 'read', key, via });
    }
  }

  /** Most anomalies of isolation need transactions that overlap. An adapter that translates operations makes its own steps. */
  transactionsAround({ at, f, key, via }: ScriptedOperation, { translate }: ProgramAdapter): ScriptedOperation[] {
    return Array.from({ length: this.pick([1, 2, 3]) }, (_, i) => {
      const kind = i === 0 ? f : this.pick(['read', 'write', 'write'] as const);
      const steps =
        translate === undefined ? drawTransaction(this.random, kind !== 'read') : this.pick([key, 'x', 'y']);
      return { at: at + this.upTo(this.latency.max), f: kind, key: steps, via };
    });
  }

  /** Writes just around the start of a fault, writes and then reads in its course, and reads just after it. */
  operateDuring(at: Micros, length: Micros): void {
    const trip = 4 * this.latency.max + MILLISECOND;
    if (this.chance(0.5)) this.operate(at - this.upTo(trip), 'write');
    if (this.chance(0.6)) this.operate(at + MILLISECOND + this.upTo(trip), 'write');
    for (let pairs = this.pick([0, 1, 2, 3, 5]); pairs > 0; pairs--) {
      const time = at + this.upTo(length);
      this.operate(time, 'write');
      this.operate(time + trip + this.upTo(4 * trip), 'read');
    }
    if (this.chance(0.5)) this.operate(at + length + this.upTo(this.space.startup), 'read');
  }
}

interface Episode {
  /** `peers`: more than one node. `disk`: a program that survives crashes. `beyond`: faults outside the fault model. */
  readonly needs?: 'peers' | 'disk' | 'beyond';
  inject(draft: PlanDraft, at: Micros, length: Micros): void;
}

const isolatedLeader: Episode = {
  needs: 'peers',
  inject: (draft, at, length) => draft.fault('partition', [draft.leader, draft.followers], at, length),
};

const EPISODES: readonly Episode[] = [
  // Three times, because most bugs of replication need a former leader that is still running.
  ...[isolatedLeader, isolatedLeader, isolatedLeader],
  { needs: 'peers', inject: (draft, at, length) => draft.fault('partition', draft.halves(), at, length) },
  { needs: 'peers', inject: (draft, at, length) => draft.fault('one-way-partition', draft.halves(), at, length) },
  {
    needs: 'peers',
    inject: (draft, at, length) =>
      draft.fault('partition', [draft.leader, `a follower of ${draft.space.service.name}`], at, length),
  },
  { inject: (draft, at, length) => draft.fault('pause', [draft.victim()], at, length) },
  { inject: (draft, at) => draft.fault('reset', [draft.victim()], at) },
  {
    inject(draft, at, length) {
      const kind = draft.pick(['link-loss', 'link-loss', 'duplicate', 'reorder']);
      draft.fault(kind, [draft.pick([draft.all, draft.victim()])], at, length, { share: draft.pick([0.1, 0.3, 0.5]) });
    },
  },
  {
    inject(draft, at, length) {
      const by = constantSpec(MILLISECOND + draft.upTo(draft.space.startup));
      draft.fault('delay', [draft.victim()], at, length, { by, oneWay: draft.chance(0.5) });
    },
  },
  {
    needs: 'disk',
    inject: (draft, at, length) =>
      draft.fault(draft.pick(['crash', 'crash', 'torn-write', 'stop', 'kill']), [draft.victim()], at, length),
  },
  {
    needs: 'disk',
    inject(draft, at, length) {
      const target = draft.pick([draft.all, `a majority of ${draft.space.service.name}`]);
      draft.fault(draft.pick(['crash', 'torn-write']), [target], at, MILLISECOND + draft.upTo(length));
    },
  },
  {
    needs: 'disk',
    inject(draft, at, length) {
      const victim = draft.victim();
      draft.fault('slow-disk', [victim], at, length, { stall: MILLISECOND + draft.upTo(draft.space.startup) });
      if (draft.chance(0.5)) draft.fault('crash', [victim], at + draft.upTo(length), draft.length());
    },
  },
  {
    needs: 'beyond',
    inject(draft, at, length) {
      const [kind, victim] = [draft.pick(['lost-fsync', 'bit-rot', 'wipe']), draft.victim()];
      draft.fault(kind, [victim], at, kind === 'bit-rot' ? undefined : length);
      if (kind !== 'wipe') draft.fault('crash', [victim], at + draft.upTo(length), draft.length());
    },
  },
];

/** A brief fault of a follower early in an episode. It can make the other nodes act before their timeouts would. */
function injectSecondary(draft: PlanDraft, at: Micros, mayRestart: boolean): void {
  const follower = `a follower of ${draft.space.service.name}`;
  if (mayRestart && draft.chance(0.25))
    draft.fault('crash', [follower], at, MILLISECOND + draft.upTo(draft.space.startup / 10));
  else draft.fault('reset', [follower], at);
}

export function drawProgramPlan(space: ProgramSpace, seed: number): ProgramPlan {
  const { service, startup, beyond } = space;
  const draft = new PlanDraft(space, seed);
  const adapter = loadedPrograms.get(service.program)?.adapter;
  const has = {
    beyond,
    peers: service.nodes.length > 1,
    disk: adapter?.durable !== false,
  };
  const possible = EPISODES.filter(({ needs }) => needs === undefined || has[needs]);
  const enabled = [draft.pick(possible), ...possible.filter(() => draft.chance(ENABLED))];
  let at = startup + draft.upTo(startup);
  for (let writes = draft.pick([1, 1, 2, 3]); writes > 0; writes--) {
    draft.operate(at, 'write');
    at += MILLISECOND + 5 * draft.latency.max + draft.upTo(startup / 2);
  }
  for (let episodes = draft.pick(EPISODE_COUNTS); episodes > 0; episodes--) {
    const length = draft.length();
    draft.pick(enabled).inject(draft, at, length);
    if (has.peers && draft.chance(SECONDARY))
      injectSecondary(draft, at + draft.upTo(Math.min(length, startup) / 3), has.disk);
    if (draft.chance(0.3)) draft.poll(at, length);
    else draft.operateDuring(at, length);
    // The next one begins during this one, or after it.
    at += draft.chance(0.3) ? draft.upTo(length) : length + draft.upTo(2 * startup);
  }
  const byTime = (a: { at: Micros }, b: { at: Micros }): number => a.at - b.at;
  const hasTransactions = adapter !== undefined && isolationModelOf(adapter) !== undefined;
  const drawn = hasTransactions
    ? draft.operations.flatMap((each) => draft.transactionsAround(each, adapter))
    : draft.operations;
  const [faults, operations] = [draft.faults.sort(byTime), drawn.sort(byTime)];
  const fsync = { min: 200, max: draft.pick([1, 2, 10]) * MILLISECOND };
  return { seed, latency: draft.latency, fsync, faults, operations, healAt: endOf({ faults, operations }) };
}

/** Just after the last fault has ended and the last operation has started. */
export const endOf = ({ faults, operations }: Pick<ProgramPlan, 'faults' | 'operations'>): Micros =>
  MILLISECOND + Math.max(0, ...faults.map((fault) => fault.at + (fault.for ?? 0)), ...operations.map(({ at }) => at));
