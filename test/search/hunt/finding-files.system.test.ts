/** The file of a finding must hold everything that its run depends on, such as the latency to a configuration service. */
import { describe, expect, it } from 'vitest';
import { detectionAlgorithms } from '../../../src/algorithms/detection/registry.ts';
import { MINUTE } from '../../../src/core/time.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import { endOfFaults } from '../../../src/search/hunt/enforce-fault-model.ts';
import { printFinding } from '../../../src/search/hunt/explain/render-finding.ts';
import { huntedAlgorithms } from '../../../src/search/hunt/hunted-algorithm.ts';
import { FIRST_CLIENT_MACHINE, type Plan } from '../../../src/search/hunt/plan.ts';
import { buildPlan } from '../../../src/search/hunt/plan-source.ts';
import { planToScenario } from '../../../src/search/hunt/plan-to-scenario.ts';
import { buildSimulation } from '../../../src/simulation/build-simulation.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

const SEEDS = Number(process.env.FINDING_SEEDS ?? 2);

function fingerprintOf(scenario: Scenario, until: number): string {
  const { kernel } = buildSimulation(scenario, scenario.seed);
  kernel.run(until);
  return kernel.fingerprint.toString();
}

const planOf = (protocol: string, seed: number): Plan =>
  buildPlan({ protocol, options: {}, messageKinds: [], beyond: false }, { seed });

function scenarioOfFile(plan: Plan, property = 'p'): Scenario {
  const text = printFinding({ plan, command: '', version: '' }, { property, detail: '', atSeconds: 0 });
  const parsed = parseScenario({ name: 'finding.yaml', text, sha256: '' });
  if (!parsed.ok) throw new Error(`seed ${plan.seed}: ${parsed.problems[0].message}`);
  return parsed.scenario;
}

function expectSameRun(plan: Plan): void {
  const until = endOfFaults(plan) + 1;
  expect(fingerprintOf(scenarioOfFile(plan), until), `seed ${plan.seed}`).toBe(
    fingerprintOf(planToScenario(plan), until),
  );
}

describe('the file of a finding', () => {
  const protocols = [...huntedAlgorithms().map(({ name }) => name), ...detectionAlgorithms.keys()];
  it.each(protocols)('makes the run of its plan: %s', (protocol) => {
    for (let seed = 0; seed < SEEDS; seed++) {
      expectSameRun(planOf(protocol, seed));
    }
  });

  it('limits a storm to a whole number of events, also if the limit grows with the number of heartbeats', () => {
    const plan = { ...planOf('raft', 0), options: {}, duration: 10 * MINUTE + 1 };
    expect(scenarioOfFile(plan, 'message-storm').verify.maxEvents).toBe(1_800_000);
  });

  it('does not let `run` skip the idle time that the hunt simulated', () => {
    const plan = { ...planOf('swim', 0), faults: [], healing: undefined, duration: 10 * MINUTE };
    const { skipIdle, ...skipping } = scenarioOfFile(plan);
    expect(runScenario(skipping, plan.seed).skippedSeconds).toBeGreaterThan(0);
    expect(runScenario({ ...skipping, skipIdle }, plan.seed).skippedSeconds).toBe(0);
  });

  it.each(['raft', 'quorum'])('does so if a client crashes, and if that client has no calls left: %s', (protocol) => {
    const crashesClient = ({ faults }: Plan): boolean =>
      faults.some(({ kind, groups }) => kind === 'crash' && groups[0] === FIRST_CLIENT_MACHINE);
    let seed = 0;
    while (seed < 1000 && !crashesClient(planOf(protocol, seed))) seed++;
    const plan = planOf(protocol, seed);
    expect(crashesClient(plan)).toBe(true);
    expectSameRun(plan);
    expectSameRun({ ...plan, operations: plan.operations.filter(({ client }) => client !== 0) });
  });
});
