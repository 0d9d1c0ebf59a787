/** A store whose machines get another version of its protocol while clients write. */
import { describe, expect, it } from 'vitest';
import type { UpgradeObservation } from '../../../src/engine/kernel/observation.ts';
import { watchChanges } from '../../../src/engine/measure/changes/draw-changes.ts';
import type { RunResult } from '../../../src/engine/measure/result.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import { buildSimulation } from '../../../src/simulation/build-simulation.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

function scenarioWith(operations: string, more = ''): Scenario {
  const text = `
name: upgrades
duration: 4min
topology: {nodes: 3}
services:
  store: {kind: replicated-store, consensus: raft, options: {snapshotEvery: 50, snapshotKeep: 5}, operations: [${operations}]}
clients:
  writers: {target: store, arrivals: {poisson: 20/s}, mix: {write: 1}, timeout: 5s}
verify: {logs: true}
${more}`;
  const parsed = parseScenario({ name: 'upgrades', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('; '));
  return parsed.scenario;
}

function steps(scenario: Scenario) {
  const told: UpgradeObservation[] = [];
  let changes: ReturnType<typeof watchChanges> | undefined;
  const simulation = buildSimulation(scenario, 1, (trace) => {
    trace.subscribe('upgrade', (step) => void told.push(step));
    changes = watchChanges(trace, ['n1', 'n2', 'n3'], scenario.duration);
  });
  simulation.kernel.run(simulation.end);
  const texts = told.map(({ node, version }) => (node === undefined ? `all: ${version}` : `n${node + 1}: ${version}`));
  const [store] = simulation.stores;
  const timeline = changes?.().filter(({ what }) => what === 'versions of store');
  return { texts, timeline, running: store.replicas().map((node) => store.status(node)?.versions?.runs) };
}

describe('an upgrade by maintenance', () => {
  it('ends with the new version on all machines, and is finalized', () => {
    const upgrade = 'maintenance: {new: {at: 10s, takes: 5s, version: raft-2}}';
    const { texts, timeline, running } = steps(scenarioWith('', upgrade));
    expect([...texts.slice(0, 3)].sort()).toEqual(['n1: raft-2', 'n2: raft-2', 'n3: raft-2']);
    expect(texts.slice(3)).toEqual(['all: raft-2']);
    expect(running).toEqual(['raft-2', 'raft-2', 'raft-2']);
    expect(timeline).toHaveLength(4);
    expect(timeline?.at(-1)).toMatchObject({ detail: 'raft-2 is finalized', endSeconds: 240 });
  });

  it('turns back where it has got to', () => {
    const trial = 'maintenance: {trial: {at: 10s, takes: 20s, version: raft-2, rollback: 40s}}';
    const { texts, timeline, running } = steps(scenarioWith('', trial));
    const upgraded = texts.filter((text) => text.endsWith('raft-2')).length;
    expect(upgraded).toBeGreaterThan(0);
    expect(upgraded).toBeLessThan(3);
    expect(texts.filter((text) => text.endsWith(': raft'))).toHaveLength(upgraded);
    expect(running).toEqual(['raft', 'raft', 'raft']);
    // Nothing is left to tell once all are back.
    expect(timeline?.at(-1)?.endSeconds).toBeLessThan(200);
  });
});

describe('an upgrade by orders', () => {
  const upgrade = [1, 2, 3].map((node) => `{at: ${10 * node}s, restart: n${node}, version: raft-2}`).join(', ');

  it('reaches a machine that is down when it comes back, as the new version', () => {
    const crash = 'faults: [{crash: n2, at: 15s, for: 1min}]';
    const { texts } = steps(scenarioWith(`${upgrade}, {at: 35s, finalize: raft-2}`, crash));
    expect(texts).toEqual(['n1: raft-2', 'n3: raft-2', 'all: raft-2', 'n2: raft-2']);
  });

  it('leaves no way back: a replica that is started as the old version gives up, and says why', () => {
    const back =
      '{at: 40s, finalize: raft-2}, {at: 2min, restart: n1, version: raft}, {at: 3min, restart: n1, version: raft-2}';
    const result = runScenario(scenarioWith(`${upgrade}, ${back}`), 1) as RunResult;
    expect(result.violations).toMatchObject([{ property: 'halted', atSeconds: 120 }]);
    expect(result.violations[0].detail).toContain('raft cannot read a record of raft-2');
    expect(result.availability.counts.ok).toBeGreaterThan(4000);
  });
});
