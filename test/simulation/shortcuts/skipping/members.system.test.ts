/** Members that watch over each other do not keep calendar from being skipped, and notice as much as without. */
import { describe, expect, it } from 'vitest';
import { createHistogram } from '../../../../src/core/statistics/histogram.ts';
import type { RunResult } from '../../../../src/engine/measure/result.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';

const STORE = `
  store: {kind: replicated-store, consensus: raft, options: {heartbeatInterval: 300ms}}`;
const PROBES = `
clients:
  probes: {kind: probe, target: store, every: 10s, timeout: 1s}`;

function run(detector: string, skip: boolean, { store = true, more = '' } = {}): RunResult {
  const text = `
name: members
duration: 2h
topology: {nodes: 5${more}}
services:${store ? STORE : ''}
  members: {kind: membership, detector: ${detector}}${store ? PROBES : ''}
faults:
  - {crash: each node, mtbf: {exponential: 30min}, repair: {exponential: 3min}}
`;
  const parsed = parseScenario({ name: 'members.yaml', text, sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return runScenario(parsed.scenario, 1, { skip }) as RunResult;
}

const figures = ({ detection = {} }: RunResult) => {
  const { everybodyKnows, messages, bytes, falsePositives } = detection.members;
  const { count, mean } = createHistogram(everybodyKnows);
  return { count, mean, messages, bytes, falsePositives };
};

describe.each(['swim', 'lifeguard', 'phi-accrual', 'fixed-timeout'])('%s', (detector) => {
  it('lets simulated time be skipped beside a store, and tells the same', () => {
    const skipped = run(detector, true);
    const simulated = run(detector, false);
    expect(skipped.skippedSeconds).toBeGreaterThan(0.6 * 7200);
    const [a, b] = [figures(skipped), figures(simulated)];
    expect(b.count).toBeGreaterThan(10);
    // A crash that is over almost at once may be noticed in one run and not in the other.
    expect(Math.abs(a.count - b.count)).toBeLessThan(2);
    expect(a.falsePositives).toBe(b.falsePositives);
    expect(a.mean / b.mean).toBeCloseTo(1, 0);
    expect(a.messages / b.messages).toBeCloseTo(1, 1);
    expect(a.bytes / b.bytes).toBeCloseTo(1, 1);
  });
});

it('members by themselves rest, too', () => {
  expect(run('swim', true, { store: false }).skippedSeconds).toBeGreaterThan(0.8 * 7200);
});

it('nothing is skipped where a message that is lost could set them off', () => {
  const lossy = ', links: {same-rack: {latency: 1ms, loss: 1%}, same-zone: {latency: 1ms, loss: 1%}}';
  expect(run('swim', true, { store: false, more: lossy }).skippedSeconds).toBeLessThan(60);
});
