/** What `checkCluster` does, and how hard it tries. */
import { EXCEPTION } from '../../hunt/run-plan.ts';
import { LINEARIZABILITY } from '../../verify/check-history.ts';
import { steadyLeader } from '../../verify/invariants/steady-leader.ts';
import { INVARIANTS } from '../../verify/invariants.ts';
import type { HuntedPlanOptions } from '../arbitraries/hunted-plans.ts';
import { requireKnown } from '../require-known.ts';

export interface ClusterCheckOptions extends HuntedPlanOptions {
  /** Runs. Default 500. */
  readonly numRuns?: number;
  /** Of the drawing of runs. Default 0: every call tries the same runs. */
  readonly seed?: number;
  /** Where in the search to begin: what a failure said, to see it again. */
  readonly path?: string;
  /**
   * Whether invariants of the protocol count (election safety, log matching, …). Without them only what clients can see
   * does: linearizability, liveness, and exceptions. Default true.
   */
  readonly invariants?: boolean;
  /** Names of properties that do not count. Default none. A run that had to be cut off is `unfinished` and always counts. */
  readonly ignore?: readonly string[];
  /** Runs at most to make a counterexample smaller. Default: as many as it takes, some thousands. */
  readonly shrinkRuns?: number;
  /** A folder for the counterexample: the scenario that replays it, and its story. Default: nothing is written. */
  readonly writeTo?: string;
  /** The module that registers the protocol, for the command that replays a counterexample: `./my-protocol.js`. */
  readonly plugin?: string;
}

const SEEN_BY_CLIENTS: ReadonlySet<string> = new Set([LINEARIZABILITY, 'liveness', EXCEPTION]);

/** Which properties a check is about. RangeError if there is no such property to ignore. */
export function countsIn({
  invariants = true,
  ignore = [],
}: Pick<ClusterCheckOptions, 'invariants' | 'ignore'>): (property: string) => boolean {
  const properties = [...SEEN_BY_CLIENTS, ...[...INVARIANTS, steadyLeader].map(({ name }) => name)];
  for (const name of ignore) requireKnown('ignore', 'property', name, properties);
  const ignored = new Set(ignore);
  return (property) => !ignored.has(property) && (invariants || SEEN_BY_CLIENTS.has(property));
}
