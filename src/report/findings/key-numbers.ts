/** The labelled numbers below the answer: both availabilities, lost data, objectives, recovery and latency. The page and the terminal show the same. */

import { groupBy } from '../../core/group-by.ts';
import { sum } from '../../engine/measure/aggregate-runs.ts';
import { askFamilies, findMetric } from '../../engine/measure/metric-families.ts';
import { metricsOf } from '../../engine/measure/metrics.ts';
import type { SecondsSpan } from '../../engine/measure/overview/overview-result.ts';
import type { CombinedValue, Overview, Result, Summary } from '../../engine/measure/result.ts';
import { USUAL_MARGINS } from '../../simulation/compare/findings/margins.ts';
import { formatSeconds, formatWhole, quantileTexts } from '../format.ts';
import { percentileRange } from '../interval-messages.ts';
import { ninesOf } from '../pictures/quantity-scale.ts';
import { isYearly, periodSeconds } from './availability-finding.ts';
import { largestBacklog } from './backlog.ts';
import { wholePercent } from './cause-messages.ts';
import type { RunFindings } from './findings.ts';
import { answerNumber, countPerPeriod, declaredNumbers, harmNumber, periodText, workNumber } from './harm-messages.ts';
import type { KeyNumber } from './key-number.ts';
import { NINES_FROM, spanText } from './messages.ts';
import { digits, roughAvailability, roughNines, roughPercent, roughSeconds } from './rounding.ts';

type MaybeNumber = KeyNumber | undefined;

/** In the terms of the answer. Empty if its ends read the same. */
export function intervalText(measure: 'time' | 'requests', mean: number, [low, high]: readonly number[]): string {
  const between = (from: string, to: string, what: string): string =>
    from === to ? '' : `${from.replace(' %', '')} to ${to} ${what}`;
  if (measure === 'requests') return between(roughPercent(1 - high), roughPercent(1 - low), 'failed');
  if (ninesOf(mean) < NINES_FROM)
    return between(
      roughAvailability(low, mean),
      roughAvailability(mean < 0.99 && high > low ? Math.ceil(1000 * high) / 1000 : high, mean),
      'available',
    );
  const least = roughNines(ninesOf(low));
  return high >= 1 ? `at least ${least} nines` : `${least} to ${(Math.ceil(10 * ninesOf(high)) / 10).toFixed(1)} nines`;
}

/** What the answer has not said. If all clients are probes, the two availabilities are the same. */
function availabilityNumbers({ availability, harms }: RunFindings, result: Result): MaybeNumber[] {
  if (availability === undefined) return [];
  const { summary, rough } = result;
  const { measure, mean, requests } = availability;
  const numberOf = (of: 'time' | 'requests'): MaybeNumber => {
    const estimate = summary.availability[of];
    if (estimate === undefined) return undefined;
    const loss = 1 - (estimate.corrected ?? estimate).mean;
    const label = of === 'time' ? 'Downtime' : 'Failed requests';
    if (loss === 0) return { label, value: rough?.isBound ? 'unknown' : 'none' };
    const about = rough?.isBound ? 'at least ' : estimate.corrected || rough ? 'about ' : '';
    const amount =
      of === 'time'
        ? roughSeconds(loss * periodSeconds(result)) + periodText(result)
        : countPerPeriod(isYearly(result) ? digits(loss * requests, 2) : loss * requests, result);
    return { label, value: about + amount, note: roughPercent(loss), isBad: ninesOf(1 - loss) < NINES_FROM };
  };
  const isAnswer = harms.length === 0 || harms[0].kind === 'unavailability';
  const range = rough?.isBound ? undefined : (rough?.range?.[measure] ?? summary.availability[measure]?.ci95);
  const interval =
    range && mean < 1
      ? { label: rough ? 'Likely range' : '95 % interval', value: intervalText(measure, mean, range) }
      : undefined;
  const hasUsers = summary.system?.clients.some(({ probe }) => !probe) ?? true;
  return [
    isAnswer ? interval : numberOf(measure),
    hasUsers ? numberOf(measure === 'time' ? 'requests' : 'time') : undefined,
  ];
}

/** The estimate of rare events adds nothing to the runs unless it has this many times their downtime. */
const RARE_ABOVE_RUNS = 2;

/** The downtime that the runs were too short to show. */
function rareEventsNumber({ summary: { rareEvents, availability } }: Result): MaybeNumber {
  const seconds = rareEvents?.downtimeSecondsPerYear ?? 0;
  const inRuns = (availability.time?.corrected ?? availability.time)?.downtimeSecondsPerYear ?? 0;
  if (seconds <= RARE_ABOVE_RUNS * inRuns) return undefined;
  return { label: 'Downtime by rare events', value: `about ${roughSeconds(seconds)} a year`, isBad: true };
}

/** The answer has the first harm, and expectations have their own lines. */
function harmNumbers({ harms }: RunFindings, result: Result): MaybeNumber[] {
  const metrics = [...metricsOf(result.summary)];
  const others = harms.slice(1).flatMap((harm) => (!harm.isExpectation && harmNumber(harm, result)) || []);
  // A store that violates an invariant can have lost writes that no later one has revealed.
  const isDataSafe =
    !result.rough?.isBound &&
    result.overview?.disturbances.length !== 0 &&
    metrics.some(([name]) => findMetric(name)?.metric.loses) &&
    harms.every(({ kind }) => kind !== 'lost data' && kind !== 'violation');
  return [
    ...others.map((number) => ({ ...number, isBad: true })),

    isDataSafe ? { label: 'Lost data', value: 'none' } : undefined,
  ];
}

/** `service`: the one that has the objective, if it is not the scenario's. */
function objectiveText(summary: Summary, service: string | undefined): string | undefined {
  const { share, withinSeconds } =
    service === undefined
      ? (summary.objective ?? {})
      : {
          share: askFamilies(summary, service, (family, measured) => family.objectiveShare?.(measured)),
          withinSeconds: askFamilies(summary, service, (family, measured) => family.objectiveSeconds?.(measured)),
        };
  const what = service === undefined ? 'requests succeed' : 'messages are done';
  const within = withinSeconds === undefined ? '' : ` within ${formatSeconds(withinSeconds)}`;
  return share === undefined ? undefined : `objective: ${digits(100 * share, 9)} % of the ${what}${within}`;
}

/** The objective that has used most of its budget, if none is missed. */
function budgetNumber({ harms }: RunFindings, { summary }: Result): MaybeNumber {
  if (harms.some(({ objective }) => objective !== undefined)) return undefined;
  const budgets = [...metricsOf(summary)].filter(([name]) => name.endsWith('.budgetUsed'));
  const [most] = budgets.sort((a, b) => b[1] - a[1]);
  if (most === undefined) return undefined;
  const service = findMetric(most[0])?.service;
  return {
    label: service ? `Error budget (${service})` : 'Error budget',
    value: `${roughPercent(most[1])} used`,
    note: objectiveText(summary, service),
  };
}

/** Requests that began during a fault still fail after it. A harm outlasts its cause only from this share of the incident on. After a brief cause, the recovery is the incident. */
const OUTLASTING_SHARE = { least: 0.2, most: 0.95 };

/** Probes see a partial outage as many short ones. The incident of the users counts if it is this many times as long. */
const PARTIAL_OUTAGE = 2;
/** With less downtime than this share of its length, an incident has spared some zones or probes. */
const WHOLE_OUTAGE = 0.75;

const lengthOf = ({ startSeconds, endSeconds }: SecondsSpan): number => endSeconds - startSeconds;

const longestOf = <Span extends SecondsSpan>(spans: readonly Span[]): Span | undefined =>
  spans.toSorted((a, b) => lengthOf(b) - lengthOf(a)).at(0);

const lengthText = (span: SecondsSpan, isOpen = false): string =>
  roughSeconds(lengthOf(span)) + (isOpen ? ', until the run ends' : '');

/** Joins the bins that at most one bin parts. */
function joinedBins(bins: readonly SecondsSpan[]): SecondsSpan[] {
  const periods: SecondsSpan[] = [];
  for (const bin of bins) {
    const continues = bin.startSeconds - (periods.at(-1)?.endSeconds ?? -Infinity) < 1.5 * lengthOf(bin);
    periods.push({ ...((continues && periods.pop()) || bin), endSeconds: bin.endSeconds });
  }
  return periods;
}

const BINS_MIN = 4;
const EVENTS_MAX = 2;

/** A period is divided into this many parts, each of which must have failures. */
const PARTS = 20;
/** With more disturbances, adjacent bins may hold separate incidents. */
const DISTURBANCES_MAX = 10;

/** The period over which most failures are spread evenly. Sparse failures form no incident, or only short ones by chance. */
function steadyFailures({ requests, disturbances }: Overview): SecondsSpan | undefined {
  const lossy = requests.filter(({ lost }) => lost > 0);
  if (lossy.length < PARTS || disturbances.length > DISTURBANCES_MAX) return undefined;
  const span = { startSeconds: lossy[0].startSeconds, endSeconds: lossy[lossy.length - 1].endSeconds };
  const parts = new Array<number>(PARTS).fill(0);
  for (const { startSeconds, lost } of lossy)
    parts[Math.floor((PARTS * (startSeconds - span.startSeconds)) / lengthOf(span))] += lost;
  return parts.every((lost) => lost > 0) && PARTS * parts.toSorted((a, b) => a - b)[PARTS >> 1] >= sum(parts) / 2
    ? span
    : undefined;
}

/** Without a table of causes, these say what the system went through. */
function eventNumbers({ causes }: RunFindings, { overview, summary }: Result): KeyNumber[] {
  if (causes.length > 0 || overview === undefined || summary.estimate) return [];
  return [...groupBy(overview.disturbances, ({ name, category = name }) => category)]
    .slice(0, EVENTS_MAX)
    .map(([category, [first, ...more]]) => ({
      label: 'Disturbance',
      value: more.length > 0 ? category : `${first.title ?? first.name}, ${spanText(first)}`,
    }));
}

/** How long the incident went on after the last source that experiments have named for it. */
function recoveryText(
  incident: SecondsSpan,
  causes: RunFindings['causes'],
  { disturbances, seed }: Overview,
): string | undefined {
  const overlaps = (span: SecondsSpan): boolean =>
    span.startSeconds < incident.endSeconds && span.endSeconds >= incident.startSeconds;
  const names = disturbances.filter(overlaps).map(({ name }) => name);
  // A cause has the time at which its requests ended, which is after the incident if they hung.
  const own = causes.filter(
    ({ when, sources = [] }) =>
      when?.seed === seed &&
      (overlaps(when) ||
        (when.startSeconds >= incident.endSeconds && sources.flat().some((name) => names.includes(name)))),
  );
  if (own.some(({ form }) => form === 'during')) return undefined;
  const sources = own.flatMap((cause) => cause.sources?.flat() ?? []);
  const [last] = disturbances
    .filter((each) => sources.includes(each.name) && overlaps(each))
    .sort((a, b) => b.endSeconds - a.endSeconds);
  const seconds = last ? incident.endSeconds - last.endSeconds : 0;
  const share = seconds / lengthOf(incident);
  return share > OUTLASTING_SHARE.least && share < OUTLASTING_SHARE.most
    ? `${roughSeconds(seconds)} after “${last.name}” ended`
    : undefined;
}

/** Those of the run in the picture. */
function incidentNumbers(
  { availability, harms, causes }: RunFindings,
  { runs, overview, overviewFinalState, scenario, summary }: Result,
): MaybeNumber[] {
  const run = runs.find(({ seed }) => seed === overview?.seed);
  if (run === undefined || summary.estimate) return [];
  const note = runs.length > 1 ? `seed ${run.seed}` : undefined;
  const [worst] = harms;
  if (overview !== undefined && worst?.objective !== undefined) {
    const { allowed } = worst.objective;
    const { bins = [] } = overview.harms?.find(({ metric }) => metric === worst.measure) ?? {};
    const missed = longestOf(joinedBins(bins.filter(({ amount, of = 1 }) => amount / of > allowed)));
    // Within a few bins, the length is not known.
    if (missed && lengthOf(missed) > BINS_MIN * lengthOf(bins[0]))
      return [{ label: 'Longest incident', value: lengthText(missed, missed.endSeconds >= overview.endSeconds), note }];
  }
  const isOfWorst = worst?.kind !== 'lost data' && worst?.kind !== 'violation' && worst?.service === undefined;
  const { longestIncident, failure } = overviewFinalState ?? {};
  const ofProbes = longestOf(run.incidents);
  const isPartial = ofProbes && longestIncident && lengthOf(longestIncident) > PARTIAL_OUTAGE * lengthOf(ofProbes);
  const longest = availability?.measure === 'time' && !isPartial ? ofProbes : longestIncident;
  const steady = overview && availability?.measure === 'requests' ? steadyFailures(overview) : undefined;
  if (steady && lengthOf(steady) > PARTIAL_OUTAGE * (longest ? lengthOf(longest) : 0))
    return [{ label: 'Duration of failures', value: `about ${lengthText(steady)}`, note }];
  if (longest === undefined) return [];
  const isLocal = longest === ofProbes && ofProbes.downSeconds < WHOLE_OUTAGE * lengthOf(ofProbes);
  const reachesEnd =
    longest.endSeconds >= scenario.durationSeconds || longest.endSeconds > (failure?.sinceSeconds ?? Infinity);
  const isOpen = longest === ofProbes ? ofProbes?.censored : reachesEnd;
  const partial = isLocal && `partial, so it counts as ${roughSeconds(ofProbes.downSeconds)} of downtime`;
  const recovery = !isOpen && overview && recoveryText(longest, causes, overview);
  return [
    {
      label: isOfWorst ? 'Longest incident' : 'Longest outage',
      value: lengthText(longest, isOpen),
      note: [partial, note].filter(Boolean).join('; ') || undefined,
    },
    recovery ? { label: 'Time to recover', value: recovery, note } : undefined,
  ];
}

function backlogNumber({ overview, runs, summary }: Result): MaybeNumber {
  const backlog = overview && !summary.estimate && largestBacklog(overview);
  if (!backlog) return undefined;
  const { peak, largestMean, bins } = backlog;
  const ofBins = longestOf(joinedBins(bins)) as SecondsSpan;
  // Within a few bins, the length is not known.
  const span = backlog.span ?? (lengthOf(ofBins) > BINS_MIN * lengthOf(bins[0]) ? ofBins : undefined);
  const size =
    peak === undefined
      ? `up to ${formatWhole(digits(largestMean, 2))} on average over ${lengthText(bins[0])}`
      : `peaks at ${formatWhole(peak)}`;
  return {
    label: `Backlog (${backlog.service})`,
    value: span ? `${size}, lasts about ${lengthText(span, span.endSeconds >= overview.endSeconds)}` : size,
    note: runs.length > 1 ? `seed ${overview.seed}` : undefined,
  };
}

/** Empty if the interval is within the margin of a tie. The table of times has it in any case. */
function doubtOfP99(p99: CombinedValue): string {
  if (p99.openTail) return 'p99 may be higher';
  const isWide = p99.ci95?.some((end) => Math.abs(end - p99.mean) > USUAL_MARGINS.time * p99.mean);
  return isWide ? `p99 within ${percentileRange(p99)}` : '';
}

const RARE_KIND = 0.2;

/** That of the slowest kind of request that is not rare, by users if there are any. */
function latencyNumber({ summary: { latency, percentiles, system } }: Result): MaybeNumber {
  const users = Object.keys(latency).filter(
    (client) => !system?.clients.some(({ name, probe }) => probe && name === client),
  );
  const clients = users.length > 0 ? users : Object.keys(latency);
  const kinds = clients.flatMap((client) =>
    Object.entries(latency[client]).map(([operation, times]) => ({ client, operation, times })),
  );
  const largest = Math.max(...kinds.map(({ times }) => times.count));
  const [most] = kinds
    .filter(({ times }) => times.count >= RARE_KIND * largest)
    .sort((a, b) => b.times.p99 - a.times.p99);
  if (!most?.times.count) return undefined;
  const { client, operation, times } = most;
  const subject = [operation !== 'call' && `“${operation}”`, 'requests', clients.length > 1 && `from ${client}`];
  const words = [(times.unanswered ?? 0) > times.count / 1000 && 'successful', ...subject].filter(Boolean);
  const [median, , p99] = quantileTexts(times);
  // The interval counts timeouts, and this p99 does not.
  const combined = times.withTimeouts || p99 === '—' ? undefined : percentiles?.[`latency.${client}.${operation}.p99`];
  return {
    label: 'Latency',
    value: `median ${median}${p99 === '—' ? '' : `, p99 ${p99}`}`,
    note:
      [words.length > 1 && words.join(' '), combined && doubtOfP99(combined)].filter(Boolean).join('; ') || undefined,
  };
}

/** More rows would repeat one finding for each tier of a chain of calls. */
const SATURATED_SERVICES_MAX = 2;

/** The work that saturated services repeat. */
function repeatedWorkNumbers({ summary }: Result): KeyNumber[] {
  const services = Object.entries(summary.system?.services ?? {}).map(([name, { saturatingRetries, duplicateWork }]) =>
    Object.entries({ Retries: saturatingRetries, Duplicates: duplicateWork?.share }).flatMap(([label, share]) =>
      share === undefined ? [] : { label, value: `${wholePercent(share)} of the load on ${name}` },
    ),
  );
  return services
    .filter(({ length }) => length > 0)
    .slice(0, SATURATED_SERVICES_MAX)
    .flat();
}

export const keyNumbers = (findings: RunFindings, result: Result): KeyNumber[] =>
  [
    ...availabilityNumbers(findings, result),
    rareEventsNumber(result),
    ...harmNumbers(findings, result),
    ...[...declaredNumbers(result), ...findings.work.map((each) => workNumber(each, result))].filter(
      ({ label }) => label !== answerNumber(findings, result)?.label,
    ),
    budgetNumber(findings, result),
    ...eventNumbers(findings, result),
    ...incidentNumbers(findings, result),
    backlogNumber(result),
    // The time to enqueue a message would be taken for that of the objective.
    findings.harms[0]?.objective && findings.harms[0].service ? undefined : latencyNumber(result),
    ...repeatedWorkNumbers(result),
  ].filter((number): number is KeyNumber => Boolean(number?.value));
