/** Leader election by majority vote, as ordinary code. It knows nothing of the simulator. */

export interface ElectorParts {
  readonly peers: readonly number[];
  requestVote(peer: number, term: number): Promise<boolean>;
  saveVote(term: number): Promise<void>;
}

export class Elector {
  /** The last term in which this node has voted. */
  votedIn = 0;
  readonly termsWon: number[] = [];
  protected readonly parts: ElectorParts;

  constructor(parts: ElectorParts) {
    this.parts = parts;
    setInterval(() => this.campaign(), 150 + 150 * Math.random());
  }

  async vote(term: number): Promise<boolean> {
    if (term <= this.votedIn) return false;
    this.votedIn = term;
    await this.parts.saveVote(term);
    return true;
  }

  private async campaign(): Promise<void> {
    const { peers, requestVote } = this.parts;
    const term = this.votedIn + 1;
    const votes = await Promise.all([this.vote(term), ...peers.map((peer) => requestVote(peer, term))]);
    if (votes.filter(Boolean).length > votes.length / 2) this.termsWon.push(term);
  }
}

/** While it waits for the disk, a second request of the same term passes the check too. */
export class BrokenElector extends Elector {
  override async vote(term: number): Promise<boolean> {
    if (term <= this.votedIn) return false;
    await this.parts.saveVote(term);
    this.votedIn = term;
    return true;
  }
}
