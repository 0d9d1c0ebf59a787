/** The metrics that a scenario's results will have, by name (`engine/measure/metrics.ts`), and how values for them are written. */

import { FAILURE_REASONS } from '../../algorithms/client-library/client-library.ts';
import { SECOND } from '../../core/time.ts';
import type { Parsed } from '../../core/units/messages.ts';
import { parseRatio } from '../../core/units/parse-quantity.ts';
import { plainNumber } from '../../core/units/split-quantity.ts';
import { ALERT_METRICS } from '../../engine/measure/alerts/alert-metrics.ts';
import { OTHER_SOURCE_KINDS } from '../../engine/measure/causes/attribution.ts';
import { CAUSE_GROUPINGS, SERVICE_METRICS, THROUGHPUT_METRICS } from '../../engine/measure/causes/cause-metrics.ts';
import { CHANGE_METRICS } from '../../engine/measure/changes/change-metrics.ts';
import { ANSWERED_AT_END } from '../../engine/measure/final-state.ts';
import { CAUSES } from '../../engine/measure/incidents/causes.ts';
import { type MetricFamily, namesOf } from '../../engine/measure/metric-family.ts';
import { metricInfo } from '../../engine/measure/metric-info.ts';
import { type MetricMeaning, QUANTILE_NAMES } from '../../engine/measure/metric-meaning.ts';
import { OBJECTIVE_METRICS } from '../../engine/measure/objective/objective.ts';
import { BALANCE_METRICS } from '../../engine/measure/overview/balance-result.ts';
import { replacePercentile } from '../../engine/measure/percentiles.ts';
import { REPAIR_COUNTS, REPAIR_METRICS } from '../../engine/measure/repair/repair-metrics.ts';
import { serviceKinds } from '../../engine/service-runtime/registry.ts';
import type { ServiceSpec } from '../../engine/service-runtime/service.ts';
import type { ServiceKind } from '../../engine/service-runtime/service-kind.ts';
import type { JobClassSpec } from '../../engine/workload/job-class.ts';
import { quantityKinds } from '../decode/quantity.ts';
import { formatOf } from '../service-formats.ts';
import type { Vocabulary } from '../vocabulary.ts';
import { builtInVocabulary } from '../vocabulary.ts';

/** How a value for it is written: `99.9%`, `300%`, `4s`, `0`. */
export type MetricUnit = 'share' | 'ratio' | 'duration' | 'size' | 'rate' | 'number';

export interface MeasuredClient {
  readonly name: string;
  /** In its mix; `call` or the endpoints of a pool. */
  readonly operations: readonly string[];
}

/** A service whose metrics are listed. If its kind is unknown, it may have the metrics of any kind. */
export interface MeasuredService {
  readonly name: string;
  readonly kind: string | null;
  /** Absent: any service of the kind. */
  readonly spec?: ServiceSpec;
  /** For what is measured like a service but is of no kind, such as the control plane. */
  readonly metrics?: MetricFamily;
  /** The job classes that it runs. */
  readonly jobs: readonly Pick<JobClassSpec, 'name' | 'user'>[];
}

const UNITS: Readonly<Record<MetricMeaning['unit'], MetricUnit>> = {
  seconds: 'duration',
  share: 'share',
  bytes: 'size',
  'per second': 'rate',
  count: 'number',
  money: 'number',
  number: 'number',
};
const unitOf = ({ unit, unbounded }: MetricMeaning): MetricUnit => (unbounded ? 'ratio' : UNITS[unit]);

const ESTIMATE = ['mean', 'ci95.lo', 'ci95.hi', 'nines', 'downtimeSecondsPerYear'];
const RARE_EVENTS = [
  ...['unavailability', 'unavailability.ci95.lo', 'unavailability.ci95.hi', 'unavailability.relativeError'],
  ...['nines', 'downtimeSecondsPerYear', 'incidentsPerYear'],
];
const COUNTS = ['attempted', 'ok', 'lost', 'failed', 'unknown'];
const LOAD = ['mean', 'stddev', 'cv', 'peakToMean', 'jain', 'gini'];
/** Powers of two of a second, as `engine/measure/availability/by-user.ts` takes them; up to a year and beyond. */
const WINDOWS: number[] = [];
for (let seconds = 1; seconds < 2e10; seconds *= 2) WINDOWS.push(seconds);

const metricNamesOf = (
  { name: kind, metrics: family }: ServiceKind,
  service: MeasuredService,
  vocabulary: Vocabulary,
): readonly string[] =>
  formatOf({ kind }).metricNames?.(service, vocabulary) ??
  (family === undefined ? [] : namesOf(family, service.name, service.jobs));

/**
 * The metrics in listing order. `repairs` has the names of the repair actions, and is empty without repair rules. For
 * `changes`, see `plannedChanges`.
 */
export const knownMetrics = (
  clients: readonly MeasuredClient[],
  services: readonly MeasuredService[],
  alerts: readonly string[] = [],
  repairs: readonly string[] = [],
  changes: readonly string[] = [],
  vocabulary: Vocabulary = builtInVocabulary,
  hasObjective = false,
  ofBackupsAndConfig: readonly string[] = [],
): ReadonlyMap<string, MetricUnit> => {
  const names: string[] = [];
  const addAll = (prefix: string, figures: Iterable<string>) => {
    for (const figure of figures) names.push(`${prefix}.${figure}`);
  };
  for (const kind of ['time', 'requests', 'userUptime']) {
    names.push(`availability.${kind}`);
    addAll(`availability.${kind}`, ESTIMATE);
  }
  addAll('availability.requests', COUNTS);
  addAll('failover', QUANTILE_NAMES);
  names.push('violations', 'incidents', 'errors', ANSWERED_AT_END);
  for (const { name, operations } of clients) {
    for (const operation of operations) addAll(`latency.${name}.${operation}`, [...QUANTILE_NAMES, 'unanswered']);
  }
  for (const service of services) {
    const kinds = [...serviceKinds.values()].filter(({ name }) => service.kind === null || name === service.kind);
    if (kinds.some(({ hasLoad }) => hasLoad)) addAll(`load.${service.name}`, LOAD);
    if (kinds.some(({ hasLoad, slotsAre }) => hasLoad || slotsAre)) addAll(`load.${service.name}`, BALANCE_METRICS);
    if (service.metrics !== undefined) names.push(...namesOf(service.metrics, service.name));
    for (const kind of kinds) for (const name of metricNamesOf(kind, service, vocabulary)) names.push(name);
  }
  for (const prefix of alerts.length === 0 ? [] : ['alerts', ...alerts.map((alert) => `alerts.${alert}`)]) {
    addAll(prefix, Object.keys(ALERT_METRICS));
  }
  if (hasObjective) addAll('objective', Object.keys(OBJECTIVE_METRICS));
  if (repairs.length > 0) addAll('repair', Object.keys(REPAIR_METRICS));
  for (const action of repairs) addAll(`repair.${action}`, Object.keys(REPAIR_COUNTS));
  for (const change of changes) addAll(`changes.${change}`, Object.keys(CHANGE_METRICS));
  for (const name of ofBackupsAndConfig) names.push(name);
  const causes = Object.keys(CAUSES).map((cause) => cause.replaceAll(' ', '-'));
  names.push('downtime.seconds');
  for (const cause of causes) addAll(`downtime.${cause}`, ['seconds', 'share', 'incidents']);
  const called = services
    .filter(({ kind }) => kind === null || serviceKinds.get(kind)?.callable)
    .map(({ name }) => name);
  const groups = {
    service: called,
    cause: causes,
    source: new Set([...vocabulary.faults.keys(), ...OTHER_SOURCE_KINDS]),
  };
  for (const { table, by, amount } of CAUSE_GROUPINGS) {
    for (const group of groups[by]) addAll(`${table}.${by}.${group}`, [amount, 'share']);
  }
  for (const service of called) addAll(`services.${service}`, Object.keys(SERVICE_METRICS));
  for (const { name, kind } of services) {
    if (serviceKinds.get(kind ?? '')?.metrics?.work) addAll(`services.${name}`, Object.keys(THROUGHPUT_METRICS));
  }
  addAll('rareEvents', RARE_EVENTS);
  for (const cause of causes) addAll(`rareEvents.${cause}`, RARE_EVENTS);
  addAll('errors', [
    ...FAILURE_REASONS,
    ...[...serviceKinds.values()].flatMap(({ callable }) => callable?.failureReasons ?? []),
  ]);
  addAll('windowedUserUptime', WINDOWS.map(String));
  names.push('cost.perYear', 'virtualSeconds', 'skippedSeconds', 'extrapolatedSeconds');
  return new Map(names.map((name) => [name, unitOf(metricInfo(name))]));
};

/** For one of the `known` metrics, or another percentile of one of their times. */
export const unitOfMetric = (name: string, known: ReadonlyMap<string, MetricUnit>): MetricUnit | undefined =>
  known.get(name) ?? known.get(replacePercentile(name, 'p99'));

function readRatio(text: string): Parsed<number> {
  const plain = plainNumber(text, false);
  return plain.ok ? parseRatio(plain.value) : plain;
}

/** Parses a value for a metric and converts it to result units. */
export const readMetricValue = (
  unit: MetricUnit,
  text: string,
): { readonly value: number } | { readonly message: string } => {
  const parsed = unit === 'ratio' ? readRatio(text) : quantityKinds[unit].parse(text);
  if (!parsed.ok) return { message: parsed.message };
  return { value: unit === 'duration' ? parsed.value / SECOND : parsed.value };
};
