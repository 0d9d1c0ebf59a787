/** What the page shows: a branch, a moment in it and a selection, and the playback that moves the moment. */
import type { Micros } from '../../core/time.ts';
import type { Problem } from '../../scenario/problems/problem.ts';
import { advancePlayback } from '../advance-playback.ts';
import type { EditorDraft } from '../drafts/editor-draft.ts';
import type { Scene } from '../embedded-data.ts';
import type { OverviewLine } from '../engine/run-overview.ts';
import { type Frame, frameAt, type Moment } from '../frame-at.ts';
import type { Address } from './address.ts';
import type { Branch } from './branch.ts';
import { BranchTree } from './branch-tree.ts';
import { branchDraft } from './drafts/page-drafts.ts';
import { Inspector } from './inspector.ts';
import { initialRate, steppedRate, tripRate } from './playback-rate.ts';

/** Time axes that there is room for. */
const AXES = 3;
/** With reduced motion, steps are shown one at a time, each for this long. */
const STILL_SECONDS = 1.2;

export type Selection =
  { readonly of: 'machine'; readonly place: number } | { readonly of: 'message'; readonly id: number };

/** An event, a time, or a time between the event and the next. */
type Position = Partial<Moment>;

export class Show {
  readonly tree: BranchTree;
  readonly inspector = new Inspector();
  current: Branch | undefined;
  moment: Moment = { event: 0, time: 0 };
  playing = false;
  rate = 1000;
  /** Waits in which nothing happens are shortened. */
  shorten = true;
  selection: Selection | undefined;
  /** Lines that happen in every run are shown, too. */
  everything = false;
  notice = '';
  /** True while a user action starts its branch. */
  isForking = false;
  /** The URL of the engine's script. */
  readonly url: string;
  readonly changed: () => void;
  private readonly still: boolean;
  private scene: Scene | undefined;
  private waited = 0;
  /** To be shown once its segment is there. */
  private wanted: Position | undefined;
  /** Where playback stops, and the simulated time from its start to there. */
  private trip: { readonly to: Moment; readonly span: Micros } | undefined;

  /** `changed`: called when there is something new to draw. `still`: no motion. */
  constructor(url: string, still: boolean, changed: () => void) {
    this.url = url;
    this.still = still;
    this.changed = changed;
    this.tree = new BranchTree(url, {
      arrived: () => this.arrived(),
      refused: (notice = this.notice) => {
        this.notice = notice;
        changed();
      },
    });
  }

  get branches(): readonly Branch[] {
    return this.tree.branches;
  }

  get problems(): readonly Problem[] {
    return this.tree.problems;
  }

  /** Shows the branches of an address, at its moment. Returns false only if one of them has problems. */
  async open(scene: Scene, { branches: saved, branch, event, time = 0 }: Omit<Address, 'scene'>): Promise<boolean> {
    this.close();
    this.scene = scene;
    const outcome = await this.tree.open(scene, saved, branch);
    if (outcome !== 'opened') return outcome === 'superseded';
    this.selection = undefined;
    this.moment = { event: 0, time: this.branches[branch].opened.layout.start };
    this.turnTo(this.branches[branch], event === undefined ? { time } : { event });
    return true;
  }

  /** The text that the editor shows for a branch. */
  draft(branch: Branch = this.current!): EditorDraft {
    return branchDraft(this.scene!, branch.script.text);
  }

  /** What a link needs to restore the branches and the moment. */
  address(): Omit<Address, 'scene'> {
    return {
      branches: this.tree.saved(),
      branch: this.branches.indexOf(this.current!),
      event: this.moment.event,
    };
  }

  /** Nothing is shown any more. */
  close(): void {
    this.tree.close();
    this.current = undefined;
    this.playing = false;
    this.trip = undefined;
  }

  /** Plays a branch from one moment to another within a few seconds, at a constant rate. */
  travel(branch: Branch, from: Position & Pick<Moment, 'time'>, to: Moment): void {
    if (this.still || to.time <= from.time) {
      this.turnTo(branch, to);
      return;
    }
    this.turnTo(branch, from);
    this.trip = { to, span: to.time - from.time };
    this.playing = true;
  }

  /** Whether the moment that was asked for is not shown yet. */
  isMoving(): boolean {
    return this.playing || this.wanted !== undefined;
  }

  /** Changes to another branch, at the same time unless told otherwise. */
  turnTo(branch: Branch, at: Position = { time: this.moment.time }): void {
    if (this.current !== branch) for (const other of this.branches) if (other !== branch) other.leave();
    this.current = branch;
    this.wanted = at;
    this.arrived();
  }

  /** Something new is known. */
  private arrived(): void {
    const { current, wanted } = this;
    // First the picture, then what comes after it.
    if (current?.held().length) current.lookAhead();
    // A branch from a link has never been shown, and its time axis is still empty.
    if (current?.overview !== undefined)
      for (const other of this.beside()) if (other.overview === undefined) other.lookAhead();
    if (current !== undefined && wanted !== undefined) this.reach(current, wanted);
    this.changed();
  }

  private reach(branch: Branch, { event, time }: Position): void {
    if (event !== undefined && event > 0 && branch.isUnreachable(event)) {
      this.notice = `This run has no event ${event}, so it is shown from its start.`;
      branch.error = undefined;
      this.seek({ event: 0 });
      return;
    }
    if (event !== undefined) {
      const segment = branch.segmentOf(event);
      if (segment === undefined) return;
      const last = Math.min(event, segment.first + segment.times.length - 1);
      this.moment = { event: last, time: time ?? segment.times[last - segment.first] };
    } else if (time !== undefined) {
      const moment = branch.momentAt(time);
      if (moment === undefined) return;
      this.moment = moment;
    }
    if (this.wanted !== undefined && branch.isReady(0)) this.choosePace(branch);
    this.wanted = undefined;
  }

  private paced: Branch | undefined;

  /** Once for each scenario. */
  private choosePace(branch: Branch): void {
    if (this.paced !== undefined && this.branches.includes(this.paced)) return;
    this.paced = branch;
    this.rate = initialRate(branch);
  }

  /** `seconds`: since the last picture. */
  tick(seconds: number): void {
    const { current } = this;
    if (!this.playing || current === undefined || this.wanted !== undefined) return;
    if (this.trip !== undefined) {
      this.advanceTrip(current, this.trip, seconds);
      return;
    }
    if (this.still) {
      this.waited += seconds;
      if (this.waited < STILL_SECONDS) return;
      this.waited = 0;
      this.toInterest(1);
      this.playing = !this.isAtEnd();
      return;
    }
    this.moment = advancePlayback(this.moment, seconds, this, (event) => current.segmentOf(event));
    if (this.isAtEnd()) this.playing = false;
  }

  private advanceTrip(branch: Branch, { to, span }: NonNullable<Show['trip']>, seconds: number): void {
    const rate = tripRate(branch, span);
    if (this.moment.time + rate * seconds < to.time && !this.isAtEnd()) {
      this.moment = advancePlayback(this.moment, seconds, { rate, shorten: false }, (event) => branch.segmentOf(event));
      return;
    }
    this.play(false);
    this.seek(to);
  }

  isAtEnd(): boolean {
    const segment = this.current?.segmentOf(this.moment.event);
    return segment?.isLast === true && this.moment.event === segment.first + segment.times.length - 1;
  }

  play(on = !this.playing): void {
    if (on && this.isAtEnd()) this.seek({ event: 0 });
    this.playing = on;
    this.trip = undefined;
    this.changed();
  }

  seek(at: Position): void {
    this.wanted = at;
    this.arrived();
  }

  step(events: number): void {
    this.playing = false;
    this.seek({ event: Math.max(0, this.moment.event + events) });
  }

  /** To the next event of interest, or to the one before. */
  toInterest(direction: 1 | -1): void {
    const told = this.told().map(({ event }) => event);
    const { event } = this.moment;
    const next = direction > 0 ? told.find((one) => one > event) : told.findLast((one) => one < event);
    if (next !== undefined) this.seek({ event: next });
    else if (direction > 0) this.toEnd();
    else this.seek({ event: 0 });
  }

  /** To the end of the run. */
  toEnd(): void {
    if (this.current !== undefined) this.seek({ time: this.current.opened.layout.end });
  }

  /** Lines of the annotated trace that are shown. */
  told(): readonly OverviewLine[] {
    const lines = this.current?.lines ?? [];
    return this.everything ? lines : lines.filter(({ routine }) => !routine);
  }

  changeRate(steps: number): void {
    this.rate = steppedRate(this.rate, steps);
    this.changed();
  }

  select(selection: Selection | undefined): void {
    this.selection = selection;
    this.inspector.place = undefined;
    if (selection !== undefined && this.trip === undefined) this.playing = false;
    this.changed();
  }

  frame(): Frame | undefined {
    const segment = this.current?.segmentOf(this.moment.event);
    return segment && frameAt(segment, this.moment, this.current!.latency);
  }

  /** The branch to compare this one with: the one that it began in, or the latest that began in it. */
  against(): Branch | undefined {
    const { current, branches } = this;
    return current?.parent ?? branches.findLast(({ parent }) => parent === current);
  }

  /** The other one at the same time. */
  frameOf(branch: Branch): Frame | undefined {
    const moment = branch.momentAt(this.moment.time);
    const segment = moment && branch.segmentOf(moment.event);
    return segment && frameAt(segment, moment, branch.latency);
  }

  fingerprint(): string {
    const segment = this.current?.segmentOf(this.moment.event);
    return segment?.fingerprints[this.moment.event - segment.first] ?? '';
  }

  /** Fetches the state of a machine, and again whenever playback stands still at another event. */
  async inspect(place: number | undefined = this.inspector.place): Promise<void> {
    this.inspector.place = place;
    const { current } = this;
    if (current === undefined || this.playing) return;
    if (await this.inspector.refresh(current, this.branches.indexOf(current), this.moment.event)) this.changed();
  }

  /** The branches whose time axes are shown: this one, the one it began in, and the latest others. */
  beside(): readonly Branch[] {
    const near = new Set([this.current, this.current?.parent, ...this.branches.toReversed()].slice(0, AXES + 1));
    return this.branches.filter((branch) => near.has(branch)).slice(-AXES);
  }

  /** The time that an action has which is done now: whole microseconds. */
  now(): Micros {
    return Math.ceil(this.moment.time);
  }
}
