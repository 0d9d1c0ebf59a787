/** The φ detector follows Akka in large groups, and Cassandra after a pause of its own. */
import { describe, expect, it } from 'vitest';
import { runText } from '../../engine/service-runtime/run-text.ts';

const run = (nodes: number, options: string, faults = '', duration = '80s') => {
  const result = runText(`duration: ${duration}
topology: {zones: {a: {nodes: ${nodes / 2}}, b: {nodes: ${nodes / 2}}}}
services: {members: {kind: membership, detector: {phi-accrual: {${options}}}}}
faults: [${faults}]
${faults === '' ? '' : 'verify: {liveness: {after: 50s, within: 20s}}'}`);
  return { ...result.detection!.members, violations: result.violations };
};

describe('phi-accrual as in Akka', () => {
  it.each([
    [30, '', 18],
    [60, '', 18],
    [30, 'monitoredBy: 3', 6],
    [30, 'monitoredBy: 0', 29],
    [6, '', 5],
  ])('with %i members and options {%s} sends %i messages a second per member', (nodes, options, messages) => {
    expect(run(nodes, options, '', '10s').messages).toBeCloseTo(messages, 0);
  });

  it('tells all members of a crash within a few rounds of gossip', () => {
    const { firstSuspicion, everybodyKnows, falsePositives, violations } = run(
      60,
      '',
      '{crash: n7, at: 10s, for: 30s}',
    );
    expect(everybodyKnows.count).toBe(1);
    expect(firstSuspicion.max).toBeLessThan(4.6);
    // Push gossip reaches n members in about log₂ n + ln n rounds.
    expect(everybodyKnows.max).toBeLessThan(4.6 + Math.log2(60) + Math.log(60));
    expect(falsePositives).toBe(0);
    expect(violations).toEqual([]);
  });

  it('notices members whose monitors have all crashed with them', () => {
    const { everybodyKnows, undetected } = run(24, 'monitoredBy: 2', '{crash: zone a, at: 5s}');
    expect([everybodyKnows.count, undetected]).toEqual([12, 0]);
  });

  it.each([
    ['a partition', '{partition: [zone a, zone b], at: 10s, for: 25s}'],
    ['a pause', '{pause: n1, at: 10s, for: 25s}'],
    ['a crash of observers', '{pause: n1, at: 5s, for: 20s}, {crash: zone b, at: 20s}'],
    ['a restart of observers', '{pause: n1, at: 5s, for: 20s}, {crash: zone b, at: 20s, for: 10s}'],
  ])('has every member right about every other after %s', (_, faults) => {
    expect(run(24, '', faults).violations).toEqual([]);
  });
});

describe('phi-accrual as in Cassandra', () => {
  const PAUSE = '{pause: n1, at: 20s, for: 25s}';

  it('convicts no peer after a pause of its own, unless that rule is off', () => {
    expect(run(8, 'estimate: exponential', PAUSE).falsePositives).toBe(0);
    expect(run(8, 'estimate: exponential, maxLocalPause: 0s', PAUSE).falsePositives).toBe(7);
  });

  it('still convicts a peer that crashed during the pause', () => {
    expect(run(8, 'estimate: exponential', `${PAUSE}, {crash: n2, at: 21s}`).violations).toEqual([]);
  });
});
