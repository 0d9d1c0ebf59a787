/** A scenario is read with the registries as they are, also where one algorithm has taken the place of another. */
import { expect, it } from 'vitest';
import type { ConsensusProtocol } from '../../src/algorithms/consensus/consensus.ts';
import { raft } from '../../src/algorithms/consensus/raft/raft.ts';
import { withConsensus } from '../../src/algorithms/consensus/registry.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';

function isRead(protocol: ConsensusProtocol, store: string): boolean {
  const text = `name: a\nduration: 1s\ntopology: {nodes: 3}\nservices: {store: {kind: replicated-store, ${store}}}\n`;
  return withConsensus(protocol, () => parseScenario({ name: 'a.yaml', text, sha256: '' }).ok);
}

it('knows one protocol after another, and no longer the first', () => {
  const [one, other] = ['one', 'other'].map((name) => ({ ...raft, name }));
  expect(isRead(one, 'consensus: one')).toBe(true);
  expect(isRead(other, 'consensus: other')).toBe(true);
  expect(isRead(other, 'consensus: one')).toBe(false);
});

it('knows the options of a protocol that stands in for another of its name', () => {
  const eager = { type: 'boolean', doc: 'whether it is', default: false } as const;
  const store = 'consensus: raft, options: {eager: true}';
  expect(isRead(raft, store)).toBe(false);
  expect(isRead({ ...raft, options: { ...raft.options, eager } }, store)).toBe(true);
});
