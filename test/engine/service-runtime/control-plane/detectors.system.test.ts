/** A control plane that goes by a failure detector in place of its platform's heartbeats. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { detectionAlgorithms } from '../../../../src/algorithms/detection/registry.ts';
import { printScenario } from '../../../../src/scenario/print/print-scenario.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { breadth } from '../../../full.ts';
import { runOf, scenarioOf } from './clusters.ts';

const shop = (controlPlane: string, faults: string): string => `
duration: 10min
topology: {zones: {a: {nodes: 3}, b: {nodes: 3}}}
services: {web: {kind: pool, initial: 4, serviceTime: {constant: 10ms}}}
clients: {users: {target: web, arrivals: {poisson: 5/s}, timeout: 2s, retry: {attempts: 1}}}
controlPlane: ${controlPlane}
faults: [${faults}]`;

/** How soon each takes a dead machine out of service, in seconds: its own figures, whatever the platform. */
const SOONEST = { 'fixed-timeout': [7, 11], 'phi-accrual': [3, 6], swim: [4, 13], lifeguard: [4, 13] } as const;

describe('a machine that dies', () => {
  it.each(Object.entries(SOONEST))('leaves service discovery when %s says so, and is replaced', (detector, bounds) => {
    const run = runOf(
      shop(`{detector: ${detector}, platform: {nomad: {evictAfter: 30s}}}`, '{crash: n1, at: 1min, for: 4min}'),
    );
    const [silent, gone, well, ...more] = run.of('suspicion');
    expect([silent, gone, well].map(({ change, node }) => `${change} ${node}`)).toEqual([
      'suspected 0',
      'failed 0',
      'cleared 0',
    ]);
    expect(more).toEqual([]);
    expect(silent.time / 1e6 - 60).toBeGreaterThan(bounds[0]);
    expect(silent.time / 1e6 - 60).toBeLessThan(bounds[1]);
    expect((gone.time - silent.time) / 1e6).toBeCloseTo(30, 0);
    // SWIM looks for those that are away every 30 s.
    expect(well.time / 1e6 - 300).toBeLessThan(31);
    expect(run.of('instance').filter(({ change, time }) => change === 'started' && time > 60e6)).toHaveLength(1);
  });
});

const TROUBLE = {
  'cut off': 'partition: [control-plane, rest]',
  down: 'crash: control-plane',
  'standing still': 'pause: control-plane',
} as const;

describe('a control plane that is', () => {
  it.each(Object.entries(TROUBLE))('%s takes no node for dead, whatever detects failures', (_, fault) => {
    fc.assert(
      fc.property(
        fc.constantFrom(...detectionAlgorithms.keys()),
        fc.integer({ min: 5, max: 100 }),
        fc.integer({ min: 15, max: 300 }),
        fc.integer({ min: 1, max: 1000 }),
        (detector, at, length, seed) => {
          const run = runOf(shop(`{detector: ${detector}}`, `{${fault}, at: ${at}s, for: ${length}s}`), seed);
          expect(run.suspicions()).toEqual([]);
          expect(run.answered()).toBe(1);
        },
      ),
      { numRuns: breadth({ ci: 3, full: 8 }), seed: 19 },
    );
  });

  it.each([...detectionAlgorithms.keys()])('back finds out who has died in the meantime, by %s', (detector) => {
    const faults = '{crash: control-plane, at: 10s, for: 3min}, {crash: n1, at: 1min, for: 10min}';
    const [first, ...more] = runOf(shop(`{detector: ${detector}}`, faults)).suspicions();
    expect(first).toMatch(/^suspected n1@(19[3-9]|2[01]\d)$/);
    expect(more).toHaveLength(1);
  });
});

it('is written as it is read', () => {
  const more = 'transport: stream, platform: {nomad: {evictAfter: 30s}}';
  const scenario = scenarioOf(shop(`{detector: {swim: {probeInterval: 2s}}, ${more}}`, ''));
  const text = printScenario(scenario);
  expect(text).toContain(`controlPlane: {detector: {swim: {probeInterval: 2s}}, ${more}}`);
  expect(scenarioOf(text.replace(/^name.*\n/, ''))).toEqual(scenario);
});

it('says what false alarms cost', () => {
  const hasty = '{detector: {fixed-timeout: {heartbeatInterval: 1s, timeout: 2s}}}';
  const text = `${shop(hasty, '')}`.replace('topology: {', 'topology: {links: {cross-zone: {loss: 10%}}, ');
  const detection = runScenario(scenarioOf(text), 1)?.detection?.['control-plane'];
  expect(detection?.falsePositives).toBeGreaterThan(10);
  // Each is over with the next heartbeat that arrives.
  expect((detection?.wrongedSeconds ?? 0) / (detection?.falsePositives ?? 0)).toBeCloseTo(1, 0);
});

it('lets members of a group of their own call for repair, as soon as half of them agree', () => {
  const run = runOf(`
duration: 10min
topology: {nodes: 5}
services: {members: {kind: membership, detector: swim}}
repair: {dead: {when: members, do: {restart: {takes: 20s}}}}
faults: [{crash: n1, at: 1min}, {slow-cpu: n2, factor: 1000000, at: 2min, for: 1min}]`);
  const repairs = run.of('repair').map(({ change, nodes, time }) => ({ what: `${change} ${nodes}`, at: time / 1e6 }));
  expect(repairs.map(({ what }) => what).slice(0, 3)).toEqual(['noticed 0', 'begun 0', 'done 0']);
  expect(repairs[0].at).toBeLessThan(75);
  expect(repairs.filter(({ what }) => !/[01]$/.test(what))).toEqual([]);
});
