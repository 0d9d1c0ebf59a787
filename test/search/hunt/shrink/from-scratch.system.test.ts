import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runPlan } from '../../../../src/search/hunt/run-plan.ts';
import { decisionsOf } from '../../../../src/search/hunt/shrink/decisions.ts';
import { fromScratch } from '../../../../src/search/hunt/shrink/from-scratch.ts';
import { shrinkPlan } from '../../../../src/search/hunt/shrink/shrink-plan.ts';
import { noisyPlan } from './sample-plan.ts';

describe('fromScratch', () => {
  it('makes a plan of fewer decisions that can be run, and the same one again', () => {
    const law = fc.property(fc.integer({ min: 1, max: 500 }), fc.nat(10_000), (seed, attempt) => {
      const plan = { ...noisyPlan(seed, 8), healing: undefined };
      const made = fromScratch(plan, attempt);
      expect(made).toEqual(fromScratch(plan, attempt));
      expect(decisionsOf(made).length).toBeGreaterThan(0);
      expect(decisionsOf(made).length).toBeLessThan(decisionsOf(plan).length);
      expect(runPlan(made).violations).toEqual([]);
    });
    fc.assert(law, { seed: 1, numRuns: 100 });
  });

  it('leaves no node cut off whom it has left out', () => {
    const five = { ...noisyPlan(1, 8), voters: 5, spares: 0 };
    const plan = { ...five, healing: { at: five.duration, within: 0, without: [3, 4] } };
    for (let attempt = 0; attempt < 50; attempt++) {
      const { voters, spares, healing } = fromScratch(plan, attempt);
      for (const machine of healing?.without ?? []) expect(machine).toBeLessThan(voters + spares);
    }
  });
});

describe('shrinkPlan, from scratch', () => {
  /** Everything that is there is needed, or else a power failure. */
  const plan = noisyPlan(2, 8);
  const fails = (candidate: typeof plan): boolean =>
    decisionsOf(candidate).length >= decisionsOf(plan).length ||
    candidate.faults.some(({ kind, groups }) => kind === 'crash' && groups[0] === 'n1 and n2 and n3');

  it('finds a smaller plan where nothing can be left out', () => {
    expect(decisionsOf(shrinkPlan(plan, fails).plan)).toHaveLength(decisionsOf(plan).length);
    expect(decisionsOf(shrinkPlan(plan, fails, { fromScratch: true }).plan)).toHaveLength(1);
  });

  it('keeps to the budget', () => {
    const result = shrinkPlan(plan, fails, { fromScratch: true, budget: 50 });
    expect(result.tried).toBeLessThanOrEqual(50);
  });
});
