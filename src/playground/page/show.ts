/** What the page shows and what can be done to it. Whoever draws it reads this and changes nothing. */
import type { Micros } from '../../core/time.ts';
import type { Problem } from '../../scenario/problems/problem.ts';
import { advancePlayback } from '../advance-playback.ts';
import type { OverviewLine } from '../engine/run-overview.ts';
import type { UserAction } from '../engine/user-action.ts';
import type { PlayedScenario } from '../engine/worker.ts';
import { type Frame, frameAt, type Moment } from '../frame-at.ts';
import { type AppliedAction, Branch } from './branch.ts';
import { startEngine } from './engine-client.ts';

/** Microseconds of the run that pass in a second. */
export const RATES: readonly number[] = [1, 10, 100, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9].flatMap((rate) => [
  rate,
  3 * rate,
]);
/** A message should be seen for about so many seconds. */
const FLIGHT_SECONDS = 0.8;
/** Where nobody follows single messages: queues grow and shrink within seconds. */
const CROWD_RATE = 3e5;
/** Time axes that there is room for. */
const AXES = 3;
/** Who wants no motion sees one step after the other. */
const STILL_SECONDS = 1.2;

export type Selection =
  | { readonly of: 'machine'; readonly place: number }
  | { readonly of: 'message'; readonly id: number };

export interface StartAt {
  readonly seed?: number;
  readonly event?: number;
  readonly time?: Micros;
}

export class Show {
  readonly branches: Branch[] = [];
  current: Branch | undefined;
  moment: Moment = { event: 0, time: 0 };
  playing = false;
  rate = 1000;
  /** Waits in which nothing happens are shortened. */
  shorten = true;
  selection: Selection | undefined;
  /** Lines that happen in every run are shown, too. */
  everything = false;
  problems: readonly Problem[] = [];
  notice = '';
  private readonly url: string;
  private readonly changed: () => void;
  private readonly still: boolean;
  private waited = 0;
  /** Counts what was opened and closed. */
  private turn = 0;
  /** To be shown once its segment is there. */
  private wanted: { readonly event?: number; readonly time?: Micros } | undefined;

  /** `changed`: called when there is something new to draw. `still`: no motion. */
  constructor(url: string, still: boolean, changed: () => void) {
    this.url = url;
    this.still = still;
    this.changed = changed;
  }

  /** Shows a scenario from its beginning, or from a moment of it. False if it has problems. */
  async open(script: PlayedScenario, { seed, event, time = 0 }: StartAt = {}): Promise<boolean> {
    this.close();
    const { turn } = this;
    const branch = await this.create(script, seed, undefined, undefined);
    // Somebody may have opened another one meanwhile.
    if (turn !== this.turn) branch?.leave();
    if (branch === undefined || turn !== this.turn) return false;
    this.branches.push(branch);
    this.selection = undefined;
    this.playing = false;
    this.moment = { event: 0, time: branch.opened.layout.start };
    this.turnTo(branch, event === undefined ? { time } : { event });
    return true;
  }

  /** Nothing is shown any more. */
  close(): void {
    this.turn++;
    for (const branch of this.branches.splice(0)) branch.leave();
    this.current = undefined;
    this.playing = false;
  }

  private async create(
    script: PlayedScenario,
    seed: number | undefined,
    action: AppliedAction | undefined,
    parent: Branch | undefined,
    recorder = startEngine(this.url),
  ): Promise<Branch | undefined> {
    const opened = await recorder.ask('open', script, seed);
    this.problems = opened.ok ? [] : opened.problems;
    if (!opened.ok) {
      recorder.close();
      this.changed();
      return undefined;
    }
    return new Branch({ script, opened, action, parent }, recorder, this.url, () => this.arrived());
  }

  /** Changes to another branch, at the same time unless told otherwise. */
  turnTo(branch: Branch, at: { readonly event?: number; readonly time?: Micros } = { time: this.moment.time }): void {
    if (this.current !== branch) this.current?.leave();
    this.current = branch;
    this.wanted = at;
    this.arrived();
  }

  /** Something new is known. */
  private arrived(): void {
    const { current, wanted } = this;
    // First the picture, then what comes after it.
    if (current?.held().length) current.lookAhead();
    if (current !== undefined && wanted !== undefined) this.reach(current, wanted);
    this.changed();
  }

  private reach(branch: Branch, { event, time }: { readonly event?: number; readonly time?: Micros }): void {
    if (event !== undefined) {
      const segment = branch.segmentOf(event);
      if (segment === undefined) return;
      const last = Math.min(event, segment.first + segment.times.length - 1);
      this.moment = { event: last, time: segment.times[last - segment.first] };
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
    const single = branch.opened.layout.stores.length > 0;
    const rate = single ? branch.latency / FLIGHT_SECONDS : CROWD_RATE;
    this.rate = RATES.findLast((one) => one <= rate) ?? RATES[0];
  }

  /** `seconds`: since the last picture. */
  tick(seconds: number): void {
    const { current } = this;
    if (!this.playing || current === undefined || this.wanted !== undefined) return;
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

  isAtEnd(): boolean {
    const segment = this.current?.segmentOf(this.moment.event);
    return segment?.isLast === true && this.moment.event === segment.first + segment.times.length - 1;
  }

  play(on = !this.playing): void {
    if (on && this.isAtEnd()) this.seek({ event: 0 });
    this.playing = on;
    this.changed();
  }

  seek(at: { readonly event?: number; readonly time?: Micros }): void {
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

  /** As far as anybody looks ahead. */
  toEnd(): void {
    if (this.current !== undefined) this.seek({ time: this.current.opened.layout.end });
  }

  /** Lines of the story that are shown. */
  told(): readonly OverviewLine[] {
    const lines = this.current?.lines ?? [];
    return this.everything ? lines : lines.filter(({ routine }) => !routine);
  }

  changeRate(steps: number): void {
    const i = RATES.indexOf(this.rate) + steps;
    this.rate = RATES[Math.min(Math.max(i, 0), RATES.length - 1)];
    this.changed();
  }

  select(selection: Selection | undefined): void {
    this.selection = selection;
    this.looksInto = undefined;
    if (selection !== undefined) this.playing = false;
    this.changed();
  }

  frame(): Frame | undefined {
    const segment = this.current?.segmentOf(this.moment.event);
    return segment && frameAt(segment, this.moment, this.current!.latency);
  }

  /** The branch to hold this one against: the one that it began in, or the latest that began in it. */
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

  /** The state of `looksInto`, as it is now. */
  inspected = '';
  private looksInto: number | undefined;
  private lookedAt = '';

  /** Looks into a machine, and again whenever time stands still elsewhere; undefined: no more. */
  async inspect(place: number | undefined = this.looksInto): Promise<void> {
    this.looksInto = place;
    const { current } = this;
    const { event } = this.moment;
    const key = `${this.branches.indexOf(current!)}/${event}/${place}`;
    if (place === undefined || current === undefined || this.playing || key === this.lookedAt) return;
    this.lookedAt = key;
    const text = await current.inspect(event, place);
    if (key !== this.lookedAt) return;
    this.inspected = text === '' ? 'No state: the process is not running.' : text;
    this.changed();
  }

  /** Does something to the run, here and now: another branch begins, and this one is kept. */
  async interfere(action: UserAction): Promise<void> {
    const { current } = this;
    if (current === undefined) return;
    this.playing = false;
    const engine = startEngine(this.url);
    const edited = await engine.ask('edit', current.script.text, action);
    this.notice = edited.ok ? '' : edited.message;
    if (edited.ok) await this.fork(edited.text, edited, engine);
    else {
      engine.close();
      this.changed();
    }
  }

  /** Lets the timer go off that makes a replica act: as a rule, it gives up waiting for a leader. */
  async fireTimer(place: number): Promise<void> {
    const { current } = this;
    const at = this.now();
    const machine = current!.opened.layout.machines[place].name;
    this.playing = false;
    const by = await current!.findClockAdvance(at, place);
    if (by !== undefined) return this.interfere({ do: 'clock-rush', machine, by, at });
    this.notice = `No timer of ${machine} would make it do anything now.`;
    this.changed();
  }

  /** The same from a text that somebody has edited. */
  async fork(text: string, action: AppliedAction, engine = startEngine(this.url)): Promise<boolean> {
    const { current } = this;
    if (current === undefined) return false;
    const branch = await this.create({ ...current.script, text }, current.opened.seed, action, current, engine);
    if (branch === undefined) {
      const [problem] = this.problems;
      if (action.line !== undefined) this.notice = `${action.line}: ${problem?.message ?? 'cannot be run'}`;
      this.changed();
      return false;
    }
    this.branches.push(branch);
    this.selection = this.sameIn(branch, current);
    this.turnTo(branch, { time: this.now() });
    return true;
  }

  /** What is selected, in another branch: a machine has its name, a message its number. */
  private sameIn(branch: Branch, from: Branch): Selection | undefined {
    const { selection } = this;
    if (selection?.of !== 'machine') return selection;
    const { name } = from.opened.layout.machines[selection.place];
    const place = branch.opened.layout.machines.findIndex((machine) => machine.name === name);
    return place < 0 ? undefined : { of: 'machine', place };
  }

  /** The same with other luck from the beginning on. */
  async otherSeed(): Promise<void> {
    const { current } = this;
    if (current === undefined) return;
    const seed = Math.max(...this.branches.map(({ opened }) => opened.seed)) + 1;
    const branch = await this.create(current.script, seed, { words: `seed ${seed}` }, current);
    if (branch === undefined) return;
    this.branches.push(branch);
    this.turnTo(branch);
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
