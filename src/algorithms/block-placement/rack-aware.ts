/** Spreads the fragments of a block as evenly as possible over zones, and then over racks. It chooses at random among equal servers. */
import type { BuiltIn } from '../../core/parameters.ts';
import { type BlockLayout, type BlockPlacement, drawServer } from './block-placement.ts';

/** Numbers the distinct names from 0. */
function numbered(names: readonly string[]): { readonly ids: Int32Array; readonly count: number } {
  const known = new Map([...new Set(names)].map((name, id) => [name, id]));
  return { ids: Int32Array.from(names, (name) => known.get(name) as number), count: known.size };
}

function createCrowding({ servers, width }: BlockLayout) {
  const zones = numbered(servers.map(({ zone }) => zone));
  const racks = numbered(servers.map(({ rack }) => rack));
  return {
    /** The holders in the server's zone, and as a tie-break those in its rack. */
    of(server: number, holders: readonly number[]): number {
      let crowding = 0;
      for (const holder of holders) {
        if (holder === server || zones.ids[holder] !== zones.ids[server]) continue;
        crowding += racks.ids[holder] === racks.ids[server] ? width + 1 : width;
      }
      return crowding;
    },
    /** The least crowding beside so many holders, if they are spread evenly. */
    least: (holders: number): number => Math.floor(holders / zones.count) * width + Math.floor(holders / racks.count),
  };
}

type Crowding = ReturnType<typeof createCrowding>;

const totalOf = (crowding: Crowding, holders: readonly number[]): number =>
  holders.reduce((sum, holder) => sum + crowding.of(holder, holders), 0);

/** One of the most even placements that the layout allows. */
function spreadEvenly({ servers, width }: BlockLayout, crowding: Crowding): number[] {
  const holders: number[] = [];
  while (holders.length < Math.min(width, servers.length)) {
    const free = [...servers.keys()].filter((server) => !holders.includes(server));
    holders.push(free.reduce((a, b) => (crowding.of(b, holders) < crowding.of(a, holders) ? b : a)));
  }
  return holders;
}

export const rackAware: BuiltIn<BlockPlacement> = {
  name: 'rack-aware',
  summary: 'spreads the fragments of a block evenly over zones, then over racks, and otherwise at random',
  source: 'Ghemawat et al., "The Google File System", SOSP 2003',
  memory: 0,
  options: {},
  create(layout) {
    const count = layout.servers.length;
    const crowding = createCrowding(layout);
    const leastTotal = totalOf(crowding, spreadEvenly(layout, crowding));
    return {
      choose(holders, isEligible, random) {
        const atMost = (limit: number) => (server: number) =>
          crowding.of(server, holders) <= limit && isEligible(server);
        const ideal = drawServer(count, atMost(crowding.least(holders.length)), random);
        if (ideal !== undefined) return ideal;
        let least = Number.POSITIVE_INFINITY;
        for (let server = 0; server < count; server++) {
          if (isEligible(server)) least = Math.min(least, crowding.of(server, holders));
        }
        return Number.isFinite(least) ? drawServer(count, atMost(least), random) : undefined;
      },
      allowsMove(others, from, to) {
        const before = crowding.of(from, others);
        // The most crowded fragment moves first, which spreads a block that was repaired while a rack was down.
        const all = [...others, from];
        return crowding.of(to, others) <= before && others.every((other) => crowding.of(other, all) <= before);
      },
      misplacement: (holders) => Math.max(0, totalOf(crowding, holders) - leastTotal),
    };
  },
};
