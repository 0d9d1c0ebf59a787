import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Endpoint } from '../../../src/cluster/network/endpoint.ts';
import { FlowTable, NO_FLOW, reverseOf } from '../../../src/cluster/network/flow-table.ts';
import { createImpairments } from '../../../src/cluster/network/impairments.ts';
import { Link } from '../../../src/cluster/network/link.ts';
import { createDistribution } from '../../../src/core/distributions/create-distribution.ts';
import { constantSpec, type DistributionSpec } from '../../../src/core/distributions/distribution.ts';
import { StreamBank } from '../../../src/core/random/stream-bank.ts';
import { linkSpec, nodePlan } from '../small-world.ts';

const SEED = 5;

function tableOf(processes: number, latency: DistributionSpec = constantSpec(1000)) {
  const impairments = createImpairments(createDistribution);
  const streams = new StreamBank(SEED);
  const table = new FlowTable(impairments, streams);
  const ends = Array.from({ length: processes }, (_, id): Endpoint => {
    const transport = id % 2 === 0 ? 'datagram' : 'stream';
    return { id, plan: nodePlan(id), transport, life: undefined, alive: false, dead: false };
  });
  const shared = createDistribution(latency);
  const link = (from: number, to: number): Link =>
    new Link(SEED, streams, ends[from].plan, ends[to].plan, linkSpec(), shared, impairments);
  const add = (from: number, to: number) => table.add(ends[from], ends[to], link(from, to), link(to, from));
  return { table, add, link, impairments };
}

describe('a table of flows', () => {
  it('finds each by its ends, whatever was made and looked for before', () => {
    const PROCESSES = 30;
    const process = fc.nat({ max: PROCESSES - 1 });
    const check = (pairs: readonly (readonly [number, number])[]): void => {
      const { table, add } = tableOf(PROCESSES);
      const model = new Map<string, number>();
      for (const [from, to] of pairs) {
        expect(table.find(from, to)).toBe(model.get(`${from}→${to}`) ?? NO_FLOW);
        if (model.has(`${from}→${to}`)) continue;
        const flow = add(from, to);
        model.set(`${to}→${from}`, reverseOf(flow));
        model.set(`${from}→${to}`, flow);
      }
      for (const [key, flow] of model) {
        const [from, to] = key.split('→').map(Number);
        expect([table.find(from, to), table.sender(flow), table.receiver(flow)]).toEqual([flow, from, to]);
        expect(table.takesDatagrams(flow)).toBe(from % 2 === 0);
        expect(table.back(flow)).toBe(from === to ? flow : reverseOf(flow));
      }
      for (let from = 0; from < PROCESSES; from++) {
        const own = [...model].filter(([key]) => key.startsWith(`${from}→`)).map(([, flow]) => flow);
        expect(table.of(from)).toEqual(own.sort((one, other) => one - other));
      }
    };
    const pairs = fc.array(fc.tuple(process, process), { maxLength: 300, size: 'max' });
    fc.assert(fc.property(pairs, check), { seed: 1, numRuns: 30 });
  });

  it('finds those of one who talks to most others, also to newcomers far beyond them', () => {
    const { table, add } = tableOf(5000);
    const peers = [...Array.from({ length: 150 }, (_, i) => (i * 37) % 200), 4999, 399, 400, 2500];
    const model = new Map<number, number>();
    for (const peer of peers) {
      expect(table.find(7, peer)).toBe(NO_FLOW);
      model.set(peer, peer % 3 === 0 ? reverseOf(add(peer, 7)) : add(7, peer));
    }
    for (let peer = -1; peer <= 5000; peer++) expect(table.find(7, peer)).toBe(model.get(peer) ?? NO_FLOW);
  });

  it('draws the latencies that the links would draw, and leaves packets to them while anything else may befall', () => {
    const { table, add, impairments } = tableOf(3, { kind: 'exponential', mean: 1000 });
    const flow = add(0, 1);
    const twin = tableOf(3, { kind: 'exponential', mean: 1000 }).link(0, 1);
    const draw = (): number[] => Array.from({ length: 5 }, () => table.travel(flow));
    const expected = (): number[] => Array.from({ length: 5 }, () => twin.travel());
    expect(draw()).toEqual(expected());
    const undo = impairments.add({ from: [0], to: [1], loss: 0.5 });
    expect(draw()).toEqual([-1, -1, -1, -1, -1]);
    expect(table.travel(reverseOf(flow))).toBeGreaterThan(0);
    undo();
    expect(draw()).toEqual(expected());
  });

  it('changes nothing when it reads ahead', () => {
    const draws = (ahead: boolean): number[] => {
      const { table, add } = tableOf(4, { kind: 'exponential', mean: 1000 });
      const flows = [add(0, 1), add(0, 2)];
      return flows.flatMap((flow) => {
        if (ahead) table.prefetchArrivals(Int32Array.from(flows), 2, []);
        return [table.travel(flow), table.travel(reverseOf(flow)), table.find(0, 2)];
      });
    };
    expect(draws(true)).toEqual(draws(false));
  });
});
