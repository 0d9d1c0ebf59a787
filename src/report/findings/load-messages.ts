/** The sentences about the distribution of load. Each states what was measured, and gives no advice. */

import { askFamilies } from '../../engine/measure/metric-families.ts';
import { UNEVEN_RATIO } from '../../engine/measure/overview/find-uneven-period.ts';
import type { LoadResource, Result, UnevenPeriod } from '../../engine/measure/result.ts';
import { formatCount, formatRate } from '../format.ts';
import { SATURATED, wholePercent } from './cause-messages.ts';
import type { LoadFinding } from './findings.ts';
import { inRuns } from './harm-messages.ts';
import { type KeyNumber, valueWithNote } from './key-number.ts';
import { spanText } from './messages.ts';
import { roughSeconds } from './rounding.ts';

/** A server's requests, or its leaders, count as more than its share from this ratio on. */
const MORE_THAN_SHARE = 1.2;
/** Among idle servers, one stands out from this many times its share on. */
const FAVOURED_RATIO = 2;
/** A sentence says how long a window was from this length on, since it can then hide a whole incident. */
const LONG_WINDOW_SECONDS = 3600;
/** A range is named from this share of the requests on. */
const HOT_RANGE_SHARE = 0.25;
const ROWS_MAX = 2;

const rateText = (rate: number): string => formatRate(Number(rate.toPrecision(rate < 100 ? 2 : 3)));

const waitingText = (requests: number): string => `${formatCount(Math.round(requests))} requests waiting`;

/** `73 %`, or `120/s` for requests. */
export const useText = (resource: LoadResource, use: number): string =>
  resource === 'requests' ? `${rateText(use)}/s` : wholePercent(use >= 0.995 ? 1 : use);

const USES: Partial<Record<LoadResource, string>> = { CPU: 'CPU', slots: 'utilization', disk: 'disk I/O load' };

const withResource = (resource: LoadResource, use: number): string =>
  resource === 'requests'
    ? `${rateText(use)} request${rateText(use) === '1' ? '' : 's'}/s`
    : `${useText(resource, use)} ${USES[resource] ?? `${resource} use`}`;

/** Why the server stands out, as far as that was counted. */
export function reasonOf(
  { server, ready, hot, use, othersUse, leaders, hotShard, requestRatio }: UnevenPeriod,
  { resource }: LoadFinding,
): string | undefined {
  const useRatio = (use * ready) / (hot * use + (ready - hot) * othersUse);
  // Its leaders must account for at least half of its excess.
  const isCrowded =
    leaders !== undefined && (leaders.onServer * ready) / leaders.all >= Math.max(MORE_THAN_SHARE, (1 + useRatio) / 2);
  const reasons = [
    isCrowded && `${server} leads ${Math.round(leaders.onServer)} of ${Math.round(leaders.all)} shards`,
    hotShard && `the shard ${hotShard.name} gets ${wholePercent(hotShard.share)} of the requests`,
  ].filter(Boolean);
  if (reasons.length > 0) return reasons.join(', and ');
  if (requestRatio === undefined || resource === 'requests') return undefined;
  return requestRatio >= MORE_THAN_SHARE
    ? `${server} gets ${requestRatio.toFixed(1)} times the mean number of requests`
    : `${server} gets no more requests than the others`;
}

function hotRangeText({ service }: LoadFinding, { summary }: Result): string | undefined {
  const range = askFamilies(summary, service, (family, measured) => family.hottestRange?.(measured)) ?? 0;
  return range >= HOT_RANGE_SHARE ? `its busiest range gets ${wholePercent(range)} of the requests` : undefined;
}

/** A light load is said to be even if it is, but it is never called uneven. */
function spreadWords(finding: LoadFinding): string {
  const { verdict, resource, servers = 1, ready, imbalance, worstImbalance, underused, leaderShare = 1 } = finding;
  // Over a long run, each replica leads for a while.
  const takeTurns = resource === 'requests' && worstImbalance >= FAVOURED_RATIO;
  if (verdict === 'idle' && ready[1] === 1) return 'single server';
  if (verdict === 'idle') return imbalance < UNEVEN_RATIO && !takeTurns ? 'even' : 'all nearly idle';
  if (verdict === 'leader') return `${leaderShare > 0.995 ? 'all' : wholePercent(leaderShare)} on the leader`;
  if (verdict === 'single') return servers > 1 ? `1 of ${servers} servers ready` : 'single server';
  if (underused) return 'some servers underused';
  return verdict === 'undecided' ? 'roughly even' : verdict;
}

function unevenNumber(finding: LoadFinding, uneven: UnevenPeriod, result: Result): Omit<KeyNumber, 'label'> {
  const { resource, runs } = finding;
  const { server, zone, hot, use, othersUse, peakWaiting = 0, isThroughout, startSeconds, endSeconds } = uneven;
  const subject = zone !== undefined ? `zone ${zone}` : hot > 1 ? `${hot} servers` : server;
  const isAllSaturated = resource !== 'requests' && othersUse >= SATURATED && peakWaiting > 1;
  // A mean below saturation would hide that these servers were overloaded.
  const isUnderstated = resource !== 'requests' && use < SATURATED && peakWaiting > 1;
  const level = isUnderstated ? 'overloaded at times' : `at ${withResource(resource, use)}`;
  const length = isThroughout ? ' throughout' : ` for ${roughSeconds(endSeconds - startSeconds)}`;
  return {
    value: `uneven${length}${runs < result.runs.length ? inRuns(runs, result) : ''}`,
    note: isAllSaturated
      ? `all saturated, longest queue at ${server}`
      : `${subject} ${level}, the others at ${(isUnderstated ? withResource : useText)(resource, othersUse)}`,
    isBad: true,
  };
}

/** A server that answers at once, as a broken one may, can attract most requests and still be idle. */
function favouredServer({ service, ready }: LoadFinding, { summary }: Result): string | undefined {
  const nodes = summary.load[service]?.nodes ?? [];
  const all = nodes.reduce((sum, { requests }) => sum + requests, 0);
  const most = nodes.find(({ requests }) => requests / all >= FAVOURED_RATIO / ready[0]);
  return most && `${most.id} gets ${wholePercent(most.requests / all)} of the requests`;
}

function loadNumber(finding: LoadFinding, result: Result): KeyNumber {
  const {
    service,
    resource,
    verdict,
    ready,
    meanUse,
    leaderUse,
    peakUse = 0,
    uneven,
    underused,
    overloaded,
    runs,
  } = finding;
  const label = `Load on ${service}`;
  // An overload of most runs says more than the uneven load of a few.
  const isIncidental = 2 * runs < result.runs.length && isSaturated(finding, result);
  if (uneven !== undefined && !isIncidental) return { label, ...unevenNumber(finding, uneven, result) };
  const { availability, system } = result.summary;
  const { bottleneck, lostShare = 0 } = system?.services[service] ?? {};
  const note =
    verdict === 'even' && !underused ? 'evenly spread' : spreadWords(finding) + (uneven ? inRuns(runs, result) : '');
  // A server that sheds its excess has no long queue, so its losses show a longer overload than `overloaded` has.
  const shedSeconds = bottleneck
    ? lostShare * (1 - (availability.requests?.mean ?? 1)) * result.scenario.durationSeconds
    : 0;
  if (overloaded !== undefined && overloaded.totalSeconds >= shedSeconds / 2) {
    return { label, value: `overloaded for ${roughSeconds(overloaded.totalSeconds)}`, note, isBad: true };
  }
  const isOnOne = verdict === 'idle' && ready[1] > 1 && finding.imbalance > 0.995 * ready[1];
  if (isOnOne && !isSaturated(finding, result)) return { label, value: 'all on one server, which is nearly idle' };
  const favoured = verdict === 'idle' && !isSaturated(finding, result) && favouredServer(finding, result);
  if (favoured) return { label, value: `${favoured}, but all are nearly idle` };
  const use = leaderUse ?? meanUse;
  const each = leaderUse === undefined && ready[1] > 1 && resource === 'requests' ? ' on average' : '';
  const level = `${spreadWords(finding)}, ${withResource(resource, use)}${each}`;
  if (isSaturated(finding, result)) {
    const value =
      bottleneck === 'bandwidth'
        ? 'limited by its bandwidth'
        : meanUse >= SATURATED && resource !== 'requests'
          ? 'overloaded'
          : 'overloaded for part of the run';
    return { label, value, note, isBad: true };
  }
  if (underused) return { label, value: level, note: `${underused.name} at ${useText(resource, underused.use)}` };
  const hasPeak =
    resource !== 'requests' && verdict !== 'idle' && peakUse > use && wholePercent(peakUse) !== wholePercent(use);
  return { label, value: level, note: hasPeak ? `peak ${useText(resource, peakUse)}` : undefined };
}

/** For the full report: the row of a service, with its times and reasons. */
export function loadClause(finding: LoadFinding, result: Result): string {
  const { uneven, overloaded, seed, windowSeconds } = finding;
  return [
    valueWithNote(loadNumber(finding, result)),
    uneven && !uneven.isThroughout && spanText(uneven),
    (uneven?.peakWaiting ?? 0) > 1 && `up to ${waitingText(uneven?.peakWaiting ?? 0)}`,
    uneven && reasonOf(uneven, finding),
    uneven && hotRangeText(finding, result),
    !uneven &&
      isSaturated(finding, result) &&
      `${withResource(finding.resource, finding.leaderUse ?? finding.meanUse)} on average`,
    overloaded && `longest overload ${spanText(overloaded)}`,
    isNotable(finding) && result.runs.length > 1 && `seed ${seed}`,
    windowSeconds >= LONG_WINDOW_SECONDS && `measured in periods of ${roughSeconds(windowSeconds)}`,
  ]
    .filter(Boolean)
    .join('; ');
}

export const isNotable = ({ uneven, overloaded }: LoadFinding): boolean =>
  uneven !== undefined || overloaded !== undefined;

/**
 * The service that answers whether the load was even, if none is uneven or overloaded: the busiest of those that have something to spread.
 * Requests stand in for a resource that is hardly used.
 */
function busiestOf(load: readonly LoadFinding[]): LoadFinding {
  const rank = ({ verdict, resource, meanUse, leaderUse }: LoadFinding): number =>
    (verdict === 'idle' ? 0 : verdict === 'single' ? 2 : 4) + (resource === 'requests' ? 0 : (leaderUse ?? meanUse));
  return load.reduce((best, each) => (rank(each) > rank(best) ? each : best));
}

/** It has a long queue, or has lost requests for lack of capacity. */
const isSaturated = (finding: LoadFinding, { summary, causes }: Result): boolean =>
  causes?.causes.some(({ service, mechanism }) => service === finding.service && mechanism === 'overload') ||
  finding.overloaded !== undefined ||
  summary.system?.services[finding.service]?.bottleneck !== undefined;

/** The uneven services that are worth a word. One whose resources are hardly used is not, beside one that is saturated. */
export function unevenServices(load: readonly LoadFinding[], result: Result): LoadFinding[] {
  const hasSaturated = load.some((finding) => isSaturated(finding, result));
  return load.filter(({ uneven, resource }) => uneven !== undefined && !(hasSaturated && resource === 'requests'));
}

/** The services that are uneven or saturated, with the work that they repeat; or else the one that failed, or the busiest. `load` has the most notable first. */
export function loadNumbers(load: readonly LoadFinding[], result: Result): KeyNumber[] {
  const unevenOnes = unevenServices(load, result);
  const blamed = load.find(
    ({ service, verdict }) =>
      service === result.causes?.causes[0]?.service && verdict !== 'idle' && verdict !== 'single',
  );
  const notable = load.filter((each) => unevenOnes.includes(each) || isSaturated(each, result)).slice(0, ROWS_MAX);
  return (notable.length > 0 || load.length === 0 ? notable : [blamed ?? busiestOf(load)]).flatMap((finding) => {
    const { saturatingRetries, duplicateWork } = result.summary.system?.services[finding.service] ?? {};
    const repeated = Object.entries({ Retries: saturatingRetries, Duplicates: duplicateWork?.share }).flatMap(
      ([label, share]) =>
        share === undefined ? [] : { label, value: `${wholePercent(share)} of the load on ${finding.service}` },
    );
    const reason =
      !result.causes && finding.uneven && (hotRangeText(finding, result) ?? reasonOf(finding.uneven, finding));
    return [
      loadNumber(finding, result),
      ...(reason ? [{ label: `Traffic to ${finding.service}`, value: reason }] : []),
      ...repeated,
    ];
  });
}
