/** The contract of a kind of fault: what it is called, what it takes, what it does to a cluster and how it is undone. */
import type { ClusterControl, Cure } from '../cluster/control.ts';
import type { Parameters, ParameterValues } from '../core/parameters.ts';
import type { RandomStream } from '../core/random/random-stream.ts';
import type { Micros } from '../core/time.ts';
import type { NodeId } from '../kernel/observation.ts';
import type { Cause } from '../measure/incidents/causes.ts';
import type { OutageHolds } from './overlapping-outages.ts';

/** Undoes a strike. Called once; the strike's pending `after` actions are dropped before it. */
export type Heal = () => void;

/** One occurrence of a fault, as its kind sees it. */
export interface FaultInjection {
  readonly cluster: ClusterControl;
  readonly holds: OutageHolds;
  /** Machines by group, disjoint, client machines included where the target has them (see `target.ts`). */
  readonly groups: readonly (readonly NodeId[])[];
  /** The servers among them, in order. */
  readonly servers: readonly NodeId[];
  /** Defaults filled in. */
  readonly parameters: ParameterValues;
  /** For the kind's own choices. */
  readonly random: RandomStream;
  /** Calls `action` after `delay` on the calendar, unless the fault is healed before. */
  after(delay: Micros, action: () => void): void;
  /** Ends every occurrence of the fault of that name, or of all faults if `name` is absent. */
  healNamed(name?: string): void;
}

/** @deprecated Use `FaultInjection`. */
export type Strike = FaultInjection;

export interface FaultKind {
  /** As written in scenario files: `slow-disk`. */
  readonly name: string;
  /** One line. */
  readonly summary: string;
  /** One line of a scenario file. */
  readonly example: string;
  /** `nodes`: one target, of which the servers are struck. `groups`: sides of a network fault. */
  readonly targets: 'nodes' | 'groups' | 'none';
  /** How many targets it takes: {1, 1} for `nodes`, {0, 0} for `none`. */
  readonly groups: { readonly min: number; readonly max: number };
  /**
   * Of kinds that end a fault: the parameter that names it, which the value of the kind's key stands for, as in
   * `{heal: split, at: 50s}`.
   */
  readonly subject?: string;
  /** False: over as soon as it has struck, a length means nothing. */
  readonly lasting: boolean;
  readonly parameters: Parameters;
  /** What it does to a service whose leader stays in office. Absent on kinds that take nodes down: that shows by itself. */
  readonly degradation?: Cause;
  /** What was durable is gone or wrong afterwards, which no protocol bears. */
  readonly losesData?: true;
  /** A process may give up over it, even once it is over. */
  readonly mayHalt?: true;
  /** Of what protocols bear only so much, clocks that drift or disks that are late, and the parameter that says how much. */
  readonly strains?: { readonly what: 'clock' | 'disk'; readonly parameter: string };
  /** Machines that it strikes can be heard all the same: for its sake no control plane has to watch over them. */
  readonly audible?: true;
  /**
   * Of what is wrong with a machine itself: the least that ends it there, where it has no end of its own. Absent: somebody has to
   * look into it.
   */
  readonly endedBy?: Exclude<Cure, 'people'>;
  /** It acts by chance, message by message. */
  readonly byChance?: true;
  /** Stories tell what it does to a machine, or the faults that it ends, and not the fault. */
  readonly toldByEffect?: true;
  /**
   * A kind that does something simpler of the same sort to the same targets, for counterexamples. Never one that a protocol bears
   * less: power failures instead of orderly stops, but no lying disks instead of slow ones.
   */
  readonly simpler?: string;
  /** How much a counterexample has to explain of it, from 0, which everybody knows. Default: more than of any other kind. */
  readonly obscurity?: number;
  /** What there must be for it to make a difference: somebody who writes to disks, messages that may get lost. */
  readonly needs?: 'disk' | 'datagrams';
  /**
   * Present on kinds that, given these parameters, change nothing by themselves between their strike and their end: a
   * machine that is down stays down. A cluster may be at rest around it.
   */
  inert?(parameters: ParameterValues): boolean;
  /** Changes the world. Never called without servers (`nodes`) or with an empty first group (`groups`). */
  strike(strike: FaultInjection): Heal | undefined;
  /** As a person would say it, given the text of each group: `crash of n3`, `partition: zone a | rest`. */
  describe(groups: readonly string[], parameters: ParameterValues): string;
  /** When it ends by itself, if the scenario gives no length, microseconds after it struck. */
  naturalLength?(parameters: ParameterValues, servers: number): Micros;
}
