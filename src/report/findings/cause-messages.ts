/** The words for causes. A name from the scenario stands as a label, so that any name fits. */

import type { CauseForm, Counterfactual, LossMeasure } from '../../engine/measure/causes/measured-causes.ts';
import { EXPIRY } from '../../engine/measure/harm-log.ts';
import type { Cause } from '../../engine/measure/incidents/causes.ts';
import { isSaturation, traitsOfCause } from '../../engine/measure/incidents/causes.ts';
import type { DisturbanceSpan } from '../../engine/measure/overview/overview-result.ts';
import { SATURATED } from '../../engine/measure/overview/peak-load/fullness.ts';
import type { PeakLoad } from '../../engine/measure/result.ts';
import type { CauseFinding, SourceFinding } from './findings.ts';
import { wordsOfMeasure } from './harm-messages.ts';
import { digits, roughPercent } from './rounding.ts';

/** The `effect` of a loss that needs no source. */
export const NO_FAULT = 'no fault';
/** The name of a harm of which nothing is known. */
export const NO_SOURCE_NAME = 'not measured';
const LABELS_MAX = 4;

/** What a service is short of, by the way in which it loses requests without any source. Each completes "web …". */
const SHORTAGES: Readonly<Record<string, string | undefined>> = {
  overload: 'is overloaded',
  'bandwidth saturated': 'has too little bandwidth',
  'all slots busy': 'has no free request slot',
  'queue full': 'has too short a queue',
  'queue timeout': 'makes requests wait for longer than its queue timeout',
  'rate limit': 'has too low a rate limit',
  'too many connections': 'allows too few connections',
  'connection pool exhausted': 'is called through too few connections',
  'slow response': 'responds too slowly',
  'application error': 'has a steady error rate',
  dependency: 'has a steady error rate',
  'access denied': 'denies its callers access',
  'disk full': 'has too small a disk',
  election: 'holds elections without a fault',
  [EXPIRY]: 'is consumed too slowly',
} satisfies Partial<Record<Cause | typeof EXPIRY, string>>;

/** A share in whole per cent, which is never rounded to none or to all. */
export function wholePercent(share: number): string {
  if (share > 0 && share < 0.005) return '< 1 %';
  return share >= 0.995 && share < 1 - 1e-9 ? '> 99 %' : `${Math.round(100 * share)} %`;
}

/** Metrics keep the names of these causes. */
const PLAIN_MECHANISMS: Readonly<Record<string, string | undefined>> = {
  dependency: 'calls fail',
  'rate limit': 'rate limit exceeded',
  release: 'calls fail during the release',
  'too few replicas': 'too few servers up',
} satisfies Partial<Record<Cause, string>>;

export const mechanismText = (service: string, mechanism: string): string =>
  (service && `${service}: `) + (PLAIN_MECHANISMS[mechanism] ?? mechanism);

const KINDS: Readonly<Record<string, string | undefined>> = { wipe: 'disk wipe', 'slow-cpu': 'slow CPU' };

/** The name that an author gave a fault may not show what it is. */
export const disturbanceLabel = ({ name, kind, title }: Pick<DisturbanceSpan, 'name' | 'kind' | 'title'>): string =>
  title === undefined || name.includes(kind) ? name : `“${name}” (${KINDS[kind] ?? kind.replaceAll('-', ' ')})`;

export function listOf(labels: readonly string[], conjunction: 'and' | 'or', most = LABELS_MAX): string {
  const shown = labels.length > most ? [...labels.slice(0, most - 1), `${labels.length - most + 1} others`] : labels;
  return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} ${conjunction} ${shown.at(-1)}`;
}

const together = (set: readonly string[]): string => (set.length === 1 ? set[0] : `${listOf(set, 'and')} together`);

const combinations = (count: number, size: number): number =>
  size === 0 ? 1 : (count * combinations(count - 1, size - 1)) / size;

function alternatives(sets: readonly (readonly string[])[]): string {
  const all = [...new Set(sets.flat())];
  const common = all.filter((label) => sets.every((set) => set.includes(label)));
  const rests = sets.map((set) => set.filter((label) => !common.includes(label)));
  const [{ length: size }] = sets;
  if (common.length > 0 && rests.every(({ length }) => length > 0))
    return `${listOf(common, 'and')} together with ${alternatives(rests)}`;
  if (size > 1 && sets.every(({ length }) => length === size) && sets.length === combinations(all.length, size))
    return `any ${size} of ${listOf(all, 'and')}`;
  return all.length === sets.length && size === 1
    ? `${sets.length === 2 ? 'either' : 'any one of'} ${listOf(all, 'or')}`
    : `either ${sets.map(together).join(', or ')}`;
}

/** A service is said to lack capacity only if all its servers were saturated together, and to have uneven load only if some had room. */
function shortageOf(service: string, mechanism: string, load: PeakLoad | undefined): string {
  const plain = `${service} ${SHORTAGES[mechanism]}`;
  // Connections and bandwidth have their own shortages.
  if (load === undefined || !['CPU', 'thread', 'disk', 'slots'].includes(load.resource)) return plain;
  const { use, mean, servers, names } = load;
  const hot = use.filter((each) => each >= SATURATED).length;
  if (hot === use.length)
    return mechanism === 'overload' || mechanism === 'slow response' ? `${service} has too little capacity` : plain;
  const isOfServers = isSaturation(mechanism) && traitsOfCause(mechanism).bottleneck !== 'bandwidth';
  // A leader does most of the work by design, and another server may be the busiest with another seed.
  if (!isOfServers || !load.isThroughout || hot === 0 || mean >= SATURATED || load.leader !== undefined) return plain;
  const isOne = hot === 1 && servers === use.length && load.isAlwaysBusiest;
  return `uneven load overloads ${isOne ? names[0] : `a part of ${service}`}`;
}

/** `sets`: the labels of `MeasuredCause.sets`. `load`: that of the service. */
export function causeName(
  form: CauseForm,
  sets: readonly (readonly string[])[],
  service: string,
  mechanism: string,
  load?: PeakLoad,
): string {
  const how = mechanismText(service, mechanism);
  if (mechanism === '' && sets.length === 0) return form === 'design' ? 'normal operation' : NO_SOURCE_NAME;
  if (form === 'design') return SHORTAGES[mechanism] && service ? shortageOf(service, mechanism, load) : how;
  if (form === 'during') return sets.length === 0 ? how : `during ${listOf(sets[0], 'and')}`;
  return form === 'either' ? alternatives(sets) : together(sets[0]);
}

/** `where`: follows the word "cause". Undefined without a loss. */
export function causeSentence(
  [first, second]: readonly Omit<CauseFinding, 'amount'>[],
  where = '',
): string | undefined {
  if (first === undefined || first.name === NO_SOURCE_NAME) return undefined;
  const label = first.form === 'during' ? 'Untested cause' : second ? 'Largest cause' : 'Cause';
  return `${label}${where}${second ? ` (${wholePercent(first.share)})` : ''}: ${first.name}.`;
}

export interface CounterfactualBasis {
  readonly measure: LossMeasure;
  /** The result has several runs, so the availability of one seed cannot be set beside its answer. */
  readonly isOneOfMany: boolean;
}

/** What an experiment has shown. `bound` qualifies a gain that is only a bound. */
export function outcomeText(
  { availability, lossRatio, collapses }: Counterfactual,
  { measure, isOneOfMany }: CounterfactualBasis,
  bound: '' | 'at least ' | 'at most ' = '',
): string {
  const { noun, isPlural, none = `no ${noun}` } = wordsOfMeasure(measure);
  const less = `${isPlural ? 'fewer' : 'less'} ${noun}`;
  const inverse = bound && (bound === 'at least ' ? 'at most ' : 'at least ');
  if (collapses)
    return `${inverse}${collapses.changed} of ${collapses.seeds} seeds collapse, instead of ${collapses.unchanged}`;
  if (lossRatio === 0) return none;
  if (lossRatio === 1) return 'no change';
  if (!isOneOfMany && measure === 'requests')
    return `${lossRatio < 1 ? inverse : ''}${roughPercent(1 - availability)} fail`;
  if (lossRatio >= 2) return `${digits(lossRatio, 2)} times as bad`;
  return lossRatio > 1 ? `${wholePercent(lossRatio - 1)} worse` : `${bound}${wholePercent(1 - lossRatio)} ${less}`;
}

export const unlessClose = (text: string, isClose: boolean | undefined): string =>
  isClose ? `${text} (varies by seed)`.trimStart() : text;

/** What happens without a cause. Empty if that was not measured. */
export function withoutText({ form, without, isClose }: CauseFinding, basis: CounterfactualBasis): string {
  if (form === 'during') return 'not tested';
  if (without === undefined) return unlessClose('', isClose);
  if (form === 'either' && !without.collapses) return unlessClose('each alone is enough', isClose);
  return unlessClose(
    outcomeText(without, basis, !without.isBound ? '' : form === 'either' ? 'at most ' : 'at least '),
    isClose,
  );
}

/** What a source that is no cause did. */
export function sourceEffect({ form, without, hasOtherHarm }: SourceFinding): string {
  if (without.collapses) return 'not needed for a collapse';
  if (form === 'never bad') return 'happened not to be bad';
  if (form === 'helped') return hasOtherHarm ? 'helped against this harm' : 'helped';
  return `${without.lossRatio === 1 ? 'no' : 'no clear'} effect${hasOtherHarm ? ' on this harm' : ''}`;
}

/** What a picture adds to the names of the sources that are clearly no cause. */
export const sourceRemarks = (sources: readonly SourceFinding[]): Map<string, string> =>
  new Map(
    sources.flatMap(({ name, form, isClose, hasOtherHarm }) =>
      isClose || hasOtherHarm || form === 'not needed' ? [] : [[name, form] as const],
    ),
  );
