/**
 * Estimates the cost of a scenario before anything is built, so that a mistyped size is reported at once and does not
 * exhaust the machine. The estimate is right to an order of magnitude, and ignores retries.
 */

import { detectionAlgorithms } from '../algorithms/detection/registry.ts';
import { SECOND } from '../core/time.ts';
import { formatBytes, formatCount } from '../core/units/format-quantity.ts';
import { loadSourcesOf } from '../engine/service-runtime/calls/readiness-calls.ts';
import { rulesOf } from '../engine/service-runtime/control-plane/platform.ts';
import { isMovable, kindOf, nodesOf } from '../engine/service-runtime/registry.ts';
import type { ServiceSpec } from '../engine/service-runtime/service.ts';
import type { ClientSpec } from '../engine/workload/client.ts';
import type { JobClassSpec } from '../engine/workload/job-class.ts';
import { watchRate } from './format/detector-fields.ts';
import { arrivalRate, offered, requestRate } from './offered-load.ts';
import type { Scenario } from './scenario.ts';
import { EVENTS_PER_MESSAGE } from './service-format.ts';
import { formatOf } from './service-formats.ts';
import { simulatedSeconds } from './simulated-seconds.ts';

export interface CostEstimate {
  /** Events over all runs if every second is simulated, and if idle time is skipped. */
  readonly events: number;
  readonly expectedEvents: number;
  /** The memory of one run in bytes: at its start, and with all queues full. */
  readonly bytesAtStart: number;
  readonly bytes: number;
  /** The estimate as text: `about 3e9 events and 20 MB`. */
  readonly text: string;
}

const GIB = 1_073_741_824;

/**
 * A scenario beyond these limits is refused unless forced: years of one core, more initial memory than Node's default
 * heap (V8's limit on machines of 16 GiB and more), or more peak memory than machines usually have.
 */
export const COST_LIMIT = { events: 1e15, bytesAtStart: 4 * GIB, bytes: 64 * GIB } as const;

/** So many arrivals of one client within ten seconds are refused unless forced. A fast-forward also simulates whole seconds. */
export const PEAK_ARRIVALS_LIMIT = 1e9;

/** Beyond this the parser warns. */
export const EVENTS_OF_HOURS = 1e10;

/** Measured, to an order of magnitude: a machine, its replica and the observers' state for it. */
export const BYTES_PER_NODE = 20_000;
const BYTES_PER_KEY = 200;
const BYTES_PER_ARRIVAL = 16;
/** Measured with a pool: 2.7 without rejections or retries. */
const EVENTS_PER_REQUEST = 3;

type Costed = Pick<
  Scenario,
  'duration' | 'warmup' | 'runs' | 'services' | 'clients' | 'jobs' | 'topology' | 'controlPlane' | 'repair' | 'faults'
>;

/** The control plane's events per second: every monitored machine reports to it. */
const heartbeatRate = ({ controlPlane, topology, services, repair = [] }: Costed): number => {
  if (controlPlane === undefined || !topology.nodes.some(({ role }) => role === 'control-plane')) return 0;
  const watched = [...services.filter(isMovable).flatMap(nodesOf), ...repair.flatMap(({ nodes }) => nodes)];
  const nodes = [...new Set(watched)];
  const { detection, options } = controlPlane;
  if (detection === undefined) return (nodes.length * EVENTS_PER_MESSAGE * SECOND) / rulesOf(options).heartbeat;
  const everybody = watchRate({ ...detection, nodes });
  return detectionAlgorithms.get(detection.detector)?.pairwise ? (2 * everybody) / nodes.length : everybody;
};

const clientBytes = (client: ClientSpec): number => {
  if (client.kind !== 'open') return client.keys.count * BYTES_PER_KEY;
  const { arrivals } = client;
  const recorded = arrivals.kind === 'timestamps' ? arrivals.times.length : 0;
  return client.keys.count * BYTES_PER_KEY + recorded * BYTES_PER_ARRIVAL;
};

/** Rounds to two digits, and uses an exponent from a million on. */
const round = (value: number): string =>
  value < 1e6 ? formatCount(Number(value.toPrecision(2))) : value.toExponential(1).replace('e+', 'e');

/** Only the sizes in `scenario` matter. */
export const estimateCost = (scenario: Costed): CostEstimate => {
  const { clients, jobs = [], runs, services, topology } = scenario;
  const seconds = (scenario.duration + scenario.warmup) / SECOND;
  const requests = offered(
    services,
    loadSourcesOf(scenario),
    (client) => requestRate(client) * seconds * probesOf(client, services) + listedRequests(client),
  );
  let events = jobs.reduce((sum, job) => sum + jobEvents(job, seconds), 0);
  events += heartbeatRate(scenario) * seconds;
  let bytesAtStart = topology.nodes.length * BYTES_PER_NODE;
  let waiting = 0;
  for (const service of services) {
    const count = requests.get(service.name) ?? 0;
    const cost = formatOf(service).cost?.(service, { services, clients, requests: count }) ?? {};
    events += count * (cost.eventsPerRequest ?? EVENTS_PER_REQUEST);
    events += (cost.eventsPerSecond ?? 0) * seconds;
    bytesAtStart += cost.bytesAtStart ?? 0;
    waiting += cost.bytesQueued ?? 0;
  }
  for (const client of clients) bytesAtStart += clientBytes(client);
  const bytes = bytesAtStart + waiting;
  events *= runs;
  return {
    events,
    expectedEvents: (events * simulatedSeconds(scenario)) / seconds,
    bytesAtStart,
    bytes,
    text: `about ${round(events)} events over ${runs === 1 ? 'one run' : `${formatCount(runs)} runs`} and ${formatBytes(Number(bytes.toPrecision(2)))} of memory`,
  };
};

/** A probe calls each shard of its target. */
const probesOf = ({ kind, target }: ClientSpec, services: readonly ServiceSpec[]): number => {
  const spec = kind === 'probe' ? services.find(({ name }) => name === target) : undefined;
  return (spec && kindOf(spec).callable?.shards?.(spec)) ?? 1;
};

/** Requests that are listed one by one. */
const listedRequests = (client: ClientSpec): number => {
  if (client.kind === 'scripted') return client.operations.length;
  return client.kind === 'open' && client.arrivals.kind === 'timestamps' ? client.arrivals.times.length : 0;
};

/** A task has about seven events, and with the scheduler's work it takes as long as this many events of a pool. */
const EVENTS_PER_TASK = 15;

/** The events that a class of jobs causes in `seconds` of one run. */
const jobEvents = ({ arrivals, tasks }: JobClassSpec, seconds: number): number => {
  const listed = arrivals.kind === 'timestamps' ? arrivals.times.length : 0;
  return (arrivalRate(arrivals) * seconds + listed) * ((tasks.min + tasks.max) / 2) * EVENTS_PER_TASK;
};
