/**
 * What a scenario would take, estimated before anything is built, so that a typing error in a size is answered at once
 * and not by a machine that thrashes. An upper bound in spirit, to an order of magnitude: calendar that can be skipped counts in
 * full, faults and retries count nothing.
 */

import { detectionAlgorithms } from '../algorithms/detection/registry.ts';
import { replicationSchemes } from '../algorithms/replication/registry.ts';
import { createDistribution } from '../core/distributions/create-distribution.ts';
import { SECOND } from '../core/time.ts';
import { formatBytes, formatCount } from '../core/units/format-quantity.ts';
import { rulesOf } from '../services/control-plane/platform.ts';
import type { MembershipSpec } from '../services/membership/membership.ts';
import type { PoolSpec } from '../services/pool/pool.ts';
import { type ReplicatedStoreSpec, type ServiceSpec, servicesOfKind } from '../services/service.ts';
import type { ArrivalSpec, ClientSpec } from '../workload/client.ts';
import type { JobClassSpec } from '../workload/job-class.ts';
import type { Scenario } from './scenario.ts';

export interface CostEstimate {
  /** Events over all runs. */
  readonly events: number;
  /** Memory of one run, bytes: what it takes from its start, and at most, should all queues fill up. */
  readonly bytesAtStart: number;
  readonly bytes: number;
  /** Both, for people: `about 3e9 events and 20 MB`. */
  readonly text: string;
}

const GIB = 1_073_741_824;

/**
 * Beyond this a scenario is refused unless forced: years of one core, more memory from the start than Node lets a process
 * have unless told otherwise (V8's heap on machines of 16 GiB and more), or more in the end than machines have.
 */
export const COST_LIMIT = { events: 1e15, bytesAtStart: 4 * GIB, bytes: 64 * GIB } as const;

/** Measured order of magnitude: a machine, its replica and what observers keep about it. */
export const BYTES_PER_NODE = 20_000;
const BYTES_PER_KEY = 200;
const BYTES_PER_ARRIVAL = 16;
/** A message is delivered, goes through the CPU and is answered. */
const EVENTS_PER_MESSAGE = 3;
/** A request arrives, is sent, handled and answered, with its timers. */
const EVENTS_PER_REQUEST = 8;
/** Where a protocol does not say: one heartbeat every 100 ms, as etcd has it. */
const HEARTBEAT = 100_000;

type Costed = Pick<
  Scenario,
  'duration' | 'warmup' | 'runs' | 'services' | 'clients' | 'jobs' | 'topology' | 'controlPlane' | 'repair'
>;

const backgroundRate = ({ voters, learners, options }: ReplicatedStoreSpec): number => {
  const { heartbeatInterval } = options;
  const interval = typeof heartbeatInterval === 'number' && heartbeatInterval > 0 ? heartbeatInterval : HEARTBEAT;
  return (2 * (voters.length + learners.length) * EVENTS_PER_MESSAGE * SECOND) / interval;
};

/** Of a control plane, a second: every machine that it watches over reports to it. */
const heartbeatRate = ({ controlPlane, topology, services, repair = [] }: Costed): number => {
  if (controlPlane === undefined || !topology.nodes.some(({ role }) => role === 'control-plane')) return 0;
  const watched = [
    ...services.flatMap((service) => (service.kind === 'pool' || service.kind === 'batch' ? service.nodes : [])),
    ...repair.flatMap(({ nodes }) => nodes),
  ];
  const nodes = [...new Set(watched)];
  const { detection, options } = controlPlane;
  if (detection === undefined) return (nodes.length * EVENTS_PER_MESSAGE * SECOND) / rulesOf(options).heartbeat;
  const everybody = watchRate({ ...detection, nodes });
  return detectionAlgorithms.get(detection.detector)?.pairwise ? (2 * everybody) / nodes.length : everybody;
};

/** What a member knows of another. */
const BYTES_PER_PEER = 150;

/** Heartbeats go to everybody, probes to one and back. */
const watchRate = ({ nodes, detector, options }: Pick<MembershipSpec, 'nodes' | 'detector' | 'options'>): number => {
  const algorithm = detectionAlgorithms.get(detector);
  const messages = algorithm?.pairwise ? nodes.length - 1 : 2;
  return (nodes.length * messages * EVENTS_PER_MESSAGE * SECOND) / (algorithm?.rhythm?.(options) ?? SECOND);
};

/** Of one request to a service. */
const eventsPerRequest = (service: ServiceSpec): number => {
  if (service.kind !== 'replicated-store') return EVENTS_PER_POOL_REQUEST;
  const copies = replicationSchemes.get(service.consensus)?.copies?.(service.options) ?? service.voters.length;
  return EVENTS_PER_REQUEST + 2 * Math.max(0, copies - 1) * EVENTS_PER_MESSAGE;
};

/** Balancers of a pool: so many on every machine of its clients, and one on every server that calls it. */
const balancersOf = (pool: PoolSpec, services: readonly ServiceSpec[], clients: readonly ClientSpec[]): number => {
  const machines = clients
    .filter(({ target }) => target === pool.name)
    .reduce((sum, { zones }) => sum + zones.length, 0);
  const callers = servicesOfKind(services, 'pool').filter(({ calls }) =>
    calls.some(({ target }) => target === pool.name),
  );
  return machines * pool.routing.instances + callers.reduce((sum, { nodes }) => sum + nodes.length, 0);
};

const clientBytes = (client: ClientSpec): number => {
  if (client.kind !== 'open') return client.keys.count * BYTES_PER_KEY;
  const { arrivals } = client;
  const recorded = arrivals.kind === 'timestamps' ? arrivals.times.length : 0;
  return client.keys.count * BYTES_PER_KEY + recorded * BYTES_PER_ARRIVAL;
};

/** To two digits; beyond reading as a power of ten. */
const round = (value: number): string =>
  value < 1e6 ? formatCount(Number(value.toPrecision(2))) : value.toExponential(1).replace('e+', 'e');

/** Only the sizes in `scenario` matter. */
export const estimateCost = (scenario: Costed): CostEstimate => {
  const { clients, jobs = [], runs, services, topology } = scenario;
  const seconds = (scenario.duration + scenario.warmup) / SECOND;
  const requests = offered(services, clients, (client) => requestRate(client) * seconds + listedRequests(client));
  let events = jobs.reduce((sum, job) => sum + jobEvents(job, seconds), 0);
  events += heartbeatRate(scenario) * seconds;
  let bytesAtStart = topology.nodes.length * BYTES_PER_NODE;
  let waiting = 0;
  for (const service of services) {
    const count = requests.get(service.name) ?? 0;
    events += count * eventsPerRequest(service);
    if (service.kind === 'replicated-store') events += backgroundRate(service) * seconds;
    if (service.kind === 'membership') {
      events += watchRate(service) * seconds;
      bytesAtStart += service.nodes.length * service.nodes.length * BYTES_PER_PEER;
    }
    if (service.kind !== 'pool') continue;
    const balancers = balancersOf(service, services, clients);
    events += poolBackground(service, balancers) * seconds;
    bytesAtStart += viewBytes(service, balancers);
    waiting += queueBytes(service, count);
  }
  for (const client of clients) bytesAtStart += clientBytes(client);
  const bytes = bytesAtStart + waiting;
  events *= runs;
  return {
    events,
    bytesAtStart,
    bytes,
    text: `about ${round(events)} events over ${runs === 1 ? 'one run' : `${formatCount(runs)} runs`} and ${formatBytes(Number(bytes.toPrecision(2)))} of memory`,
  };
};

/**
 * Requests a second of a client, over all its machines, to an order of magnitude: at its busiest where that is not steady.
 * Those that are listed one by one count nothing.
 */
const arrivalRate = (arrivals: ArrivalSpec): number => {
  switch (arrivals.kind) {
    case 'diurnal':
      return (arrivals.low + arrivals.high) / 2;
    case 'timestamps':
      return 0;
    case 'rates':
      return arrivals.steps.reduce((highest, { rate }) => Math.max(highest, rate), 0);
    default:
      return arrivals.rate;
  }
};

const requestRate = (client: ClientSpec): number => {
  switch (client.kind) {
    case 'probe':
      return (client.zones.length * SECOND) / client.every;
    case 'closed': {
      // A call takes a millisecond at least, or callers without thinking time would be infinitely fast.
      const cycle = createDistribution(client.think).mean + 1_000;
      return (client.concurrency * SECOND) / cycle;
    }
    case 'scripted':
      return 0;
    case 'open':
      return arrivalRate(client.arrivals);
  }
};

/** Requests that are listed one by one. */
const listedRequests = (client: ClientSpec): number => {
  if (client.kind === 'scripted') return client.operations.length;
  return client.kind === 'open' && client.arrivals.kind === 'timestamps' ? client.arrivals.times.length : 0;
};

/** Measured: 2.7 where nothing is refused or repeated. */
const EVENTS_PER_POOL_REQUEST = 3;
/** Measured: the check and its answer. */
const EVENTS_PER_HEALTH_CHECK = 2;
/** What a balancer knows of a server. */
const BYTES_PER_VIEW = 100;
/** A request that waits. */
const BYTES_PER_REQUEST = 300;

/**
 * What a pool costs to simulate, besides its machines. Events a second that happen whether or not there are requests.
 * `balancers`: all instances of all callers.
 */
const poolBackground = ({ nodes, routing, scaling }: PoolSpec, balancers: number): number => {
  const { healthChecks, view } = routing;
  const checks =
    healthChecks === undefined ? 0 : (balancers * nodes.length * EVENTS_PER_HEALTH_CHECK * SECOND) / healthChecks.every;
  const polls = view.poll === 0 ? 0 : (balancers * SECOND) / view.poll;
  const metrics = scaling === undefined ? 0 : (nodes.length * SECOND) / scaling.metrics.every + SECOND / scaling.every;
  return checks + polls + metrics;
};

/** What balancers know of its servers. */
const viewBytes = ({ nodes }: PoolSpec, balancers: number): number => balancers * nodes.length * BYTES_PER_VIEW;

/** All queues full. `requests`: in a whole run, of which no more than all can wait. */
const queueBytes = ({ nodes, queue }: PoolSpec, requests: number): number =>
  Math.min(nodes.length * queue.limit, requests) * BYTES_PER_REQUEST;

/** A task waits, starts and ends, and the scheduler looks at the cluster. */
const EVENTS_PER_TASK = 3;

/** What a class of jobs costs to simulate. Over `seconds` of one run. */
const jobEvents = ({ arrivals, tasks }: JobClassSpec, seconds: number): number => {
  const listed = arrivals.kind === 'timestamps' ? arrivals.times.length : 0;
  return (arrivalRate(arrivals) * seconds + listed) * ((tasks.min + tasks.max) / 2) * EVENTS_PER_TASK;
};

/**
 * What arrives at each service, counting the calls that pools make of each other and of stores. `of`: how much a client
 * sends; what comes out is in its unit, by name of the service. Nothing is refused and nothing is retried. A circle of
 * calls is followed once.
 */
export const offered = (
  services: readonly ServiceSpec[],
  clients: readonly ClientSpec[],
  of: (client: ClientSpec) => number,
): ReadonlyMap<string, number> => {
  const amounts = new Map<string, number>();
  const byName = new Map(services.map((service) => [service.name, service]));
  const add = (name: string, amount: number, above: readonly string[]) => {
    amounts.set(name, (amounts.get(name) ?? 0) + amount);
    const service = byName.get(name);
    if (service?.kind !== 'pool' || above.includes(name)) return;
    for (const { target, share } of service.calls) add(target, amount * share, [...above, name]);
  };
  const direct = new Map<string, number>();
  for (const client of clients) direct.set(client.target, (direct.get(client.target) ?? 0) + of(client));
  for (const [name, amount] of direct) add(name, amount, []);
  return amounts;
};
