/** The marks of one service's picture: its ranked servers, and beside them their spread over time. `load-spec.ts` draws them. */

import { sameRank } from '../../engine/measure/overview/peak-load/measure-peak-load.ts';
import type { DisturbanceSpan, Result, SecondsSpan, SpreadOverTime } from '../../engine/measure/result.ts';
import { roundUp } from '../charts/overview/overview-layout.ts';
import { timeTicks } from '../charts/overview/time-axis.ts';
import { disturbanceLabel } from '../findings/cause-messages.ts';
import { spanText } from '../findings/messages.ts';
import { formatCount } from '../format.ts';
import { type LoadMark, PLOT } from './load-spec.ts';
import {
  busiestName,
  hasBusiest,
  hottestRow,
  mostReady,
  percentOf,
  periodText,
  requestShareText,
  resourceName,
  seedOf,
  serversText,
  usePercent,
  workOf,
} from './messages.ts';
import type { ShownLoad } from './service-loads.ts';
import { spreadCells } from './spread-cells.ts';

/** In pixels: a line of text, the room above a plot for values and names, and the two lines below it. */
const LINE = 15;
const ABOVE = 16;
const BELOW = { first: 11, second: 26 };
/** More bars than these touch, and only their ends have a value. */
const SEPARATE_BARS_MAX = 12;
/** More faults or changes of the ready servers would cover the picture. */
const EVENTS_MAX = 8;
const TICKS_MAX = 5;
/** Shares of the requests are pale, so that they are not taken for a utilization. */
const SHARES_SHADE = 0.45;

type Fields = Omit<LoadMark, 'mark' | 'panel' | 'service'>;

/** The lines below the title. */
function remarksOf(load: ShownLoad, result: Result): string[] {
  const { resource, fullest, busiestOfSeed, servers } = load;
  const seed = seedOf(load, result);
  const share = hasBusiest(load) && requestShareText(load, result);
  const ofSeed = seed !== undefined && `In seed ${seed} it is at ${percentOf(load, busiestOfSeed)}`;
  const subject = hasBusiest(load)
    ? `Busiest: ${busiestName(load)},`
    : servers > 1
      ? 'One limit for all,'
      : `${load.names[0]},`;
  return [
    `${subject} ${periodText(load)}`,
    ofSeed ? ofSeed + (share ? `, with ${share}` : '') : share && `It has ${share}`,
    hottestRow(load)?.join(': '),
    resource === 'requests' && `Highest use: ${usePercent(fullest.use)} (${resourceName(fullest)})`,
  ].filter((line) => typeof line === 'string');
}

class ServicePicture {
  readonly marks: LoadMark[] = [];
  readonly bottom: number;
  private readonly load: ShownLoad;
  private readonly position: number;
  private readonly plotTop: number;
  /** The use at the top of the plot. */
  private readonly most: number;

  constructor(load: ShownLoad, result: Result, position: number, top: number) {
    const { service, resource, high, spread } = load;
    const remarks = remarksOf(load, result);
    const highest = Math.max(high[0], ...(spread?.steps ?? []).map(({ busiest }) => busiest));
    this.load = load;
    this.position = position;
    this.plotTop = top + (1 + remarks.length) * LINE + ABOVE + 4;
    this.bottom = this.plotTop + PLOT.height + PLOT.below;
    this.most = resource === 'requests' ? Math.min(1, roundUp(highest)) : 1;
    const name = resourceName(load, workOf(result, service));
    const title = `${service}: ${name}, ${serversText(load)} server${mostReady(load) === 1 ? '' : 's'}`;
    this.add('title', 0, { y: top + LINE / 2, text: title });
    for (const [i, text] of remarks.entries())
      this.add(i === 0 ? 'subtitle' : 'remark', 0, { y: top + (i + 1.5) * LINE + 2, text });
    this.addBars();
    if (spread !== undefined && spread.steps.length > 0) this.addSpread(spread, result);
  }

  private add(mark: LoadMark['mark'], panel: 0 | 1, fields: Fields): void {
    const short = Object.entries(fields).map(([name, value]) => [
      name,
      typeof value === 'number' ? Number(value.toFixed(name.startsWith('y') ? 1 : 4)) : value,
    ]);
    this.marks.push({ mark, panel, service: this.position, ...Object.fromEntries(short) });
  }

  private yOf(use: number): number {
    return this.plotTop + PLOT.height * (1 - Math.min(1, use / this.most));
  }

  private percent(use: number): string {
    return percentOf(this.load, use);
  }

  private addGrid(panel: 0 | 1): void {
    for (const use of [0, this.most / 2, this.most]) {
      this.add('grid', panel, { x: 0, x2: 1, y: this.yOf(use), y2: this.yOf(use) });
      this.add('tick', panel, { y: this.yOf(use), text: use === 0 ? '0' : this.percent(use) });
    }
  }

  private addBars(): void {
    const { use, low, high, names, leader, mean, servers } = this.load;
    const count = use.length;
    const areSeparate = count <= SEPARATE_BARS_MAX;
    // One or two servers get bars as wide as those of three.
    const width = 1 / Math.max(3, count);
    const gap = areSeparate ? 0.08 * width : 0;
    /** The place of a value, which keeps clear of the line of the mean. */
    const above = (level: number): number => {
      const distance = this.yOf(level) - this.yOf(mean);
      return this.yOf(servers > 1 && distance > 0 && distance < LINE ? mean : level) - 7;
    };
    this.addGrid(0);
    for (const [i, value] of use.entries()) {
      const middle = (i + 0.5) * width;
      const range = low[i] === high[i] ? '' : ` (runs: ${this.percent(low[i])} to ${this.percent(high[i])})`;
      this.add(i === leader ? 'leader' : 'bar', 0, {
        x: i * width + gap,
        x2: (i + 1) * width - gap,
        y: Math.min(this.yOf(value), this.yOf(0) - 1),
        y2: this.yOf(0),
        shade: this.load.resource === 'requests' ? SHARES_SHADE : 1,
        text: `rank ${formatCount(sameRank(i, count, servers) + 1)}${range ? '' : `, ${names[i]}`}: ${this.percent(value)}${range}`,
      });
      if (range) this.add('range', 0, { x: middle, x2: middle, y: this.yOf(low[i]), y2: this.yOf(high[i]) });
      const label = { y: above(high[i]), text: this.percent(value) };
      if (areSeparate)
        this.add('value', 0, { ...label, x: middle, room: i === 0 || i === count - 1 ? 1 : width, x2: width });
      else if (i === 0) this.add('first value', 0, { ...label, x: 0 });
      else if (i === count - 1)
        this.add('last value', 0, {
          ...label,
          x: 1,
          y: above(high[Math.floor(0.85 * i)]),
          text: `least ${label.text}`,
        });
    }
    const y = this.yOf(0) + BELOW.first;
    if (servers === 1) return;
    this.add('mean', 0, { x: 0, x2: count * width, y: this.yOf(mean), y2: this.yOf(mean) });
    this.add('axis title', 0, { x: 0, y, text: 'servers, busiest first' });
    this.add('key', 0, { x: 1, y, text: `dashed: mean ${this.percent(mean)}` });
  }

  private addSpread(spread: SpreadOverTime, { overview, summary }: Result): void {
    const { load } = this;
    const { steps } = spread;
    const hasSeveral = mostReady(load) > 1;
    const view = { startSeconds: 0, endSeconds: overview?.endSeconds ?? steps[steps.length - 1].endSeconds };
    const xOf = ({ startSeconds, endSeconds }: SecondsSpan) => ({
      x: Math.max(0, startSeconds / view.endSeconds),
      x2: Math.min(1, endSeconds / view.endSeconds),
    });
    this.addGrid(1);
    if (summary.estimate === undefined) this.addDisturbances(overview?.disturbances ?? [], xOf);
    for (const { from, to, shade, ...span } of hasSeveral ? spreadCells(spread) : [])
      this.add('cell', 1, { ...xOf(span), y: this.yOf(to), y2: this.yOf(from), shade });
    for (const line of hasSeveral ? (['mean', 'busiest'] as const) : (['busiest'] as const)) {
      for (const [i, step] of steps.entries()) {
        const { x, x2 } = xOf(step);
        const y = this.yOf(step[line]);
        const text = `${line} ${this.percent(step[line])} ${spanText(step)}`;
        this.add(line, 1, { x, x2, y, y2: y, text });
        if (line === 'busiest' && steps[i - 1]?.endSeconds === step.startSeconds)
          this.add(line, 1, { x, x2: x, y: this.yOf(steps[i - 1].busiest), y2: y });
      }
    }
    const sizes = steps.filter(({ ready }, i) => ready !== steps[i - 1]?.ready);
    for (const [i, step] of sizes.length > 1 && sizes.length <= EVENTS_MAX ? sizes.entries() : []) {
      const { x } = xOf(step);
      const room = (sizes[i + 1] ? xOf(sizes[i + 1]).x : 1) - x;
      const y = step.mean > this.most / 2 ? this.yOf(0) - 9 : this.plotTop + 8;
      this.add('count', 1, { x, y, room, text: `${formatCount(step.ready)} ready` });
    }
    if (!load.isThroughout) this.add('period', 1, { ...xOf(load), y: this.yOf(0) + 2, y2: this.yOf(0) + 5 });
    for (const [seconds, text] of timeTicks(view, TICKS_MAX))
      this.add('time', 1, { x: seconds / view.endSeconds, y: this.yOf(0) + BELOW.first + 2, text });
    const key = [hasSeveral && 'solid: busiest', !load.isThroughout && 'bar below: fullest period'];
    this.add('axis title', 1, { x: 0, y: this.yOf(0) + BELOW.second, text: 'time' });
    this.add('key', 1, { x: 1, y: this.yOf(0) + BELOW.second, text: key.filter(Boolean).join('; ') });
  }

  private addDisturbances(
    all: readonly DisturbanceSpan[],
    xOf: (span: SecondsSpan) => { x: number; x2: number },
  ): void {
    const { load } = this;
    const shown = all.length <= EVENTS_MAX ? all : [];
    for (const each of shown)
      this.add('band', 1, { ...xOf(each), y: this.plotTop, y2: this.yOf(0), text: disturbanceLabel(each) });
    // There is room for one name. The timeline has them all.
    const named =
      shown.length === 1
        ? shown[0]
        : shown.find((each) => !load.isThroughout && each.startSeconds === load.startSeconds);
    if (named) this.add('band name', 1, { x: xOf(named).x, y: this.plotTop - 7, text: disturbanceLabel(named) });
  }
}

/** The pictures stand below each other. `height`: in pixels. */
export function loadMarks(loads: readonly ShownLoad[], result: Result): { marks: LoadMark[]; height: number } {
  const marks: LoadMark[] = [];
  let height = 0;
  for (const [position, load] of loads.entries()) {
    const picture = new ServicePicture(load, result, position, height);
    marks.push(...picture.marks);
    height = picture.bottom;
  }
  return { marks, height };
}
