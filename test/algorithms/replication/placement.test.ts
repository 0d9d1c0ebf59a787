import { describe, expect, it } from 'vitest';
import { placeCopies } from '../../../src/algorithms/replication/quorum/placement.ts';
import { createRing } from '../../../src/algorithms/replication/quorum/ring.ts';
import type { FailureDomains } from '../../../src/algorithms/replication/replication.ts';

/** `sizes`: the number of replicas in each rack, by `region/zone/rack`. */
const layout = (sizes: Record<string, number>): FailureDomains[] =>
  Object.entries(sizes).flatMap(([rack, size]) => {
    const [region, zone] = rack.split('/');
    return Array.from({ length: size }, () => ({ region, zone: `${region}/${zone}`, rack }));
  });

/** The share of all keys that each replica holds. */
function shares(domains: readonly FailureDomains[], copies: number): number[] {
  const { homes } = placeCopies(domains, copies);
  return domains.map((_, replica) => homes.filter((set) => set.includes(replica)).length / homes.length);
}

describe('the placement of copies', () => {
  it.each([
    [{ 'r/a/1': 3, 'r/b/1': 3, 'r/c/1': 3 }, 3, [1, 3, 3]],
    [{ 'r/a/1': 5, 'r/b/1': 2, 'r/c/1': 1 }, 3, [1, 3, 3]],
    [{ 'r/a/1': 2, 'r/a/2': 2, 'r/b/1': 1, 'r/b/2': 4 }, 3, [1, 2, 3]],
    [{ 'r/a/1': 4, 'r/a/2': 3, 'r/a/3': 1 }, 3, [1, 1, 3]],
    [{ 'eu/a/1': 2, 'eu/b/1': 2, 'eu/c/1': 2, 'us/a/1': 2 }, 3, [2, 3, 3]],
    [{ 'eu/a/1': 3, 'eu/b/1': 3, 'us/a/1': 3, 'us/b/1': 3 }, 5, [2, 4, 4]],
  ])('spreads every key of %j with %i copies over %j regions, zones and racks', (sizes, copies, spread) => {
    const domains = layout(sizes);
    for (const set of placeCopies(domains, copies).homes) {
      expect(new Set(set).size).toBe(copies);
      const levels = ['region', 'zone', 'rack'] as const;
      expect(levels.map((level) => new Set(set.map((replica) => domains[replica][level])).size)).toEqual(spread);
    }
  });

  it.each([
    [{ 'r/a/1': 3, 'r/b/1': 3, 'r/c/1': 3 }, Array(9).fill(1 / 3)],
    [{ 'r/a/1': 3, 'r/b/1': 3, 'r/c/1': 2, 'r/d/1': 2 }, Array(10).fill(0.3)],
    [{ 'r/a/1': 4, 'r/b/1': 3, 'r/c/1': 2 }, [...Array(4).fill(1 / 4), ...Array(3).fill(1 / 3), 0.5, 0.5]],
    [{ 'r/a/1': 5, 'r/b/1': 1, 'r/c/1': 1, 'r/d/1': 1 }, [...Array(5).fill(0.2), ...Array(3).fill(2 / 3)]],
  ])('balances the load of %j as far as the spreading allows', (sizes, expected) => {
    for (const [replica, share] of shares(layout(sizes), 3).entries()) {
      expect(Math.abs(share - expected[replica])).toBeLessThan(0.015);
    }
  });

  it('chooses a stand-in from a zone that holds no copy, and from another one if there is none', () => {
    const domains = layout({ 'r/a/1': 2, 'r/b/1': 2, 'r/c/1': 2, 'r/d/1': 2 });
    const ring = createRing([...domains.keys()], 3, domains);
    for (const key of 'abcdefghij') {
      const [, ...holders] = ring.homes(key);
      const zones = holders.map((holder) => domains[holder].zone);
      const inThoseZones = (replica: number): boolean => zones.includes(domains[replica].zone);
      expect(inThoseZones(ring.standIn(key, holders, () => true)!)).toBe(false);
      const fallback = ring.standIn(key, holders, inThoseZones)!;
      expect([inThoseZones(fallback), ring.homes(key).includes(fallback)]).toEqual([true, false]);
    }
  });
});
