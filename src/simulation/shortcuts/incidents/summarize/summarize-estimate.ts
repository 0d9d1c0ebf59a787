/**
 * The summary that the runs of a scenario are expected to have, from its samples. Counts and sums keep their meaning: they are totals
 * over the scenario's runs, as expected values.
 */

import { getOrCreate } from '../../../../core/get-or-create.ts';
import { pow } from '../../../../core/maths/pow.ts';
import { createHistogram, type Histogram, type HistogramData } from '../../../../core/statistics/histogram.ts';
import { downtimeSecondsPerYear, nines } from '../../../../core/statistics/nines.ts';
import { toSeconds, YEAR } from '../../../../core/time.ts';
import { endpointIn } from '../../../../engine/kernel/observations/call-name.ts';
import { quantilesOf } from '../../../../engine/measure/aggregate-runs.ts';
import {
  attributionFromKey,
  type CauseTable,
  type ServiceSummary,
} from '../../../../engine/measure/causes/attribution.ts';
import { causeTable } from '../../../../engine/measure/causes/summarize-causes.ts';
import { withCensored } from '../../../../engine/measure/censored-metrics.ts';
import { withOtherPercentiles } from '../../../../engine/measure/combine/other-percentiles.ts';
import { latencyName } from '../../../../engine/measure/combine/run-parts.ts';
import type { MergedTimes } from '../../../../engine/measure/combine/run-times.ts';
import type { ObjectiveSummary } from '../../../../engine/measure/objective/objective.ts';
import type { AvailabilityEstimate, Quantiles, Summary } from '../../../../engine/measure/result.ts';
import { latencyWithTimeouts } from '../../../../engine/measure/timed-out-latency.ts';
import { hasLatencyTotal } from '../../../../engine/service-runtime/registry.ts';
import { metricsNamedBy } from '../../../expectation.ts';
import { hasUserUptime } from '../sample/user-downtime.ts';
import { sumOf } from '../sums.ts';
import { summarizeLoad } from './estimate-load.ts';
import { type Estimation, type FinishedSample, weightOf } from './estimation.ts';
import { familySections } from './family-metrics.ts';
import { drawPeriods, shareWithin } from './outlook.ts';

/** The interval of a loss that no sample has shown reaches from 0 to what the samples cannot rule out. */
export function availabilityOf(estimation: Estimation, amount: string): AvailabilityEstimate {
  const { mean: loss, low, high } = estimation.interval(amount);
  const whole = estimation.whole(amount);
  const mean = loss > ROUNDING * whole ? 1 - loss / whole : 1;
  return {
    mean,
    ci95: [1 - high / whole, mean < 1 ? 1 - low / whole : 1],
    nines: mean < 1 ? nines(mean) : null,
    downtimeSecondsPerYear: downtimeSecondsPerYear(mean),
  };
}

/** A smaller share is left over from subtracting sums. */
const ROUNDING = 1e-14;

export function summarizeEstimate(estimation: Estimation): Summary {
  const objective = objectiveOf(estimation);
  return withCensored({ ...summarizeAmounts(estimation, Math.round), ...(objective && { objective }) }, []);
}

type Rounding = (count: number) => number;

/** Collects the merged times, by the names of `timesOfRun`. */
type Histograms = Map<string, MergedTimes>;

/** The summary without the objective. */
export function summarizeAmounts(estimation: Estimation, round: Rounding): Summary {
  const { scenario } = estimation;
  const { runs } = scenario;
  const { outcomes } = estimation.data;
  const virtualSeconds = runs * toSeconds(scenario.duration);
  const names = estimation.amountNames();
  /** The totals of a table's rows over all runs. With `whole`, they are scaled to add up to it, which rows cut off at 0 would not. */
  const rows = (prefix: string, whole?: number): [key: string, amount: number][] => {
    const own = names.filter((name) => name.startsWith(`${prefix}\n`));
    const totals = own.map((name) => runs * estimation.total(name));
    const scale = whole === undefined ? 1 : whole / sumOf(totals, (each) => each) || 0;
    return own.map((name, i) => [name.slice(prefix.length + 1), scale * totals[i]]);
  };
  const count = (amount: string): number => round(runs * estimation.total(amount));
  const attempted = count('requests');
  const lost = count('lost');
  const failed = Math.min(lost, count('failed'));
  const causes = {
    downtime: tableOf(rows('down', runs * estimation.total('down'))),
    lostRequests: tableOf(rows('lost', lost).map(([key, amount]) => [key, round(amount)])),
  };
  const incidents = new Map(rows('incidents').map(([cause, amount]) => [cause, round(amount)]));
  const byZone = Object.fromEntries(rows('zone').map(([zone, seconds]) => [zone, 1 - seconds / virtualSeconds]));
  const { clients = [], services = {} } = outcomes[0].system ?? {};
  const serviceDown = new Map(rows('service'));
  const summarizeService = (name: string): ServiceSummary => {
    const [down, own] = [causes.downtime, causes.lostRequests].map(
      ({ byService }) => byService.find((group) => group.name === name) ?? { amount: 0, share: 0 },
    );
    const isCalled = [...clients, ...Object.values(services).flatMap(({ calls }) => calls)].some(
      ({ target }) => target === name,
    );
    const seconds = Math.max(serviceDown.get(name) ?? 0, down.amount);
    const availability = Math.max(0, 1 - Math.max(seconds / virtualSeconds, own.amount / attempted));
    const { kind, calls } = services[name];
    return { kind, calls, ...(isCalled && { availability }), downtimeShare: down.share, lostShare: own.share };
  };
  const histograms: Histograms = new Map();
  const summary: Summary = {
    virtualSeconds,
    skippedSeconds: 0,
    cost: { perYear: (estimation.total('cost') * YEAR) / scenario.duration },
    availability: {
      ...(estimation.headline === 'down' && { time: { ...availabilityOf(estimation, 'down'), byZone } }),
      ...(attempted > 0 && {
        requests: {
          ...availabilityOf(estimation, 'lost'),
          attempted,
          ok: attempted - lost,
          failed,
          unknown: lost - failed,
        },
        userUptime: hasUserUptime(estimation.scenario) ? availabilityOf(estimation, 'userDown') : undefined,
      }),
    },
    windowedUserUptime: [],
    downtime: causes.downtime.byCause.map(({ name: cause, amount: seconds, share }) => {
      return { cause, incidents: incidents.get(cause) ?? 0, seconds, share };
    }),
    incidents: sumOf([...incidents.values()], (each) => each),
    ...failoversOf(estimation, round, histograms),
    latency: latenciesOf(
      estimation,
      { unanswered: new Map(rows('unanswered')), timeouts: new Map(rows('timeouts')) },
      round,
      histograms,
    ),
    ...familySections(estimation),
    load: summarizeLoad(estimation),
    ...errorsOf(rows('errors', lost), round),
    causes,
    system: {
      clients,
      services: Object.fromEntries(Object.keys(services).map((name) => [name, summarizeService(name)])),
    },
    violations: sumOf(outcomes, ({ violations }) => sumOf(violations, ({ count = 1 }) => count)),
  };
  return withOtherPercentiles(summary, metricsNamedBy(scenario.expect), (name) => histograms.get(name));
}

/** Amounts in binary fractions add up exactly, so a single cause has a share of exactly 1. */
const FRACTIONS = 1 << 20;

const tableOf = (rows: readonly (readonly [string, number])[]): CauseTable =>
  causeTable(
    rows.map(([key, amount]) => ({ ...attributionFromKey(key), amount: Math.round(amount * FRACTIONS) / FRACTIONS })),
  );

function errorsOf(
  rows: readonly (readonly [string, number])[],
  round: Rounding,
): Pick<Summary, 'errors' | 'errorsByService'> {
  const errors = new Map<string, number>();
  const byService = new Map<string, [string, number][]>();
  for (const [key, amount] of rows.toSorted(([, a], [, b]) => b - a)) {
    const [service, reason] = key.split('\n');
    const count = round(amount);
    if (count === 0) continue;
    errors.set(reason, (errors.get(reason) ?? 0) + count);
    getOrCreate(byService, service, (): [string, number][] => []).push([reason, count]);
  }
  return {
    errors: Object.fromEntries(errors),
    errorsByService: Object.fromEntries([...byService].map(([service, own]) => [service, Object.fromEntries(own)])),
  };
}

/**
 * Each sample of an episode, and how many episodes of all runs it stands for. The sample of an overlap stands for its incidents too, so
 * their own strata stand only for the others.
 */
function weightedEpisodes(estimation: Estimation): (FinishedSample & { readonly times: number })[] {
  const all = estimation.strata
    .filter(({ order }) => order > 0)
    .flatMap((stratum) =>
      stratum.samples.map((sample) => ({
        stratum,
        sample,
        count: (stratum.count * weightOf(stratum, sample)) / stratum.samples.length,
      })),
    );
  const overlapped = new Map<string, number>();
  for (const { sample, count } of all)
    for (const { stratum, scale } of estimation.partsOf(sample))
      overlapped.set(stratum.key, (overlapped.get(stratum.key) ?? 0) + (count * scale) / stratum.count);
  return all.map(({ stratum, sample, count }) => ({
    ...sample,
    times: estimation.scenario.runs * count * Math.max(0, 1 - (overlapped.get(stratum.key) ?? 0)),
  }));
}

/** Histograms count whole values, so each failover is recorded as this many. */
const FAILOVER_UNIT = 10_000;

function failoversOf(
  estimation: Estimation,
  round: Rounding,
  histograms: Histograms,
): Pick<Summary, 'failover' | 'failoverByStore'> {
  const all = createHistogram();
  const byStore = new Map<string, Histogram>();
  for (const { outcome, times } of weightedEpisodes(estimation).filter((each) => each.times > 0)) {
    for (const { service, seconds, censored } of outcome.failovers) {
      const count = Math.ceil(times * FAILOVER_UNIT);
      const data: HistogramData = {
        count,
        sum: count * seconds,
        max: seconds,
        buckets: [[count, seconds, seconds]],
        ...(censored && { censored: { count, least: seconds } }),
      };
      all.merge(data);
      getOrCreate(byStore, service.split('/')[0], createHistogram).merge(data);
    }
  }
  histograms.set('failover', { histogram: all });
  for (const [store, histogram] of byStore) histograms.set(`failover.${store}`, { histogram });
  const scaled = (histogram: Histogram): Quantiles => {
    return { ...quantilesOf(histogram), count: round(histogram.count / FAILOVER_UNIT) };
  };
  const failoverByStore = Object.fromEntries([...byStore].map(([store, histogram]) => [store, scaled(histogram)]));
  return { failover: scaled(all), failoverByStore };
}

/** A mixture of the samples of episodes, and of the steady samples for the rest of the time. */
function latenciesOf(
  estimation: Estimation,
  { unanswered, timeouts }: Record<'unanswered' | 'timeouts', ReadonlyMap<string, number>>,
  round: Rounding,
  histograms: Histograms,
): Summary['latency'] {
  const { steady, scenario } = estimation;
  const episodes = weightedEpisodes(estimation);
  const steadyRuns =
    scenario.runs -
    sumOf(episodes, ({ outcome, times }) => outcome.amounts.seconds * times) / toSeconds(scenario.duration);
  const steadily = steady.flatMap(({ count, samples }) =>
    samples.map((sample) => ({
      ...sample,
      times: (Math.max(0, steadyRuns) * count) / samples.length / sample.outcome.amounts.seconds,
    })),
  );
  const totalled = scenario.clients
    .filter((client) => hasLatencyTotal(client, scenario.services))
    .map(({ name }) => name);
  /** The latencies that an operation counts in. */
  const namesOf = (name: string): string[] => {
    const client = name.slice(0, name.lastIndexOf('.'));
    return totalled.includes(client) ? [name, `${client}.call`] : [name];
  };
  const countIn = (counts: ReadonlyMap<string, number>, name: string): number =>
    round(sumOf([...counts], ([operation, count]) => (namesOf(operation).includes(name) ? count : 0)));
  const merged = new Map<string, { histogram: Histogram; simulated: number }>();
  for (const { task, outcome, times } of [...steadily, ...episodes]) {
    for (const [name, data] of Object.entries(outcome.latency)) {
      const scale = task.scales[name.slice(0, name.lastIndexOf('.'))];
      for (const each of namesOf(name)) {
        const own = getOrCreate(merged, each, () => ({ histogram: createHistogram(), simulated: 0 }));
        own.histogram.addScaled(createHistogram(data), Math.round(scale * times * data.count));
        own.simulated += outcome.simulated[name];
      }
    }
  }
  const byClient = new Map<string, Record<string, Quantiles>>();
  for (const [name, { histogram, simulated }] of merged) {
    const dot = name.lastIndexOf('.');
    const missing = countIn(unanswered, name);
    const count = countIn(timeouts, name);
    const waitedSeconds = toSeconds(
      scenario.clients.find((client) => client.name === name.slice(0, dot))?.timeout ?? 0,
    );
    const operation = endpointIn(name.slice(dot + 1)) ?? name.slice(dot + 1);
    const timedOut = count > 0 ? { count, waitedSeconds } : undefined;
    histograms.set(latencyName(name), { histogram, timeouts: timedOut });
    getOrCreate(byClient, name.slice(0, dot), (): Record<string, Quantiles> => ({}))[operation] = {
      ...quantilesOf(histogram),
      ...(missing > 0 && { unanswered: missing }),
      ...(timedOut && { withTimeouts: latencyWithTimeouts(histogram, timedOut) }),
      simulated,
    };
  }
  return Object.fromEntries(byClient);
}

function objectiveOf(estimation: Estimation): ObjectiveSummary | undefined {
  const { objective, runs, duration } = estimation.scenario;
  const requests = estimation.total('objective');
  if (objective === undefined || requests === 0) return undefined;
  const { share, within } = objective;
  const { mean: bad, low, high } = estimation.interval('bad');
  const unanswered = Math.min(bad, estimation.total('unanswered'));
  const budgetRequests = (1 - share) * requests;
  const periods = drawPeriods(estimation, 'bad', duration);
  const medianOfWorst = periods[Math.min(periods.length - 1, Math.floor(pow(0.5, 1 / runs) * periods.length))];
  return {
    share,
    ...(within !== undefined && { withinSeconds: toSeconds(within) }),
    requests,
    unanswered,
    slow: bad - unanswered,
    attained: 1 - bad / requests,
    budgetRequests,
    budgetUsed: bad / budgetRequests,
    runs,
    runsMet: runs * shareWithin(periods, budgetRequests),
    worstBudgetUsed: medianOfWorst / budgetRequests,
    isExpected: true,
    estimate: {
      sampled: sumOf(estimation.data.outcomes, ({ simulated }) => sumOf(Object.values(simulated), (each) => each)),
      budgetUsed: [low / budgetRequests, high / budgetRequests],
    },
  };
}
