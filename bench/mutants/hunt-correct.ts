/** Hunts a protocol that is taken to be correct under fixed options: whatever is found is a false report. */

import type { ParameterValues } from '../../src/core/parameters.ts';
import { randomStream } from '../../src/core/random/random-stream.ts';
import { createCampaign } from '../../src/search/hunt/campaign.ts';
import type { DiscoveredMessages } from '../../src/search/hunt/discover-message-kinds.ts';
import { createDraw } from '../../src/search/hunt/draw/draw.ts';
import type { Finding } from '../../src/search/hunt/finding.ts';
import type { HuntSpace } from '../../src/search/hunt/hunt-space.ts';
import { type HuntedAlgorithm, isDetector } from '../../src/search/hunt/hunted-algorithm.ts';
import { buildPlan } from '../../src/search/hunt/plan-source.ts';
import { runPlan } from '../../src/search/hunt/run-plan.ts';
import { drawFixedOptions } from './draw-fixed-options.ts';

export interface FalseReport extends Finding {
  /** What the file of the hunt would have said. */
  readonly options: ParameterValues;
}

/** A campaign of `runs` runs, with fixed options drawn from `seed` if it is odd. A pure function of its arguments. */
export function huntCorrect(
  protocol: HuntedAlgorithm,
  more: DiscoveredMessages & Pick<HuntSpace, 'upgrade'>,
  seed: number,
  runs: number,
): readonly FalseReport[] {
  // Hunts of detectors last for minutes of simulated time, which arbitrary intervals would fill with millions of events.
  const isFixed = seed % 2 === 1 && !isDetector(protocol.name);
  const options = isFixed ? drawFixedOptions(protocol, createDraw(randomStream(seed, 'mutants/fixed-options'))) : {};
  const space = { protocol: protocol.name, options, beyond: false, ...more };
  const campaign = createCampaign(space, { seed });
  const reports: FalseReport[] = [];
  for (let run = 0; run < runs; run++) {
    const trial = campaign.next();
    if (trial === undefined) throw new Error('runs are proposed as soon as those before them are known');
    const plan = buildPlan(space, trial);
    const found = campaign.feed(trial, runPlan(plan), plan);
    reports.push(...found.map((finding) => ({ ...finding, options })));
  }
  return reports;
}
