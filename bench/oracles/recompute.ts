/** The numbers of a summary from traces alone, by the definitions of docs/measures.md. It imports nothing from `engine/measure/`. */

import { SECOND } from '../../src/core/time.ts';
import type { Observation } from '../../src/engine/kernel/observation.ts';
import { kindOf } from '../../src/engine/service-runtime/registry.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';

export const RECORDED = ['operation', 'attempt', 'served', 'instance', 'node'] as const;

/** The observations of one run. */
export type TraceLog = { readonly [Kind in (typeof RECORDED)[number]]: Extract<Observation, { kind: Kind }>[] };

export interface Recomputed {
  /** The path in the summary. In a list, a step is the `id` of an item. */
  readonly path: string;
  readonly value: number;
  /** Relative. Absent: only rounding. */
  readonly tolerance?: number;
}

type Operation = TraceLog['operation'][number];

/** The width of a bucket of the latency histogram. */
const BUCKET = 0.02;
/** An attempt enters the trace when it ends, so the trace lacks those that are in flight at the end. */
const UNFINISHED = 0.05;

const sum = <T>(items: readonly T[], numberOf: (item: T, index: number) => number): number =>
  items.reduce((total, item, index) => total + numberOf(item, index), 0);
const mean = <T>(items: readonly T[], numberOf: (item: T) => number): number => sum(items, numberOf) / items.length;
const grouped = <T>(items: readonly T[], keyOf: (item: T) => string): [string, T[]][] =>
  [...new Set(items.map(keyOf))].map((key) => [key, items.filter((item) => keyOf(item) === key)]);
const isOk = ({ type }: Operation): boolean => type === 'ok';
const isMeasured = ({ duration }: Scenario, time: number): boolean => time >= 0 && time < duration;
const measuredPart = ({ duration }: Scenario, from: number, to: number): number =>
  Math.max(0, Math.min(to, duration) - Math.max(from, 0));

function ofRequests(operations: readonly Operation[]): Recomputed[] {
  const requests = operations.filter(({ probe }) => !probe);
  const ok = requests.filter(isOk).length;
  return [
    { path: 'availability.requests.attempted', value: requests.length },
    { path: 'availability.requests.ok', value: ok },
    { path: 'availability.requests.mean', value: ok / requests.length },
  ];
}

const ofLatency = (operations: readonly Operation[]): Recomputed[] =>
  grouped(operations.filter(isOk), ({ client, f }) => `latency.${client}.${f}`).flatMap(([path, own]) => {
    const times = own.map(({ time, invokedAt }) => (time - invokedAt) / SECOND).sort((a, b) => a - b);
    return [
      { path: `${path}.count`, value: times.length },
      { path: `${path}.mean`, value: mean(times, Number) },
      { path: `${path}.max`, value: times.at(-1)! },
      ...[50, 90, 99].map((rank) => ({
        path: `${path}.p${rank}`,
        value: times[Math.ceil((rank * times.length) / 100) - 1],
        tolerance: BUCKET,
      })),
    ];
  });

/** A probe stands for the time until the next one of its machine. An incident is a period in which some probe fails. */
function ofProbes(runs: readonly Operation[][], scenario: Scenario): Recomputed[] {
  const client = scenario.clients.find((each) => each.kind === 'probe');
  if (client === undefined) return [];
  const probes = runs.map((run) => run.filter(({ probe }) => probe).sort((a, b) => a.invokedAt - b.invokedAt));
  const span = ({ invokedAt }: Operation): number => measuredPart(scenario, invokedAt, invokedAt + client.every);
  const upShare = mean(probes, (run) =>
    mean(
      grouped(run, ({ zone }) => String(zone)),
      ([, own]) => sum(own.filter(isOk), span) / sum(own, span),
    ),
  );
  const hasOneKey = grouped(probes[0], ({ zone }) => String(zone)).every(([, own]) =>
    own.every(({ key }) => key === own[0].key),
  );
  const incidentsOf = (run: readonly Operation[]): number => {
    const failed = run.filter((probe) => !isOk(probe));
    return failed.filter(({ invokedAt }, i) => i === 0 || invokedAt > failed[i - 1].invokedAt + client.every).length;
  };
  return [
    { path: 'availability.time.mean', value: upShare },
    { path: 'causes.downtime.total', value: ((1 - upShare) * scenario.duration * runs.length) / SECOND },
    // Probes that take turns over keys see one outage of a key again and again, so the report joins their failures.
    ...(hasOneKey ? [{ path: 'incidents', value: sum(probes, incidentsOf) }] : []),
  ];
}

function ofLoad(logs: readonly TraceLog[], scenario: Scenario): Recomputed[] {
  const reported = scenario.services.filter((service) => kindOf(service).hasLoad).map(({ name }) => name);
  const served = logs
    .flatMap((log) => log.served)
    .filter(({ time, service }) => reported.includes(service) && isMeasured(scenario, time));
  const pathOf = ({ service, node }: TraceLog['served'][number]): string =>
    `load.${service}.nodes.${scenario.topology.nodes[node].name}.requests`;
  return grouped(served, pathOf).map(([path, own]) => ({ path, value: own.length / logs.length }));
}

/** The time that the servers of a pool have spent in these states. Only the end of its machine ends a server unannounced. */
function serverTime(log: TraceLog, pool: string, states: readonly string[], scenario: Scenario): number {
  const ends = log.node.filter(({ change }) => change === 'crash' || change === 'stop');
  const changes = [...ends, ...log.instance.filter(({ service }) => service === pool)].sort((a, b) => a.time - b.time);
  return sum(
    grouped(changes, ({ node }) => String(node)),
    ([, own]) =>
      sum(own, ({ change, time }, i) =>
        states.includes(change) ? measuredPart(scenario, time, own[i + 1]?.time ?? Infinity) : 0,
      ),
  );
}

function ofPools(logs: readonly TraceLog[], scenario: Scenario): Recomputed[] {
  const time = scenario.duration * logs.length;
  const hasPauses = logs.some((log) => log.node.some(({ change }) => change === 'pause'));
  return scenario.services.flatMap((pool) => {
    if (pool.kind !== 'pool') return [];
    const path = `pools.${pool.name}`;
    const attempts = logs.flatMap((log) => log.attempt).filter(({ service }) => service === pool.name);
    const answered = attempts.filter(({ outcome, arrivedAt }) => outcome === 'ok' && isMeasured(scenario, arrivedAt));
    const timeIn = (...states: string[]): number => sum(logs, (log) => serverTime(log, pool.name, states, scenario));
    const queued = sum(attempts, ({ arrivedAt, wait }) => measuredPart(scenario, arrivedAt, arrivedAt + wait));
    const busy = sum(attempts, ({ arrivedAt, wait, inService }) =>
      measuredPart(scenario, arrivedAt + wait, arrivedAt + wait + inService),
    );
    const { cores } = scenario.topology.nodes[pool.nodes[0]].machine;
    const slotsAreCores = pool.calls.length === 0 && (pool.concurrency ?? cores) <= cores && !hasPauses;
    const utilization = busy / timeIn('started', 'ready', 'draining') / cores;
    return [
      { path: `${path}.readyMean.mean`, value: timeIn('ready') / time },
      // Little's law.
      { path: `${path}.queueMean.mean`, value: queued / time, tolerance: UNFINISHED },
      ...(answered.length > 0
        ? [{ path: `${path}.wait.mean`, value: mean(answered, ({ wait }) => wait) / SECOND, tolerance: UNFINISHED }]
        : []),
      ...(slotsAreCores ? [{ path: `${path}.utilization.mean`, value: utilization, tolerance: UNFINISHED }] : []),
    ];
  });
}

export function recompute(logs: readonly TraceLog[], scenario: Scenario): Recomputed[] {
  const clients = scenario.clients.map(({ name }) => name);
  const runs = logs.map(({ operation }) =>
    operation.filter(
      ({ type, client, invokedAt }) => type !== 'invoke' && clients.includes(client) && isMeasured(scenario, invokedAt),
    ),
  );
  return [
    ...ofRequests(runs.flat()),
    ...ofLatency(runs.flat()),
    ...ofProbes(runs, scenario),
    ...ofLoad(logs, scenario),
    ...ofPools(logs, scenario),
  ];
}
