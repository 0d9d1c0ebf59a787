/** The rules that every move must satisfy. The placement driver and the conformance tests check them. */
import type { RangeLayout, RangeMove } from '../range-placement.ts';

/** Whether a range with replicas on `holders` may move the one on `from` to `to`. */
export function mayMoveReplica(
  { nodes, perDomain }: Pick<RangeLayout, 'nodes' | 'perDomain'>,
  holders: readonly number[],
  from: number,
  to: number,
): boolean {
  if (nodes[to]?.isEligible !== true || holders.includes(to) || !holders.includes(from)) return false;
  let inDomain = 0;
  for (const holder of holders) if (holder !== from && nodes[holder].domain === nodes[to].domain) inDomain++;
  return inDomain < perDomain;
}

/** The first rule that the moves break, as a sentence; undefined if they break none. */
export function brokenMoveRule(
  layout: RangeLayout,
  what: 'replica' | 'leader',
  moves: readonly RangeMove[],
  limit: number,
): string | undefined {
  if (!Array.isArray(moves)) return `it returns ${moves} instead of a list of ${what} moves`;
  if (moves.length > limit) return `it returns ${moves.length} ${what} moves, but the limit is ${limit}`;
  const moved = new Set<number>();
  for (const { range: id, from, to } of moves) {
    const range = layout.ranges.find((each) => each.id === id);
    if (range?.isMovable !== true) return `it moves range ${id}, which is not movable`;
    if (moved.has(id)) return `it moves range ${id} twice`;
    moved.add(id);
    const isAllowed =
      what === 'replica'
        ? mayMoveReplica(layout, range.nodes, from, to)
        : from === range.leader && to !== from && range.nodes.includes(to);
    if (!isAllowed) return `it moves a ${what} of range ${id} from node ${from} to node ${to}, which is not allowed`;
  }
  return undefined;
}
