/**
 * Two variants side by side on one clock. It draws into an element of its own, so a frame does not render the whole page, and it rests
 * while it is out of sight. With reduced motion it opens as a still picture, and moves only on request.
 */
import { html, nothing, render, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { live } from 'lit-html/directives/live.js';
import { type Micros, SECOND } from '../../../core/time.ts';
import type { Clip } from '../../lab/clip/clip.ts';
import {
  type ClipFrame,
  clipFrames,
  staleReadTime,
  tellingTime,
  usualPace,
  valuesSpan,
} from '../../lab/clip/clip-frame.ts';
import type { LabResults } from '../../lab/lab-results.ts';
import { Closed } from '../engine-client.ts';
import { clipKey, clipLegend, drawClip } from './draw-clip.ts';
import type { LabSession } from './lab-session.ts';

/** How long a message is seen at the usual pace. */
const FLIGHT_SECONDS = 0.45;
const SPEEDS = { Slow: 0.25, Normal: 1, Fast: 4 };

interface Side {
  readonly variant: number;
  readonly clip: Clip;
  readonly frameAt: (time: Micros) => ClipFrame;
}

export class LabAnimation {
  readonly element: HTMLElement = Object.assign(document.createElement('div'), { className: 'animation' });
  private results: LabResults | undefined;
  private sides: readonly Side[] = [];
  /** By side: the name of the variant that the reader has chosen. */
  private readonly chosen: (string | undefined)[] = [];
  private failure = '';
  private loads = 0;
  private time: Micros = 0;
  private end: Micros = 0;
  /** Simulated microseconds in a second. */
  private pace = SECOND;
  private speed = SPEEDS.Normal;
  private isPlaying = false;
  /** The reader has paused, or prefers reduced motion. */
  private staysStill: boolean;
  /** An excerpt has nothing else to show, so it starts once every variant has a run, and repeats. */
  private readonly isExcerpt: boolean;
  /** The values of the controls that the clips belong to. */
  private settings: readonly number[] | undefined;
  private isInSight = false;
  private request = 0;
  private readonly sight: IntersectionObserver;
  private readonly lab: LabSession;

  constructor(lab: LabSession, { prefersStill, isExcerpt }: { prefersStill: boolean; isExcerpt: boolean }) {
    this.isExcerpt = isExcerpt;
    this.lab = lab;
    this.staysStill = prefersStill;
    this.sight = new IntersectionObserver((entries) => {
      this.isInSight = entries[entries.length - 1].isIntersecting;
      this.draw();
    });
    this.sight.observe(this.element);
  }

  /** Loads the clips whenever the lab has finished another comparison. */
  follow(): void {
    const { isBusy, results, shownRuns, state } = this.lab;
    const mayStartEarly = this.isExcerpt && shownRuns > 0 && results?.rows.every(({ hasRuns }) => hasRuns);
    this.element.classList.toggle('stale', isBusy && !mayStartEarly);
    const isDue = isBusy ? mayStartEarly && state.set !== this.settings : results !== this.results;
    if (!isDue) return;
    this.settings = state.set;
    this.results = results;
    this.load();
  }

  close(): void {
    this.sight.disconnect();
    cancelAnimationFrame(this.request);
    this.loads++;
  }

  private async load(): Promise<void> {
    const turn = ++this.loads;
    const { rows = [], pair = [] } = this.results ?? {};
    const variants = pair.map((usual, side) => {
      const wanted = rows.findIndex(({ name, hasRuns }) => hasRuns && name === this.chosen[side]);
      return wanted < 0 ? usual : wanted;
    });
    try {
      const clips = await Promise.all(variants.map((variant) => this.lab.clip(variant)));
      if (turn === this.loads) this.start(variants, clips);
    } catch (error) {
      if (error instanceof Closed) return;
      this.sides = [];
      this.failure = `The animation could not be recorded: ${(error as Error).message}`;
    }
    this.draw();
  }

  private start(variants: readonly number[], recorded: readonly Clip[]): void {
    // Versions play much more slowly than machines, so one clock cannot drive both.
    const clips = recorded.every(({ values }) => values) ? recorded : recorded.map(({ values: _, ...clip }) => clip);
    this.failure = '';
    this.end = Math.min(...clips.map(({ end }) => end));
    this.pace = usualPace(clips);
    const flight = FLIGHT_SECONDS * this.pace;
    this.sides =
      this.end > 0 ? clips.map((clip, i) => ({ variant: variants[i], clip, frameAt: clipFrames(clip, flight) })) : [];
    this.isPlaying = !this.staysStill && this.sides.length > 0;
    // At its slow pace, an animation of versions could take minutes to reach a stale read.
    const opening = this.isExcerpt
      ? Math.min(this.time, this.end)
      : Math.max(0, (staleReadTime(clips) ?? 0) - valuesSpan(clips));
    this.time = this.staysStill && this.sides.length > 0 ? tellingTime(clips) : opening;
  }

  private draw(): void {
    cancelAnimationFrame(this.request);
    render(this.view(), this.element);
    if (!this.isPlaying || !this.isInSight) return;
    const drawn = performance.now();
    this.request = requestAnimationFrame(() => {
      const seconds = Math.min((performance.now() - drawn) / 1000, 0.1);
      this.time = Math.min(this.end, this.time + seconds * this.pace * this.speed);
      if (this.isExcerpt && this.time >= this.end) this.time = 0;
      this.isPlaying = this.time < this.end;
      this.draw();
    });
  }

  private toggle(): void {
    if (this.time >= this.end) this.time = 0;
    this.staysStill ||= this.isPlaying;
    this.isPlaying = !this.isPlaying;
    this.draw();
  }

  private seek(time: Micros): void {
    this.time = time;
    this.isPlaying = false;
    this.draw();
  }

  private side({ variant, clip, frameAt }: Side, index: number): TemplateResult {
    const rows = this.results?.rows ?? [];
    const choose = (event: Event): void => {
      this.chosen[index] = rows[Number((event.target as HTMLSelectElement).value)].name;
      this.load();
    };
    const options = rows.map(({ name, hasRuns }, i) =>
      hasRuns ? html`<option value=${i} .selected=${i === variant}>${name}</option>` : nothing,
    );
    const clips = this.sides.map((each) => each.clip);
    return html`<div class="side"><select aria-label=${index === 0 ? 'First variant' : 'Second variant'} ?disabled=${this.lab.isBusy} @change=${choose}>${options}</select>
      ${drawClip(clip, frameAt(this.time), clips, rows[variant]?.name ?? '')}</div>`;
  }

  private view(): TemplateResult {
    if (this.sides.length === 0) return html`<p class="quiet">${this.failure}</p>`;
    const { time, end, isPlaying } = this;
    const digits = this.sides[0].clip.values ? 3 : end >= 100 * SECOND ? 0 : end >= 10 * SECOND ? 1 : 2;
    const clock = `${(time / SECOND).toFixed(digits)} s of ${Number((end / SECOND).toFixed(digits))}`;
    const numberIn = (event: Event): number => Number((event.target as HTMLInputElement).value);
    const setSpeed = (event: Event): void => {
      this.speed = numberIn(event);
    };
    return html`<div class="player"><button class="action" @click=${() => this.toggle()}>${isPlaying ? 'Pause' : time >= end ? 'Replay' : 'Play'}</button>
        <input type="range" aria-label="Time" aria-valuetext=${clock} max="400" .value=${live(String(Math.round((400 * time) / end)))} @input=${(event: Event) => this.seek((numberIn(event) * end) / 400)}>
        <span class="time">${clock}</span>
        <select aria-label="Speed" @change=${setSpeed}>${Object.entries(SPEEDS).map(([name, speed]) => html`<option value=${speed} ?selected=${speed === this.speed}>${name}</option>`)}</select></div>
      <div class="sides">${this.sides.map((side, index) => this.side(side, index))}</div>
      ${guard([this.sides], () => this.key())}`;
  }

  private key(): TemplateResult {
    const clips = this.sides.map(({ clip }) => clip);
    const isCut = clips.some(({ layout }) => this.end < layout.end);
    const unseen = clips[0].cache || clips[0].values ? 0 : clips[0].layout.unseen;
    return html`${clipLegend(clips, this.sides[0].frameAt(0))}
      <p class="key">The ${isCut ? 'beginning of the ' : ''}first run of each variant, with the same seed. ${clipKey(clips)}
      ${unseen > 0 ? `${unseen} more machines are not shown.` : nothing}</p>`;
  }
}
