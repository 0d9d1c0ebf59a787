/** Moves fragments onto servers that have joined or returned, from fuller ones, until they hold the mean. */
import { type BlockState, COMPLETE } from './block-state.ts';
import type { BlockCopies } from './copies.ts';

/** A server gives up fragments only while it holds more than this share of the mean. */
const DONOR_SHARE = 0.9;

export class Rebalancer {
  private readonly state: BlockState;
  private readonly copies: BlockCopies;
  private readonly filling = new Set<number>();
  /** The servers that were being filled until they became unreachable, or were cut off from a donor. */
  private readonly interrupted = new Set<number>();
  /** The fragments for each reachable server. */
  private mean = 0;
  private cursor = 0;

  constructor(state: BlockState, copies: BlockCopies) {
    this.state = state;
    this.copies = copies;
  }

  /** The number of moves that are still to start, at most. */
  get remaining(): number {
    let sum = 0;
    for (const server of this.filling) sum += Math.max(0, this.mean - this.state.held(server));
    return sum;
  }

  fill(server: number): void {
    this.filling.add(server);
    this.serversChanged();
  }

  serversChanged(): void {
    const { servers, spec } = this.state;
    for (const server of this.interrupted) if (servers[server].isReachable) this.filling.add(server);
    for (const server of this.filling) this.interrupted.delete(server);
    if (this.filling.size === 0) return;
    const members = servers.filter(({ hasJoined, status }) => hasJoined && status !== 'dead').length;
    this.mean = Math.floor((spec.blocks * spec.width) / Math.max(1, members));
  }

  /** Starts moves while the budget allows. */
  dispatch(): void {
    const { state, copies, filling } = this;
    while (filling.size > 0 && copies.count < copies.countMax) {
      for (const server of filling) {
        const isDone = state.held(server) >= this.mean || !state.hasRoom(server);
        if (!isDone && !state.servers[server].isReachable) this.interrupted.add(server);
        if (isDone || !state.servers[server].isReachable) filling.delete(server);
      }
      const targets = [...filling].filter((server) => copies.isFree(server));
      if (targets.length === 0) return;
      const outcome = this.moveNext(targets.sort((a, b) => state.held(a) - state.held(b)));
      if (outcome === 'busy') return;
      if (outcome === 'none') for (const server of targets) filling.delete(server);
    }
  }

  private isLinked(from: number, to: number): boolean {
    if (this.state.hardware.isLinked(from, to)) return true;
    this.interrupted.add(to);
    return false;
  }

  /** Goes through the blocks, once at most, until one can move to one of the targets. The emptiest target is the first. */
  private moveNext(targets: readonly number[]): 'started' | 'busy' | 'none' {
    const { state, copies } = this;
    const { map, placer, spec } = state;
    const least = Math.max(DONOR_SHARE * this.mean, state.held(targets[0]) + 1);
    const isDonor = (server: number): boolean => state.held(server) > least && !this.filling.has(server);
    for (let left = spec.blocks; left > 0; left--, this.cursor = (this.cursor + 1) % spec.blocks) {
      const block = this.cursor;
      if (state.conditions[block] !== COMPLETE || !map.hasHolder(block, isDonor)) continue;
      if (copies.of(block).length > 0) continue;
      const holders = map.holdersOf(block);
      for (const from of holders.filter(isDonor).sort((a, b) => state.held(b) - state.held(a))) {
        const others = holders.filter((server) => server !== from);
        const takes = (to: number): boolean =>
          state.held(to) + 1 < state.held(from) &&
          !holders.includes(to) &&
          placer.allowsMove?.(others, from, to) !== false &&
          state.misplacement([...others, to]) <= state.misplacement(holders) &&
          this.isLinked(from, to);
        const target = targets.find(takes);
        if (target === undefined) continue;
        if (!copies.isFree(from)) return 'busy';
        copies.start({ slot: map.slotOn(block, from) as number, sources: [from], target, purpose: 'move' });
        return 'started';
      }
    }
    return 'none';
  }
}
