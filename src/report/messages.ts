/** The notes that accompany the metrics of a result, on the page and in the terminal. */

import { formatShare } from '../core/units/format-quantity.ts';
import type { IncidentEstimate } from '../engine/measure/estimate-result.ts';
import { withoutTotal } from '../engine/measure/latency-totals.ts';
import { EFFECTIVE_CYCLES_MIN } from '../engine/measure/rare-events/estimate-rare-events.ts';
import type { RareEventsSummary, RareEventsWarning } from '../engine/measure/rare-events/rare-events-summary.ts';
import type { Result, Summary } from '../engine/measure/result.ts';
import { downtimeBasis } from './downtime-basis.ts';
import { extrapolationClause } from './fast-forward-messages.ts';
import { isYearly } from './findings/availability-finding.ts';
import { formatCount, formatSeconds } from './format.ts';

const AMOUNTS = {
  'a year': ' Amounts are those of a year, unless they state another basis.',
  'per run': ' Amounts are means per run.',
  'in the run': '',
} as const;

/** How much simulated time a result covers, and how much of it was skipped. */
export function coverageSentence(result: Result): string {
  const { virtualSeconds, skippedSeconds, fastForward, estimate } = result.summary;
  const because = result.method ? `, because ${result.method.reason}` : '';
  const amounts = AMOUNTS[downtimeBasis(result).per];
  if (estimate !== undefined) {
    const { samples, classes, events } = estimate;
    const made = `${formatCount(samples)} short runs of ${classes.length} ${classes.length === 1 ? 'class' : 'classes'}, ${formatCount(events)} events`;
    if (result.rough !== undefined) return `Roughly estimated from ${made}.${amounts}`;
    return [`Estimated by incidents${because}: ${made}.${amounts}`, checkSentence(estimate) ?? []].flat().join(' ');
  }
  const runs = result.runs.length;
  const events = result.runs.reduce((sum, run) => sum + run.events, 0);
  const each = result.scenario.durationSeconds;
  const planned = result.scenario.runs;
  const first = result.runs[0]?.seed;
  const last = result.runs.at(-1)?.seed;
  const covered =
    runs === 1
      ? `One run (seed ${first}) of ${formatSeconds(each)} of simulated time`
      : `${formatCount(runs)} runs (seeds ${first} to ${last}) of ${formatSeconds(each)} of simulated time, ${formatSeconds(virtualSeconds)} in all`;
  const stopped =
    result.interrupted && !result.isEarly ? ` Stopped early: ${formatCount(planned)} runs were asked for.` : '';
  const skipped =
    skippedSeconds > 0
      ? `${formatShare(skippedSeconds / virtualSeconds)} of it skipped while the cluster was idle`
      : 'none of it skipped';
  const passed = fastForward === undefined ? skipped : extrapolationClause(fastForward, virtualSeconds);
  return `${covered}; ${passed}; ${formatCount(events)} events.${stopped}${amounts}${because && ` The runs are sequential${because}.`}`;
}

/** Why the result is not the one that was asked for. Empty if it is. */
export function stoppedSentences(result: Result, isBrief = false): string[] {
  const { interrupted, isEarly, rough } = result;
  if (rough !== undefined && isBrief)
    return [`This rough answer is unchecked${rough.isBound ? ', and lacks some causes' : ''}.`];
  const stopped = interrupted
    ? [`${isEarly ? 'This is an early answer, from' : 'Stopped early, after'} ${finishedRuns(result)}.`]
    : [];
  const texts = [...(rough ? roughSentences(result) : stopped), ...(isEarly ? [STILL_RUNNING] : [])];
  return texts.length === 0 ? [] : [texts.join(' ')];
}

export const finishedRuns = ({ runs, scenario }: Result): string =>
  `${formatCount(runs.length)} of ${formatCount(scenario.runs)} runs`;

export const STILL_RUNNING = 'The command was still running when it wrote this report.';

const ROUGH_BASES = { 'first samples': 'the first samples of an estimate', 'chained run': 'a chained run' } as const;

export const roughSentences = ({ rough }: Result): string[] =>
  rough === undefined ? [] : [`This is a rough answer, from ${ROUGH_BASES[rough.basis]}.`, ...rough.assumptions];

/** What the estimate's own experiments have shown. */
export function checkSentence({ checked }: IncidentEstimate): string | undefined {
  if (checked === undefined) return undefined;
  const { incidents, triggers } = checked;
  const chained = `${incidents} ${incidents === 1 ? 'incident' : 'incidents'} of a chained run showed no cost that contradicts the samples.`;
  const forced = `The system recovered from ${triggers} forced ${triggers === 1 ? 'mechanism' : 'mechanisms'} that can trigger by chance.`;
  return [incidents > 0 && chained, triggers > 0 && forced].filter(Boolean).join(' ') || undefined;
}

/** The method in a few words. */
export function methodLine(result: Result): string {
  const { runs, scenario } = result;
  const { estimate, fastForward } = result.summary;
  if (estimate !== undefined)
    return `Estimated from ${formatCount(estimate.samples)} short simulations${isYearly(result) ? ', scaled to a year' : ''}.`;
  const length =
    formatSeconds(scenario.durationSeconds) + (fastForward?.extrapolatedSeconds ? ', partly extrapolated' : '');
  return runs.length === 1
    ? `One run of ${length}, seed ${runs[0].seed}.`
    : `${formatCount(runs.length)} runs of ${length}.`;
}

const MAX_ZONES = 3;
/** With random faults, like zones differ by this much by chance. */
const ALIKE_RATIO = 2;

/** Explains what downtime means with several zones, and which zones were down. Undefined if no explanation is needed. */
export function downtimeSentence(result: Result): string | undefined {
  const { availability, virtualSeconds, system } = result.summary;
  const { format, per } = downtimeBasis(result);
  const zones = Object.entries(availability.time?.byZone ?? {});
  const down = zones
    .map(([zone, share]) => ({ zone, seconds: (1 - share) * virtualSeconds }))
    .filter(({ seconds }) => seconds > 0)
    .sort((a, b) => b.seconds - a.seconds);
  if (zones.length < 2 || down.length === 0) return undefined;
  const named = down.slice(0, MAX_ZONES).map(({ zone, seconds }) => `${zone} for ${format(seconds)}`);
  const others = zones.length - named.length;
  const rest = down.length > named.length ? 'less' : 'never';
  const end = others === 0 ? '' : `, ${others === 1 ? 'the other' : `the other ${others}`} ${rest}`;
  const hasSeveralProbes = (system?.clients ?? []).filter(({ probe }) => probe).length > 1;
  const [over, by] = hasSeveralProbes ? ['pairs of probe and zone', 'probe/zone'] : ['zones that send probes', 'zone'];
  const mean = `Downtime is the mean over the ${zones.length} ${over}.`;
  const isAlike = down.length === zones.length && down[0].seconds <= ALIKE_RATIO * down[down.length - 1].seconds;
  if (isAlike && result.scenario.scripted !== true) return mean;
  return `${mean} Downtime ${per} by ${by}: ${named.join(', ')}${end}.`;
}

const MAX_OPERATIONS = 3;

/** `120 by users (write), 3 by probes, and 2 more`; undefined if all are 0. */
function named(
  { latency }: Summary,
  countOf: (quantiles: Summary['latency'][string][string]) => number | undefined,
  format = formatCount,
): string | undefined {
  const counts = Object.entries(latency)
    .flatMap(([client, operations]) =>
      withoutTotal(operations).map(([operation, of]) => ({
        name: operation === 'call' ? client : `${client} (${operation})`,
        count: countOf(of) ?? 0,
      })),
    )
    .filter(({ count }) => count > 0)
    .sort((a, b) => b.count - a.count);
  if (counts.length === 0) return undefined;
  const first = counts.slice(0, MAX_OPERATIONS).map(({ name, count }) => `${format(count)} by ${name}`);
  const rest = counts.length - first.length;
  return `${first.join(', ')}${rest > 0 ? `, and ${rest} more` : ''}`;
}

/** Says which requests are missing from the latency table. Undefined if every request was answered. */
export function unansweredSentence(result: Result): string | undefined {
  const missing = named(result.summary, ({ unanswered }) => unanswered, downtimeBasis(result).count);
  return missing && `Failed requests are not in these latencies: ${missing}.`;
}

/**
 * Says from how many simulated responses the table's other latencies are extrapolated. Undefined if every response was
 * simulated.
 */
export function simulatedSentence({ summary, runs }: Result): string | undefined {
  const simulated = named(summary, (quantiles) => quantiles.simulated);
  return (
    simulated &&
    `Simulated requests${runs.length > 1 ? ', in all runs' : ''}: ${simulated}. The other latencies are extrapolated from them.`
  );
}

const WARNINGS: Readonly<Record<RareEventsWarning, string>> = {
  'few-effective-cycles': `fewer than ${EFFECTIVE_CYCLES_MIN} effective cycles: the interval is too narrow, simulate more`,
  'weights-off': 'the mean likelihood ratio is not 1: simulate more cycles, or change rareEvents.bias',
  'cycles-cut-off': 'cycles that did not become idle in time are omitted, so the unavailability is too low',
};

/** An estimate from fewer cycles than this is not shown. */
const SHOWN_MIN = 10;

/** The causes of rare events that were observed often enough to report, largest first. */
export const seenCauses = ({ causes }: RareEventsSummary): RareEventsSummary['causes'] =>
  causes.filter(({ unavailability }) => unavailability.effectiveCycles >= SHOWN_MIN);

/** Says what the rare-event estimates are based on, and when they are unreliable. Uses plain spaces. */
export function rareEventsSentences(rare: RareEventsSummary): string[] {
  const { cycles, cycleSeconds, warnings } = rare;
  const gains = seenCauses(rare)
    .filter(({ unavailability }) => (unavailability.varianceReduction ?? 0) > 1)
    .map(({ cause, unavailability }) => {
      const { varianceReduction, effectiveCycles, relativeError } = unavailability;
      const doubt = effectiveCycles < EFFECTIVE_CYCLES_MIN ? ', too few to trust the interval' : '';
      const error = `±${Math.round((relativeError ?? 0) * 100)} % from ${formatCount(Math.round(effectiveCycles))} effective cycles${doubt}`;
      const factor = Number((varianceReduction ?? 0).toPrecision(2));
      return `${cause}: ${error}, ${formatCount(factor)} times fewer events than plain simulation needs`;
    });
  return [
    `${formatCount(cycles)} cycles of ${formatSeconds(cycleSeconds)} on average, by failure biasing`,
    ...gains.slice(0, 2),
    ...warnings.map((warning) => WARNINGS[warning]),
  ];
}
