/** Shared and separate connections between two bare processes. Expected times follow from TCP's timers and the links. */
import { describe, expect, it } from 'vitest';
import { constantSpec } from '../../../../src/core/distributions/distribution.ts';
import { MILLISECOND as MS, SECOND } from '../../../../src/core/time.ts';
import type { ConnectionPlan } from '../../../../src/engine/cluster/network/endpoint.ts';
import type { LinkSpec, MachineSpec } from '../../../../src/engine/cluster/topology.ts';
import { linkPlan, linkSpec, machineSpec, topology, world } from '../small-world.ts';

const SEPARATE: ConnectionPlan = { kind: 'separate', waitMax: 30 * SECOND };
const SHARED: ConnectionPlan = { kind: 'shared', timeout: 100 * SECOND };

function pair(
  connections: ConnectionPlan | undefined,
  link: Partial<LinkSpec> = {},
  machine: Partial<MachineSpec> = {},
) {
  const links = { ...linkPlan(), sameRack: { ...linkSpec(), latency: constantSpec(2 * MS), ...link } };
  const w = world(topology(2, links, machineSpec(machine)));
  const caller = w.actor(0, { connections });
  const server = w.actor(1);
  w.cluster.boot();
  const seenBy = ({ seen }: typeof caller) =>
    seen.slice(1).map(({ at, what }) => [what.replace('0: ', ''), at / MS] as const);
  return {
    ...w,
    send: (ms: number, kind: string, bytes = 100) => w.at(ms * MS, () => caller.env.send(server.id, { kind }, bytes)),
    loseAll: (ms: number, until: number) =>
      w.at(ms * MS, () => w.at(until * MS, w.cluster.impair({ from: [0], to: [1], loss: 1 }))),
    run() {
      w.kernel.run(1000 * SECOND);
      return { server: Object.fromEntries(seenBy(server)), order: seenBy(server), caller: seenBy(caller) };
    },
  };
}

describe('a lost packet', () => {
  it.each([
    ['delays no request on another connection', SEPARATE, { a: 10 + 200 + 2, b: 20 + 2 }],
    ['is revealed by the next on a shared one, after 1.25 round trips', SHARED, { a: 20 + 5 + 2, b: 20 + 5 + 2 }],
    ['is revealed between peers too', undefined, { a: 27, b: 27 }],
  ])('%s', (_, plan, expected) => {
    const p = pair(plan);
    p.loseAll(5, 15);
    p.send(10, 'a');
    p.send(20, 'b');
    expect(p.run().server).toEqual(expected);
  });

  // A caller retransmits after 0.2 · 2ⁿ s. Linux was measured at 0.21, 0.42, 0.84, 1.67, 3.33, 6.67 and 13.32 s.
  it.each([
    [SEPARATE, 0.7, { a: 812 }, []],
    [SEPARATE, 1, { a: 1612 }, []],
    [SEPARATE, 20, { a: 25_612 }, []],
    [SEPARATE, 26, {}, []],
    // A shared connection adds its round trip of 4 ms to the 0.2 s.
    [SHARED, 40, { a: 12 + 204 * 2 ** 8 }, []],
    [SHARED, 60, {}, [['disconnected 1', 100_010]]],
    [undefined, 20, {}, [['disconnected 1', 5010]]],
  ])('with %j, in a silence of %d s', (plan, seconds, server, caller) => {
    const p = pair(plan);
    p.loseAll(5, 1000 * seconds);
    p.send(10, 'a');
    const seen = p.run();
    expect([seen.server, seen.caller]).toEqual([server, caller]);
  });
});

it.each([SEPARATE, SHARED])('a message speeds up when a cap on its link ends, with %j', (plan) => {
  const p = pair(plan);
  p.at(SECOND, p.cluster.impair({ from: [0], to: [1], bandwidth: 1000 }));
  p.send(10, 'a', 100_000);
  expect(p.run().order).toEqual([['a', 1002]]);
});

describe('the end of a server', () => {
  it.each([
    ['kill', SEPARATE, [['disconnected 1', 102]]],
    ['crash', SEPARATE, []],
    ['crash', SHARED, []],
    ['crash', undefined, [['disconnected 1', 5100]]],
  ] as const)('by %s, for an idle caller with %j', (fault, plan, expected) => {
    const p = pair(plan);
    p.send(10, 'a');
    p.at(100 * MS, () => p.cluster[fault](1));
    expect(p.run().caller).toEqual(expected);
  });

  it('shows on a shared connection with the first message after the restart', () => {
    const p = pair(SHARED);
    p.send(10, 'a');
    p.at(100 * MS, () => p.cluster.crash(1));
    p.at(60 * SECOND, () => p.cluster.restart(1));
    p.send(61_000, 'b');
    p.send(61_010, 'c');
    const { server, caller } = p.run();
    expect([caller.length, server.b, server.c]).toEqual([1, undefined, 61_012]);
  });
});

describe('an exponential latency of 10 ms on one stream', () => {
  it.each([
    [100, 20_000],
    [10, 60_000],
    [2, 150_000],
  ])('keeps its order, mean, median and p90 with a message every %i ms', (gap, count) => {
    const p = pair(SHARED, { latency: { kind: 'exponential', mean: 10 * MS } });
    for (let i = 0; i < count; i++) p.send(i * gap, `${i}`);
    const { order } = p.run();
    expect(order.every(([kind], i) => Number(kind) === i)).toBe(true);
    const latencies = Float64Array.from(order, ([, at], i) => at - i * gap).sort();
    const ratios = [
      latencies.reduce((sum, each) => sum + each) / latencies.length / 10,
      ...[0.5, 0.9].map((q) => latencies[Math.floor(q * latencies.length)] / (-10 * Math.log(1 - q))),
    ];
    // At least 1,900 independent draws: three standard errors of the median are 10 %.
    for (const ratio of ratios) expect(Math.abs(ratio - 1)).toBeLessThan(0.1);
  });
});

describe.each([
  ['a link', { bandwidth: 1e6 }, {}],
  ['the machines', {}, { bandwidth: 1e6 }],
])('1 kB behind 2 MB, at 1 MB/s of %s', (_, link, machine) => {
  const arrivals = (plan: ConnectionPlan) => {
    const p = pair(plan, link, machine);
    p.send(0, 'large', 2e6);
    p.send(500, 'small', 1000);
    p.send(600, 'next', 1e6 + 1e5);
    return p.run().server;
  };

  it('waits for at most a burst of 3 ms at each end, and uses its share of the bandwidth', () => {
    const { large, small, next } = arrivals(SEPARATE);
    expect(small).toBeLessThanOrEqual(500 + 2 * 3 + 1 + 2);
    expect(large).toBeGreaterThanOrEqual(2002);
    expect(next).toBeCloseTo(2000 + 1 + 1100 + 2, 0);
  });

  it('waits for all of it on the same connection, and then takes its own time', () => {
    expect(arrivals(SHARED).small).toBeGreaterThanOrEqual(2000 + 1 + 2);
  });
});
