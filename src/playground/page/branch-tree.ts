/** The branches that a page holds: opened from a link, added one by one, and closed together. */
import type { Problem } from '../../scenario/problems/problem.ts';
import type { PlayedScenario } from '../engine/worker.ts';
import { type Address, BRANCHES_MAX } from './address.ts';
import { type AppliedAction, Branch, type OpenedScenario } from './branch.ts';
import { startEngine } from './engine-client.ts';

const FULL = `The page holds at most ${BRANCHES_MAX} branches. Save the scenario and play that file to go on.`;

export interface BranchListener {
  /** The engine has sent more of a branch. */
  arrived(): void;
  /** A branch was not added. `notice` says why, unless `problems` do. */
  refused(notice: string | undefined): void;
}

export class BranchTree {
  /** Parents come before their children. */
  readonly branches: Branch[] = [];
  /** Those of the text that was opened last. */
  problems: readonly Problem[] = [];
  private readonly url: string;
  private readonly listener: BranchListener;
  /** Counts the calls of `close`. */
  private turn = 0;
  private adding: Promise<Branch | undefined> = Promise.resolve(undefined);

  /** `url`: of the engine's script. */
  constructor(url: string, listener: BranchListener) {
    this.url = url;
    this.listener = listener;
  }

  /** Opens the branches of a link in an empty tree. `branch` is the one that will be shown. */
  async open(
    script: PlayedScenario,
    saved: Address['branches'],
    branch: number,
  ): Promise<'opened' | 'problems' | 'superseded'> {
    const { turn } = this;
    const engine = startEngine(this.url);
    const scripts = saved.map(({ text }) => ({ name: script.name, files: script.files, text }));
    const all = await Promise.all(saved.map(({ seed }, i) => engine.ask('open', scripts[i], seed)));
    // The engine keeps the last scenario open.
    const isReused = branch === saved.length - 1;
    this.problems = all.flatMap((opened) => (opened.ok ? [] : opened.problems));
    // The reader may have opened another scene meanwhile.
    const isShown = turn === this.turn && this.problems.length === 0;
    if (!isShown || !isReused) engine.close();
    if (!isShown) return turn === this.turn ? 'problems' : 'superseded';
    for (const [i, { parent, words, line }] of saved.entries()) {
      const parts = {
        script: scripts[i],
        opened: all[i] as OpenedScenario,
        action: words === undefined ? undefined : { words, line },
        parent: parent === undefined ? undefined : this.branches[parent],
      };
      this.branches.push(
        new Branch(parts, isReused && i === branch ? engine : undefined, this.url, () => this.listener.arrived()),
      );
    }
    return 'opened';
  }

  /** The branches as a link stores them. */
  saved(): Address['branches'] {
    const { branches } = this;
    return branches.map(({ parent, opened, script, action }) => ({
      parent: parent && branches.indexOf(parent),
      seed: opened.seed,
      text: script.text,
      ...action,
    }));
  }

  close(): void {
    this.turn++;
    for (const branch of this.branches.splice(0)) branch.leave();
  }

  /**
   * Adds a branch; undefined if its text has problems, or the page has as many branches as a link can hold.
   * It has `seed`, unless its text changes the seed of its parent's text.
   */
  async add(
    text: string,
    seed: number,
    action: AppliedAction,
    parent: Branch,
    recorder = startEngine(this.url),
  ): Promise<Branch | undefined> {
    const { turn } = this;
    const script = { ...parent.script, text };
    let opened = await recorder.ask('open', script, seed);
    if (opened.ok && opened.writtenSeed !== parent.opened.writtenSeed) opened = await recorder.ask('open', script);
    const isFull = this.branches.length >= BRANCHES_MAX;
    this.problems = opened.ok ? [] : opened.problems;
    if (!opened.ok || isFull || turn !== this.turn) {
      recorder.close();
      this.listener.refused(isFull ? FULL : undefined);
      return undefined;
    }
    const branch = new Branch({ script, opened, action, parent }, recorder, this.url, () => this.listener.arrived());
    this.branches.push(branch);
    return branch;
  }

  /** The branch with this text and seed. It is added as a child of `parent` if there is none. */
  branchWith(text: string, seed: number, action: AppliedAction, parent: Branch): Promise<Branch | undefined> {
    // One at a time, so that two quick requests do not add the same branch twice.
    const find = () => this.branches.find(({ script, opened }) => script.text === text && opened.seed === seed);
    this.adding = this.adding.then(() => find() ?? this.add(text, seed, action, parent));
    return this.adding;
  }
}
