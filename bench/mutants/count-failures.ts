/** The entry of a mutant's bundle for `strategies.ts`. */
import './register-examples.ts';
import { createCampaign, type Trial } from '../../src/search/hunt/campaign.ts';
import type { HuntSpace } from '../../src/search/hunt/hunt-space.ts';
import { buildPlan } from '../../src/search/hunt/plan-source.ts';
import { runPlan } from '../../src/search/hunt/run-plan.ts';

/** The runs of one campaign and their failures, by the strategy that generated them. */
export function countFailures(
  space: HuntSpace,
  seed: number,
  runs: number,
): Record<string, { runs: number; failures: number }> {
  const counts = Object.fromEntries(
    ['patterns', 'mutations', 'priorities'].map((name) => [name, { runs: 0, failures: 0 }]),
  );
  const campaign = createCampaign(space, { seed, guided: true });
  for (let run = 0; run < runs; run++) {
    const trial = campaign.next() as Trial;
    const plan = buildPlan(space, trial);
    const count = counts[trial.byPriorities ? 'priorities' : trial.near ? 'mutations' : 'patterns'];
    count.runs++;
    count.failures += campaign.feed(trial, runPlan(plan), plan).length;
  }
  return counts;
}
