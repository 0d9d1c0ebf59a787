/**
 * Random multi-tier scenarios of some hours, on which a fast-forward is compared with a full simulation. Every tier has headroom while
 * it is healthy, so most of the time can be extrapolated. Request rates are low, because the full simulation has to be affordable.
 */
import { randomInteger, randomStream } from '../../../src/core/random/random-stream.ts';

type Mapping = Record<string, unknown>;

export interface SystemSize {
  readonly minutes: number;
  /** The mean requests per second of the users. */
  readonly rate: number;
}

/** Each part of a scenario has a stream of its own, so that a new feature leaves the other parts as they were. */
function drawOf(number: number, part: string) {
  const random = randomStream(number, `agreement/${part}`);
  const pick = <T>(...values: readonly T[]): T => values[randomInteger(random, values.length)];
  return {
    pick,
    integer: (min: number, max: number): number => min + randomInteger(random, max - min + 1),
    maybe: <T>(chance: number, value: T): T | undefined => (random() < chance ? value : undefined),
  };
}

/** The scenario with this number, as the data of its file. */
export function drawSystem(number: number, size: SystemSize): Mapping {
  const { pick, maybe } = drawOf(number, 'system');
  const { services, calls } = drawBackends(number);
  services.web = { ...drawWeb(number, size), calls: calls.length > 0 ? calls : undefined };
  const front = pick('web', 'web', 'edge', 'lb');
  if (front === 'lb') services.lb = { kind: 'load-balancer', instances: 2, target: 'web', failover: '10s' };
  if (front === 'edge') {
    const edge = { kind: 'pool', instances: 3, serviceTime: '1ms', concurrency: 200, healthChecks: {} };
    services.edge = { ...edge, calls: [{ target: 'web' }] };
  }
  const batch = maybe(0.3, drawBatch(number));
  if (batch !== undefined) services.grid = batch.service;
  return {
    name: `system ${number}`,
    duration: `${size.minutes}min`,
    topology: { zones: ['a', 'b', 'c'], node: { cores: 2 } },
    services,
    clients: drawClients(number, size, front),
    jobs: batch?.jobs,
    faults: drawFaults(number, size, Object.keys(services)),
    objective: `99% within ${Math.round(5000 / size.rate)}ms`,
    repair: maybe(0.3, 'automatic'),
    alerts: pick<unknown>(undefined, 'sre-workbook', {
      errors: { expr: 'errors > 2%', for: '1min' },
      down: { expr: 'up == 0', for: '2min' },
    }),
  };
}

function drawWeb(number: number, { minutes, rate }: SystemSize): Mapping {
  const { pick, maybe, integer } = drawOf(number, 'web');
  const scales = maybe(0.5, true);
  // The mean load keeps this many of the 12 or more cores busy.
  const mean = Math.round((1000 * pick(1, 2, 3, 4)) / rate);
  const serviceTime = pick<unknown>(
    { exponential: `${mean}ms` },
    { uniform: `${mean / 2}ms..${1.5 * mean}ms` },
    { lognormal: { median: `${0.8 * mean}ms`, p99: `${4 * mean}ms` } },
  );
  const canary = {
    strategy: { canary: { steps: [{ share: '25%', for: '5min' }] } },
    analysis: { errors: { expr: 'errors > 5%', window: '1min' } },
  };
  const release = {
    at: `${integer(10, 20)}min`,
    every: `${Math.max(40, minutes / 4)}min`,
    ...pick<Mapping>(canary, canary, { batch: 2 }, { strategy: 'blue-green' }),
    bad: maybe(0.7, { chance: '50%', errors: pick('3%', '20%', '50%'), revertAfter: '15min' }),
  };
  return {
    kind: 'pool',
    instances: scales ? undefined : 6,
    serviceTime,
    balancer: pick('round-robin', 'random', 'power-of-two', 'least-connections', 'envoy-least-request', 'maglev'),
    healthChecks: maybe(0.7, {}),
    outlierEjection: maybe(0.15, {}),
    autoscaler: scales && { horizontal: { cpu: '35%' } },
    scaling: scales && { min: 3, max: 12 },
    releases: maybe(0.6, [release]),
  };
}

function drawBackends(number: number): { readonly services: Mapping; readonly calls: Mapping[] } {
  const { pick, maybe } = drawOf(number, 'backends');
  const services: Mapping = {};
  const calls: Mapping[] = [];
  if (maybe(0.5, true)) {
    services.cache = { kind: 'pool', instances: 3, serviceTime: '1ms', balancer: 'ring-hash', healthChecks: {} };
    calls.push({ target: 'cache', share: '50%' });
  }
  if (maybe(0.5, true)) {
    const protocol = pick<Mapping>({ replication: 'primary-backup' }, { replication: 'chain' }, { consensus: 'raft' });
    services.db = { kind: 'replicated-store', instances: 3, ...protocol };
    calls.push({ target: 'db', share: '20%' }, { target: 'db', share: '10%', write: true });
  }
  if (maybe(0.3, true)) {
    services.payments = { kind: 'external', availability: '98%', meanOutage: '2min', latency: '80ms' };
    calls.push({ target: 'payments', share: '20%', required: maybe(0.5, false) });
  }
  return { services, calls };
}

function drawClients(number: number, { minutes, rate }: SystemSize, target: string): Mapping {
  const { pick } = drawOf(number, 'clients');
  const day = { low: `${rate / 2}/s`, high: `${1.5 * rate}/s`, period: `${minutes / 2}min` };
  const retry = pick(undefined, { attempts: 1 }, { attempts: 3, budget: '20%' });
  return {
    users: { target, arrivals: pick<Mapping>({ poisson: `${rate}/s` }, { diurnal: day }), timeout: '5s', retry },
    probes: { kind: 'probe', target, every: '2s', timeout: '5s', retry: pick(retry, { attempts: 1 }) },
  };
}

function drawBatch(number: number): { readonly service: Mapping; readonly jobs: Mapping } {
  const { pick, maybe } = drawOf(number, 'batch');
  const scheduler = pick('first-come-first-served', 'priority', 'dominant-resource-fairness', 'least-allocated');
  const short = { arrivals: { poisson: '1/s' }, tasks: 1, runtime: { exponential: '2s' }, priority: 10 };
  const wide = { arrivals: { poisson: '1/s' }, tasks: '1..3', runtime: { uniform: '1s..3s' }, gang: maybe(0.3, true) };
  return {
    service: { kind: 'batch', instances: 9, scheduler },
    jobs: { short: { target: 'grid', user: 'ann', ...short }, wide: { target: 'grid', user: 'bob', ...wide } },
  };
}

function drawFaults(number: number, { minutes }: SystemSize, services: readonly string[]): Mapping[] {
  const { pick, integer } = drawOf(number, 'faults');
  const count = integer(2, 3);
  return Array.from({ length: count }, (_, i) => {
    const node = `${pick('web', ...services.filter((name) => name !== 'payments'))}-${integer(1, 2)}`;
    const fault = pick<Mapping>(
      { crash: node },
      { crash: node },
      { crash: services.includes('db') ? 'leader of db' : node },
      { isolate: node },
      { 'slow-cpu': node, factor: pick(1.5, 2) },
      { outage: `zone ${pick('a', 'b', 'c')}` },
    );
    const at = Math.round(((i + 0.3) * minutes) / count) + integer(0, 9);
    return { ...fault, at: `${at}min`, for: `${Math.ceil(minutes / pick(120, 30, 10))}min` };
  });
}
