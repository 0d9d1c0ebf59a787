/**
 * Each scenario that comes with the project, shortened, on each protocol: nothing is violated, and clients are served. And
 * what each protocol says of its rest is true: a run that skips it tells the same story.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { consensusProtocols } from '../../../src/algorithms/consensus/registry.ts';
import { SECOND } from '../../../src/core/time.ts';
import type { RunResult } from '../../../src/engine/measure/result.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { breadth } from '../../full.ts';
import { readScenario } from '../../scenario/read-scenario.ts';

const folder = fileURLToPath(new URL('../../../scenarios/', import.meta.url));
/** Those with a store of that name. */
const files = readdirSync(folder).filter((name) => {
  if (!name.endsWith('.yaml')) return false;
  const text = readFileSync(folder + name, 'utf8');
  return text.includes('consensus:') && /^(services: \{| *)store:/m.test(text);
});

/** Long enough for the first faults of each, but for the one with a thousand requests a second. */
const secondsOf = (file: string): number => (file === 'overload.yaml' ? 15 : 130);

function run(file: string, protocol: string): RunResult {
  const parsed = readScenario(folder + file, { overrides: [['services.store.consensus', protocol]] });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  const { scenario } = parsed;
  const verify = { logs: true, linearizability: true };
  return runScenario(
    { ...scenario, duration: secondsOf(file) * SECOND, rareEvents: undefined, verify },
    1,
  ) as RunResult;
}

/** Of several versions the first: the others differ in what they write down. */
const protocols = [...consensusProtocols.values()].filter(({ succeeds }) => succeeds === undefined);

describe.each(protocols.map(({ name }, place) => [name, place] as const))('%s', (protocol, place) => {
  it('does not flood a network whose messages overtake each other', () => {
    const text = `name: overtaking
duration: 12s
topology:
  nodes: 3
  links: {same-zone: {latency: {uniform: 5ms..200ms}}}
services:
  store: {kind: replicated-store, consensus: ${protocol}, transport: datagram}
clients:
  users: {target: store, arrivals: {poisson: 40/s}, mix: {write: 100%}}
faults:
  - {isolate: n1, at: 3s, for: 3s}
`;
    const overrides: [string, string][] =
      protocol === 'raft' ? [['services.store.options.maxEntriesPerMessage', '1']] : [];
    const parsed = parseScenario({ name: 'overtaking.yaml', text, sha256: '' }, { overrides });
    if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
    const { events, violations } = runScenario(parsed.scenario, 1) as RunResult;
    expect(violations).toEqual([]);
    // 480 writes, each asked for a few times while there is no leader.
    expect(events).toBeLessThan(60_000);
  });

  // In CI the protocols take turns, so that each file runs once.
  const ownTurn = files.filter((_, i) => i % protocols.length === place);
  it.each(breadth({ ci: ownTurn, full: files }))('%s', (file) => {
    const { violations, availability, histories } = run(file, protocol);
    expect(violations).toEqual([]);
    expect(histories?.map(({ verdict }) => verdict)).toEqual(['linearizable']);
    expect(availability.counts.ok).toBeGreaterThan(50);
  });

  it('skipping what it calls rest changes nothing', () => {
    const text = `
name: rest
duration: 30min
topology:
  nodes: 5
  links: {same-node: {latency: 10us}, same-rack: {latency: 100us}, same-zone: {latency: 250us}, cross-zone: {latency: 900us}}
  node: {disk: {fsync: 1ms}, clock: {drift: 0ppm, offset: 0s}}
services: {store: {kind: replicated-store, consensus: ${protocol}}}
clients: {probes: {kind: probe, target: store, every: 1s, timeout: 1s}}
faults:
  - {crash: each node, mtbf: {exponential: 20min}, repair: {exponential: 1min}}
  - {pause: leader of store, every: {exponential: 10min}, for: 4s}
`;
    const parsed = parseScenario({ name: 'rest', text, sha256: '' });
    if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
    const [skipped, simulated] = [true, false].map((skip) => runScenario(parsed.scenario, 1, { skip }) as RunResult);
    expect(skipped.skippedSeconds).toBeGreaterThan(600);
    expect(simulated.skippedSeconds).toBe(0);
    expect(simulated.failovers.length).toBeGreaterThan(3);
    expect([skipped.incidents, skipped.failovers]).toEqual([simulated.incidents, simulated.failovers]);
    expect([...skipped.violations, ...simulated.violations]).toEqual([]);
  });
});
