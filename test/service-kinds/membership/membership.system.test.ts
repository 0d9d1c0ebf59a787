/** Members that watch over each other, on whole runs. */
import { describe, expect, it } from 'vitest';
import { createHistogram } from '../../../src/core/statistics/histogram.ts';
import { toSeconds } from '../../../src/core/time.ts';
import type { SuspicionObservation } from '../../../src/engine/kernel/observation.ts';
import type { RunDetection } from '../../../src/engine/measure/detection/detection-result.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

interface Watched extends RunDetection {
  readonly said: readonly (Pick<SuspicionObservation, 'by' | 'node' | 'change'> & { readonly at: number })[];
}

function watch(detector: string, faults = '', { nodes = 10, duration = '3min', seed = 1, more = '' } = {}): Watched {
  const text = `
name: members
duration: ${duration}
topology: {nodes: ${nodes}}
services:
  members: {kind: membership, detector: ${detector}${more}}
faults: [${faults}]
`;
  const parsed = parseScenario({ name: 'members.yaml', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  const said: Watched['said'][number][] = [];
  const result = runScenario(parsed.scenario, seed, {
    watch: (trace) =>
      trace.subscribe('suspicion', ({ time, by, node, change }) => {
        said.push({ at: toSeconds(time), by, node, change });
      }),
  });
  return { ...(result?.detection?.members as RunDetection), said };
}

const CRASH = '{crash: n3, at: 30s, for: 2min}';

describe('a crash', () => {
  it.each([
    // The last heartbeat came up to two seconds before.
    ['fixed-timeout', 8, 10],
    // mean + 3 s + 5.2 deviations of 100 ms at least, less up to a second.
    ['phi-accrual', 3.4, 5.6],
    // 8 ln 10 times the mean interval.
    ['{phi-accrual: {estimate: exponential}}', 17, 19],
    // A period or some until somebody probes it, and another four to refute it.
    ['swim', 5, 9],
    ['lifeguard', 5, 9],
  ])('is known to all by %s after %d to %d seconds', (detector, least, most) => {
    const { undetected, falsePositives, flaps, everybodyKnows } = watch(detector, CRASH);
    expect({ undetected, falsePositives, flaps }).toEqual({ undetected: 0, falsePositives: 0, flaps: 0 });
    const { count, max } = createHistogram(everybodyKnows);
    expect(count).toBe(1);
    expect(max).toBeGreaterThan(least);
    expect(max).toBeLessThan(most);
  });

  it('is over for all soon after the member is back, though it has forgotten its incarnation', () => {
    const { said } = watch('swim', `{crash: n3, at: [30s, 100s], for: 30s}`);
    for (const back of [60, 130]) {
      const cleared = said.filter(({ at, change }) => change === 'cleared' && at > back && at < back + 2);
      expect(new Set(cleared.map(({ by }) => by)).size).toBe(9);
    }
  });
});

it('SWIM probes every member within 2n − 1 periods, as long as it takes turns', () => {
  // With gossip and others’ help switched off, each finds out by itself.
  const alone = 'gossipNodes: 0, retransmitMultiplier: 1, indirectProbes: 0, exchangeInterval: 1h';
  for (const seed of [1, 2, 3]) {
    const { said } = watch(`{swim: {${alone}}}`, '{crash: n3, at: 30s, for: 2min}', { nodes: 5, seed });
    const first = new Map<number, number>();
    for (const { at, by, change } of said) if (change === 'suspected' && !first.has(by)) first.set(by, at);
    expect(first.size).toBe(4);
    for (const at of first.values()) expect(at).toBeLessThan(30 + 2 * 5);
  }
});

it('who cannot be reached by one way is reached through others', () => {
  const cut = '{partition: [n1, n2], at: 30s, for: 1min}';
  expect(watch('swim', cut).said).toEqual([]);
  expect(watch('{swim: {indirectProbes: 0}}', cut).said.length).toBeGreaterThan(0);
});

describe('a member that is deaf for seconds', () => {
  const DEAF = '{slow-cpu: n1, factor: 1000000, every: 20s, for: 16s}';

  it('accuses healthy ones, which Lifeguard has it doubt', () => {
    const [swim, lifeguard] = ['swim', 'lifeguard'].map((detector) => watch(detector, DEAF, { nodes: 20 }));
    expect(swim.falsePositives).toBeGreaterThan(30);
    expect(lifeguard.falsePositives).toBeLessThan(swim.falsePositives / 10);
  });

  it('is the only one to be wrong: who is accused objects in time', () => {
    const { said } = watch('swim', DEAF, { nodes: 20 });
    const wrong = said.filter(({ node, change }) => node !== 0 && change === 'failed');
    expect(wrong.filter(({ by }) => by === 0).length).toBeGreaterThan(0.9 * wrong.length);
  });
});

it('a stream brings late what datagrams lose, which is often soon enough', () => {
  const lossy = '{link-loss: [n1, rest], share: 40%, at: 10s, for: 2min}';
  const quick = '{fixed-timeout: {heartbeatInterval: 500ms, timeout: 2s}}';
  const [datagrams, stream] = ['', ', transport: stream'].map((more) =>
    [1, 2, 3].reduce((sum, seed) => sum + watch(quick, lossy, { more, seed }).falsePositives, 0),
  );
  expect(datagrams).toBeGreaterThan(100);
  expect(stream).toBeLessThan(0.9 * datagrams);
});
