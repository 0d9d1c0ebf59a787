/** The bins of a harm add up to its total, and a cause gets no more than happened in its periods. All results here are of one run. */
import { sum } from '../../../src/engine/measure/aggregate-runs.ts';
import { findMetric } from '../../../src/engine/measure/metric-families.ts';
import { sectionOf } from '../../../src/engine/measure/metric-family.ts';
import { metricsOf } from '../../../src/engine/measure/metrics.ts';
import type { HarmRow, Result, RunResult, SecondsSpan } from '../../../src/engine/measure/result.ts';
import { findingsOf } from '../../../src/report/findings/findings.ts';
import { type Finding, unless } from '../../combinations/properties/finding.ts';

/** Extrapolated counts are no whole numbers, and are stored with a few digits. */
const isEqual = (drawn: number, counted: number): boolean => Math.abs(drawn - counted) <= 1e-3 * counted + 1e-6;

/** The rows of the picture that show a harm, by its measure. */
export function harmBins({ overview }: Result): Map<string, HarmRow['bins']> {
  const rows = new Map((overview?.harms ?? []).map(({ metric, bins }) => [metric, bins]));
  const requests = overview?.countsProbes ? [] : (overview?.requests ?? []);
  const lost = requests.map((bin) => ({ ...bin, amount: bin.lost }));
  return lost.length === 0 ? rows : rows.set('requests', lost);
}

/** A picture states the amount whose time is not known. */
export function binsAddUp(result: Result, run: RunResult): Finding[] {
  const metrics = metricsOf(result.summary);
  const { attempted = 0, ok = 0 } = result.summary.availability.requests ?? {};
  return [...harmBins(result)].flatMap(([measure, bins]) => {
    const { family, service = '', metric: declared } = findMetric(measure) ?? {};
    const untimed = result.overview?.harms?.find(({ metric }) => metric === measure)?.untimed ?? 0;
    const drawn = sum(bins.map(({ amount }) => amount)) + untimed;
    const value = measure === 'requests' ? attempted - ok : (metrics.get(measure) ?? 0);
    const own = family && sectionOf(run, family)?.[service];
    const counted = declared?.unit === 'share' ? value * (declared.weight?.(own as never) ?? 1) : value;
    return unless(
      isEqual(drawn, counted),
      'the bins of a harm add up to its total',
      () => `${measure}: ${drawn} drawn, ${counted} counted`,
    );
  });
}

const overlaps = (a: SecondsSpan, b: SecondsSpan): boolean =>
  a.startSeconds <= b.endSeconds && b.startSeconds <= a.endSeconds;

/** A loss counts as during a fault for this long after its end, if it began before that. */
const AFTERMATH_SECONDS = 60;

/** For a result without experiments. A bin that touches a fault counts in full. */
export function duringMeansActive(result: Result): Finding[] {
  const { causes, causeMeasure = '' } = findingsOf(result);
  const bins = harmBins(result).get(causeMeasure) ?? [];
  const total = sum(bins.map(({ amount }) => amount));
  return causes.flatMap(({ name, sources = [], share }) => {
    const spans = (result.overview?.disturbances ?? [])
      .filter((each) => sources.flat().includes(each.source ?? each.name))
      .map((span) => ({ ...span, endSeconds: span.endSeconds + AFTERMATH_SECONDS }));
    if (!/^during (?!or after)/.test(name) || spans.length === 0) return [];
    const most = sum(bins.map((bin) => (spans.some((span) => overlaps(bin, span)) ? bin.amount : 0)));
    return unless(
      share * total <= most || isEqual(share * total, most),
      'a loss is only during a fault that was active',
      () => `${name}: ${share * total} of ${causeMeasure}, and ${most} at its times`,
    );
  });
}

export function causesFitPeriods(result: Result): Finding[] {
  const { causes, causeMeasure = '' } = findingsOf(result);
  const bins = harmBins(result).get(causeMeasure);
  const total = sum(bins?.map(({ amount }) => amount) ?? []);
  return causes.flatMap(({ name, form, share, when, goneShare }) => {
    const within = bins && when?.periods === 1 ? bins.filter((bin) => overlaps(bin, when)) : undefined;
    const most = within ? sum(within.map(({ amount }) => amount)) : total;
    return [
      ...unless(
        share * total <= most || isEqual(share * total, most),
        'a cause gets no more than happened in its periods',
        () => `${name}: ${share * total} of ${causeMeasure}, and ${most} in ${JSON.stringify(when)}`,
      ),
      ...unless(
        form !== 'together' || goneShare === undefined || goneShare > 0,
        'a joint cause needs each of its sources',
        () => `${name}: ${goneShare} of its loss goes without one`,
      ),
    ];
  });
}
