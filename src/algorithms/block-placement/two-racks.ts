/**
 * The default placement of HDFS: one replica in one rack, and two in another. It ignores zones. The writer is taken to be outside the
 * cluster, so the first server is a random one. HDFS itself places erasure-coded blocks as `rack-aware` does.
 */
import type { BuiltIn } from '../../core/parameters.ts';
import { type BlockPlacement, drawServer } from './block-placement.ts';

type Preference = (server: number) => boolean;

export const twoRacks: BuiltIn<BlockPlacement> = {
  name: 'two-racks',
  summary: 'one replica in one rack and two in another, whatever their zones; further ones at random',
  source: 'Apache Hadoop, BlockPlacementPolicyDefault.java',
  memory: 0,
  options: {},
  create({ servers, width }) {
    const racksOf = (holders: readonly number[]): number => new Set(holders.map((each) => servers[each].rack)).size;
    const racks = racksOf([...servers.keys()]);
    const perRackMax = Math.floor((width - 1) / racks) + 2;
    const beside =
      (holder: number): Preference =>
      (server) =>
        servers[server].rack === servers[holder].rack;
    /** From the best to the worst. */
    const preferences = (holders: readonly number[]): Preference[] => {
      if (racksOf(holders) === 1) return [(server) => !beside(holders[0])(server)];
      if (holders.length === 2) return [beside(holders[1]), beside(holders[0])];
      return [(server) => holders.filter(beside(server)).length < perRackMax];
    };
    return {
      choose(holders, isEligible, random) {
        for (const prefers of preferences(holders)) {
          const server = drawServer(servers.length, (each) => prefers(each) && isEligible(each), random);
          if (server !== undefined) return server;
        }
        return drawServer(servers.length, isEligible, random);
      },
      allowsMove: (others, from, to) => racksOf([...others, to]) >= racksOf([...others, from]),
      misplacement(holders) {
        const missingRacks = Math.max(0, Math.min(2, racks, holders.length) - racksOf(holders));
        const excess = holders.filter((each, i) => holders.slice(0, i).filter(beside(each)).length >= perRackMax);
        return missingRacks + excess.length;
      },
    };
  },
};
