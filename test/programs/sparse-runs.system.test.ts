/** The sparse runs of a hunt, and the shrinking of what a hunt of a program finds. */
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { SECOND } from '../../src/core/time.ts';
import { INLINE_THREAD } from '../../src/host/campaigns/hunt/hunt-tasks.ts';
import { learnSpace } from '../../src/host/campaigns/hunt/hunt-threads.ts';
import { loadPlugins } from '../../src/host/plugins/load-plugins.ts';
import { emptyPlan, withHealing } from '../../src/search/hunt/general/general-system.ts';
import { chooseScenario, type HuntedScenario, readScenario } from '../../src/search/hunt/general/hunted-scenario.ts';
import type { HuntSpace } from '../../src/search/hunt/hunt-space.ts';
import type { Plan } from '../../src/search/hunt/plan.ts';
import { buildPlan } from '../../src/search/hunt/plan-source.ts';
import { planToScenario } from '../../src/search/hunt/plan-to-scenario.ts';
import { runPlan } from '../../src/search/hunt/run-plan.ts';
import { shrinkViolation } from '../../src/search/hunt/shrink/shrink-violation.ts';

beforeAll(() =>
  loadPlugins(['quorum/adapter.mjs', 'adapters.mjs'].map((file) => join(import.meta.dirname, 'fixtures', file))),
);

function spaceOf(program = '{quorum: {writeBack: false}}', nodes = 3): Promise<HuntSpace> {
  const text = `name: quorum
duration: 1s
topology: {nodes: ${nodes}}
services: {app: {kind: program, program: ${program}}}`;
  const chosen = chooseScenario({ scenario: readScenario(text), text, file: 'quorum.yaml' });
  if (typeof chosen !== 'object') throw new Error(chosen);
  return learnSpace(INLINE_THREAD, { ...chosen, beyond: false });
}

const plansOf = (space: HuntSpace, count: number): Plan[] =>
  Array.from({ length: count }, (_, seed) => buildPlan(space, { seed }));
const isSparse = ({ healing }: Plan): boolean => healing === undefined;
const fails = (plan: Plan): boolean => runPlan(plan).violations.length > 0;

it('gives about a third of the runs one fault and a few calls for each key, and mutates them into others', async () => {
  const space = await spaceOf();
  const sparse = plansOf(space, 300).filter(isSparse);
  expect(sparse.length).toBeGreaterThan(75);
  expect(sparse.length).toBeLessThan(125);
  for (const { faults, operations, duration } of sparse) {
    const times = operations.filter(({ key }) => key === 'k2').map(({ at }) => at);
    expect([faults.length, times.length, new Set(times).size]).toEqual([1, 6, 6]);
    expect(times.at(-1)).toBeLessThan(duration);
  }
  const near = { plan: sparse[0], other: sparse[1], reached: sparse[0].duration };
  expect(Array.from({ length: 20 }, (_, seed) => buildPlan(space, { seed, near })).filter(isSparse)).toEqual([]);
});

it('draws only the faults that are allowed', async () => {
  const space = { ...(await spaceOf()), restrictions: { faults: ['pause'] } };
  const kinds = plansOf(space, 60).flatMap((plan) => (isSparse(plan) ? plan.faults.map(({ kind }) => kind) : []));
  expect(new Set(kinds)).toEqual(new Set(['pause']));
});

it('finds a read that does not write back, shrinks the run, and is silent with the write-back', async () => {
  const plans = plansOf(await spaceOf(), 90).filter(isSparse);
  const found = plans.find(fails) as Plan;
  const { plan } = shrinkViolation(found, 'linearizability');
  expect([plan.faults.length, plan.operations.map(({ f }) => f)]).toEqual([1, ['write', 'read', 'read']]);
  const fixed = await spaceOf('{quorum: {writeBack: true}}');
  expect(plans.map(({ seed }) => buildPlan(fixed, { seed })).filter(fails)).toEqual([]);
});

it('shrinks the calls after the healing too, if one of them shows the violation', async () => {
  const { protocol, scenario } = await spaceOf('{file-store: {sync: false}}', 1);
  const found = withHealing({
    ...emptyPlan(protocol, scenario as HuntedScenario, 1),
    operations: ['x', 'y'].map((key) => ({ at: SECOND, f: 'write', key, via: 0, client: 0 })),
    faults: [{ kind: 'crash', groups: ['n1'], at: 2 * SECOND, for: SECOND, parameters: {} }],
  });
  const { plan } = shrinkViolation(found, 'linearizability');
  expect(planToScenario(plan).clients).toMatchObject([{ operations: [{ f: 'write' }, { f: 'read' }] }]);
});
