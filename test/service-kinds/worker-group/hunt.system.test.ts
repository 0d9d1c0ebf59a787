/** Hunts for mistakes of election recipes: each is held to what it promises, and what a wrong one does can be told and replayed. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { clientGo } from '../../../src/algorithms/election/client-go.ts';
import type { CandidateEnvironment, ElectionRecipe } from '../../../src/algorithms/election/election.ts';
import { electionRecipes, withElection } from '../../../src/algorithms/election/registry.ts';
import { MILLISECOND, SECOND } from '../../../src/core/time.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { printScenario } from '../../../src/scenario/print/print-scenario.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import { drawPlan } from '../../../src/search/hunt/draw-plan.ts';
import { satisfiesFaultModel } from '../../../src/search/hunt/enforce-fault-model.ts';
import { renderFinding } from '../../../src/search/hunt/explain/render-finding.ts';
import type { HuntSpace } from '../../../src/search/hunt/hunt-space.ts';
import type { Plan, PlannedFault } from '../../../src/search/hunt/plan.ts';
import { planToScenario } from '../../../src/search/hunt/plan-to-scenario.ts';
import { runPlan } from '../../../src/search/hunt/run-plan.ts';
import { shrinkViolation } from '../../../src/search/hunt/shrink/shrink-violation.ts';
import { electionSpace } from '../../../src/service-kinds/worker-group/hunt/election-space.ts';
import { needsFence } from '../../../src/service-kinds/worker-group/hunt/lock-services.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

/** With that client-go is exclusive. */
const HASTY = { renewDeadline: 3 * SECOND };

const spaceOf = (protocol: string, options = {}): HuntSpace => ({
  protocol,
  options,
  beyond: false,
  messageKinds: ['store/response'],
});

function read(text: string): Scenario {
  const parsed = parseScenario({ name: '', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  return parsed.scenario;
}

const clientGoWith = (wrong: Partial<CandidateEnvironment>): ElectionRecipe => ({
  ...clientGo,
  create: (environment, options) => clientGo.create({ ...environment, ...wrong }, options),
});

const struck = (kind: string, groups: string[], parameters: PlannedFault['parameters'] = {}): Plan => ({
  ...drawPlan(spaceOf('client-go'), 0),
  options: HASTY,
  voters: 2,
  duration: 100 * SECOND,
  faults: [{ kind, groups, at: 15 * SECOND, parameters }],
  healing: { at: 50 * SECOND, within: 50 * SECOND, without: [] },
});

it.each([...electionRecipes.values()])('$name is not blamed for anything', (recipe) => {
  const space = spaceOf(recipe.name);
  for (let seed = 0; seed < 5; seed++) {
    const plan = drawPlan(space, seed);
    expect(satisfiesFaultModel(plan, space, recipe)).toBe(true);
    expect(runPlan(plan).violations).toEqual([]);
  }
});

describe('a recipe must satisfy', () => {
  const cutOff = struck('partition', ['leader of workers', 'nodes of store']);
  const paused = struck('pause', ['leader of workers']);

  it('to do without a fence only if it says so, and nothing holds up a leader or its writes', () => {
    expect(needsFence(cutOff)).toBe(false);
    const heldUp = [paused, struck('isolate', ['n1']), struck('partition', ['n1', 'rest']), struck('tamper', ['n1'])];
    for (const plan of [{ ...cutOff, options: {} }, ...heldUp]) expect(needsFence(plan)).toBe(true);
    const { guarantees: _, ...silent } = clientGo;
    expect(withElection(silent, () => needsFence(cutOff))).toBe(true);
  });

  it.each([
    [{ stop() {} }, 'n1, n2 still lead at once'],
    [{ lead() {} }, 'no worker leads'],
  ])('exactly one leader in the end (%#)', (wrong, said) =>
    withElection(clientGoWith(wrong), () => {
      const { violations } = runPlan(paused);
      expect(violations.at(-1)).toMatchObject({ property: 'liveness', detail: expect.stringContaining(said) });
      expect(runScenario(read(printScenario(planToScenario(paused))), paused.seed).violations).toEqual(violations);
    }),
  );

  it('no leader where it gives up before the store can answer', () => {
    const options = { renewDeadline: MILLISECOND, jitter: 0 };
    expect(drawPlan(spaceOf('client-go', options), 0).healing).toBeUndefined();
  });
});

it('a leader that does not stop is found, made small, told and replayed', async () => {
  const wrong = clientGoWith({ stop() {} });
  const property = 'mutual-exclusion';
  const { yaml, text, html } = await withElection(wrong, () => {
    const plans = Array.from({ length: 60 }, (_, seed) => drawPlan(spaceOf('client-go', HASTY), seed));
    const found = plans.find(
      (plan) => plan.faults.length > 1 && !needsFence(plan) && runPlan(plan).violations[0]?.property === property,
    );
    const { plan } = shrinkViolation(found!, property, { budget: 40 });
    expect(plan.faults.length).toBeLessThanOrEqual(Math.min(3, found!.faults.length / 2));
    return renderFinding({ plan, command: 'run', version: '' });
  });
  expect(text).toMatch(/n\d begins to lead the workers, with token 1/);
  expect(text).not.toContain('vote');
  expect(html).toContain('workers/storage');
  const scenario = read(yaml);
  expect(withElection(wrong, () => runScenario(scenario, scenario.seed)).violations[0]).toMatchObject({ property });
  expect(runScenario(scenario, scenario.seed).violations).toEqual([]);
});

it('a file is about its recipe unless clients call its store, and fixes the options that it writes', () => {
  const shipped = readFileSync(new URL('../../../scenarios/hunt/election.yaml', import.meta.url), 'utf8');
  const of = (text: string, wanted?: string) =>
    electionSpace.choose({ scenario: read(text), file: 'election.yaml', text, wanted });
  const fixed = shipped.replace('election: client-go', 'election: {client-go: {leaseDuration: 15s}}');
  expect(of(fixed)).toEqual({ protocol: 'client-go', options: { leaseDuration: 15 * SECOND } });
  expect(of(fixed, 'chubby')).toEqual({ protocol: 'chubby', options: {} });
  expect(of(shipped, 'raft')).toBeUndefined();
  expect(of(`${shipped}clients: {probes: {kind: probe, target: store, every: 1s}}`)).toBeUndefined();
});
