/** The entry of a mutant's bundle for `patterns.ts`. */
import './register-examples.ts';
import { createCampaign, type Trial } from '../../src/search/hunt/campaign.ts';
import { faultPatternsFor } from '../../src/search/hunt/draw/fault-patterns.ts';
import type { HuntSpace } from '../../src/search/hunt/hunt-space.ts';
import { buildPlan } from '../../src/search/hunt/plan-source.ts';
import { runPlan } from '../../src/search/hunt/run-plan.ts';

/** For each of the first `wanted` failing runs of a campaign, the names of the fault patterns that it was built from. */
export function failingPatterns(space: HuntSpace, seed: number, runs: number, wanted: number): string[][] {
  const injected = new Set<string>();
  for (const pattern of new Set(faultPatternsFor(space))) {
    const inject = pattern.inject.bind(pattern);
    pattern.inject = (builder, at) => {
      injected.add(pattern.name);
      return inject(builder, at);
    };
  }
  const failures: string[][] = [];
  const campaign = createCampaign(space, { seed });
  for (let run = 0; run < runs && failures.length < wanted; run++) {
    const trial = campaign.next() as Trial;
    injected.clear();
    const plan = buildPlan(space, trial);
    if (campaign.feed(trial, runPlan(plan), plan).length > 0) failures.push([...injected]);
  }
  return failures;
}
