/**
 * The marks of a time view, to which the other files of this folder add their parts from top to bottom. Each mark has its times in
 * seconds and its vertical place in pixels. `overview-spec.ts` says how each type of mark is drawn.
 */

import type { SecondsSpan, TimeView } from '../../../engine/measure/result.ts';

export type MarkType =
  | 'title'
  | 'heading'
  | 'name'
  | 'zone'
  | 'tick'
  | 'grid'
  | 'note'
  | 'disturbance'
  | 'disturbance name'
  | 'band'
  | 'violation'
  | 'lost'
  | 'harm'
  | 'amount'
  | 'p50'
  | 'p99'
  | 'timeouts'
  | 'series'
  | 'load'
  | 'spread'
  | 'busiest'
  | 'overloaded'
  | 'up'
  | 'follower'
  | 'leader'
  | 'starting'
  | 'down'
  | 'degraded'
  | 'degraded name'
  | 'inscription';

/** One row of the chart's data. */
export type OverviewMark = {
  readonly mark: MarkType;
  readonly service: string | null;
  readonly row: string | null;
  readonly start_seconds: number | null;
  readonly end_seconds: number | null;
  /** Lost requests, the amount of a harm, seconds of latency, the use of a resource, or waiting requests. */
  readonly value: number | null;
  /** What the mark shows in print, or on pointing. */
  readonly text: string | null;
  readonly top: number;
  readonly bottom: number;
  /**
   * - `load`: the value on a scale from 0 to 1. `spread`: its opacity.
   * - `disturbance` and its name: 0 if it had no effect.
   * - `degraded`: 1 if it is tinted. `degraded name`: 1 if it may stand beside its span.
   * - `name`: 1 if it shares its line with a zone. `zone`: the characters of that name.
   * - `inscription`: the characters that another word takes at the start of its span.
   */
  readonly level: number | null;
};

/** In pixels. */
export const HEIGHT = { strip: 42, series: 24, line: 16, gap: 12 };

export const short = (value: number): number => Number(value.toPrecision(9));

/** The next of 1, 2 and 5 times a power of ten. */
export function roundUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value));
  return short(([1, 2, 5].find((factor) => factor * power >= value * (1 - 1e-9)) ?? 10) * power);
}

export const lengthOf = ({ startSeconds, endSeconds }: SecondsSpan): number => endSeconds - startSeconds;

/** Joins the spans, which are in order, that are at most `gap` seconds apart. */
export function runsWithin<Span extends SecondsSpan>(
  spans: readonly Span[],
  gap = 1e-6,
): (SecondsSpan & { parts: Span[] })[] {
  const runs: { startSeconds: number; endSeconds: number; parts: Span[] }[] = [];
  for (const span of spans) {
    const last = runs.at(-1);
    if (last === undefined || span.startSeconds - last.endSeconds > gap)
      runs.push({ startSeconds: span.startSeconds, endSeconds: span.endSeconds, parts: [span] });
    else {
      last.endSeconds = Math.max(last.endSeconds, span.endSeconds);
      last.parts.push(span);
    }
  }
  return runs;
}

export class OverviewLayout {
  readonly marks: OverviewMark[] = [];
  readonly view: TimeView;
  /** Where the next part begins. */
  height = 0;

  constructor(view: TimeView) {
    this.view = view;
  }

  /** The line of text that stands for a flat row. */
  addLine(title: string, text: string, style: MarkType = 'title'): void {
    this.add(style, this.height, this.height + HEIGHT.line - 2, { text: title });
    this.add('heading', this.height, this.height + HEIGHT.line - 2, { row: title, text });
    this.height += HEIGHT.line;
  }

  /** Adds the title and the grid of a strip with values from 0 to `most`, and ticks if it has a `format`. Returns the place of a value. */
  addStrip(
    title: string,
    height: number,
    most: number,
    format?: (value: number) => string,
    style: MarkType = 'title',
  ): (value: number) => number {
    // The upper tick reaches above the strip.
    const top = this.height + HEIGHT.gap / 2;
    const yOf = (value: number): number => Number((top + height * (1 - Math.min(1, value / most))).toFixed(2));
    this.add(style, top + height / 2 - 7, top + height / 2 + 7, { text: title });
    for (const value of format ? [0, most] : [0]) {
      this.add('grid', yOf(value), yOf(value), this.times(this.view));
      if (format) this.add('tick', yOf(value) - 5, yOf(value) + 5, { text: value === 0 ? '0' : format(value) });
    }
    this.height += height + HEIGHT.gap;
    return yOf;
  }

  /** The values of equal windows as spans. Neighbours with the same value are one span. */
  runsOf(values: readonly (number | null)[]): (SecondsSpan & { readonly value: number })[] {
    const bound = (i: number): number => short(this.view.startSeconds + (i * lengthOf(this.view)) / values.length);
    const runs: { startSeconds: number; endSeconds: number; value: number }[] = [];
    for (const [i, value] of values.entries()) {
      if (value === null) continue;
      if (i > 0 && values[i - 1] === value) runs[runs.length - 1].endSeconds = bound(i + 1);
      else runs.push({ startSeconds: bound(i), endSeconds: bound(i + 1), value });
    }
    return runs;
  }

  times({ startSeconds, endSeconds }: SecondsSpan): Partial<OverviewMark> {
    const { view } = this;
    return {
      start_seconds: short(Math.min(Math.max(startSeconds, view.startSeconds), view.endSeconds)),
      end_seconds: short(Math.min(endSeconds, view.endSeconds)),
    };
  }

  add(mark: MarkType, top: number, bottom: number, fields: Partial<OverviewMark>): void {
    const empty = {
      service: null,
      row: null,
      start_seconds: null,
      end_seconds: null,
      value: null,
      text: null,
      level: null,
    };
    this.marks.push({ ...empty, ...fields, mark, top, bottom });
  }
}
