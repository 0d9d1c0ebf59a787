import { expect, it } from 'vitest';
import { runText } from '../../../simulation/run-text.ts';

it.each([1, 2, 3])('a move at once keeps the old voters until the new ones can elect a leader, seed %i', (seed) => {
  const { incidents } = runText(
    `name: move
duration: 150s
topology:
  zones: {old: {nodes: 3}, new: {nodes: 3}}
  links: {cross-zone: {bandwidth: 300kB/s}}
services:
  db:
    kind: replicated-store
    consensus: raft
    nodes: zone old
    options: {maxBytesPerMessage: 32kB, maxInflight: 4}
    operations: [{at: 30s, run-on: zone new, order: at-once}]
clients:
  probes: {kind: probe, target: db, from: zone old, every: 1s}
  users: {target: db, from: zone old, arrivals: {poisson: 10/s}, mix: {write: 100%}, valueSize: 10kB, retry: none}`,
    seed,
  );
  // 4 MB and 100 kB/s of new writes take 20 s at 300 kB/s, and an election a few more.
  expect(Math.max(...incidents.map(({ endSeconds }) => endSeconds))).toBeLessThan(30 + 20 + 15);
});
