/** Which protocols are versions of one another, and in which order they followed. */
import type { ConsensusProtocol } from '../consensus.ts';

type Protocols = ReadonlyMap<string, ConsensusProtocol>;

/** Versions of a protocol, each the next after the one before it. */
export type Lineage = readonly ConsensusProtocol[];

/** From the first version to this one; empty if there is no such protocol. */
function ancestryOf(name: string, protocols: Protocols): Lineage {
  const protocol = protocols.get(name);
  if (protocol === undefined) return [];
  const { succeeds } = protocol;
  return succeeds === undefined ? [protocol] : [...ancestryOf(succeeds.of, protocols), protocol];
}

/**
 * All versions from the earliest of these to the latest; undefined unless they are versions of one protocol, one after
 * another.
 */
export function lineageOf(names: readonly string[], protocols: Protocols): Lineage | undefined {
  const ancestries = names.map((name) => ancestryOf(name, protocols));
  const longest = ancestries.reduce((a, b) => (b.length > a.length ? b : a));
  if (!names.every((name) => longest.some((version) => version.name === name))) return undefined;
  return longest.slice(Math.min(...ancestries.map(({ length }) => length)) - 1);
}

/** Names of the versions that come right after this one. */
export const nextVersionsOf = (name: string, protocols: Protocols): readonly string[] =>
  [...protocols.values()].filter(({ succeeds }) => succeeds?.of === name).map((next) => next.name);

/** The names of all versions to which a replica of this version can move, including this one, earliest first. */
export const versionsOf = (name: string, protocols: Protocols): readonly string[] =>
  [...protocols.keys()]
    .filter((other) => lineageOf([name, other], protocols) !== undefined)
    .sort((a, b) => ancestryOf(a, protocols).length - ancestryOf(b, protocols).length);
