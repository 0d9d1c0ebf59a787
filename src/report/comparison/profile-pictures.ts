/** The pictures that the profiles of a comparison give, and the one that explains its main metric. */

import { sameRank } from '../../engine/measure/overview/peak-load/measure-peak-load.ts';
import type { PeakResource } from '../../engine/measure/result.ts';
import { PICTURE_KINDS, type PictureKind } from '../../scenario/compare-spec.ts';
import type { Comparison } from '../../simulation/compare/comparison.ts';
import {
  type Curve,
  type CurveName,
  type MarkedFault,
  PERCENTILES,
  type SeedRange,
  shortened,
  type VariantProfile,
} from '../../simulation/compare/profiles/profile.ts';
import { formatFigure } from '../format.ts';
import { resourceName, usePercent } from '../load/messages.ts';
import type { LinePicture, PictureLine, PicturePoint } from '../pictures/picture.ts';
import type { ChartData } from './chart-data.ts';
import { PEAK_CAPTION, PICTURES, peakTitle, SHARES_TITLE } from './picture-kinds.ts';
import { arrange, viewOfShape } from './picture-view.ts';

const PANELS_MAX = 6;
/** Lines of context whose sums differ by less are drawn once. */
const SAME_CONTEXT = 0.02;

/** More sentences would bury the caption. */
const UNSHARED_FAULTS_MAX = 4;

const faultKey = (fault: MarkedFault): string => JSON.stringify(fault);

interface Shown extends Omit<PictureLine, 'points'> {
  readonly panelTitle: string;
  readonly profile: VariantProfile;
}

/** The best series and the worst if there are many, in evenly spaced panels. */
function shownVariants(comparison: Comparison, data: ChartData): Shown[] {
  const { series, panels, places } = arrange(data, viewOfShape(data, data.pictured, 'table'), Infinity);
  const count = Math.min(PANELS_MAX, panels.length);
  const spaced = Array.from({ length: count }, (_, i) =>
    Math.round((i * (panels.length - 1)) / Math.max(1, count - 1)),
  );
  const shown = places.flatMap((place) => {
    const profile = comparison.profiles?.[place.variant];
    const panel = spaced.indexOf(place.panel);
    const { style } = data.variants[place.variant];
    if (!profile || panel < 0 || style < 0) return [];
    return {
      variant: place.variant,
      panel,
      style,
      series: series[place.series],
      panelTitle: panels[place.panel],
      profile,
    };
  });
  return shown.sort((a, b) => a.panel - b.panel || a.style - b.style);
}

function pointsOf(
  { name, values, servers = 0, ends }: Curve<SeedRange>,
  along: LinePicture['along'],
  seconds: number,
): PicturePoint[] {
  const last = values.length - 1;
  return values.map((y, i) => {
    if (along === 'time') return { x: shortened(((i + 0.5) * seconds) / values.length), y };
    if (along === 'percentile') return { x: PERCENTILES[i], y };
    const end = ends?.[[0, last].indexOf(i)];
    const label = name === 'peak' && y && i === 0 ? [end, usePercent(y[0])].filter(Boolean).join(': ') : end;
    return { x: 1 + sameRank(i, values.length, servers), y, label };
  });
}

/** One grey line for a panel, or one for each variant where they differ. */
function contextLines(lines: readonly PictureLine[], label: string, labelOfEach = label): PictureLine[] {
  const meanAt = ({ points }: PictureLine, i: number): number => points[i]?.y?.[0] ?? 0;
  const firstOf = ({ panel }: PictureLine): PictureLine => lines.find((line) => line.panel === panel) as PictureLine;
  const excess = (a: PictureLine, b: PictureLine): number =>
    a.points.reduce((sum, _, i) => sum + Math.abs(meanAt(a, i) - meanAt(b, i)) - SAME_CONTEXT * meanAt(a, i), 0);
  if (lines.some((line) => excess(line, firstOf(line)) > 0))
    return lines.map((line) => ({ ...line, series: `${labelOfEach} (${line.series})`, style: -1 - line.style }));
  return lines
    .filter((line) => line === firstOf(line))
    .map(({ panel, points }) => ({ panel, points, series: label, style: -1 }));
}

/** The lines of a panel share its shading, so the caption says which of them have a fault that others lack. */
function unsharedFaults(shown: readonly Shown[]): string[] {
  const sentences = shown.flatMap(({ panel, profile }) => {
    const beside = shown.filter((each) => each.panel === panel);
    return profile.faults.flatMap((fault) => {
      const owners = beside.filter((each) => each.profile.faults.some((own) => faultKey(own) === faultKey(fault)));
      if (owners.length === beside.length) return [];
      const names = owners.map(({ series }) => `“${series}”`).join(' and ');
      const [start, end] = [fault.startSeconds, fault.endSeconds].map((time) => formatFigure('seconds', time));
      return `Only ${names} ${owners.length === 1 ? 'has' : 'have'} the ${fault.kind} fault from ${start} to ${end}.`;
    });
  });
  const different = [...new Set(sentences)];
  return different.length > UNSHARED_FAULTS_MAX ? ['Not every variant has every fault.'] : different;
}

function captionOf({ variants, pooling }: Comparison, shown: readonly Shown[], along: LinePicture['along']): string {
  const seeds = Math.max(...variants.map(({ runs }) => runs));
  const ran = variants.filter(({ runs }) => runs > 0).length;
  const some = (test: (profile: VariantProfile) => boolean): boolean =>
    along === 'time' && shown.some(({ profile }) => test(profile));
  return [
    seeds < 2
      ? 'One seed.'
      : `${along === 'percentile' && pooling ? 'All requests of' : 'Means over'} ${seeds} seeds; ${along === 'rank' ? 'thin lines' : 'bands'} reach from the lowest seed to the highest.`,
    some(({ faults }) => faults.length > 0) && ['Faults are shaded.', ...unsharedFaults(shown)].join(' '),
    some(({ hasOtherFaults }) => hasOtherFaults) && 'Random or frequent faults are not marked.',
    shown.length < ran && `${shown.length} of ${ran} variants are shown.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** A service that has one server in every variant has no spread to draw. */
const hasSeveralServers = ({ of }: Curve<SeedRange>, all: readonly Curve<SeedRange>[]): boolean =>
  all.some((curve) => curve.of === of && curve.servers !== 1);

/** Undefined if there is nothing but zeros to draw. `hints`: names of metrics and paths, the most important first. */
function pictureOf(
  comparison: Comparison,
  kind: PictureKind,
  all: readonly Shown[],
  hints: readonly string[],
): LinePicture | undefined {
  const { name, along, y, caption, context } = PICTURES[kind];
  const curvesOf = (wanted: CurveName): Curve<SeedRange>[] =>
    all.flatMap(({ profile }) => profile.curves.filter((curve) => curve.name === wanted));
  // An older comparison has only the mean CPU utilization of each server.
  const drawn = kind === 'utilization' && curvesOf('peak').length > 0 ? 'peak' : kind;
  const curves = curvesOf(drawn).filter((curve, _, own) => hasSeveralServers(curve, own));
  const subjects = [...new Set(curves.filter(({ values }) => values.some((value) => value?.[2])).map(({ of }) => of))];
  if (subjects.length === 0) return undefined;
  const [subject = subjects[0]] = hints.flatMap((hint) => subjects.filter((of) => `${hint}.`.includes(`.${of}.`)));
  const resourceOf = ({ curves: own }: VariantProfile): PeakResource | undefined =>
    own.find((curve) => curve.name === drawn && curve.of === subject)?.shows;
  const resources = new Set(all.flatMap(({ profile }) => resourceOf(profile) ?? []).map((each) => resourceName(each)));
  const ownResource = (profile: VariantProfile): string | undefined => {
    const own = resourceOf(profile);
    return own && resources.size > 1 ? resourceName(own) : undefined;
  };
  const showsShares = all.some(({ profile }) => resourceOf(profile)?.resource === 'requests');
  const title = showsShares ? SHARES_TITLE : PICTURES[kind].title;
  const shown =
    along === 'rank'
      ? all.map((each, panel) => ({
          ...each,
          panel,
          panelTitle: [each.series, each.panelTitle, ownResource(each.profile)].filter(Boolean).join(', '),
        }))
      : all;
  const titles = [...new Set(shown.map(({ panelTitle }) => panelTitle))];
  const linesOf = (wanted: CurveName): PictureLine[] =>
    shown.flatMap(({ profile, panelTitle, ...line }) => {
      const curve = profile.curves.find((each) => each.name === wanted && each.of === subject);
      return curve?.values.length
        ? { ...line, panel: titles.indexOf(panelTitle), points: pointsOf(curve, along, profile.seconds) }
        : [];
    });
  const panels = titles.map((own) => {
    const faults = shown.flatMap(({ panelTitle, profile }) =>
      along === 'time' && panelTitle === own ? profile.faults : [],
    );
    return { title: own, faults: [...new Map(faults.map((fault) => [faultKey(fault), fault])).values()] };
  });
  return {
    kind: 'lines',
    name,
    key: '',
    title: curves.every(({ of }) => of === subject)
      ? title
      : `${title}: ${subject.replace(/\.call$/, '').replace('.', ', ')}`,
    caption: `${drawn === 'peak' ? PEAK_CAPTION : caption} ${captionOf(comparison, shown, along)}`,
    along,
    y: drawn === 'peak' ? { ...y, title: peakTitle([...resources]) } : y,
    panels,
    lines: [...linesOf(drawn), ...(context ? contextLines(linesOf(context[0]), context[1], context[2]) : [])],
  };
}

/** Lines differ if their bands lie this share of the largest value apart. */
const VISIBLE_GAP = 0.1;

/** Whether two variants that are drawn side by side differ visibly at some point. */
function showsDifference({ along, lines }: LinePicture): boolean {
  const own = lines.filter(({ style }) => style >= 0);
  const highest = own.flatMap(({ points }) => points).reduce((most, { y }) => Math.max(most, y?.[0] ?? 0), 0);
  const liesAbove = (a: PictureLine, b: PictureLine): boolean =>
    a.points.some(({ y }, i) => {
      const other = b.points[i]?.y;
      // Latencies span orders of magnitude, and a line ends where the timeouts begin.
      if (along === 'percentile') return y !== null && (!other || y[1] - other[2] > VISIBLE_GAP * y[0]);
      return y !== null && other && y[1] - other[2] > VISIBLE_GAP * highest;
    });
  return own.some((a) => own.some((b) => a !== b && (along === 'rank' || a.panel === b.panel) && liesAbove(a, b)));
}

const LEGIBLE_LINES_MAX = 5;

/** Whether it can be read at a glance: it has few lines in a panel, and no percentiles that end early among timeouts. */
function isLegible({ along, lines }: LinePicture): boolean {
  if (along === 'rank') return true;
  const ends = new Set(lines.map(({ points }) => points.findLast(({ y }) => y)?.x));
  const endsEarly = along === 'percentile' && ends.size > 1 && [...ends].some((share = 0) => share < 0.99);
  return !endsEarly && new Set(lines.map(({ series }) => series)).size <= LEGIBLE_LINES_MAX;
}

export interface ProfilePictures {
  readonly all: readonly LinePicture[];
  /** Undefined unless the file asks for one, or the variants differ in a legible one that explains the metric. */
  readonly mechanism: LinePicture | undefined;
}

export function profilePictures(comparison: Comparison, data: ChartData): ProfilePictures {
  const { name } = data.metrics[data.pictured];
  const shown = shownVariants(comparison, data);
  const paths = comparison.axes.map(({ path }) => path);
  const hints = [name, ...paths, ...comparison.metrics.flatMap((each) => (each.asked ? each.name : []))];
  const byKind = new Map(PICTURE_KINDS.map((kind) => [kind, pictureOf(comparison, kind, shown, hints)]));
  // Whatever is measured, autoscalers differ by the servers that they provide.
  const isScaling = paths.some((path) => /\.(autoscaler|scaling)\b/.test(path));
  // Equal numbers of requests can load servers unequally, so their use goes before their requests.
  const explaining = [...new Set(['utilization', ...PICTURE_KINDS] as const)].filter((kind) =>
    PICTURES[kind].explains?.test(name),
  );
  const mechanisms = [...(isScaling ? (['servers'] as const) : []), ...explaining].flatMap(
    (kind) => byKind.get(kind) ?? [],
  );
  return {
    all: [...byKind.values()].filter((each) => each !== undefined),
    mechanism:
      (comparison.picture && byKind.get(comparison.picture)) ?? mechanisms.filter(isLegible).find(showsDifference),
  };
}
