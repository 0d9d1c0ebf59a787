/**
 * The blocks that were placed against their policy because better servers were away, such as those of a whole zone. Their fragments
 * move once such a server is usable again. HDFS likewise reconstructs a block whose placement policy is not satisfied.
 *
 * A block was placed as well as the servers of its time allowed, so only the servers that have become usable since are tried for it,
 * until it has moved or all servers are usable.
 * An *epoch* numbers the changes of the servers.
 */
import { type BlockState, COMPLETE } from './block-state.ts';
import type { BlockCopies, CopyPlan } from './copies.ts';

const UNUSABLE = -1;

export class MisplacedBlocks {
  private readonly state: BlockState;
  private readonly copies: BlockCopies;
  /** By block: an epoch whose usable servers had no better place for it. */
  private readonly triedIn = new Map<number, number>();
  /** A move can make room for a further one to any server, so these blocks try all servers in the end. */
  private readonly moved = new Set<number>();
  /** By server: the epoch since which it is reachable and has room. */
  private readonly usableSince: number[];
  /** The blocks to try, from the last. */
  private pending: number[] = [];
  private epoch = 0;
  /** No copy in flight has begun before this epoch. */
  private copiesSince = 0;

  constructor(state: BlockState, copies: BlockCopies) {
    this.state = state;
    this.copies = copies;
    this.usableSince = state.servers.map((_, server) => (state.hasRoom(server) ? 0 : UNUSABLE));
  }

  get remaining(): number {
    return this.pending.length;
  }

  /** To be called when the block has been stored, and when one of its copies has ended. */
  update(block: number): void {
    const { state, triedIn } = this;
    if (state.misplacement(state.map.holdersOf(block)) === 0) {
      triedIn.delete(block);
      this.moved.delete(block);
      return;
    }
    triedIn.set(block, Math.min(triedIn.get(block) ?? this.epoch, this.copiesSince));
    this.pending.push(block);
  }

  /** Any server may now be within the reach of further blocks. `serversChanged` must follow. */
  linksChanged(): void {
    this.usableSince.fill(UNUSABLE);
  }

  serversChanged(): void {
    const { state, usableSince } = this;
    this.epoch++;
    for (let server = 0; server < usableSince.length; server++) {
      if (!state.servers[server].isReachable || !state.hasRoom(server)) usableSince[server] = UNUSABLE;
      else if (usableSince[server] === UNUSABLE) usableSince[server] = this.epoch;
    }
    if (this.copies.count === 0) this.copiesSince = this.epoch;
    if (usableSince.includes(this.epoch)) this.pending = [...this.triedIn.keys()];
  }

  /** Starts moves while the budget allows, until a block has to wait for a busy server. */
  dispatch(): void {
    const { copies, pending } = this;
    while (pending.length > 0 && copies.count < copies.countMax && this.tryBlock(pending[pending.length - 1]))
      pending.pop();
  }

  /** False if the block has to wait. One that is incomplete or being copied becomes pending again when that changes. */
  private tryBlock(block: number): boolean {
    const { state, copies } = this;
    const triedIn = this.triedIn.get(block);
    if (triedIn === undefined || state.conditions[block] !== COMPLETE || copies.of(block).length > 0) return true;
    let move = this.findMove(block, triedIn);
    if (move === 'none' && (this.moved.has(block) || !this.usableSince.includes(UNUSABLE)))
      move = this.findMove(block, UNUSABLE);
    if (move === 'busy') return false;
    if (move === 'none') {
      this.triedIn.set(block, this.epoch);
      this.moved.delete(block);
    } else {
      copies.start(move);
      this.moved.add(block);
    }
    return true;
  }

  /** Prefers the emptiest target that improves the placement. It takes the worst placed fragment, and that of the fullest server. */
  private findMove(block: number, triedIn: number): CopyPlan | 'busy' | 'none' {
    const { state, copies, usableSince } = this;
    const holders = state.map.holdersOf(block).sort((a, b) => state.held(b) - state.held(a));
    const before = state.misplacement(holders);
    const targets = [...usableSince.keys()]
      .filter((server) => usableSince[server] > triedIn && state.hasRoom(server) && !holders.includes(server))
      .sort((a, b) => state.held(a) - state.held(b));
    let isBusy = false;
    for (const target of targets) {
      if (isBusy && !copies.isFree(target)) continue;
      const after = holders.map((holder, position) =>
        state.hardware.isLinked(holder, target) ? state.misplacement(holders.with(position, target)) : before,
      );
      const best = Math.min(...after);
      if (!(best < before)) continue;
      const source = holders.find((holder, position) => after[position] === best && copies.isFree(holder));
      if (source === undefined) return 'busy';
      if (copies.isFree(target))
        return { slot: state.map.slotOn(block, source) as number, sources: [source], target, purpose: 'move' };
      isBusy = true;
    }
    return isBusy ? 'busy' : 'none';
  }
}
