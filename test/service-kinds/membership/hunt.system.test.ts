/** Hunts for mistakes of failure detectors: correct ones are not blamed, and what a wrong one does can be told and replayed. */
import { afterAll, describe, expect, it } from 'vitest';
import type { DetectionAlgorithm } from '../../../src/algorithms/detection/detector.ts';
import { fixedTimeout } from '../../../src/algorithms/detection/fixed-timeout.ts';
import { detectionAlgorithms, registerDetection } from '../../../src/algorithms/detection/registry.ts';
import { SECOND } from '../../../src/core/time.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { discoverMessageKinds } from '../../../src/search/hunt/discover-message-kinds.ts';
import { drawPlan } from '../../../src/search/hunt/draw-plan.ts';
import { enforceFaultModel } from '../../../src/search/hunt/enforce-fault-model.ts';
import { renderFinding } from '../../../src/search/hunt/explain/render-finding.ts';
import type { HuntSpace } from '../../../src/search/hunt/hunt-space.ts';
import { huntedAlgorithm } from '../../../src/search/hunt/hunted-algorithm.ts';
import { runPlan } from '../../../src/search/hunt/run-plan.ts';
import { shrinkViolation } from '../../../src/search/hunt/shrink/shrink-violation.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

const RUNS = 30;

const spaceOf = (protocol: string): HuntSpace => {
  const bare = { protocol, options: {}, beyond: false };
  return { ...bare, ...discoverMessageKinds(bare) };
};

describe.each([...detectionAlgorithms.keys()])('%s', (name) => {
  it('is not blamed for anything', () => {
    const space = spaceOf(name);
    expect(space.messageKinds.length).toBeGreaterThan(0);
    for (let seed = 0; seed < RUNS; seed++) expect(runPlan(drawPlan(space, seed)).violations).toEqual([]);
  });
});

it('a mutated network stays fast enough for a probe to be answered within its period', () => {
  const space = spaceOf('swim');
  const latency = { min: SECOND / 2, max: SECOND };
  const slow = { ...drawPlan(space, 0), options: {}, voters: 5, faults: [], latency };
  const plan = enforceFaultModel(slow, 30 * SECOND, space, huntedAlgorithm('swim'));
  expect(runPlan(plan).violations).toEqual([]);
  expect(plan.latency.max).toBeGreaterThan(SECOND / 4);
});

/** Reports the first failure of each peer, and nothing after it. */
const unforgiving: DetectionAlgorithm = {
  ...fixedTimeout,
  name: 'unforgiving',
  create(environment, options) {
    const failed = new Set<number>();
    const judge = (peer: number): void => {
      if (!failed.has(peer)) environment.judge(peer, 'failed');
      failed.add(peer);
    };
    return fixedTimeout.create({ ...environment, judge }, options);
  },
};

// Other tests share this process.
afterAll(() => (detectionAlgorithms as Map<string, DetectionAlgorithm>).delete(unforgiving.name));

it('a detector that forgives no member is found, made small, told and replayed', async () => {
  registerDetection(unforgiving);
  const space = spaceOf(unforgiving.name);
  const plans = Array.from({ length: RUNS }, (_, seed) => drawPlan(space, seed));
  const found = plans.find((plan) => runPlan(plan).violations.length > 0);
  expect(found).toBeDefined();
  const { plan } = shrinkViolation(found!, 'liveness');
  expect(plan.faults).toHaveLength(1);
  const { yaml, text, html } = await renderFinding({ plan, command: 'run', version: '' });
  expect(text).toMatch(/n\d takes n\d for failed/);
  expect(text).toMatch(/n\d still marks n\d as failed, although it reaches it/);
  expect(html).toContain('<svg class="space-time"');
  const parsed = parseScenario({ name: '', text: yaml, sha256: '' });
  expect(parsed.warnings).toEqual([]);
  expect(parsed.ok && runScenario(parsed.scenario, plan.seed).violations[0]).toMatchObject({ property: 'liveness' });
});
