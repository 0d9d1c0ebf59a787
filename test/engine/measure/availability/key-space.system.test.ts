/** Availability by time covers the key space, and a partial outage is one incident. */
import { describe, expect, it } from 'vitest';
import type { RunResult } from '../../../../src/engine/measure/result.ts';
import { runText } from '../../../simulation/run-text.ts';

const RING = '{kind: replicated-store, replication: quorum, options: {handoff: strict, writeQuorum: 3}';

const scenario = (services: string, target: string, faults: string, topology = '{nodes: 6}'): string => `name: keys
duration: 3min
topology: ${topology}
controlPlane: off
services: {${services}}
clients:
  probes: {kind: probe, target: ${target}, every: 500ms, timeout: 2s${target === 'web' ? ', retry: none' : ''}}
faults: [${faults}]
`;

const downSeconds = ({ availability }: RunResult): number => (1 - (availability.time as number)) * 180;

function expectOneIncident(result: RunResult, seconds: number, tolerance: number): void {
  expect(Math.abs(downSeconds(result) - seconds)).toBeLessThan(tolerance);
  expect(result.incidents).toHaveLength(1);
  expect(result.incidents[0].downSeconds).toBeCloseTo(downSeconds(result), 6);
  expect(result.incidents[0].segments.length).toBeLessThan(4);
}

describe('a quorum ring that needs all three copies', () => {
  // A node keeps 3/n of the keys, whatever the order of the ring.
  it.each([
    [6, 'n1'],
    [6, 'n5'],
    [10, 'n4'],
  ])('of %i nodes loses 3/n of its keys with %s', (nodes, node) => {
    const text = scenario(`store: ${RING}}`, 'store', `{crash: ${node}, at: 30s, for: 2min}`, `{nodes: ${nodes}}`);
    const result = runText(text);
    expectOneIncident(result, (120 * 3) / nodes, 2.5);
    expect(result.incidents[0].cause).toBe('too few replicas');
  });

  it('loses the right share where zones differ in size', () => {
    const topology = '{zones: {a: {nodes: 3}, b: {nodes: 2}, c: {nodes: 2}}}';
    // Each key has one copy in each zone, so a node of zone a holds a third of them.
    expectOneIncident(
      runText(scenario(`store: ${RING}}`, 'store', '{crash: n1, at: 30s, for: 2min}', topology)),
      40,
      2.5,
    );
  });

  it('loses them behind a pool too', () => {
    const services = `store: ${RING}, nodes: n1 and n2 and n3 and n4 and n5 and n6},
      web: {kind: pool, nodes: n7, serviceTime: 1ms, calls: [{target: store, write: true}]}`;
    const users = '  users: {target: web, arrivals: {constant: 5/s}, keys: {uniform: 10000}, timeout: 2s, retry: none}';
    const text = scenario(services, 'web', '{crash: n2, at: 30s, for: 2min}', '{nodes: 7}');
    const result = runText(text.replace('faults:', `${users}\nfaults:`));
    // Half of the keys, and some calls that try the dead replica first.
    expect(downSeconds(result)).toBeGreaterThan(58);
    expectOneIncident(result, (1 - (result.availability.requests as number)) * 180, 8);
  });

  it('has one incident for each of two faults in quick succession', () => {
    const faults = '{crash: all nodes, at: 30s, for: 10s}, {crash: all nodes, at: 52s, for: 10s}';
    expect(runText(scenario(`store: ${RING}}`, 'store', faults, '{nodes: 30}')).incidents).toHaveLength(2);
  });
});

it('a pool that hashes loses the keys of a dead server', () => {
  const services = 'web: {kind: pool, serviceTime: 1ms, balancer: maglev}';
  const result = runText(scenario(services, 'web', '{crash: n2, at: 30s, for: 2min}', '{nodes: 4}'));
  expectOneIncident(result, 120 / 4, 8);
  expect(result.incidents[0].cause).toBe('replica down');
});

describe('a store with shards', () => {
  const store = 'store: {kind: replicated-store, consensus: raft, shards: 6}';
  const run = (fault: string): RunResult =>
    runText(scenario(store, 'store', fault, '{nodes: 3}').replace('500ms, timeout: 2s', '500ms, timeout: 200ms'), 1, {
      timeline: true,
    });

  it.each(['n1', 'n2'])('is down for the share of the shards that %s led', (node) => {
    const result = run(`{crash: ${node}, at: 30s, for: 1min}`);
    const leaderless = result.failovers.reduce((sum, { seconds }) => sum + seconds, 0);
    expect(result.failovers.length).toBeGreaterThan(0);
    expectOneIncident(result, leaderless / 6, 0.15);
    expect(result.incidents[0].cause).toBe('leader crash');
    const drawn = result.timeline?.probes ?? [];
    expect(drawn.reduce((sum, span) => sum + span.endSeconds - span.startSeconds, 0)).toBeCloseTo(180, 6);
  });

  it('is down completely without a quorum', () => {
    expect(run('{crash: n1 and n2, at: 0s}').availability.time).toBeCloseTo(0, 9);
  });
});
