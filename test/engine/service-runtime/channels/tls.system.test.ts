import { describe, expect, it } from 'vitest';
import { createPerfetto } from '../../../../src/report/trace/perfetto.ts';
import {
  downtimeOf,
  expectWithin,
  extrapolatedShare,
  failedOf,
} from '../../../simulation/shortcuts/fast-forward/paired-runs.ts';
import { observe, pool, store } from './systems.ts';

const security = (service: string, traffic: string, certificates = ''): string =>
  `security: {traffic: {${service}: {${traffic}}}, certificates: {${certificates}}}`;

describe('handshakes', () => {
  const RESTART = 'faults: [{stop: n1, at: 11s, for: 1s}]';

  it.each([
    ['server', 0],
    ['shared', 10],
  ])('follow a restart for every connection, with resumption: %s', (resumption, resumed) => {
    const traffic = `protocol: tls, connections: 5, resumption: ${resumption}`;
    const [before, after] = ['', RESTART].map(
      (faults) => observe(pool(`${security('web', traffic)}\n${faults}`)).metrics,
    );
    const more = (name: string): number => after[`security.web.${name}`] - before[`security.web.${name}`];
    // Two clients have five connections each.
    expect([more('handshakes'), more('resumed')]).toEqual([10, resumed]);
  });

  it('cost the CPU time of their signatures, unless they are resumed', () => {
    const perHandshake = (settings: string): number => {
      const { metrics } = observe(pool(security('web', `maxConnectionAge: 0s, signature: rsa-2048, ${settings}`)));
      return (metrics['security.web.cpuTime'] / metrics['security.web.handshakes']) * 1e6;
    };
    expectWithin('full', perHandshake('protocol: tls, resumption: none'), 240 + 750 + 56, 0.02);
    expectWithin('mutual', perHandshake('protocol: mutual-tls, resumption: none'), 240 + 2 * (750 + 56), 0.02);
    expectWithin('resumed', perHandshake('protocol: mutual-tls'), 240, 0.05);
  });

  it('time out at a paused server, and succeed when it resumes', () => {
    const faults = 'faults: [{pause: all nodes, at: 2s, for: 15s}]';
    const { run, metrics } = observe(
      store(`${security('db', 'protocol: mutual-tls, maxConnectionAge: 1s')}\n${faults}`),
    );
    expect(run.violations).toEqual([]);
    expectWithin('downtime', metrics['downtime.seconds'], 16, 0.15);
  });
});

describe('the first handshakes of connections', () => {
  const regions = (service: string, client: string, duration: string): string => `
name: regions
duration: ${duration}
warmup: 5s
topology:
  regions: {us: {zones: [a]}, eu: {zones: [b]}, asia: {zones: [c]}}
  links: {round-trips: {us: {eu: 80ms, asia: 80ms}, eu: {asia: 80ms}}}
services: {db: {${service}}}
clients: {users: {target: db, ${client}}}
${security('db', 'protocol: tls, connections: 8')}`;

  it('do not stand for the requests in skipped time', () => {
    const { run, metrics } = observe(
      regions('kind: replicated-store, consensus: raft, instances: 3', 'kind: probe, every: 1s', '20min'),
    );
    expect(run.skippedSeconds).toBeGreaterThan(800);
    // One round trip to the leader, and one to a follower. A handshake would add a third.
    expectWithin('p99', metrics['latency.users.write.p99'], 0.165, 0.05);
  });

  it('do not stand for the requests in a fast-forward', () => {
    const text = regions('kind: pool, instances: 10, serviceTime: 1ms', 'arrivals: {poisson: 10/s}', '1h');
    const { run, metrics } = observe(text, 'security', { fastForward: 'always' });
    expect(extrapolatedShare(run)).toBeGreaterThan(0.5);
    expectWithin('p99', metrics['latency.users.call.p99'], 0.081, 0.05);
  });
});

describe('the handshakes that replace connections', () => {
  const distant = (duration: string, faults: string): string => `
name: distant
fastForward: always
duration: ${duration}
topology: {nodes: 1, links: {same-zone: {latency: 40ms}, same-rack: {latency: 40ms}}}
services: {web: {kind: pool, serviceTime: 1ms}}
clients: {users: {target: web, arrivals: {poisson: 2/s}}}
faults: [${faults}]
${security('web', 'protocol: tls, connections: 128, maxConnectionAge: 30min')}`;
  /** A connection lasts 95 % of its maximum age, and then waits half a turn of 64 s for its next request. */
  const PER_SECOND = 128 / (0.95 * 1800 + 32);
  const SLOW = '{slow-cpu: n1, factor: 1.01, at: 0s}';

  it.each(['', SLOW])('have their share of the extrapolated requests, with the faults [%s]', (faults) => {
    const { run, metrics } = observe(distant('2h', faults));
    expect(extrapolatedShare(run)).toBeGreaterThan(0.8);
    expectWithin('p99', metrics['latency.users.call.p99'], 0.161, 0.05);
    const share = (metrics['latency.users.call.mean'] - 0.081) / 0.08;
    expectWithin('share', share, (PER_SECOND + 128 / 7200) / 2, 0.25);
  });

  it('do not pile up while timers run without requests', () => {
    const { run, seen } = observe(distant('2h', `${SLOW}, {slow-cpu: n1, every: 35min, for: 1ms}`), 'message');
    const hellos = seen.filter(
      (each) => each.kind === 'message' && each.type === 'deliver' && each.message.kind === 'tls/client-hello',
    );
    expect(extrapolatedShare(run)).toBeGreaterThan(0.2);
    expectWithin('handshakes', hellos.length, 128 + PER_SECOND * 7200 * (1 - extrapolatedShare(run)), 0.1);
  });
});

describe('an expired certificate', () => {
  const EXPIRES = (seconds: number, replaceAfter = '20s'): string =>
    `lifetime: 1d, age: ${86_400 - seconds}s, renewAt: none, replaceAfter: ${replaceAfter}`;

  it('does no harm to an open connection', () => {
    const { run } = observe(pool(security('web', 'protocol: tls', EXPIRES(5))));
    expect(failedOf(run)).toBe(0);
  });

  it('is the cause when a restart reveals it', () => {
    const faults = 'faults: [{stop: all nodes, at: 10s, for: 1ms}]';
    const { metrics } = observe(
      store(`${security('db', 'protocol: tls', EXPIRES(5, '40s'))}\n${faults}`, { duration: '60s' }),
    );
    expectWithin('downtime', metrics['downtime.expired-certificate.seconds'], 35, 0.05);
  });

  it('is judged by the clock of the node that checks it', () => {
    const faults = 'faults: [{clock-skew: n1, by: 100d, at: 5s, for: 10s}]';
    const { seen, run } = observe(pool(`${security('web', 'protocol: mutual-tls, maxConnectionAge: 1s')}\n${faults}`));
    expect(new Set(seen.map((each) => each.kind === 'security' && `${each.node} ${each.detail}`))).toEqual(
      new Set(['0 expired']),
    );
    expect(run.lostRequests).toMatchObject([{ cause: 'expired certificate', sourceKind: 'clock-skew' }]);
  });

  it('happens in skipped time as it does in simulated time', () => {
    const text = store(security('db', 'protocol: mutual-tls, maxConnectionAge: 5s', EXPIRES(400, '60s')), {
      duration: '10min',
    });
    const [skipped, full] = [true, false].map((skip) => observe(text, 'security', { skip }));
    expect(skipped.run.skippedSeconds).toBeGreaterThan(200);
    expectWithin('downtime', downtimeOf(skipped.run), downtimeOf(full.run), 0.1);
    expect(skipped.metrics['downtime.expired-certificate.share']).toBeGreaterThan(0.9);
    expect(skipped.metrics['security.db.handshakes']).toBeUndefined();
  });

  it('happens in a fast-forward, each time', () => {
    const settings = security(
      'web',
      'protocol: tls, maxConnectionAge: 20s',
      'lifetime: 3h, age: 2h, renewAt: none, replaceAfter: 1h',
    );
    const { run, causes, metrics } = observe(pool(settings, { duration: '7h', rate: '5/s' }), 'security', {
      fastForward: 'always',
    });
    expect(extrapolatedShare(run)).toBeGreaterThan(0.5);
    expectWithin('downtime', metrics['downtime.expired-certificate.seconds'], 2 * 3600, 0.01);
    expectWithin('lost requests', failedOf(run), 2 * 3600 * 5, 0.02);
    expect(causes).toEqual(['expired certificate']);
  });
});

describe('a trace', () => {
  it('names the node that refuses a certificate, and its holder', () => {
    const expired = 'lifetime: 1d, age: 86399s, renewAt: none';
    const { seen } = observe(pool(security('web', 'protocol: tls, maxConnectionAge: 1s', expired), { duration: '3s' }));
    const text = createPerfetto({ nodes: ['n1', 'n2', 'users', 'probes'] }).observation(seen[0]);
    expect(text).toMatch(/(users|probes) refuses the certificate of n\d: it is expired/);
  });
});

describe('a renewed certificate', () => {
  const renewing = 'lifetime: 100s, age: 40s, renewAt: 50%, backdate: 1s';

  it('fails nothing, and its renewals interrupt no skip', () => {
    const { run } = observe(store(security('db', 'protocol: mutual-tls', renewing), { duration: '30d' }));
    expect(run.incidents).toEqual([]);
    expect(run.events).toBeLessThan(500_000);
  });

  it('is refused by a clock that is behind its start', () => {
    const faults = 'faults: [{clock-skew: all nodes, by: -9s, at: 0s}]';
    const traffic = 'protocol: mutual-tls, maxConnectionAge: 0s';
    const { seen, causes } = observe(pool(`${security('web', traffic, renewing)}\n${faults}`));
    expectWithin('first refusal', seen[0].time, 10e6, 0.02);
    expectWithin('last refusal', seen.at(-1)?.time, 18e6, 0.02);
    expect(causes).toEqual(['invalid certificate']);
  });
});

describe('a rotation of the CA', () => {
  const rotate = (order: string) =>
    observe(
      store(
        security(
          'db',
          'protocol: mutual-tls, maxConnectionAge: 1s',
          `rotations: [{at: 1s, order: ${order}, rollout: 18s}]`,
        ),
        { duration: '60s' },
      ),
    );

  it('fails no handshake in the safe order', () => {
    const { seen, run } = rotate('safe');
    expect([seen, run.incidents]).toEqual([[], []]);
  });

  it('cuts the callers off from a majority that has switched', () => {
    const { metrics } = rotate('careless');
    expect(metrics['downtime.source.ca-rotation.seconds']).toBeGreaterThan(9);
    expect(metrics['downtime.invalid-certificate.share']).toBeGreaterThan(0.9);
  });
});
