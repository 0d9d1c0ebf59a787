import { expect, it } from 'vitest';
import { toSeconds } from '../../../../src/core/time.ts';
import { steadyLoad } from '../../../../src/simulation/shortcuts/incidents/summarize/estimate-load.ts';
import type { Estimation } from '../../../../src/simulation/shortcuts/incidents/summarize/estimation.ts';
import { system } from './estimated.ts';

it('takes the utilization of a machine over the time in which it is on', () => {
  const scenario = system();
  const samples = [
    { busyShare: 0.8, onShare: 1 },
    { busyShare: 0.2, onShare: 0.25 },
  ].map((load) => ({ outcome: { load: { web: [{ node: 0, requestsPerSecond: 1, queueMean: 0, ...load }] } } }));
  const estimation = { scenario, steady: [{ count: toSeconds(scenario.duration), samples }] } as unknown as Estimation;
  expect(steadyLoad(estimation).web.nodes[0].busyShare).toBeCloseTo((0.8 + 0.2 * 0.25) / 1.25, 9);
});
