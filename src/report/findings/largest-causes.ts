/** The causes of a result's losses: those that experiments found, the classes of an estimate, or the attribution of an earlier release. */

import { getOrCreate } from '../../core/get-or-create.ts';
import { type CauseTable, NO_SOURCE } from '../../engine/measure/causes/attribution.ts';
import type { LossMeasure, MeasuredCause, MeasuredCauses } from '../../engine/measure/causes/measured-causes.ts';
import type { IncidentEstimate, Result } from '../../engine/measure/result.ts';
import { STEADY_TIME } from '../../simulation/shortcuts/incidents/summarize/describe-estimate.ts';
import { classRows } from '../sections/estimate.ts';
import { lostRequests } from '../verdict.ts';
import {
  designName,
  isShortage,
  mechanismText,
  NO_FAULT,
  NO_SOURCE_NAME,
  sourcesName,
  timingText,
} from './cause-messages.ts';
import type { AvailabilityFinding, CauseFinding, SourceFinding } from './findings.ts';
import type { HarmFinding } from './harm-findings.ts';

/** With more sources, an earlier release's are given by kind. */
const SOURCES_MAX = 8;

const effectFields = (service: string, mechanism: string): Pick<CauseFinding, 'effect' | 'failure'> => ({
  effect: mechanismText(service, mechanism),
  failure: { service, mechanism },
});

/** The name of a loss that no experiment has explained, and during which no source acted. */
const unexplainedName = (service: string, mechanism: string): string =>
  mechanism === '' ? NO_SOURCE_NAME : mechanismText(service, mechanism);

/** `whole`: the loss that the shares are of. A harm of which nothing is known, in a scenario without sources, has no cause. */
export function measuredFindings(
  { measure, sources, causes }: MeasuredCauses,
  whole: number,
  shortages?: Result['coreShortages'],
): CauseFinding[] {
  const labelsOf = (positions: readonly number[]): string[] => positions.map((source) => sources[source].label);
  const nameOf = ({ form, sets, service, mechanism, after = [], isUntimed }: MeasuredCause): string => {
    if (sets.length > 0 && form === 'during')
      return timingText(labelsOf(sets[0]), { after: labelsOf(after), isUntimed });
    if (sets.length > 0) return sourcesName(form, sets.map(labelsOf));
    return form === 'design'
      ? designName({ service, mechanism }, measure, shortages)
      : unexplainedName(service, mechanism);
  };
  return causes
    .filter(({ mechanism }) => sources.length > 0 || mechanism !== '')
    .map((cause) => {
      const { form, sets, share, service, mechanism, during, after, ...rest } = cause;
      const hasEffect = sets.length > 0 ? mechanism !== '' : form === 'design' && isShortage(cause, measure);
      return {
        name: nameOf(cause),
        form,
        sources: sets.map(labelsOf),
        ...(hasEffect && effectFields(service, mechanism)),
        ...(form === 'design' && { effect: NO_FAULT }),
        share,
        amount: share * whole,
        ...(during && { during: labelsOf(during) }),
        ...(after && { after: labelsOf(after) }),
        ...rest,
      };
    });
}

export function otherSources({ causes }: Result, harms: readonly HarmFinding[]): SourceFinding[] {
  if (causes === undefined) return [];
  const hasThirdHarm = harms.some(({ kind, measure }) => kind !== 'unavailability' && measure !== causes.measure);
  // A source may change the losses before a lasting failure.
  const isOfEnd = harms[0]?.kind === 'no recovery';
  return causes.others.map(({ source, ...rest }) => ({
    name: causes.sources[source].label,
    ...rest,
    ...((hasThirdHarm || isOfEnd || rest.without.lowersOtherLoss) && { hasOtherHarm: true as const }),
  }));
}

/** Nothing was measured, and an attribution can name a source that has ended. */
function byTiming({ rows, bySource }: CauseTable, whole: number): CauseFinding[] {
  const groups = new Map<
    string,
    { readonly sources: string[][]; readonly first: (typeof rows)[number]; share: number }
  >();
  for (const row of rows) {
    const label = bySource.length > SOURCES_MAX ? row.sourceKind : row.source;
    const sources = row.sourceKind === NO_SOURCE.sourceKind ? [] : [[label]];
    const key = sources.length > 0 ? label : `\n${row.service}\n${row.cause}`;
    getOrCreate(groups, key, () => ({ sources, first: row, share: 0 })).share += row.share;
  }
  return [...groups.values()].map(({ sources, first: { service, cause }, share }) => ({
    name: sources.length > 0 ? timingText(sources[0], { isUntimed: true }) : unexplainedName(service, cause),
    form: 'during',
    sources,
    ...(sources.length > 0 && { ...effectFields(service, cause), isUntimed: true as const }),
    share: Math.min(1, share),
    amount: share * whole,
  }));
}

function byClass(estimate: IncidentEstimate, { measure }: AvailabilityFinding, whole: number): CauseFinding[] {
  return classRows(estimate).map((row) => {
    const { name, number, perYear = 0, downSeconds = 0 } = row;
    const share = measure === estimate.measure ? row.share : (row.requestShare ?? 0);
    return { name, share, amount: share * whole, ...(number && { incidents: { number, perYear, downSeconds } }) };
  });
}

function causesOf(result: Result, availability: AvailabilityFinding): CauseFinding[] {
  const { summary } = result;
  const isByTime = availability.measure === 'time';
  // A corrected availability counts outages that no run had, so the causes add up to the measured downtime.
  const measured = (1 - (summary.availability.time?.mean ?? 1)) / (1 - availability.mean) || 0;
  const whole = isByTime ? availability.downSeconds * measured : availability.lostRequests;
  if (summary.estimate !== undefined) return byClass(summary.estimate, availability, whole);
  if (result.causes?.measure === availability.measure)
    return measuredFindings(result.causes, whole, result.coreShortages);
  if (summary.causes !== undefined) return byTiming(summary.causes[isByTime ? 'downtime' : 'lostRequests'], whole);
  // The first release has no attribution.
  const plain = isByTime
    ? summary.downtime.map(({ cause, share }) => ({ name: cause, share }))
    : lostRequests(summary).map(({ reason, share }) => ({ name: reason, share }));
  return plain.map((row) => ({ ...row, amount: row.share * whole }));
}

/** Undefined if the result has none, as one of an earlier release. */
function causesOfHarm(
  { summary: { estimate }, causes, coreShortages }: Result,
  harm: HarmFinding,
): CauseFinding[] | undefined {
  const { measure, amount: whole = 0 } = harm;
  if (causes?.measure === measure) return measuredFindings(causes, whole, coreShortages);
  if (estimate?.steady.harmShares?.[measure] === undefined) return undefined;
  const rows = [
    ...estimate.classes.map(({ name, harmShares, perYear, downSeconds }, i) => ({
      name,
      share: harmShares?.[measure] ?? 0,
      incidents: { number: i + 1, perYear, downSeconds },
    })),
    { name: STEADY_TIME, share: estimate.steady.harmShares[measure] },
  ];
  return rows.map((row) => ({ ...row, amount: row.share * whole }));
}

/** Those of the worst harm, or else those of the availability. */
export function largestCauses(
  result: Result,
  [worst]: readonly HarmFinding[],
  availability: AvailabilityFinding | undefined,
): { readonly measure: LossMeasure | undefined; readonly causes: CauseFinding[] } {
  const ofHarm = worst && worst.measure !== availability?.measure ? causesOfHarm(result, worst) : undefined;
  const causes = ofHarm ?? (availability && causesOf(result, availability)) ?? [];
  return {
    measure: ofHarm === undefined ? availability?.measure : worst.measure,
    causes: causes.filter(({ share }) => share > 0).sort((a, b) => b.share - a.share),
  };
}
