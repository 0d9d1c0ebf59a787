/** Conformance tests for invariants: an invariant only observes, and correct protocols satisfy it. */
import * as fc from 'fast-check';
import { multiPaxos } from '../../algorithms/consensus/multi-paxos/multi-paxos.ts';
import { raft } from '../../algorithms/consensus/raft/raft.ts';
import type { Invariant } from '../../engine/verify/invariant.ts';
import { withInvariant } from '../../engine/verify/invariants.ts';
import { drawPlan } from '../../search/hunt/draw-plan.ts';
import { runPlan } from '../../search/hunt/run-plan.ts';
import { type ConformanceOptions, demand, runConformanceTests } from './run-conformance-tests.ts';

/** Each case is a whole run, or two. */
const RUNS = 50;

/**
 * Checks an invariant. Throws an Error that names the failed test and the seed of a run. It tries 50 runs unless
 * `numRuns` asks for more:
 *
 * - `truth`: Raft and Multi-Paxos satisfy the invariant under the faults that `fivenines hunt` generates;
 * - `restraint`: a run is the same with and without the invariant.
 *
 * @example
 * it('conforms', () => checkInvariant(realTimeOrder));
 */
export function checkInvariant(invariant: Invariant, options: Omit<ConformanceOptions, 'options'> = {}): void {
  const { name } = invariant;
  const counts = (property: string): boolean => property === name;
  const runs = fc.tuple(fc.constantFrom(raft.name, multiPaxos.name), fc.nat(0xffff_ffff));
  const planned = ([protocol, seed]: readonly [string, number]) =>
    drawPlan({ protocol, options: {}, messageKinds: [], beyond: false }, seed);
  const tests = {
    truth: fc.property(runs, (run) => {
      const [violation] = withInvariant(invariant, () => runPlan(planned(run), { counts }).violations);
      demand(violation === undefined, `${run[0]} breaks it after ${violation?.atSeconds} s: ${violation?.detail}`);
    }),
    restraint: fc.property(runs, (run) => {
      // Ignore violations: they would end the run early, which does not count as influencing it.
      const ignored = { counts: () => false };
      const watched = withInvariant(invariant, () => runPlan(planned(run), ignored).fingerprint);
      demand(watched === runPlan(planned(run), ignored).fingerprint, 'observing a run changed it');
    }),
  };
  runConformanceTests(name, tests, { numRuns: RUNS, ...options });
}
