/** Settings directly under `links`, and the warning about links that no message crosses. */
import { describe, expect, it } from 'vitest';
import { createHistogram } from '../../src/core/statistics/histogram.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runText, scenarioOf } from '../simulation/run-text.ts';

const RAFT = 'db: {kind: replicated-store, consensus: raft}';
const POOL = 'db: {kind: pool, serviceTime: 1ms}';
const TIERS =
  'db: {kind: pool, serviceTime: 1ms, calls: [{target: back}]}, back: {kind: pool, serviceTime: 1ms, balancer: random}';

const fileOf = (links: string, services = RAFT, places = 'nodes: 3'): string => `
duration: 3s
warmup: 3s
topology: {${places}, links: {${links}}}
services: {${services}}
clients: {probes: {kind: probe, target: db, every: 200ms}}
`;

function warningsOf(text: string): string[] {
  const parsed = parseScenario({ name: 'test', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  return parsed.warnings.map(({ message }) => message);
}

describe('a setting directly under links', () => {
  it('gives a write of Raft two round trips', () => {
    const text = fileOf('latency: 20ms');
    expect(warningsOf(text)).toEqual([]);
    expect(createHistogram(runText(text).latency['probes.write']).quantile(0.5)).toBeCloseTo(0.08, 2);
  });

  it('yields to a class key by key, and leaves the processes of one node alone', () => {
    const { links } = scenarioOf(fileOf('latency: 20ms, loss: 1%, same-zone: {latency: 1ms}')).topology;
    for (const link of [links.sameRack, links.sameZone])
      expect(link).toMatchObject({ latency: { value: 1000 }, loss: 0.01 });
    for (const link of [links.crossZone, links.crossRegion])
      expect(link).toMatchObject({ latency: { value: 20_000 }, loss: 0.01 });
    expect(links.sameNode).toEqual(scenarioOf(fileOf('')).topology.links.sameNode);
  });

  it('gets a warning if every class in use overrides it', () => {
    expect(warningsOf(fileOf('latency: 20ms, same-zone: {latency: 1ms}'))).toEqual([
      expect.stringMatching(/^latency has no effect.*a value of its own/),
    ]);
  });
});

describe('a class of links gets a warning if and only if its latency changes nothing', () => {
  const SYSTEMS = [
    [RAFT, 'nodes: 3'],
    [RAFT, 'zones: {a: {nodes: 1}, b: {nodes: 1}, c: {nodes: 1}}'],
    [RAFT, 'regions: {a: {nodes: 2}, b: {nodes: 1}}'],
    ['db: {kind: replicated-store, product: redis-sentinel}', 'nodes: 3'],
    [POOL, 'nodes: 3'],
    [TIERS, 'nodes: 2'],
  ];
  it.each(SYSTEMS)('%s on %s', (services, places) => {
    const plain = runText(fileOf('', services, places)).fingerprint;
    for (const name of ['same-node', 'same-rack', 'same-zone', 'cross-zone', 'cross-region']) {
      const text = fileOf(`${name}: {latency: 9ms}`, services, places);
      const isWarned = warningsOf(text).some((message) => message.startsWith(`${name} has no effect`));
      expect([name, isWarned]).toEqual([name, runText(text).fingerprint === plain]);
    }
  });
});
