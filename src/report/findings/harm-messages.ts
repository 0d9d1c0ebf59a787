/** The words for harms other than unavailability. */

import { FINAL_FAILURES, type LossMeasure } from '../../engine/measure/causes/measured-causes.ts';
import { findMetric } from '../../engine/measure/metric-families.ts';
import { metricsOf } from '../../engine/measure/metrics.ts';
import type { Result } from '../../engine/measure/result.ts';
import { formatOutcome } from '../expectation-value.ts';
import { formatCount, formatSeconds, formatWhole } from '../format.ts';
import { besideLimit } from '../near-limits.ts';
import { isYearly, periodSeconds } from './availability-finding.ts';
import type { RunFindings, WorkFinding } from './findings.ts';
import type { HarmFinding } from './harm-findings.ts';
import type { KeyNumber } from './key-number.ts';
import { digits, roughPercent, roughSeconds } from './rounding.ts';

/** How a table of causes speaks of its measure. */
export interface MeasureWords {
  /** The heading of the amounts. */
  readonly title: string;
  /** Completes "share of …", "20 % less …" and "no …". */
  readonly noun: string;
  /** The noun is a plural, so there are "fewer". */
  readonly isPlural?: boolean;
  /** A run that has none of it, if that is not "no …". */
  readonly none?: string;
}

export function wordsOfMeasure(measure: LossMeasure): MeasureWords {
  if (measure === 'time') return { title: 'Downtime', noun: 'downtime' };
  if (measure === 'requests') return { title: 'Failed', noun: 'failures', isPlural: true };
  if (measure === FINAL_FAILURES.time || measure === FINAL_FAILURES.requests)
    return { title: 'Failed at the end', noun: 'final failures', isPlural: true, none: 'recovers' };
  if (measure === 'violations')
    return { title: 'Violations', noun: 'violations', isPlural: true, none: 'no violation' };
  const declared = findMetric(measure)?.metric;
  if (declared?.isLostData) return { title: 'Lost data', noun: 'lost data' };
  if (declared?.summaryLabel !== undefined)
    return {
      title: declared.summaryLabel,
      noun: declared.summaryLabel.toLowerCase(),
      isPlural: declared.unit !== 'seconds',
    };
  return declared !== undefined || measure === 'objective.badRequests'
    ? {
        title: 'Late or failed',
        noun: `late or failed ${declared ? 'messages' : 'requests'}`,
        isPlural: true,
        none: 'objective met',
      }
    : { title: 'Excess', noun: 'excess', none: 'expectation met' };
}

/** Follows the word "cause" where the answer is about another harm. */
export const ofMeasure = (measure: LossMeasure): string =>
  measure === 'time' ? ' of downtime' : measure === 'requests' ? ' of failed requests' : '';

export const inRuns = (count: number, { runs }: Result): string =>
  runs.length <= 1 ? '' : ` in ${count} of ${runs.length} runs`;

/** Empty if amounts are those of the only run. */
export function periodText(result: Result): string {
  if (isYearly(result)) return ' a year';
  if (result.summary.estimate) return ` in ${formatSeconds(result.scenario.durationSeconds)}`;
  return result.runs.length === 1 ? '' : ' per run';
}

/** A count for the period. One that is rarer than that is given as `1 every 50 years`. `what` follows the number. */
export function countPerPeriod(count: number, result: Result, what = ''): string {
  if (count >= 0.5 || count === 0) return formatCount(Math.round(count)) + what + periodText(result);
  return `1${what} every ${formatWhole(digits(1 / count, 2))} ${isYearly(result) ? 'years' : 'runs'}`;
}

function lostData({ metric, service, amount = 0 }: HarmFinding, result: Result): KeyNumber {
  const { unit, loses = 'item', summaryLabel = `Lost ${loses}s` } = findMetric(metric)?.metric ?? {};
  return unit === 'seconds'
    ? {
        label: `Lost data (${service})`,
        value: `the last ${roughSeconds(amount)} of writes`,
        note: 'not in the backup',
      }
    : { label: `${summaryLabel} (${service})`, value: countPerPeriod(amount, result) };
}

function lastingFailure(result: Result): KeyNumber {
  const { runs = 1, share = 0, measure } = result.summary.finalState?.failure ?? {};
  const where = runs < result.runs.length ? `,${inRuns(runs, result)}` : '';
  const value = `${roughPercent(share)} of the ${measure === 'time' ? 'probes' : 'requests'}${where}`;
  return { label: 'Still failing at the end', value };
}

/** The row of a metric that declares a `summaryLabel`. */
function declaredNumber(name: string, result: Result): KeyNumber {
  const { service, metric } = findMetric(name) ?? {};
  const mean = metricsOf(result.summary).get(name) ?? 0;
  const amount = (mean * periodSeconds(result)) / result.scenario.durationSeconds;
  const ofPeriod =
    metric?.unit === 'seconds' ? roughSeconds(amount) + periodText(result) : countPerPeriod(amount, result);
  return {
    label: `${metric?.summaryLabel} (${service})`,
    value: metric?.unit === 'share' ? roughPercent(mean) : ofPeriod,
  };
}

/** The requests that the scenario's objective covers: `requests from buyers to checkout`. */
export function objectiveRequests({ scenario }: Result): string {
  const { clients, endpoints } = scenario.objectiveScope ?? {};
  return ['requests', clients && `from ${clients.join(', ')}`, endpoints && `to ${endpoints.join(', ')}`]
    .filter(Boolean)
    .join(' ');
}

function missedObjective({ service, objective }: HarmFinding, result: Result): KeyNumber | undefined {
  const { summary } = result;
  if (objective === undefined) return undefined;
  const { missed, allowed, withinSeconds } = objective;
  const { slow = 1, unanswered = 1 } = summary.objective ?? {};
  const ways = [unanswered > 0 && 'failed', slow > 0 && withinSeconds && `took over ${formatSeconds(withinSeconds)}`];
  const services = summary.system?.services ?? {};
  const needsName =
    service && Object.values(services).filter(({ kind }) => kind === services[service]?.kind).length !== 1;
  const share =
    roughPercent(missed) === roughPercent(allowed)
      ? `${besideLimit(missed, allowed, 0.01, 1)} %`
      : roughPercent(missed);
  const ofMessages = `of the messages were not done${withinSeconds ? ` within ${formatSeconds(withinSeconds)}` : ''}`;
  return {
    label: needsName ? `Missed objective (${service})` : 'Missed objective',
    value: `${share} ${service === undefined ? `of the ${objectiveRequests(result)} ${ways.filter(Boolean).join(' or ')}` : ofMessages}`,
    note: `${digits(100 * allowed, 6)} % allowed`,
  };
}

/** Undefined for unavailability. */
export function harmNumber(harm: HarmFinding, result: Result): KeyNumber | undefined {
  const { violations, expectations } = result;
  if (harm.kind === 'lost data') return lostData(harm, result);
  if (harm.kind === 'failed work' || harm.kind === 'degradation') return declaredNumber(harm.metric, result);
  if (harm.kind === 'no recovery') return lastingFailure(result);
  if (harm.kind === 'violation') {
    const property = violations.at(0)?.property ?? 'an invariant';
    const seeds = new Set(violations.flatMap((each) => (each.property === property ? each.seed : [])));
    return { label: 'Violated', value: property + inRuns(seeds.size, result) };
  }
  const outcome = expectations.find(({ expression }) => expression === harm.measure);
  const missed = outcome && {
    label: 'Missed expectation',
    value: outcome.expression,
    note: `measured ${formatOutcome(outcome, result)}`,
  };
  return missedObjective(harm, result) ?? missed;
}

/** A store whose simulated reads were stale has no share of stale reads if that cannot be extrapolated. */
const unknownStaleReads = ({ summary: { stores = {} } }: Result): KeyNumber[] =>
  Object.entries(stores).flatMap(([name, { versionsBehind, staleReads }]) =>
    staleReads === undefined && versionsBehind?.mean
      ? {
          label: `Stale reads (${name})`,
          value: 'some, but unknown in extrapolated time',
          note: '--no-fast-forward counts them',
          isBad: true,
        }
      : [],
  );

/** The metrics that declare a `summaryLabel` and are not among the harms: those that are none, such as a hit rate, and unknown ones. */
export const declaredNumbers = (result: Result): KeyNumber[] => [
  ...unknownStaleReads(result),
  ...[...metricsOf(result.summary)].flatMap(([name, mean]) => {
    const { summaryLabel, better } = findMetric(name)?.metric ?? {};
    return summaryLabel !== undefined && better !== 'lower' && mean > 0 ? declaredNumber(name, result) : [];
  }),
];

/** It counts the jobs that arrived in the measured period, as the table of the cluster does. */
export function workNumber({ service, name, offered, completed }: WorkFinding, result: Result): KeyNumber {
  const [finished = completed, unfinished] = ['finished', 'unfinished'].map(
    (count) => [...metricsOf(result.summary)].find(([metric]) => metric.endsWith(`.${service}.${count}`))?.[1],
  );
  return {
    label: `Finished ${name} (${service})`,
    value: `${formatWhole(finished)} of ${formatWhole(offered)}${result.runs.length > 1 ? ' per run' : ''}`,
    note: unfinished ? `${formatWhole(unfinished)} still running or waiting` : undefined,
  };
}

/** The row that is the answer. Undefined if the availability is. */
export function answerNumber({ harms, availability, work }: RunFindings, result: Result): KeyNumber | undefined {
  if (harms.length > 0) return harmNumber(harms[0], result);
  return availability === undefined && work.length > 0 ? workNumber(work[0], result) : undefined;
}
