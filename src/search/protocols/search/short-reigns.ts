/**
 * Several leaders fail in a row. Each takes a call, reaches at most one other node (its *witness*), and stays cut off until another node
 * leads. That leaves conflicting entries on minorities, as in Figure 8 of the Raft paper.
 */
import { statusOf } from '../schedule/narrator.ts';
import { oneOf } from './listed-faults.ts';
import type { WalkParts } from './walk.ts';

/** The pattern ends if no node takes the lead within so many steps. */
const ELECTION_STEPS_MAX = 400;
/** The others first replicate to everyone, which commits the entries of earlier leaders. */
const SHARE_CUT_AT_ONCE = 2 / 3;

/** Without an argument, the network heals. */
type CutLinks = (isCut?: (from: number, to: number) => boolean) => void;

export class ShortReigns {
  private readonly parts: WalkParts;
  private readonly cut: CutLinks;
  private readonly witness: number | undefined;
  private readonly leads: boolean[] = [];
  /** What is still to happen to the current leader, each after a few steps without messages in flight. */
  private agenda: (() => void)[] = [];
  private failuresLeft: number;
  private quietStepsLeft = 0;
  private electedIn = 0;

  /** `witness`: the same node for all leaders. Default: any node for each. */
  constructor(parts: WalkParts, cut: CutLinks, witness: number | undefined) {
    this.parts = parts;
    this.cut = cut;
    this.witness = witness;
    this.failuresLeft = oneOf(parts.random, [2, 3, 4]);
  }

  get isActive(): boolean {
    return this.failuresLeft >= 0 && this.parts.run.length < this.electedIn + ELECTION_STEPS_MAX;
  }

  /** `node` has taken the last step. */
  afterStep(node: number, isQuiet: boolean): void {
    const { run } = this.parts;
    const led = this.leads[node];
    this.leads[node] = statusOf(run, run.nodes[node].view()) === 'leader';
    if (this.leads[node] && !led) this.beginReign(node);
    else if (isQuiet && --this.quietStepsLeft <= 0) this.proceed();
  }

  private beginReign(leader: number): void {
    const { run, clients, random } = this.parts;
    this.electedIn = run.length;
    this.cut();
    if (this.failuresLeft-- === 0) return;
    const witness = this.witness ?? oneOf(random, [...run.nodes.keys()]);
    const reachOnly = (other: number): void =>
      this.cut((from, to) => from !== to && ((from === leader && to !== other) || (to === leader && from !== other)));
    const takeCall = (): void => {
      reachOnly(witness);
      clients.call(leader);
    };
    this.agenda = [takeCall, () => reachOnly(leader)];
    if (random() >= SHARE_CUT_AT_ONCE) this.agenda.unshift(() => {});
    this.proceed();
  }

  private proceed(): void {
    this.quietStepsLeft = oneOf(this.parts.random, [1, 3, 10]);
    this.agenda.shift()?.();
  }
}
