/** The reader's progress through a lesson. It drives the `Show` to the planned moments, and `lesson-card.ts` draws it. */
import type { PlannedStep } from '../lesson/planned-step.ts';
import { applyChange } from '../text-change.ts';
import type { LessonPosition } from './address.ts';
import type { Branch } from './branch.ts';
import type { Show } from './show.ts';

export class Guide implements LessonPosition {
  readonly steps: readonly PlannedStep[];
  step = 0;
  isGuided = false;
  /** The reader's answers to predictions, by step. */
  readonly answers = new Map<number, string>();
  private readonly show: Show;
  private readonly sceneText: string;
  private readonly seed: number;
  private readonly changed: () => void;
  /** Counts the moves, so that a slow one does not overtake a later one. */
  private moves = 0;
  private isLoading = false;

  /** `text` and `seed`: those for which the lesson was planned. */
  constructor(
    { steps, text, seed }: { readonly steps: readonly PlannedStep[]; readonly text: string; readonly seed: number },
    show: Show,
    changed: () => void,
  ) {
    this.steps = steps;
    this.sceneText = text;
    this.seed = seed;
    this.show = show;
    this.changed = changed;
  }

  get current(): PlannedStep {
    return this.steps[this.step];
  }

  /** Whether the run has yet to reach the moment of the step. */
  get isMoving(): boolean {
    return this.isLoading || this.show.isMoving();
  }

  /** Whether this step or an earlier one highlights `topic`. The page shows logs and the timeline only from then on. */
  hasIntroduced(topic: string): boolean {
    return this.steps.slice(0, this.step + 1).some(({ highlight }) => highlight.includes(topic));
  }

  answer(choice: string): void {
    this.answers.set(this.step, choice);
    this.changed();
  }

  /** Begins again, with all predictions open. */
  restart(): Promise<void> {
    this.answers.clear();
    return this.jumpTo(0);
  }

  /** Shows a step at once. */
  jumpTo(step: number): Promise<void> {
    return this.move(step, (branch) => this.show.turnTo(branch, this.current.moment));
  }

  /** Plays the run from the step before up to this one, after taking the action of the step before. */
  playTo(step: number): Promise<void> {
    const { moment, task } = this.steps[step - 1];
    // After an action the events have other numbers, but the time is the same.
    const from = task === undefined ? moment : { time: moment.time };
    return this.move(step, (branch) => this.show.travel(branch, from, this.current.moment));
  }

  /** Leaves the guided view. The branches of the lesson stay. */
  explore(): void {
    this.moves++;
    this.isGuided = false;
    this.isLoading = false;
    this.show.play(false);
  }

  private async move(step: number, go: (branch: Branch) => void): Promise<void> {
    const move = ++this.moves;
    this.step = Math.min(Math.max(step, 0), this.steps.length - 1);
    this.isGuided = true;
    this.isLoading = true;
    this.show.play(false);
    this.show.select(undefined);
    const branch = await this.branchOf(this.step);
    if (move !== this.moves) return;
    this.isLoading = false;
    if (branch !== undefined) go(branch);
    this.changed();
  }

  /** The branch that has the actions of all steps before `step`. */
  private async branchOf(step: number): Promise<Branch | undefined> {
    let text = this.sceneText;
    let branch = await this.show.tree.branchWith(text, this.seed, { words: 'the lesson' }, this.show.branches[0]);
    for (const { task } of this.steps.slice(0, step)) {
      if (task === undefined || branch === undefined) continue;
      text = applyChange(text, task.change);
      branch = await this.show.tree.branchWith(text, this.seed, { words: task.words, line: task.line }, branch);
    }
    return branch;
  }
}
