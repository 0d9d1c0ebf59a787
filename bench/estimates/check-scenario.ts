/** Estimates one generated scenario, and compares the result with its reference. */
import { claimsOf } from './claims.ts';
import { compare } from './compare.ts';
import { estimate } from './estimate.ts';
import type { LongScenario } from './generate/long-scenarios.ts';
import type { Outcome } from './judge.ts';
import { compile, type Reference } from './reference.ts';

export function checkScenario(generated: LongScenario, reference: Reference): Outcome {
  const { number, scale } = generated;
  const result = estimate(compile(generated, reference.budget));
  if (typeof result === 'string') return { number, kind: 'refused', reason: result };
  return {
    number,
    kind: 'compared',
    ...compare(claimsOf(result), reference, scale.faultSeconds / scale.durationSeconds),
  };
}
