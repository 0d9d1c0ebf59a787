/** Short names of metrics, as a scenario file has them. */
import { describe, expect, it } from 'vitest';
import { metricTitle } from '../../../src/engine/measure/metric-title.ts';
import { readLab } from '../../../src/playground/lab/read-lab.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';

const WEB = 'web: {kind: pool, instances: 2, serviceTime: 1ms}';
const KV = 'kv: {kind: replicated-store, consensus: raft, instances: 3}';
const load = (target: string, more = ''): string => `{target: ${target}, arrivals: {poisson: 10/s}, ${more}}`;

const SYSTEMS = {
  pool: `services: {${WEB}}\nclients: {users: ${load('web')}}`,
  reads: `services: {${KV}}\nclients: {users: ${load('kv', 'mix: {read: 100%, write: 0%}')}}`,
  mixed: `services: {${KV}}\nclients: {users: ${load('kv', 'mix: {read: 50%, write: 50%}')}}`,
  probed: `services: {${KV}}\nclients: {probes: {kind: probe, target: kv}}`,
  probedReads: `services: {${KV}}\nclients: {users: ${load('kv', 'mix: {read: 100%}')}, probes: {kind: probe, target: kv}}`,
  tiers: `services: {front: {kind: pool, instances: 2, serviceTime: 1ms, calls: [{target: web}]}, ${WEB}}\nclients: {users: ${load('front')}}`,
  cached: `services: {edge: {kind: cache, instances: 1, origin: web, capacity: 100}, ${WEB}}\nclients: {users: ${load('edge')}}`,
  elected: `services: {${KV}, cron: {kind: worker-group, instances: 2, store: kv, election: client-go}}`,
  twoClients: `services: {${WEB}}\nclients: {users: ${load('web')}, paying-users: ${load('web')}}`,
} as const;
type System = keyof typeof SYSTEMS;

const source = (system: System, compare: string, vary = 'warmup: [1s, 2s]') => ({
  name: 'a.yaml',
  text: `name: a\nduration: 10s\n${SYSTEMS[system]}\ncompare: {vary: {${vary}}, ${compare}}`,
});

function compared(...given: Parameters<typeof source>) {
  const parsed = parseScenario(source(...given));
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return parsed.scenario.compare!;
}

function problemOf(...given: Parameters<typeof source>) {
  const parsed = parseScenario(source(...given));
  expect(parsed.ok ? [] : parsed.problems).toHaveLength(1);
  return parsed.ok ? undefined : parsed.problems[0];
}

describe('a short name with one meaning', () => {
  it.each<[System, string, string]>([
    ['pool', 'throughput', 'services.web.throughput'],
    ['pool', 'Average Throughput', 'services.web.throughput'],
    ['pool', 'goodput', 'pools.web.goodput'],
    ['pool', 'latency', 'latency.users.call.mean'],
    ['pool', 'mean latency', 'latency.users.call.mean'],
    ['pool', 'AVERAGE LATENCY', 'latency.users.call.mean'],
    ['pool', 'response time', 'latency.users.call.mean'],
    ['pool', 'median', 'latency.users.call.p50'],
    ['pool', 'p50', 'latency.users.call.p50'],
    ['pool', 'P99', 'latency.users.call.p99'],
    ['pool', 'latency.p99', 'latency.users.call.p99'],
    ['pool', 'p99.9', 'latency.users.call.p999'],
    ['pool', '99.9th-percentile latency', 'latency.users.call.p999'],
    ['pool', '99th percentile', 'latency.users.call.p99'],
    ['pool', 'p95', 'latency.users.call.p95'],
    ['pool', 'P99.99', 'latency.users.call.p9999'],
    ['pool', '1st percentile', 'latency.users.call.p1'],
    ['pool', '97.5th-percentile latency', 'latency.users.call.p97_5'],
    ['pool', 'p97.5 waiting time', 'pools.web.wait.p97_5'],
    ['pool', 'pools.web.wait.p05', 'pools.web.wait.p5'],
    ['mixed', 'p75 failover', 'failover.p75'],
    ['pool', 'tail latency', 'latency.users.call.p99'],
    ['pool', 'p99 waiting time', 'pools.web.wait.p99'],
    ['pool', 'availability', 'availability.requests'],
    ['pool', 'web availability', 'services.web.availability'],
    ['pool', 'success rate', 'availability.requests'],
    ['pool', 'failed requests', 'availability.requests.lost'],
    ['pool', 'cost', 'cost.perYear'],
    ['pool', 'utilization', 'pools.web.utilization'],
    ['pool', 'CPU utilisation', 'pools.web.utilization'],
    ['pool', 'errors', 'errors'],
    ['reads', 'p99', 'latency.users.read.p99'],
    ['reads', 'goodput', 'services.kv.throughput'],
    ['reads', 'utilization', 'services.kv.utilization'],
    ['mixed', 'read p99', 'latency.users.read.p99'],
    ['mixed', 'write latency', 'latency.users.write.mean'],
    ['mixed', 'failover', 'failover.mean'],
    ['mixed', 'failover time', 'failover.mean'],
    ['mixed', 'failovers', 'failover.count'],
    ['mixed', 'stale reads', 'stores.kv.staleReads'],
    ['mixed', 'lost writes', 'stores.kv.lostWrites'],
    ['probed', 'availability', 'availability.time'],
    ['probed', 'p99', 'latency.probes.write.p99'],
    ['probedReads', 'p99', 'latency.users.read.p99'],
    ['probedReads', 'p99 of probes', 'latency.probes.write.p99'],
    ['tiers', 'throughput', 'services.front.throughput'],
    ['tiers', 'goodput', 'pools.front.goodput'],
    ['tiers', 'throughput of web', 'services.web.throughput'],
    ['cached', 'hit rate', 'caches.edge.hitRate'],
    ['cached', 'cache hit ratio', 'caches.edge.hitRate'],
    ['cached', 'throughput', 'services.edge.throughput'],
    ['twoClients', 'users p99', 'latency.users.call.p99'],
    ['twoClients', 'paying-users p99', 'latency.paying-users.call.p99'],
  ])('%s: %s', (system, name, metric) => {
    expect(compared(system, `metrics: [${name}]`).metrics).toEqual([metric]);
  });

  it('counts once beside another name of the same metric', () => {
    expect(compared('pool', 'metrics: [p99, tail latency]').metrics).toEqual(['latency.users.call.p99']);
  });

  it('can be the title that a report prints', () => {
    const parsed = parseScenario(source('tiers', ''));
    const all = parsed.ok ? [...parsed.metrics.keys()] : [];
    const metrics = ['load.web.peakToMean', 'load.front.jain', 'pools.web.sojourn.p999', 'pools.web.serverHours'];
    const titles = metrics.map((metric) => metricTitle(metric, all));
    expect(compared('tiers', `metrics: ${JSON.stringify(titles)}`).metrics).toEqual(metrics);
  });

  it('holds in until, answerMetric and slots', () => {
    const { until, answerMetric, answer } = compared(
      'pool',
      'until: mean latency ± 2ms, answerMetric: cost, answer: "{1s} and {2s, p99}"',
    );
    expect(until).toEqual({ metric: 'latency.users.call.mean', halfWidth: 0.002 });
    expect(answerMetric).toBe('cost.perYear');
    expect(answer?.parts).toMatchObject([
      '',
      { metric: 'cost.perYear' },
      ' and ',
      { metric: 'latency.users.call.p99' },
      '',
    ]);
  });

  it('fills the slots that name no metric', () => {
    const { claims } = compared('pool', 'metrics: [p99], claims: ["{1s} <= 5ms"]');
    expect(claims).toMatchObject([{ left: { metric: 'latency.users.call.p99' }, value: 0.005 }]);
  });

  it('holds in a lab', () => {
    expect(readLab(source('pool', 'metrics: [p99]')).lab?.spec.metrics).toEqual(['latency.users.call.p99']);
  });

  it('ignores an operation that the file has, but none of its variants', () => {
    const vary = 'clients.users.timeout: [1s, 2s], clients.users.mix: [{write: 100%}]';
    expect(compared('mixed', 'metrics: [p99]', vary).metrics).toEqual(['latency.users.write.p99']);
  });
});

describe('a short name with several meanings', () => {
  it.each<[System, string, string]>([
    ['mixed', 'p99', 'latency.users.read.p99, latency.users.write.p99'],
    ['mixed', 'latency', 'latency.users.read.mean, latency.users.write.mean'],
    ['probedReads', 'availability', 'availability.time, availability.requests'],
    ['tiers', 'utilization', 'pools.front.utilization, pools.web.utilization'],
    ['elected', 'failover', 'failover.mean, elections.cron.takeover.mean'],
    ['twoClients', 'median', 'latency.users.call.p50, latency.paying-users.call.p50'],
  ])('%s: %s', (system, name, choices) => {
    expect(problemOf(system, `metrics: [${name}]`)).toMatchObject({
      message: `"${name}" can mean several metrics`,
      expected: `one of ${choices}`,
    });
  });

  it('has them over all variants', () => {
    expect(problemOf('reads', 'metrics: [p99]', 'clients.users.mix: [{read: 100%}, {write: 100%}]')?.expected).toBe(
      'one of latency.users.read.p99, latency.users.write.p99',
    );
    expect(problemOf('tiers', 'metrics: [throughput]', 'clients.users.target: [front, web]')?.expected).toBe(
      'one of services.front.throughput, services.web.throughput',
    );
  });
});

describe('a name without a meaning', () => {
  it.each<[System, string, string]>([
    ['reads', 'write latency', 'latency.users.read.mean'],
    ['probedReads', 'write latency', 'latency.probes.write.mean'],
    ['pool', 'througput', 'services.web.throughput'],
    ['pool', 'p95 latncy', 'latency.users.call.p95'],
    ['pool', 'queue', 'pools.web.queueMean'],
    ['pool', 'error rate', 'availability.requests'],
    ['pool', 'hit rate', 'fivenines list metrics'],
    ['pool', '"?"', 'fivenines list metrics'],
  ])('%s: %s', (system, name, hint) => {
    const { message, expected, suggestion } = problemOf(system, `metrics: [${name}]`) ?? {};
    expect(message).toMatch(/^unknown metric/);
    expect(expected ?? suggestion).toContain(hint);
  });

  it('is not reported because of a mistake elsewhere', () => {
    const { name, text } = source('reads', 'metrics: [p99, availability]');
    const parsed = parseScenario({ name, text: text.replace('10/s', 'many') });
    expect(parsed.ok ? [] : parsed.problems.map(({ line }) => line)).toEqual([4]);
  });
});
