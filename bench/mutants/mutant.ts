import type { Upgrade } from '../../src/search/hunt/hunt-space.ts';

/**
 * A bug that somebody shipped, as a small patch of a correct algorithm's source. The algorithms carry no switches: a
 * patch is applied to the text when a module is loaded, and one that no longer applies fails its test.
 */
export interface Mutant {
  /**
   * Unique within its protocol; variants of one bug differ in a last letter. A model that had not read the fuzzer wrote the series
   * H, J, LD, O, UN, V, W, X, Y and Z. The `pattern` of H was derived from the source and not run, and the `properties` and `decisions` of J
   * are model-labelled estimates. FC was written after the fault patterns that find it.
   * EP, FC, LD, UN and VR have a scenario in `proofs/`.
   */
  readonly id: string;
  /** Or replication scheme, failure detector or election recipe. */
  readonly protocol:
    | 'raft'
    | 'raft-2'
    | 'multi-paxos'
    | 'vsr'
    | 'primary-backup'
    | 'chain'
    | 'craq'
    | 'quorum'
    | 'epaxos'
    | 'swim'
    | 'cache'
    | 'client-go'
    | 'zookeeper'
    | 'chubby';
  /** The protocol replicates the ranges of a sharded store. */
  readonly isSharded?: true;
  /** It is hunted with this `--upgrade`; absent: without one. */
  readonly upgrade?: Upgrade;
  /** `unseen`: no fault pattern or check of the fuzzer was written or tuned with this bug known. `seen`: all others. */
  readonly set: 'seen' | 'unseen';
  /** What the wrong code does, in one line. */
  readonly wrong: string;
  /** Where it was reported, or the rule of the paper that it breaks. */
  readonly source: string;
  /** The properties that a right report names first: the one that the zoo names and those that follow from it at once. */
  readonly properties: readonly string[];
  /** The benchmark's smallest pattern. */
  readonly pattern: string;
  /** Its decisions: faults, admin operations, client operations that the pattern needs. */
  readonly decisions: number;
  readonly patches: readonly Patch[];
}

export interface Patch {
  /** Relative to `src/`. */
  readonly file: string;
  /** Occurs exactly once in it. */
  readonly find: string;
  readonly replace: string;
}
