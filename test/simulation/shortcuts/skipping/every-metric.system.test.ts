/**
 * Every figure that can be asked for, with calendar skipped and without, over random scenarios.
 *
 * The same seed gives both runs the same faults at the same times, but what happens between two of them differs by chance. So
 * their differences, one for each scenario, are held to a signed-rank test of being as often above as below zero. A figure fails below a
 * chance of 10⁻⁵ (z = 4.42); of some hundred figures together one does by bad luck with one choice of the seed in a thousand.
 */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { metricEntries } from '../../../../src/cli/list-topics.ts';
import { metricsOf } from '../../../../src/engine/measure/metrics.ts';
import type { RunResult } from '../../../../src/engine/measure/result.ts';
import { summarize } from '../../../../src/engine/measure/summarize.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';

const Z_MAX = 4.42;
const SCENARIOS = 30;

const fault = fc.constantFrom(
  '{crash: each node, mtbf: {exponential: 30min}, repair: {exponential: 4min}}',
  '{crash: leader of store, every: {exponential: 20min}, for: 2min}',
  '{pause: leader of store, every: {exponential: 15min}, for: 4s}',
  '{partition: [zone a, rest], every: {exponential: 30min}, for: 90s}',
  '{outage: a random zone, every: {exponential: 40min}, for: 5min}',
  '{crash: each node, mtbf: {exponential: 40min}}',
  '{slow-disk: a follower of store, every: {exponential: 20min}, for: 1min}',
);

const scenario = fc
  .record({
    nodes: fc.constantFrom(
      '{a: {nodes: 1}, b: {nodes: 1}, c: {nodes: 1}}',
      '{a: {nodes: 2}, b: {nodes: 2}, c: {nodes: 1}}',
    ),
    copies: fc.constantFrom(
      'consensus: raft, options: {heartbeatInterval: 300ms}',
      'consensus: multi-paxos, options: {heartbeatInterval: 300ms}',
      'replication: primary-backup, options: {snapshotEvery: 20, logKept: 10}',
      'replication: chain',
      'replication: craq, options: {snapshotEvery: 20, logKept: 10}',
      'replication: quorum',
      'replication: epaxos',
      'consensus: raft, shards: 2, options: {heartbeatInterval: 300ms}',
    ),
    detector: fc.constantFrom('swim', 'lifeguard', 'phi-accrual', 'fixed-timeout'),
    watched: fc.constantFrom('swarm', '{detector: phi-accrual, platform: swarm}', '{detector: swim, platform: swarm}'),
    every: fc.integer({ min: 2, max: 20 }),
    web: fc.constantFrom('constant: 6/min', 'poisson: 12/min', 'poisson: 1/s'),
    faults: fc.uniqueArray(fault, { minLength: 1, maxLength: 2 }),
  })
  .map(
    ({ nodes, copies, detector, watched, every, web, faults }) => `name: random
duration: 30min
topology: {zones: ${nodes}}
services: {store: {kind: replicated-store, ${copies}}, members: {kind: membership, detector: ${detector}}}
clients:
  probes: {kind: probe, target: store, every: ${every}s, timeout: 1s}
  web: {target: store, arrivals: {${web}}, mix: {read: 50%, write: 50%}, keys: {uniform: 3}, timeout: 2s}
alerts:
  failing: {expr: errors > 10%, window: 2min}
  burning: {burnRate: 14.4, longWindow: 20min}
  slow: {expr: p99 > 300ms, window: 3min}
  silent: {expr: up == 0, for: 2min, severity: ticket}
monitoring: {significant: 0.1%}
controlPlane: ${watched}
repair: {dead: {when: silent, do: [{restart: {takes: 20s}}, {page: {reacts: 30s, takes: 1min}}]}}
faults:
${faults.map((line) => `  - ${line}\n`).join('')}`,
  );

function run(text: string, seed: number, skip: boolean): RunResult {
  const parsed = parseScenario({ name: 'test', text, sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return runScenario(parsed.scenario, seed, { skip }) as RunResult;
}

/** How far the signs of differences are from chance, in standard deviations (Wilcoxon's signed-rank test, ties averaged). */
function signedRank(differences: readonly number[]): number {
  const sizes = differences.map(Math.abs).filter((size) => size > 0);
  const rank = (size: number): number =>
    sizes.filter((other) => other < size).length + (sizes.filter((other) => other === size).length + 1) / 2;
  let sum = 0;
  let variance = 0;
  for (const difference of differences) {
    if (difference === 0) continue;
    const weight = rank(Math.abs(difference));
    sum += Math.sign(difference) * weight;
    variance += weight * weight;
  }
  return variance === 0 ? 0 : sum / Math.sqrt(variance);
}

/** Of a run without calendar to skip, or of skipping itself. The greatest answer is that of those simulated: no example shows a greater one. */
const isExcepted = (name: string): boolean => name === 'skippedSeconds' || /^latency\..*\.(max|simulated)$/.test(name);

describe('skipped idle time', () => {
  it('changes no metric', () => {
    const differences = new Map<string, number[]>();
    let skippedShare = 0;
    for (const [seed, text] of fc.sample(scenario, { seed: 20, numRuns: SCENARIOS }).entries()) {
      const [skipped, simulated] = [true, false].map((skip) => metricsOf(summarize([run(text, seed, skip)])));
      skippedShare += (skipped.get('skippedSeconds') ?? 0) / 1800 / SCENARIOS;
      for (const name of new Set([...skipped.keys(), ...simulated.keys()])) {
        const [a = 0, b = 0] = [skipped.get(name), simulated.get(name)];
        const of = differences.get(name) ?? [];
        differences.set(name, of);
        of.push(a === b ? 0 : a - b);
      }
    }
    expect(skippedShare).toBeGreaterThan(0.5);
    const other = [...differences].flatMap(([name, of]) => {
      const z = signedRank(of);
      return isExcepted(name) || Math.abs(z) < Z_MAX ? [] : [`${name}: z = ${z.toFixed(1)}`];
    });
    expect(other).toEqual([]);

    const compared = [...differences.keys()];
    const missing = metricEntries()
      .map(({ name }) => name)
      // These scenarios have none of the following; the tests of each compare it with a run that skips nothing.
      .filter(
        (name) => !/^(pools|policies|caches|regions|batches|elections|external|ranges|files|rareEvents)\./.test(name),
      )
      .filter(
        (name) => !/^(objective|changes|backups|configChanges|compression|security)\.|^extrapolatedSeconds$/.test(name),
      )
      // Idle time is never skipped in a scenario with a queue or a program, or one that counts messages.
      .filter((name) => !/^(queues|programs|traffic)\./.test(name))
      // There is one for each cause and each kind of fault. Those that occur are compared. Stores have no slots.
      .filter((name) => !/\.(cause|source)\.|slotUtilization$/.test(name))
      // One run has no interval. Intervals are computed from the incidents, which are compared.
      .filter((name) => !name.includes('.ci95.'))
      .filter((name) => !compared.some((known) => new RegExp(`^${name.replace(/<[a-z]+>/g, '.+')}$`).test(known)));
    expect(missing).toEqual([]);
  });
});
