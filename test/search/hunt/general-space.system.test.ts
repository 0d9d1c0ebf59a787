/** A kind without a search space of its own is hunted with the services and clients of its scenario. */

import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import type { HuntArguments } from '../../../src/cli/hunt/hunt-arguments.ts';
import { spaceOf as chosenOnCommandLine } from '../../../src/cli/hunt/space-of.ts';
import { SECOND, toSeconds } from '../../../src/core/time.ts';
import type { Violation } from '../../../src/engine/measure/result.ts';
import { serviceKinds } from '../../../src/engine/service-runtime/registry.ts';
import type { ServiceKind } from '../../../src/engine/service-runtime/service-kind.ts';
import { huntAll } from '../../../src/host/campaigns/hunt/hunt-all.ts';
import { INLINE_THREAD } from '../../../src/host/campaigns/hunt/hunt-tasks.ts';
import { learnSpace } from '../../../src/host/campaigns/hunt/hunt-threads.ts';
import { printScenario } from '../../../src/scenario/print/print-scenario.ts';
import { renderFinding } from '../../../src/search/hunt/explain/render-finding.ts';
import { readScenario } from '../../../src/search/hunt/general/hunted-scenario.ts';
import type { HuntSpace } from '../../../src/search/hunt/hunt-space.ts';
import type { KindHunt } from '../../../src/search/hunt/kind-hunt.ts';
import { buildPlan } from '../../../src/search/hunt/plan-source.ts';
import { planToScenario } from '../../../src/search/hunt/plan-to-scenario.ts';
import { runPlan } from '../../../src/search/hunt/run-plan.ts';
import { chooseSpace } from '../../../src/search/hunt/search-spaces.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import '../../engine/service-runtime/echo-kind.ts';

const echo = serviceKinds.get('echo') as ServiceKind;
const { install } = echo;
afterEach(() => void Object.assign(echo, { install, hunt: undefined }));

/** The hunter remembers what a kind says of a scenario, and these tests change the kind. */
let scenarios = 0;
const scenarioWith = (others = '', rate = 5): string => `name: echoes ${scenarios++}
duration: 1y
topology: {nodes: 3}
services: {echo: {kind: echo, delay: 20ms}${others}}
clients: {users: {target: echo, arrivals: {poisson: ${rate}/s}}}
faults: [{crash: n3, at: 0s}]`;

function choose(hunt: KindHunt | undefined, text = scenarioWith()) {
  Object.assign(echo, { hunt });
  return chooseSpace({ scenario: readScenario(text), file: 'echo.yaml', text });
}

function spaceOf(hunt: KindHunt, text?: string): Promise<HuntSpace> {
  const chosen = choose(hunt, text);
  if (typeof chosen !== 'object') throw new Error(chosen);
  return learnSpace(INLINE_THREAD, { ...chosen, beyond: false });
}

const hunt = (space: HuntSpace, runs: number) =>
  huntAll({ space, seed: 1, runs, stopAfter: 1, jobs: 1, threads: INLINE_THREAD, plugins: [] });
const plansOf = (space: HuntSpace, count: number) =>
  Array.from({ length: count }, (_, seed) => buildPlan(space, { seed }));

/** Gives the service a verdict: two of its nodes must never be down at once. */
function forbidTwoCrashes(): void {
  echo.install = (spec, context) => {
    const violations: Violation[] = [];
    const { trace, cluster, seed } = context;
    trace.subscribe('node', ({ time }) => {
      if ([0, 1, 2].filter((node) => !cluster.isRunning(node)).length > 1 && time > 0)
        violations.push({ property: 'two-down', seed, atSeconds: toSeconds(time), detail: 'two nodes are down' });
    });
    return { ...install(spec, context), verdict: () => ({ violations, history: undefined }) };
  };
}

it('is switched on by the kind, whose mistakes get a message', () => {
  expect(choose(undefined)).toBeUndefined();
  expect(choose({})).toMatchObject({ protocol: 'echo' });
  expect(choose({ faults: ['crsh'] })).toContain('crsh is no fault');
  expect(choose({ tolerates: -1 })).toContain('tolerates is a number');
  expect(choose({ timeScale: 2 })).toContain('microseconds');
});

it('refuses an option that would have no effect', () => {
  choose({});
  const args = { file: import.meta.filename, voters: '5', beyond: false } as HuntArguments;
  expect(() => chosenOnCommandLine(readScenario(scenarioWith()), args)).toThrow('does not take --voters;');
});

it('finds a violation of the verdict, shrinks it, and writes a file that replays it', async () => {
  forbidTwoCrashes();
  const [{ property, best }] = (await hunt(await spaceOf({}), 100)).groups;
  expect([property, best.complete]).toEqual(['two-down', true]);
  expect(best.plan.faults.length).toBeLessThanOrEqual(2);
  const { yaml, text, html } = await renderFinding({ plan: best.plan, command: 'replay', version: '0' });
  const scenario = readScenario(yaml);
  expect(scenario.clients).toMatchObject([{ name: 'users', kind: 'open' }]);
  expect(runScenario(scenario, scenario.seed).violations[0]).toMatchObject({ property, atSeconds: best.atSeconds });
  expect([text, html]).toEqual([expect.stringContaining('two nodes are down'), expect.stringContaining('<svg')]);
});

it('stops no thread by the clock once it has enough findings', async () => {
  forbidTwoCrashes();
  const space = await spaceOf({});
  const threads = { ...INLINE_THREAD, stop: vi.fn() };
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const onGroup = async (): Promise<void> => void vi.advanceTimersByTime(60_000);
  const { groups } = await huntAll({ space, seed: 1, runs: 100, stopAfter: 1, jobs: 1, threads, plugins: [], onGroup });
  expect(groups).toHaveLength(1);
  expect(threads.stop).not.toHaveBeenCalled();
});

it.each([true, false])(
  'stops its threads after its time, unless it finishes shrinking: %s',
  async (finishesShrinking) => {
    forbidTwoCrashes();
    const space = await spaceOf({});
    const threads = { ...INLINE_THREAD, stop: vi.fn() };
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'setTimeout', 'clearTimeout', 'Date'] });
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => Date.now());
    onTestFinished(() => clock.mockRestore());
    onTestFinished(() => void vi.useRealTimers());
    const onFinding = (): void => void vi.advanceTimersByTime(120_000);
    await huntAll({ space, seed: 1, seconds: 60, finishesShrinking, jobs: 1, threads, plugins: [], onFinding });
    expect(threads.stop).toHaveBeenCalledTimes(finishesShrinking ? 0 : 1);
  },
);

it('stays within what the kind tolerates, in mutations too', async () => {
  forbidTwoCrashes();
  const { runs, groups, states } = await hunt(await spaceOf({ tolerates: 'minority', timeScale: SECOND / 10 }), 300);
  expect([runs, groups.map(({ best }) => best.plan.faults)]).toEqual([300, []]);
  expect(states).toBeGreaterThan(20);
});

it('injects only faults that all services on a node tolerate, into every service', async () => {
  const others =
    ', near: {kind: replicated-store, consensus: raft}, far: {kind: replicated-store, consensus: raft, instances: 3}';
  const faults = plansOf(await spaceOf({ faults: ['pause', 'clock-jump'] }, scenarioWith(others)), 200).flatMap(
    (plan) => plan.faults,
  );
  const kindsAt = (target: RegExp) =>
    new Set(faults.filter(({ groups }) => target.test(groups[0])).map(({ kind }) => kind));
  expect(kindsAt(/^n\d|echo|near/)).toEqual(new Set(['pause', 'clock-jump']));
  expect([...kindsAt(/far/)]).toEqual(expect.arrayContaining(['crash', 'kill', 'partition', 'torn-write']));
});

it('checks liveness only if the kind gives a bound', async () => {
  const slow = scenarioWith().replace('20ms', '1h');
  expect((await hunt(await spaceOf({}, slow), 2)).failures).toEqual({});
  expect((await hunt(await spaceOf({ recoversWithin: 5 * SECOND }, slow), 2)).failures).toHaveProperty('liveness');
});

it('runs a plan as its file runs, also beside a pool and its control plane', async () => {
  const space = await spaceOf({}, scenarioWith(', web: {kind: pool, instances: 2, serviceTime: 1ms}'));
  for (const plan of plansOf(space, 8)) {
    const scenario = planToScenario(plan);
    const read = readScenario(printScenario(scenario));
    expect({ ...read, sha256: '' }).toEqual(scenario);
    expect(runPlan(plan).violations).toEqual([]);
  }
});

it('refuses a scenario whose runs would take minutes', async () => {
  await expect(spaceOf({ recoversWithin: 1000 * SECOND }, scenarioWith('', 10_000))).rejects.toThrow(
    'too busy to hunt',
  );
});
