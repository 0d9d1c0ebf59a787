/** What must hold in every result: its numbers are numbers, and metrics of the same events agree with each other. */
import { metricInfo } from '../../../src/engine/measure/metric-info.ts';
import { metricsOf } from '../../../src/engine/measure/metrics.ts';
import { replacePercentile } from '../../../src/engine/measure/percentiles.ts';
import { summarize } from '../../../src/engine/measure/summarize.ts';
import { resultChartNames } from '../../../src/report/chart-names.ts';
import { allCharts } from '../../../src/report/charts/all-charts.ts';
import { renderSummary } from '../../../src/report/text/summary.ts';
import { type Outcome, unansweredOfUsers } from '../simulate.ts';
import { type Finding, unless } from './finding.ts';

const ROUNDING = 1e-6;

export function wellFormed({ run, result, metrics }: Outcome): Finding[] {
  const summary = renderSummary(result, { color: false, width: 100 });
  const charts = allCharts(result, [run]);
  const nans = Object.entries({ run, result, charts }).flatMap(([name, value]) => findNaN(value, name) ?? []);
  const declared = new RegExp(`^(${resultChartNames()})$`);
  const undeclared = charts.filter(({ name }) => !declared.test(name));
  const garbled = summary.split('\n').filter((line) => /NaN|undefined|Infinity|\[object/.test(line));
  const outOfRange = [...metrics].filter(
    ([name, value]) =>
      value < -ROUNDING || (metricInfo(name).unit === 'share' && !name.endsWith('.budgetUsed') && value > 1 + ROUNDING),
  );
  return [
    ...nans.map((detail) => ({ property: 'no value is NaN', detail })),
    ...garbled.map((detail) => ({ property: 'the summary is readable', detail })),
    ...undeclared.map(({ name }) => ({ property: 'the name of each chart is known before the run', detail: name })),
    ...outOfRange.map(([name, value]) => ({
      property: 'metrics are within their range',
      detail: `${name} is ${value}`,
    })),
  ];
}

/** The path of the first NaN. */
function findNaN(value: unknown, path: string): string | undefined {
  if (typeof value !== 'object' || value === null) return Number.isNaN(value) ? path : undefined;
  for (const [key, child] of Object.entries(value)) {
    const found = findNaN(child, key);
    if (found !== undefined) return `${path}.${found}`;
  }
  return undefined;
}

type Relation = readonly [left: string, relation: '=' | '<=', right: string];

/** The latency `call` of the register's users is the total of their reads and writes. */
const OF_USERS = '(?!probes|register-users.call)*.*';

/** Each side is the sum of the metrics whose names match. Probes do not count as requests where there are other clients. */
const RELATIONS: readonly Relation[] = [
  ['availability.requests.(ok|failed|unknown)', '=', 'availability.requests.attempted'],
  ['availability.requests.(failed|unknown)', '=', 'errors'],
  ['availability.requests.(failed|unknown)', '=', `latency.${OF_USERS}.unanswered`],
  ['availability.requests.ok', '=', `latency.${OF_USERS}.count`],
  ['latency.register-users.(read|write).count', '=', 'latency.register-users.call.count'],
  ['latency.register-users.(read|write).unanswered', '=', 'latency.register-users.call.unanswered'],
  ['downtime.*.seconds', '=', 'downtime.seconds'],
  ['downtime.*.incidents', '=', 'incidents'],
];

/** The same for each service, change and alert: `#` stands for its name. */
const RELATIONS_BY_NAME: readonly Relation[] = [
  ['pools.#.(ok|refused|dropped|expired|cancelled|failed|lost|unfinished)', '=', 'pools.#.arrived'],
  ['pools.#.answered', '<=', 'pools.#.calls'],
  ['pools.#.late', '<=', 'pools.#.ok'],
  ['pools.#.wait.mean', '<=', 'pools.#.sojourn.mean'],
  ['batches.#.(finished|failed|unfinished)', '=', 'batches.#.submitted'],
  ['elections.#.(refusedWrites|staleWrites)', '<=', 'elections.#.writes'],
  ['detection.#.falsePositivesByHealthy', '<=', 'detection.#.falsePositives'],
  ['changes.#.lostRequests', '<=', 'errors'],
  ['changes.#.downtime', '<=', 'downtime.seconds'],
];

const compare = (what: string, left: number, relation: string, right: number): Finding[] =>
  unless(
    (relation === '=' ? Math.abs(left - right) : left - right) <= ROUNDING * Math.max(1, right),
    'metrics of the same events agree',
    () => `${what} does not hold: ${left} and ${right}`,
  );

export function consistent(outcome: Outcome): Finding[] {
  const { scenario, run, metrics } = outcome;
  const names = [...scenario.services.map(({ name }) => name), ...Object.keys(run.changes ?? {})];
  const relations = [
    ...RELATIONS,
    ...names.flatMap((name) => RELATIONS_BY_NAME.map((parts) => parts.map((part) => part.replace('#', name)))),
    ...(run.repair?.downtime === undefined ? [] : [['repair.downtime.*', '=', 'downtime.seconds']]),
  ];
  const sum = (pattern: string): number => {
    const matches = new RegExp(`^${pattern.replaceAll('.', '\\.').replaceAll('*', '[^.]+')}$`);
    return [...metrics].reduce((total, [name, value]) => (matches.test(name) ? total + value : total), 0);
  };
  const unavailability = 1 - (run.availability.time ?? 1);
  return [
    ...relations.flatMap(([a, relation, b]) => compare(`${a} ${relation} ${b}`, sum(a), relation, sum(b))),
    ...compare(
      'downtime = unavailability × duration',
      sum('downtime.seconds'),
      '=',
      unavailability * run.virtualSeconds,
    ),
    ...compare('unanswered requests in the trace <= errors', unansweredOfUsers(outcome).length, '<=', sum('errors')),
    ...quantilesInOrder(outcome),
  ];
}

const RISING = ['p5', 'p50', 'p90', 'p97_5', 'p99', 'p999', 'p9999', 'max'];

/** Every time has any percentile. One that is missing is NaN here, and in no order. */
function quantilesInOrder({ run, metrics }: Outcome): Finding[] {
  const times = [...metrics.keys()].filter((name) => name.endsWith('.p50'));
  const namesOf = (median: string): string[] => RISING.map((quantile) => replacePercentile(median, quantile));
  const all = metricsOf(summarize([run], undefined, times.flatMap(namesOf)));
  return times.flatMap((name) => {
    const values = namesOf(name).map((each) => all.get(each) ?? Number.NaN);
    return values
      .slice(1)
      .flatMap((value, i) => compare(`the order of the quantiles of ${name}`, values[i], '<=', value));
  });
}
