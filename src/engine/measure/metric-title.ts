/** The names of metrics and axes in words. Reports print them, and a scenario can name a metric by them. */
import { findMetric, metricFamilies } from './metric-families.ts';
import { isPercentile, PERCENTILE_PATTERN, percentileInWords } from './percentiles.ts';

const QUANTILE = `(mean|max|${PERCENTILE_PATTERN})`;

/** Undefined unless it is the mean, the maximum or a percentile. */
function statisticInWords(name: string): string | undefined {
  if (isPercentile(name)) return percentileInWords(name);
  if (name === 'max') return 'maximum';
  return name === 'mean' ? name : undefined;
}

const AVAILABILITIES: Readonly<Record<string, string>> = {
  time: 'availability by time',
  requests: 'success rate',
  userUptime: 'user uptime',
};

const YEARLY_DOWNTIMES: Readonly<Record<string, string>> = {
  time: 'downtime per year',
  requests: 'downtime per year by request',
  userUptime: 'downtime per year by user',
};

const REQUEST_COUNTS: Readonly<Record<string, string>> = {
  attempted: 'attempted requests',
  ok: 'successful requests',
  lost: 'failed requests',
  failed: 'definite failures',
  unknown: 'requests with unknown outcome',
};

const LOAD_MEASURES: Readonly<Record<string, string>> = {
  mean: 'mean requests per node',
  stddev: 'standard deviation of node load',
  cv: 'coefficient of variation of node load',
  peakToMean: 'requests of the busiest node ÷ mean',
  jain: 'Jain’s index of node load',
  gini: 'Gini coefficient of node load',
  imbalance: 'load imbalance',
  worstImbalance: 'worst load imbalance',
  peakWaiting: 'longest mean queue at a server',
};

const ALERT_MEASURES: Readonly<Record<string, string>> = {
  perWeek: 'alerts per week',
  precision: 'justified alerts',
  recall: 'incidents with an alert',
  timeToDetect: 'time to alert',
  timeToReset: 'time to reset the alert',
};

/**
 * By section and metric. A declared title heads a column in the table of its family, so it may say too little without that table.
 * These titles stand on their own.
 */
const STANDALONE_TITLES: ReadonlyMap<string, string> = new Map([
  ['pools.serverHours', 'server hours per run'],
  ['batches.copies', 'speculative copies'],
  ['batches.cores', 'allocated cores'],
  ['batches.failed', 'failed jobs'],
  ['batches.finished', 'finished jobs'],
  ['batches.late', 'late jobs'],
  ['batches.memory', 'allocated memory'],
  ['batches.preemptions', 'preempted tasks'],
  ['batches.submitted', 'submitted jobs'],
  ['batches.unfinished', 'unfinished jobs'],
  ['batches.wasted', 'wasted work'],
  ['caches.maxStaleAge', 'worst staleness'],
  ['caches.offload', 'requests kept from the origin'],
  ['caches.originPeak', 'peak load on the origin'],
  ['caches.originRate', 'load on the origin'],
  ['caches.staleAge', 'mean staleness'],
  ['caches.stillCold', 'servers still cold at the end'],
  ['compression.ratio', 'compression ratio'],
  ['detection.messages', 'messages per member'],
  ['detection.undetected', 'undetected crashes'],
  ['endpoints.availability', 'success rate of the endpoint'],
  ['external.downtime', 'downtime of the external service'],
  ['pools.affinity', 'key affinity'],
  ['pools.degradedShare', 'degraded responses'],
  ['pools.hedges', 'hedged requests'],
  ['pools.lateShare', 'responses that came too late'],
  ['pools.retryShare', 'share of retries'],
]);

/** `heartbeatInterval` and `loss-of-quorum` as words. */
export const inWords = (name: string): string =>
  name
    .replace(/([a-z\d])([A-Z])(?=[a-z])/g, (_, a, b) => `${a} ${b.toLowerCase()}`)
    .replace(/(?<=[a-z])[-.](?=[a-z])/g, ' ');

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** ` (web)`, or nothing if the section has no other client or service than `name`. */
type Owner = (name: string) => string;

/** The first pattern that matches counts. */
const TITLES: readonly (readonly [RegExp, (parts: string[], of: Owner) => string])[] = [
  [/^availability\.(\w+)\.downtimeSecondsPerYear$/, ([measure]) => YEARLY_DOWNTIMES[measure]],
  [/^availability\.(time|requests|userUptime)(?:\.nines)?$/, ([measure]) => AVAILABILITIES[measure]],
  [/^availability\.requests\.(\w+)$/, ([count]) => REQUEST_COUNTS[count] ?? `${count} requests`],
  [/^windowedUserUptime\.(.+)$/, ([seconds]) => `user uptime in the worst ${seconds} s`],
  [
    new RegExp(`^latency\\.(.+)\\.([^.]+)\\.${QUANTILE}$`),
    ([client, operation, q], of) =>
      `${statisticInWords(q)} ${operation === 'call' ? '' : `${operation} `}latency${of(client)}`,
  ],
  [
    /^latency\.(.+)\.([^.]+)\.(count|unanswered)$/,
    ([client, operation, what], of) => `${what === 'count' ? 'answered' : what} ${operation} requests${of(client)}`,
  ],
  [/^failover\.(?:(.+)\.)?count$/, ([store]) => `failovers${store ? ` of ${store}` : ''}`],
  [
    new RegExp(`^failover\\.(?:(.+)\\.)?${QUANTILE}$`),
    ([store, q]) => `${statisticInWords(q)} failover time${store ? ` of ${store}` : ''}`,
  ],
  [
    /^load\.(.+)\.(mean|stddev|cv|peakToMean|jain|gini|imbalance|worstImbalance|peakWaiting)$/,
    ([service, what], of) => LOAD_MEASURES[what] + of(service),
  ],
  [/^services\.(.+)\.(\w+)$/, ([service, what], of) => inWords(what) + of(service)],
  [
    new RegExp(`^regions\\.(.+)\\.(availability|requests|${QUANTILE})$`),
    ([region, what, q]) => `${q ? `${statisticInWords(q)} latency` : what} in ${region}`,
  ],
  [
    new RegExp(`^alerts\\.(?:(.+)\\.)?(${Object.keys(ALERT_MEASURES).join('|')})(?:\\.${QUANTILE})?$`),
    ([alert, what, q]) => `${q ? `${statisticInWords(q)} ` : ''}${ALERT_MEASURES[what]}${alert ? ` (${alert})` : ''}`,
  ],
  [/^changes\.(.+)\.time$/, ([change]) => `duration of the change (${change})`],
  [/^changes\.(.+)\.machineHours$/, ([change], of) => `machine hours for the change${of(change)}`],
  [new RegExp(`^repair\\.timeToRepair\\.${QUANTILE}$`), ([q]) => `${statisticInWords(q)} time to repair`],
  [/^repair\.needless$/, () => 'needless repairs'],
  [/^objective\.attained$/, () => 'SLO attainment'],
  [/^answeredAtEnd$/, () => 'availability in the last tenth of the run'],
  [/^cost\.perYear$/, () => 'cost per year'],
  [/^downtime\.seconds$/, () => 'downtime'],
  [
    /^(downtime|lostRequests)\.(service\.|source\.|cause\.)?(.+)\.(\w+)$/,
    ([table, by, cause, what]) =>
      `${what === 'share' ? 'share of ' : ''}${what === 'incidents' ? what : inWords(table)} ${by === 'source.' ? 'during' : 'from'} ${inWords(cause)}`,
  ],
  [/^errors\.(.+)$/, ([reason]) => `errors: ${inWords(reason)}`],
];

/**
 * `Median write latency` for `latency.app.write.p50`, without a unit. `all`: the names of all metrics of the result. The
 * client or service is named only if there are several.
 */
export function metricTitle(metric: string, all: readonly string[]): string {
  const [section, ...rest] = metric.split('.');
  const of: Owner = (name) =>
    all.some((other) => other.startsWith(`${section}.`) && !other.startsWith(`${section}.${name}.`))
      ? ` (${name})`
      : '';
  for (const [pattern, title] of TITLES) {
    const match = pattern.exec(metric);
    if (match !== null) return capitalized(title(match.slice(1), of));
  }
  const declared = findMetric(metric);
  if (!metricFamilies.has(section) || rest.length < 2) {
    return capitalized(inWords(section) + (rest.length > 0 ? `: ${withQuantile(rest.map(inWords))}` : ''));
  }
  const service = declared?.service ?? rest[0];
  const [key, ...parts] = rest.slice(service.split('.').length);
  const title = STANDALONE_TITLES.get(`${section}.${key}`) ?? declared?.metric.title ?? inWords(key);
  // A metric that is split, as by the class of a job, has the name of that class next.
  const group = declared?.metric.by && parts.length > 0 ? ` of “${parts.shift()}”` : '';
  return capitalized(withQuantile([title, ...parts.map(inWords)]) + group + of(service));
}

function withQuantile(words: readonly string[]): string {
  const statistic = statisticInWords(words.at(-1) ?? '');
  return (statistic ? [statistic, ...words.slice(0, -1)] : words).join(' ');
}
