/** One side of a lab's animation: the machines, the entries of a cache or the versions of a key, and below them the outcomes of the requests so far. */
import { html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import type { Micros } from '../../../core/time.ts';
import { termColour } from '../../../report/term-colour.ts';
import type { CacheClip, Clip } from '../../lab/clip/clip.ts';
import { binned, type ClipFrame, changeAt, timesUntil, valuesSpan } from '../../lab/clip/clip-frame.ts';
import { drawCluster } from '../draw-cluster.ts';
import { formatCount, formatLeft } from '../format-time.ts';
import { legend } from '../legend.ts';
import { WIDTH } from '../place-tiers.ts';
import { drawValues } from './draw-values.ts';

const BINS = 70;
const BARS_HEIGHT = 34;
const LEADERS_HEIGHT = 20;
/** An entry is marked for this share of the clip after it has changed. */
const MARK_STAYS = 1 / 250;

/** What the bars count: the good outcomes, and the bad ones. */
const outcomesOf = ({ cache, values, answered, failed }: Clip): (readonly Micros[])[] =>
  cache ? [cache.hits, cache.misses] : values ? [values.fresh, values.stale] : [answered, failed];

/** `clips`: those that share the scale. */
function drawBars(clip: Clip, clips: readonly Clip[], end: Micros): SVGTemplateResult {
  const counts = (each: Clip): number[][] => outcomesOf(each).map((times) => binned(times, end, BINS));
  const most = Math.max(1, ...clips.map(counts).flatMap(([good, bad]) => good.map((count, i) => count + bad[i])));
  const [good, bad] = counts(clip).map((all) => all.map((count) => (BARS_HEIGHT * count) / most));
  const bar = (i: number, from: number, height: number): string =>
    `M${((i + 0.5) * WIDTH) / BINS} ${(BARS_HEIGHT - from).toFixed(1)}v${(-height).toFixed(1)}`;
  return svg`<path class="good" d=${good.map((height, i) => bar(i, 0, height)).join('')}></path>
    <path class="lost" d=${bad.map((height, i) => bar(i, good[i], height)).join('')}></path>`;
}

/** A band for each time in which a machine leads, in the colour of its term. */
function drawLeaders({ views, layout }: Clip, end: Micros): SVGTemplateResult[] {
  return views.flatMap((changes, place) => {
    const terms = changes.map(({ time, value: { power, parts } }) => ({
      x: (WIDTH * time) / end,
      term: power === 'up' && parts[0]?.state === 'leader' ? parts[0].term : -1,
    }));
    const turns = terms.filter(({ term }, i) => term !== terms[i - 1]?.term);
    return turns.flatMap(({ x, term }, i) => {
      const width = (turns[i + 1]?.x ?? WIDTH) - x;
      if (term < 0) return [];
      return svg`<rect x=${x} y=${BARS_HEIGHT + 4} width=${Math.max(width - 1, 1)} height=${LEADERS_HEIGHT - 4} rx="2" fill=${termColour(term)}></rect>
        ${width > 64 ? svg`<text x=${x + 5} y=${BARS_HEIGHT + 16}>${layout.machines[place].name} leads</text>` : nothing}`;
    });
  });
}

const hasElections = ({ votes }: Clip): boolean => votes.length > 0;

function drawHistory(clip: Clip, time: Micros, clips: readonly Clip[]): TemplateResult {
  const end = Math.min(...clips.map((each) => each.end));
  const height = BARS_HEIGHT + (hasElections(clip) ? LEADERS_HEIGHT : 0);
  const [good, bad] = outcomesOf(clip).map((times) => timesUntil(times, time));
  const now = (WIDTH * time) / end;
  const counts = clip.cache
    ? html`<b>${Math.round((100 * good) / Math.max(1, good + bad))} % hits</b>: ${formatCount(good)} hits, <span class="bad">${formatCount(bad)} misses</span>`
    : clip.values
      ? html`${formatCount(good + bad)} reads of all keys, <span class=${bad > 0 ? 'bad' : ''}>${formatCount(bad)} stale</span>`
      : html`${formatCount(good)} answered, <span class=${bad > 0 ? 'bad' : ''}>${formatCount(bad)} failed</span>`;
  return html`<svg class="history" viewBox="0 0 ${WIDTH} ${height}" aria-hidden="true">
      ${guard([...clips], () => svg`${drawBars(clip, clips, end)}${hasElections(clip) ? drawLeaders(clip, end) : nothing}`)}
      <rect class="to-come" x=${now} width=${Math.max(0, WIDTH - now)} y="-1" height=${height + 2}></rect></svg>
    <p class="counts">${counts}</p>`;
}

function drawCache(
  { entries, isOneOfSeveral, unseen }: CacheClip,
  time: Micros,
  end: Micros,
  label: string,
): TemplateResult {
  const columns = Math.max(10, Math.ceil(Math.sqrt(4 * entries.length)));
  const pitch = WIDTH / columns;
  const cells = entries.map((changes, i) => {
    const { time: since, value } = changeAt(changes, time);
    const popularity = value.reads === 0 ? 'free' : value.reads === 1 ? 'once' : value.reads < 8 ? 'some' : 'often';
    const mark = time - since < MARK_STAYS * end ? value.change : '';
    return svg`<rect class="${popularity} ${mark}" x=${(i % columns) * pitch + 2} y=${Math.floor(i / columns) * pitch + 2} width=${pitch - 4} height=${pitch - 4} rx="3"></rect>`;
  });
  const once = entries.filter((changes) => changeAt(changes, time).value.reads === 1).length;
  return html`<svg class="cache" viewBox="0 0 ${WIDTH} ${Math.ceil(entries.length / columns) * pitch}" role="img" aria-label=${label}>${cells}</svg>
    <p class="counts">${once} of ${unseen > 0 ? 'the first ' : ''}${entries.length} entries${isOneOfSeveral ? ' of one server' : ''} hold a key that was read only once</p>`;
}

/** `clips`: those of both sides. `name`: that of the variant. */
export function drawClip(clip: Clip, frame: ClipFrame, clips: readonly Clip[], name: string): TemplateResult {
  const label = `A run of ${name}`;
  const picture = clip.cache
    ? drawCache(clip.cache, frame.time, clip.end, label)
    : clip.values
      ? drawValues(clip, clip.values, frame.time, valuesSpan(clips), label)
      : drawCluster({ layout: clip.layout, frame, label });
  return html`<div class="scene">${picture}</div>${drawHistory(clip, frame.time, clips)}`;
}

/** The colours of the kinds of messages, where there are several. */
export function clipLegend(clips: readonly Clip[], frame: ClipFrame): TemplateResult | typeof nothing {
  if (clips.every(({ cache, values, layout }) => cache ?? values ?? layout.pool)) return nothing;
  return legend([...new Set(clips.flatMap(({ hops }) => hops.map(({ kind }) => kind)))], frame);
}

/** What the marks mean. */
export function clipKey(clips: readonly Clip[]): string {
  const has = (test: (clip: Clip) => unknown): boolean => clips.some(test);
  if (has(({ cache }) => cache))
    return 'A square is an entry: hollow if its key was read once, and darker the more often it was read. A red edge marks a new entry, a black one a hit. The bars count hits and misses.';
  if (has(({ values }) => values))
    return `Shown are the last ${formatLeft(valuesSpan(clips))} of one key, with the requests that fit. A band is the version that a replica holds, a dashed line the acknowledgement of a write, and a dot the coordinator of a read.`;
  const sentences = [
    has(({ layout }) => layout.pool) ? 'A dot is a request.' : 'A dot is a message; real ones are faster, and more.',
    has(({ hops }) => hops.some(({ isRepeated }) => isRepeated)) && 'A hollow dot on its way is a retry.',
    has(({ layout }) => layout.ring) &&
      'Its key falls on the ring, and the colour there names its server. A bar counts the requests of a server, and the dashed line is their mean.',
    has(hasElections) && 'The number in a circle is its term or ballot, and an arrow is a vote.',
    'The bars at the bottom count answered and failed requests over time.',
  ];
  return sentences.filter(Boolean).join(' ');
}
