/** The rows of a time view that count: harms, lost requests and probes, and the traffic. */

import { formatShare } from '../../../core/units/format-quantity.ts';
import type { HarmRow, RequestBin, SecondsSpan, TimeView } from '../../../engine/measure/result.ts';
import { formatCount } from '../../format.ts';
import { useText } from '../../load/messages.ts';
import { lostShareOf, type ShareBin } from '../../lost-share.ts';
import { HEIGHT, lengthOf, type OverviewLayout, roundUp, runsWithin, short } from './overview-layout.ts';

/** Rates and shares are compared in so many equal parts of the view, which even out the noise of single bins. */
const PARTS = 10;
/** The traffic is drawn if one part has this many times the rate of another, and chance does not explain that. */
const TRAFFIC = { ratio: 1.5, standardErrors: 6 };
const ARRIVALS_PER_BIN = 20;
/** The probes get a row if their shares differ from those of the other clients by this much of their own. */
const PROBES_DIFFER = 0.3;
/** Bars of a count share a number while their gaps are below this share of the view. It leaves a phone room for each number. */
const NUMBER_GAP = 0.15;

const sum = (values: readonly number[]): number => values.reduce((all, each) => all + each, 0);
const countText = (count: number): string =>
  formatCount(count < 100 ? Number(count.toPrecision(2)) : Math.round(count));

function byPart(view: SecondsSpan, bins: readonly RequestBin[], field: 'ended' | 'lost'): number[] {
  const length = lengthOf(view) / PARTS;
  return Array.from({ length: PARTS }, (_, i) =>
    bins.reduce((all, bin) => {
      const from = Math.max(bin.startSeconds, view.startSeconds + i * length);
      const to = Math.min(bin.endSeconds, view.startSeconds + (i + 1) * length);
      return all + (bin[field] * Math.max(0, to - from)) / lengthOf(bin);
    }, 0),
  );
}

/** Equal windows as bins. Thin traffic gets fewer of them, or single requests would look like peaks. */
function arrivalBins(view: SecondsSpan, arrivals: readonly number[]): RequestBin[] {
  const width = lengthOf(view) / arrivals.length;
  const size = [1, 2, 4, 5, 10].find((each) => (each * sum(arrivals)) / arrivals.length >= ARRIVALS_PER_BIN) ?? 20;
  return Array.from({ length: Math.ceil(arrivals.length / size) }, (_, i) => ({
    startSeconds: view.startSeconds + i * size * width,
    endSeconds: Math.min(view.endSeconds, view.startSeconds + (i + 1) * size * width),
    ended: sum(arrivals.slice(i * size, (i + 1) * size)),
    lost: 0,
  }));
}

/** An overload without a fault has its reason in the traffic. Without `arrivals`, requests count at their end. */
export function addTraffic(layout: OverviewLayout, arrivals: readonly number[] | undefined): void {
  if (arrivals === undefined && layout.view.countsProbes) return;
  const requests = arrivals === undefined ? layout.view.requests : arrivalBins(layout.view, arrivals);
  const counts = byPart(layout.view, requests, 'ended');
  const least = Math.min(...counts);
  const most = Math.max(...counts);
  const varies = most > TRAFFIC.ratio * least && most - least > TRAFFIC.standardErrors * Math.sqrt(most + least);
  if (!varies) return;
  const cells = requests.map((bin) => ({ ...bin, value: short(bin.ended / lengthOf(bin)) }));
  const format = (rate: number): string => useText('requests', rate);
  const row = 'Requests';
  const yOf = layout.addStrip(row, HEIGHT.series, roundUp(Math.max(...cells.map(({ value }) => value))), format);
  for (const { value, ...span } of cells)
    layout.add('series', yOf(value), yOf(0), { row, ...layout.times(span), value, text: format(value) });
}

function addShares(
  layout: OverviewLayout,
  mark: 'lost' | 'harm',
  row: string,
  bins: readonly ShareBin[],
  height: number,
): void {
  const shareOf = ({ amount, of }: ShareBin): number => Math.min(1, amount / (of || amount));
  const yOf = layout.addStrip(row, height, roundUp(Math.max(...bins.map(shareOf))), (share) =>
    formatShare(share)
      .replace(/(\.\d*?)0+ /, '$1 ')
      .replace('. ', ' '),
  );
  for (const bin of bins) {
    const { amount, of = amount, late = 0 } = bin;
    const afterEnd = late > 0 ? `, and ${countText(late)} more after the end` : '';
    const text = `${formatShare(shareOf(bin))} (${countText(amount)} of ${formatCount(Math.round(of))})${afterEnd}`;
    // However small the share, the bar stays visible.
    layout.add(mark, Math.min(yOf(shareOf(bin)), yOf(0) - 2), yOf(0), {
      ...layout.times(bin),
      row,
      value: amount + late,
      text,
    });
  }
}

function addCounts(layout: OverviewLayout, row: string, bins: HarmRow['bins']): void {
  const yOf = layout.addStrip(row, HEIGHT.series, Math.max(...bins.map(({ amount }) => amount)));
  for (const { amount, ...span } of bins)
    layout.add('harm', Math.min(yOf(amount), yOf(0) - 3), yOf(0), {
      ...layout.times(span),
      row,
      value: amount,
      text: countText(amount),
    });
  for (const { parts, ...span } of runsWithin(bins, NUMBER_GAP * lengthOf(layout.view))) {
    const value = sum(parts.map(({ amount }) => amount));
    const text = `${countText(value)}${parts.length > 1 ? ' in all' : ''}`;
    layout.add('amount', yOf(0) - HEIGHT.series, yOf(0) - HEIGHT.series + 12, {
      ...layout.times(span),
      row,
      value,
      text,
    });
  }
}

export function addHarms(layout: OverviewLayout, harms: readonly HarmRow[]): void {
  for (const { title, bins: all, untimed } of harms) {
    const bins = all.filter(({ amount }) => amount > 0);
    if (bins.length === 0) continue;
    if (bins.some(({ of }) => of !== undefined)) addShares(layout, 'harm', title, bins, HEIGHT.strip);
    else addCounts(layout, title, bins);
    if (untimed !== undefined) layout.addLine('at unknown times', `${countText(untimed)} more`, 'zone');
  }
}

function probesDiffer({ probes, requests, ...view }: TimeView): boolean {
  if (probes === undefined) return false;
  const [ofProbes, ofUsers] = [probes, requests].map((bins) => {
    const ended = byPart(view, bins, 'ended');
    return byPart(view, bins, 'lost').map((lost, i) => lost / ended[i] || 0);
  });
  return sum(ofProbes.map((share, i) => Math.abs(share - ofUsers[i]))) > PROBES_DIFFER * sum(ofProbes);
}

/** `isByTime`: the answer of the report is the downtime, which the probes measure. */
export function addLosses(layout: OverviewLayout, isByTime: boolean): void {
  const { requests, countsProbes, probes = [] } = layout.view;
  if (requests.length === 0) return;
  const rows = [
    ...(isByTime && probesDiffer(layout.view) ? [{ mark: 'harm', title: 'Failed probes', bins: probes } as const] : []),
    // The exported marks `lost` add up to the requests that the result counts as lost.
    { mark: 'lost', title: countsProbes ? 'Failed probes' : 'Failed requests', bins: requests } as const,
  ];
  for (const [i, { mark, title, bins }] of rows.entries()) {
    const lossy = bins.flatMap((bin, j) => {
      // One bin without any request would look like a recovery in the middle of an outage.
      const last = bins[j + 1]?.ended === 0 && bins[j + 2]?.lost > 0 ? bins[j + 1] : bin;
      return bin.lost > 0 ? { ...lostShareOf(bin), endSeconds: last.endSeconds } : [];
    });
    if (lossy.length === 0) layout.addLine(title, 'none');
    else addShares(layout, mark, title, lossy, i === 0 ? HEIGHT.strip : HEIGHT.series + 6);
  }
}
