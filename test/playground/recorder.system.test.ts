/** The recording of a run is checked against the same run on the command line. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { openRecorder } from '../../src/playground/engine/recorder.ts';
import { layoutOf } from '../../src/playground/engine/run-layout.ts';
import { createOverviewBuilder } from '../../src/playground/engine/run-overview.ts';
import { SEGMENT_EVENTS } from '../../src/playground/engine/trace-segment.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';
import { buildSimulation } from '../../src/simulation/build-simulation.ts';
import { runScenario } from '../../src/simulation/run-scenario.ts';
import { PROJECT } from '../cli/fivenines.ts';

function scenarioOf(file: string): Scenario {
  const parsed = parseScenario({ name: file, text: readFileSync(join(PROJECT, file), 'utf8'), sha256: '' });
  if (!parsed.ok) throw new Error(`${file} is not valid`);
  return parsed.scenario;
}

const repair = scenarioOf('scenarios/scenes/03-log-repair.yaml');
/** Pools, callers and a slow minute: many more events than one segment holds. */
const storm = { ...scenarioOf('scenarios/compare/retry-storm.yaml'), duration: 20_000_000, warmup: 0 };

describe('a recording', () => {
  it.each([
    ['a store', repair],
    ['a pool', storm],
    ['a sharded store that adds processes', { ...scenarioOf('scenarios/validation/node-joins.yaml'), warmup: 0 }],
  ])('has the fingerprint of the run after every event: %s', (_, scenario) => {
    const { kernel } = buildSimulation(scenario, scenario.seed);
    const recorder = openRecorder(scenario, scenario.seed);
    for (let number = 0; number < 3; number++) {
      const { fingerprints, times, first, isLast } = recorder.record(number);
      expect(fingerprints.length).toBe(times.length);
      for (const [i, fingerprint] of fingerprints.entries()) {
        if (i > 0) kernel.run(scenario.duration, 1);
        if (fingerprint !== kernel.fingerprint.toString()) throw new Error(`differs after ${first + i} events`);
      }
      if (isLast) break;
    }
    expect(kernel.events).toBeGreaterThan(500);
  });

  it('goes back and on again without a difference', () => {
    const recorder = openRecorder(storm, 7);
    const [first, second, third] = [0, 1, 2].map((number) => recorder.record(number));
    expect(recorder.record(1)).toEqual(second);
    expect(recorder.record(0)).toEqual(first);
    expect(recorder.record(2)).toEqual(third);
    expect(second.first).toBe(SEGMENT_EVENTS);
  });

  it('ends as the run does, and says so', () => {
    const recorder = openRecorder(repair, repair.seed);
    const segment = recorder.record(0);
    expect(segment.isLast).toBe(true);
    const survey = createOverviewBuilder(repair, repair.seed).advance(1_000_000);
    const result = runScenario(repair, repair.seed, { skip: false });
    expect(survey.end).toBe('run');
    expect(survey.fingerprint).toBe(result?.fingerprint);
    expect(segment.fingerprints.at(-1)).toBe(result?.fingerprint);
    expect(survey.events).toBe(result?.events);
    expect(() => recorder.record(1)).toThrow(RangeError);
  });

  it('shows no followers in a store without a leader', () => {
    const scene = scenarioOf('scenarios/scenes/17-epaxos.yaml');
    const { views } = openRecorder(scene, scene.seed).record(0);
    expect(views.slice(0, 3).map((changes) => changes.at(-1)!.value.parts[0].state)).toEqual(Array(3).fill('replica'));
  });

  it('shows what replicas are, have and wait for', () => {
    const { views: looks } = openRecorder(repair, repair.seed).record(0);
    const last = looks.map((changes) => changes.at(-1)!.value);
    const { layout } = layoutOf(repair);
    const replicas = last.filter((_, place) => layout.machines[place].isServer).map(({ parts }) => parts[0]);
    expect(replicas.map(({ state }) => state).sort()).toEqual(['follower', 'follower', 'leader']);
    for (const { log, committed } of replicas) {
      expect(committed).toBe(5);
      expect(log?.map(({ text }) => text.split('=')[0])).toEqual(['', 'x', 'x', 'y', 'z']);
    }
    const waits = looks.flatMap((changes) => changes.flatMap(({ value }) => value.parts[0]?.waits ?? []));
    expect(waits).toContainEqual(expect.stringMatching(/^pre-votes for term 2: has n3; needs 1 of n1, n2$/));
  });
});
