/** A control plane that is itself in trouble takes nothing away from anybody. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { platforms } from '../../../../src/engine/service-runtime/control-plane/platforms.ts';
import { breadth } from '../../../full.ts';
import { runOf } from './clusters.ts';

const cluster = (faults: string, more = '', nodes = '{zones: {a: {nodes: 3}, b: {nodes: 3}}}'): string => `
duration: 30min
topology: ${nodes}
services:
  web: {kind: pool, initial: 4, serviceTime: {constant: 10ms}}
clients: {users: {target: web, arrivals: {poisson: 5/s}, timeout: 2s, retry: {attempts: 1}}}
faults: [${faults}]
${more}`;

const TROUBLE = {
  'cut off from everybody': 'partition: [control-plane, rest]',
  'cut off from the servers': 'partition: [control-plane, all nodes]',
  down: 'crash: control-plane',
  'standing still': 'pause: control-plane',
  'a million times slower': 'slow-cpu: control-plane, factor: 1000000',
} as const;

describe('a control plane that is', () => {
  it.each(Object.entries(TROUBLE))('%s evicts no node, and no request is lost', (_, fault) => {
    fc.assert(
      fc.property(
        fc.constantFrom(...platforms.keys()),
        fc.integer({ min: 1, max: 200 }),
        fc.integer({ min: 60, max: 1200 }),
        fc.integer({ min: 1, max: 1000 }),
        (platform, at, length, seed) => {
          const run = runOf(cluster(`{${fault}, at: ${at}s, for: ${length}s}`, `controlPlane: ${platform}`), seed);
          expect(run.suspicions()).toEqual([]);
          expect(run.answered()).toBe(1);
        },
      ),
      { numRuns: breadth({ ci: 2, full: 6 }), seed: 19 },
    );
  });

  it('back finds out who has died in the meantime', () => {
    const run = runOf(cluster('{crash: control-plane, at: 10s, for: 5min}, {crash: n1, at: 1min, for: 20min}'));
    const [suspected, failed] = run.of('suspicion');
    expect([suspected.change, failed.change]).toEqual(['suspected', 'failed']);
    expect(suspected.time / 1e6).toBeGreaterThan(310 + 40);
    expect(suspected.time / 1e6).toBeLessThan(310 + 70);
  });
});

describe('where much is silent', () => {
  it('no node of a small zone is evicted while others of it are heard', () => {
    const run = runOf(cluster('{crash: n1 and n2 and n3, at: 1min, for: 20min}', '', '{nodes: 5}'));
    expect(run.of('suspicion').filter(({ change }) => change === 'suspected')).toHaveLength(3);
    // The first two fell silent while that was not much yet.
    expect(run.of('suspicion').filter(({ change }) => change === 'failed').length).toBeLessThan(3);
  });

  it('a zone that is dark is replaced in another, one machine every ten seconds', () => {
    const zones = '{zones: {a: {nodes: 3}, b: {nodes: 4}}}';
    const run = runOf(cluster('{outage: zone a, at: 1min, for: 20min}', '', zones).replace('initial: 4', 'initial: 5'));
    const gone = run.of('suspicion').filter(({ change }) => change === 'failed');
    expect(gone.map(({ node }) => node).sort()).toEqual([0, 1, 2]);
    expect(gone[2].time - gone[0].time).toBeGreaterThanOrEqual(20e6);
    const started = run.of('instance').filter(({ change, time }) => change === 'started' && time > 60e6);
    // There is no third free machine before the zone is back.
    expect(started.slice(0, 2).map(({ node }) => node)).toEqual([5, 6]);
    expect(started).toHaveLength(3);
    expect(started[2].time / 1e6).toBeGreaterThan(21 * 60);
  });
});

describe('a scenario in which nothing can silence a machine', () => {
  it('has no control plane, and no machine for one', () => {
    const run = runOf(cluster('{slow-cpu: n1, factor: 10, at: 1min, for: 1min}'));
    expect(run.controlPlane).toBeUndefined();
    expect(run.scenario.topology.nodes.filter(({ role }) => role === 'control-plane')).toEqual([]);
  });
});

describe('a scenario with its own repair rules', () => {
  it('can give a machine up, and have others started for it, in two steps', () => {
    const run = runOf(cluster('{crash: n1, at: 1795s}'));
    const { controlPlane, pools, kernel } = run;
    expect(pools[0].wanted(0)).toBe(true);
    controlPlane?.giveUp(0);
    kernel.run(run.end + 30e6);
    expect([pools[0].wanted(0), pools[0].wanted(2)]).toEqual([false, false]);
    controlPlane?.replace();
    kernel.run(run.end + 60e6);
    expect(pools[0].listed(2)).toBe(true);
    expect(() => controlPlane?.giveUp(99)).toThrow('does not watch over');
  });
});
