/** Compares fast-forwarded runs with full simulations of the same seeds. docs/measures.md has the tolerances. */
import { confidenceInterval } from '../../../src/core/statistics/confidence-interval.ts';
import { createHistogram, type Histogram, type HistogramData } from '../../../src/core/statistics/histogram.ts';
import type { RunResult } from '../../../src/engine/measure/result.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

export const GROUPS = ['downtime', 'failed requests', 'latency', 'load per node', 'cost', 'events', 'jobs'] as const;
export type Group = (typeof GROUPS)[number];

/** One run for each seed, in the same order. */
export interface PairedRuns {
  readonly fast: readonly RunResult[];
  readonly full: readonly RunResult[];
}

/** A metric over all seeds. */
export interface Comparison {
  readonly group: Group;
  readonly metric: string;
  readonly fast: number;
  readonly full: number;
  readonly agrees: boolean;
}

/** By metric. An absent metric is 0. */
type Values = readonly (readonly [metric: string, value: number])[];
type Test = (fast: readonly number[], full: readonly number[]) => boolean;

/** With fewer values, the p99 of a full run has a standard error of 2 % or more itself, so it is no reference for a tolerance of 5 %. */
const P99_VALUES_MIN = 20_000;

const MOSTLY_ON = 0.8;
/** The load of a batch node with fewer tasks in a run varies by 5 to 15 % between full runs. */
const RARELY_USED = 1000;

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

const within =
  (share: number): Test =>
  (fast, full) =>
    Math.abs(sum(fast) - sum(full)) <= share * sum(full);

const withinOrInInterval =
  (share: number): Test =>
  (fast, full) => {
    const [low, high] = confidenceInterval(fast.map((value, i) => value - full[i])).ci95;
    return within(share)(fast, full) || (Number.isFinite(low) && low <= 0 && high >= 0);
  };

/** Three standard deviations of the difference of two Poisson counts. */
const withinChance: Test = (fast, full) => Math.abs(sum(fast) - sum(full)) <= 3 * Math.sqrt(sum(fast) + sum(full));

const each = <T>(record: Readonly<Record<string, T>> | undefined, of: (name: string, value: T) => Values): Values =>
  Object.entries(record ?? {}).flatMap(([name, value]) => of(name, value));

type Metrics = readonly [Group, Test, (run: RunResult) => Values];

const METRICS: readonly Metrics[] = [
  ['downtime', withinOrInInterval(0.1), (run) => [['downtime', sum(run.incidents.map((one) => one.downSeconds))]]],
  [
    'failed requests',
    withinOrInInterval(0.1),
    ({ availability: { counts }, objective, pools }) => [
      ['failed requests', counts.attempted - counts.ok],
      ['slow requests', objective?.slow ?? 0],
      ...each(pools, (name, { counts: { degraded } }) =>
        degraded === undefined ? [] : [[`degraded by ${name}`, degraded]],
      ),
    ],
  ],
  [
    'cost',
    within(0.02),
    (run) => [['cost', run.cost ?? 0], ...each(run.pools, (name, pool) => [[`hours of ${name}`, pool.serverHours]])],
  ],
  [
    'events',
    withinChance,
    (run) => [
      ['incidents', run.incidents.length],
      ...run.incidents.map(({ segments: [first] }) => [`incidents of ${first?.service}: ${first?.cause}`, 1] as const),
      ...each(run.alerts?.byName, (name, { firings }) => [[`alert ${name}`, firings]]),
      ...each(run.changes, (_, { outcome }) => [[`changes ${outcome}`, 1]]),
    ],
  ],
  [
    'jobs',
    within(0.05),
    (run) =>
      each(run.batches, (name, { submitted, finished, cores, memory, dominantShare }) =>
        each({ submitted, finished, cores, memory, ...dominantShare }, (of, value) => [[`${name} ${of}`, value]]),
      ),
  ],
  [
    'jobs',
    (fast, full) => within(0.1)(fast, full) || withinChance(fast, full),
    (run) =>
      each(run.batches, (name, { failed, late, preemptions, copies, taskFailures }) =>
        each({ failed, late, preemptions, copies, taskFailures }, (of, value) => [[`${name} ${of}`, value]]),
      ),
  ],
];

/**
 * The requests of a node for the time that it is on. Two full runs differ by more than 5 % for a node whose role chance decides: a replica
 * after a failover, a server that an autoscaler uses part of the time, or a batch node that only bursts reach. Those nodes of a service are compared as one.
 */
function compareLoads({ fast, full }: PairedRuns): Comparison[] {
  const runs = [...fast, ...full];
  const failedOver = new Set(runs.flatMap(({ failovers }) => failovers.map(({ service }) => service)));
  return Object.entries(full[0].load).flatMap(([service, nodes]) => {
    const isSpare = (node: number): boolean =>
      runs.some(
        ({ load, pools }) => pools?.[service]?.decisionCount && (load[service][node].onShare ?? 1) < MOSTLY_ON,
      ) ||
      full.every(({ load, batches }) => batches?.[service] !== undefined && load[service][node].requests < RARELY_USED);
    const names = nodes.map(({ id }, node) =>
      failedOver.has(service) ? 'all replicas' : isSpare(node) ? 'spare nodes' : id,
    );
    return [...new Set(names)].flatMap((name): Comparison[] => {
      const [a, b] = [fast, full].map((some) => {
        const loads = some.flatMap(({ load }) => load[service].filter((_, node) => names[node] === name));
        return sum(loads.map(({ requests }) => requests)) / sum(loads.map(({ onShare = 1 }) => onShare));
      });
      // A node that was never on has no load. It shows in the instance-hours.
      if (Number.isNaN(a + b)) return [];
      return [
        { group: 'load per node', metric: `${service} on ${name}`, fast: a, full: b, agrees: within(0.05)([a], [b]) },
      ];
    });
  });
}

/** The latencies of all clients and the response times of all job classes. */
const histogramsOf = (run: RunResult): (readonly [string, HistogramData])[] => [
  ...Object.entries(run.latency),
  ...Object.values(run.batches ?? {}).flatMap(({ response }) => Object.entries(response)),
];

export function compareRuns({ fast, full }: PairedRuns): Comparison[] {
  const totals = METRICS.flatMap(([group, test, read]) => {
    const [ofFast, ofFull] = [fast.map(read), full.map(read)];
    const metrics = new Set([...ofFull, ...ofFast].flat().map(([metric]) => metric));
    return [...metrics].map((metric) => {
      const bySeed = (runs: readonly Values[]): number[] =>
        runs.map((values) => sum(values.map(([name, value]) => (name === metric ? value : 0))));
      const [a, b] = [bySeed(ofFast), bySeed(ofFull)];
      return { group, metric, fast: sum(a), full: sum(b), agrees: test(a, b) };
    });
  });
  const quantiles = histogramsOf(full[0]).flatMap(([name]) =>
    (pooled(full, name).count < P99_VALUES_MIN ? [0.5] : [0.5, 0.99]).map((p): Comparison => {
      const [a, b] = [pooled(fast, name).quantile(p), pooled(full, name).quantile(p)];
      return { group: 'latency', metric: `${name} p${100 * p}`, fast: a, full: b, agrees: within(0.05)([a], [b]) };
    }),
  );
  return [...totals, ...quantiles, ...compareLoads({ fast, full })];
}

function pooled(runs: readonly RunResult[], name: string): Histogram {
  const all = createHistogram();
  for (const [of, histogram] of runs.flatMap(histogramsOf)) if (of === name) all.merge(histogram);
  return all;
}

export const extrapolatedShare = (runs: readonly RunResult[]): number =>
  sum(runs.map(({ fastForward }) => fastForward?.extrapolatedSeconds ?? 0)) /
  sum(runs.map((run) => run.virtualSeconds));

/** `file`: the text of a scenario, or its data. Throws if it has problems. */
export function scenarioOf(file: string | object): Scenario {
  const text = typeof file === 'string' ? file : JSON.stringify(file);
  const parsed = parseScenario({ name: 'system.yaml', text, sha256: '' }, { force: true });
  if (parsed.ok) return parsed.scenario;
  throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
}

/**
 * Chance alone takes one of hundreds of metrics beyond its tolerance now and then. So while any is, the seeds are doubled, up to `most`.
 * The tolerances stay the same, and those that are stated as intervals get narrower, so a bias remains a failure.
 */
export function runPairs(scenario: Scenario, seeds: number, most = 4 * seeds): PairedRuns {
  const [fast, full]: RunResult[][] = [[], []];
  for (let wanted = seeds; wanted <= most; wanted *= 2) {
    for (let seed = fast.length + 1; seed <= wanted; seed++) {
      fast.push(runScenario(scenario, seed, { fastForward: 'always' }) as RunResult);
      full.push(runScenario(scenario, seed, { skip: false }) as RunResult);
    }
    if (compareRuns({ fast, full }).every(({ agrees }) => agrees)) break;
  }
  return { fast, full };
}
