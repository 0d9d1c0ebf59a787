/** The words by which each metric of a comparison can be named. They come from its full name and from its title in reports. */

import { findMetric } from '../../engine/measure/metric-families.ts';
import { metricTitle } from '../../engine/measure/metric-title.ts';
import { STATISTIC_AT_END } from '../../engine/measure/percentiles.ts';
import type { Scenario } from '../scenario.ts';
import { metricWords } from './metric-words.ts';

type Words = readonly string[];

export interface DescribedMetric {
  readonly name: string;
  /** The service or client that it belongs to. Absent: the whole system. */
  readonly owner?: string;
  /** The ways to say what is measured. A short name has all words of one of them. */
  readonly subjects: readonly Words[];
  /** A short name also has all of these: a percentile, or an owner that does not go without saying. */
  readonly required: Words;
  /** What a short name may add, each with all its words: the owner, an operation, a class of jobs, or a single word. */
  readonly optional: readonly Words[];
}

/** The sources of load of one variant. */
export type LoadSources = Pick<Scenario, 'clients' | 'jobs'>;

/** They exist only for several runs together, so no comparison can use them. */
const OF_SEVERAL_RUNS = /\.(ci95\.\w+|nines|relativeError)$|^availability\.\w+\.mean$/;
/** Users mean the service that they call. The throughput of a cache's origin, for example, counts only the misses. */
const SEEN_BY_CALLERS = /^(services|pools|external)\..+\.(throughput|goodput|offeredLoad|availability|uptime)$/;

/** Usual names that are neither in a metric's full name nor in its title. `needs`: the clients that measure it. */
const USUAL_NAMES: readonly { metrics: RegExp; names: Words; needs?: 'users' | 'probes' }[] = [
  { metrics: /^availability\.requests$/, names: ['availability'], needs: 'users' },
  { metrics: /^availability\.time$/, names: ['availability'], needs: 'probes' },
  { metrics: new RegExp(`^elections\\..+\\.takeover${STATISTIC_AT_END.source}`), names: ['failover', 'failover time'] },
  { metrics: /^cost\.perYear$/, names: ['cost'] },
  { metrics: /^services\..+\.throughput$/, names: ['goodput'] },
  { metrics: /\.utilization$/, names: ['cpu utilization', 'cpu usage', 'server utilization'] },
  { metrics: new RegExp(`^latency\\..+${STATISTIC_AT_END.source}`), names: ['request latency', 'client latency'] },
];

/** The positions of the parts that depend on the scenario. The owner is the first. A region is none: its name is always needed. */
function variableParts(name: string): number[] {
  const [section, ...rest] = name.split('.');
  const declared = section === 'regions' ? undefined : findMetric(name);
  if (section === 'latency' || section === 'endpoints') return [1, 2];
  if (declared !== undefined) return declared.metric.by === undefined ? [1] : [1, 3];
  return ['services', 'load', 'failover'].includes(section) && rest.length > 1 ? [1] : [];
}

/** `usualNames`: further subjects. `needsOwner`: whether the metric of this owner must name it. */
function describe(name: string, usualNames: Words, needsOwner: (owner: string) => boolean): DescribedMetric {
  const parts = name.split('.');
  const variable = variableParts(name);
  const owner = variable.length === 0 ? undefined : parts[1];
  const general = parts.map((part, i) => (variable.includes(i) ? '_' : part)).join('.');
  const statistic = STATISTIC_AT_END.exec(name)?.[1];
  // A count of latencies has no subject in its last part, unlike `stores.kv.staleReads`.
  const key = owner === undefined || name.endsWith('.count') ? '' : general.slice(general.indexOf('_'));
  const subjects = [general, key, metricTitle(general, []), ...usualNames]
    .map((text) => metricWords(text).filter((word) => word !== statistic))
    .filter((words) => words.length > 0);
  const isLatency = subjects.some((words) => words.join() === 'latency');
  return {
    name,
    owner,
    // A statistic alone, such as `p99`, is one of latency.
    subjects: isLatency && statistic ? [...subjects, [statistic]] : subjects,
    required: [
      ...(statistic === undefined || statistic === 'mean' ? [] : [statistic]),
      ...(owner !== undefined && needsOwner(owner) ? metricWords(owner) : []),
    ],
    optional: [
      ...variable.map((i) => metricWords(parts[i])),
      // Every value of a comparison is a mean over seeds.
      ...[statistic ?? 'mean', parts[0].replace(/s$/, ''), ...subjects.flat()].map((word) => [word]),
    ],
  };
}

/** `names` and `workloads` are those of all variants. */
export function describeMetrics(names: readonly string[], workloads: readonly LoadSources[]): DescribedMetric[] {
  const clients = workloads.flatMap((each) => each.clients);
  const users = clients.filter(({ kind }) => kind !== 'probe');
  const has = { users: users.length > 0, probes: users.length < clients.length };
  const callers = has.users ? users : clients;
  const targets = new Set([...callers, ...workloads.flatMap(({ jobs }) => jobs ?? [])].map(({ target }) => target));
  const callerNames = new Set(callers.map(({ name }) => name));
  return names
    .filter((name) => !OF_SEVERAL_RUNS.test(name))
    .map((name) =>
      describe(
        name,
        USUAL_NAMES.flatMap(({ metrics, names, needs }) => (metrics.test(name) && (!needs || has[needs]) ? names : [])),
        (owner) =>
          name.startsWith('latency.') ? !callerNames.has(owner) : SEEN_BY_CALLERS.test(name) && !targets.has(owner),
      ),
    );
}
