/** What new users write must not be misread, and its messages must lead to what they meant. */
import { expect, it } from 'vitest';
import { parseFlat } from './read-scenario.ts';

const PARTS = {
  duration: '2min',
  topology: '{nodes: 3}',
  services: '{db: {kind: replicated-store, consensus: raft}}',
  clients: '{users: {target: db, arrivals: {poisson: 5/s}}}',
};
const DB = 'db: {kind: replicated-store, consensus: raft}';
const REGIONS = 'regions: {us: {nodes: 2}, eu: {nodes: 1}}';

function parse(parts: object) {
  const text = Object.entries({ ...PARTS, ...parts }).map(([key, value]) => `${key}: ${value}\n`);
  return parseFlat({ name: 'x.yaml', text: text.join('') });
}

const said = (found: ReturnType<typeof parse>['problems']) =>
  found.map(({ message, expected, suggestion }) => [message, expected, suggestion].join(' | '));

it.each([
  [{ faults: '[{crash: n1, at: 30s, to: 60s}]' }, /to does not end the fault.*until/],
  [{ faults: '[{rolling-restart: nodes of db, at: 5s, down: 5s, gap: 10s, for: 34s}]' }, /it takes 35 s/],
  [{ faults: '[{crash: each node, mtbf: 5d, repair: 1h}]' }, /\{exponential: 5d\}/],
  [{ faults: '[{rolling-restart: each node of db, at: 5s}]' }, /all are down at once/],
  [{ services: '{db: {kind: pool, serviceTime: 5ms, autoscaler: horizontal}}' }, /takes 97s by default/],
  [{ expect: '[availability.time > 99%]' }, /there is none.*availability.requests/],
])('%o gets a warning', (parts, warning) => {
  expect(said(parse(parts).warnings)).toEqual([expect.stringMatching(warning)]);
});

it.each([
  { faults: '[{crash: n1, at: [30s, 90s], to: 60s}]' },
  { faults: '[{rolling-restart: nodes of db, at: 5s, down: 5s, gap: 10s, for: 35s}]' },
  { expect: '[availability.time > 99%]', clients: '{probes: {target: db, every: 1s}}' },
  { topology: `{${REGIONS}}`, clients: '{users: {target: db, every: 1s, from: eu}}' },
])('%o is valid, and gets no warning', (parts) => {
  expect(parse(parts)).toMatchObject({ ok: true, warnings: [] });
});

it.each([
  [{ faults: '[{crash: n1, from: 30s, to: 60s}]' }, [/at and until in place of from and to/]],
  [{ faults: '[{crash: 3, at: 1s}]' }, [/did you mean "n3"/]],
  [{ faults: '[{crash: leader, at: 1s}]' }, [/did you mean "leader of db"/]],
  [{ faults: '[{crash: one follower of db, at: 1s}]' }, [/did you mean "a follower of db"/]],
  [{ faults: '[{crash: two random followers, at: 1s}]' }, [/did you mean "2 followers of db"/]],
  [{ faults: '[{crash: 50% of db, at: 1s}]' }, [/<number> random nodes of db/]],
  [{ faults: '[{crash: n1, at: 1s, for: 10-20s}]' }, [/\{uniform: 10s..20s\}/]],
  [{ faults: '[{packetLoss: 2%, at: 1s}]' }, [/as in `\{link-loss: /, /"share"/]],
  [{ faults: '[{spike: users, at: 1s}]' }, [/arrivals: \{schedule/]],
  [{ faults: '[{slow: all of db, factor: two, at: 1s}]' }, [/slow-cpu/, /nodes of db/, /"two"/]],
  [{ faults: '[{rolling-restart: nodes of db, at: 1s, interval: 9s, downtime: 2s}]' }, [/`gap: 9s`/, /`down: 2s`/]],
  [{ topology: `{${REGIONS}, rtt: 80ms}` }, [/cross-region: \{latency: 40ms\}/]],
  [{ topology: '{zones: {a: {nodes: 2}, b: {nodes: 1}}}', latency: '5ms' }, [/cross-zone: \{latency: 5ms\}/]],
  [{ topology: '{nodes: 3, latency: 5ms}' }, [/`links: \{latency: 5ms\}`/]],
  [{ topology: '{regions: {eu: {nodes: 3}}, rtt: 80ms}' }, [/`links: \{latency: 40ms\}`/]],
  [{ topology: '{nodes: 3, links: {ping: 10ms}}' }, [/`latency: 5ms`/]],
  [{ topology: '{nodes: 3, packetLoss: 1%}' }, [/`links: \{loss: 1%\}`/]],
  [{ services: `{${DB}, front: {kind: load-balancer, calls: [{target: db}]}}` }, [/`target: db`/]],
  [{ services: `{${DB}, near: {kind: cache, capacity: 9, calls: [{target: db, timeout: 1s}]}}` }, [/`origin: db`/]],
  [{ clients: '{users: {target: db, concurrency: 2, reads: 70%}}' }, [/\{read: 70%, write: 30%\}/]],
  [{ clients: '{users: {target: db, concurrency: 2, retries: {maxAttempts: 3}}}' }, [/"retry/, /"attempts"/]],
  [{ clients: '{users: {target: db, concurrency: 2, think: exp(1s)}}' }, [/\{exponential: 40ms\}/]],
  [{ clients: '{users: {target: db, concurrency: 2, timeout: never}}' }, [/none to wait for ever/]],
  [{ expect: '[error rate < 0.1%]' }, [/availability.requests > 99.9%/]],
  [{ expect: '[uptime >= 99%]' }, [/availability.requests >= 99%/]],
  [{ expect: '[no stale reads]' }, [/stores.db.staleReads == 0/]],
  [{ expect: '[linearizable]' }, [/linearizability: true/]],
  [{ expect: '[latency.users.read.p975 < 1s]' }, [/p975 is no percentile/]],
])('%o gets all its corrections at once', (parts, messages) => {
  expect(said(parse(parts).problems)).toEqual(messages.map((message) => expect.stringMatching(message)));
});

it('does not say that a fault has no effect because its service has a mistake', () => {
  const services = '{db: {kind: replicated-store, consensus: zab}}';
  expect(parse({ services, faults: '[{crash: n1, at: 1s}]' })).toMatchObject({ ok: false, warnings: [] });
});

it('leads from a short path of --vary to the key that the file has', () => {
  const text =
    'duration: 1s\nservices: {web: {kind: pool, instances: 2, serviceTime: 5ms}}\nclients: {probes: {target: web, every: 1s}}';
  const { problems } = parseFlat({ name: 'x.yaml', text }, { overrides: [['instances', '4', '--vary']] });
  expect(problems[0].suggestion).toMatch(/^"instances" in services.web/);
});
