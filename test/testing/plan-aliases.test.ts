import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { raft } from '../../src/algorithms/consensus/raft/raft.ts';
import { huntedPlans, planOf, plans, runCluster } from '../../src/testing/index.ts';

const transfers = [1, 2].map((node) => ({ at: node * 2_000_000, type: 'transfer-leadership', nodes: [node] }) as const);

it('runs a plan that calls its admin operations orders', () => {
  const { adminOperations: _, ...stored } = planOf(raft);
  const [calm, moved, ...old] = [
    ...[planOf(raft), planOf(raft, { adminOperations: transfers })],
    ...[planOf(raft, { orders: transfers }), { ...planOf(raft), orders: transfers }, { ...stored, orders: transfers }],
  ].map((plan) => runCluster(raft, plan).fingerprint);
  expect(moved).not.toBe(calm);
  expect(old).toEqual([moved, moved, moved]);
  expect(runCluster(raft, { ...planOf(raft), adminOperations: transfers }).fingerprint).toBe(moved);
});

it('takes the old names of bounds, and gives plans that answer to the old name', () => {
  const typesIn = (arbitrary: ReturnType<typeof plans>) =>
    new Set(fc.sample(arbitrary, { seed: 1, numRuns: 30 }).flatMap(({ orders }) => orders.map(({ type }) => type)));
  expect(typesIn(plans(raft, { orderTypes: ['remove'] }))).toEqual(new Set(['remove']));
  expect(typesIn(plans(raft, { orders: 0 })).size).toBe(0);
  expect(typesIn(huntedPlans(raft, { orders: false })).size).toBe(0);
});
