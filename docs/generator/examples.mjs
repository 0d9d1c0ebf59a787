/**
 * The example on each reference page, by topic. `about` says what it shows, `scenario` is a complete scenario file, `files` are
 * the files that it reads, and `command` follows `fivenines`. test/reference.system.test.ts validates them all.
 */

const scenario = (name, duration, ...parts) => [`name: ${name}`, `duration: ${duration}`, ...parts].join('\n');

const nodes = (count) => `topology: {nodes: ${count}}`;
const service = (name, ...keys) => `services:\n  ${name}:\n${keys.map((key) => `    ${key}`).join('\n')}`;
const faults = (...list) => `faults:\n${list.map((fault) => `  - ${fault}`).join('\n')}`;
const users = (target, ...keys) =>
  `clients:\n  users:\n${[`target: ${target}`, ...keys].map((key) => `    ${key}`).join('\n')}`;
const store = (...keys) => service('store', 'kind: replicated-store', ...keys);
const pool = (...keys) => service('web', 'kind: pool', 'serviceTime: {exponential: 10ms}', ...keys);

const RAFT = store('consensus: raft');
const POISSON = 'arrivals: {poisson: 50/s}';
const PROBES = 'clients:\n  probes: {kind: probe, target: store, every: 100ms, timeout: 1s}';
const LEADER_CRASH = faults('{crash: leader of store, at: 20s, for: 10s}');
const JOBS = 'jobs:\n  reports: {target: grid, arrivals: {poisson: 10/min}, tasks: 4, runtime: {exponential: 20s}}';
const LOCKS = 'locks: {kind: replicated-store, consensus: raft, nodes: n1..n3, stateMachine: lock-service}';
const workers = (keys) =>
  `services:\n  ${LOCKS}\n  workers: {kind: worker-group, nodes: n4..n6, store: locks, ${keys}}`;
const WORKER_CRASH = faults('{crash: leader of workers, at: 2min, for: 1min}');

/** Three nodes with Raft and a probe. */
const probed = (name, duration, ...parts) => scenario(name, duration, nodes(3), RAFT, PROBES, ...parts);
/** A sharded store on five nodes, which a sixth joins. */
const sharded = (name, ...keys) =>
  scenario(
    name,
    '2min',
    nodes(6),
    service('store', 'kind: sharded-store', 'ranges: 30', ...keys, 'operations: [{at: 10s, join: n6}]'),
    users('store', POISSON),
  );
/** Four servers under an open-loop load. */
const pooled = (name, duration, keys, ...parts) =>
  scenario(name, duration, nodes(4), pool(...keys), users('web', POISSON), ...parts);
/** An hour of a file system in three zones. */
const stored = (name, keys, ...parts) =>
  scenario(name, '1h', 'topology: {zones: [a, b, c]}', service('files', 'kind: file-system', ...keys), ...parts);

const cached = (name, keys, ...rest) =>
  scenario(
    name,
    '1min',
    `services:\n  cache: {kind: cache, instances: 2, origin: db, capacity: 1000, ${keys}}`,
    '  db: {kind: pool, instances: 2, serviceTime: {exponential: 10ms}}',
    users('cache', POISSON),
    ...rest,
  );

export const EXAMPLES = {
  file: {
    about: 'A complete scenario: ten runs of one minute, in which the Raft leader crashes once.',
    scenario: scenario(
      'Leader crash',
      '1min',
      'runs: 10',
      nodes(3),
      RAFT,
      PROBES,
      LEADER_CRASH,
      'expect:\n  - violations == 0',
    ),
  },
  topology: {
    about: 'Three zones with one two-core node each, and 2 ms of latency between zones.',
    scenario: scenario(
      'Three zones',
      '1min',
      'topology:\n  zones: {a: {nodes: 1}, b: {nodes: 1}, c: {nodes: 1}}\n  node: {cores: 2}\n  links: {cross-zone: {latency: 2ms}}',
      RAFT,
      PROBES,
    ),
  },
  quantities: {
    about: 'Durations, a rate, a size and a percentage, each with its unit.',
    scenario: scenario(
      'Units',
      '1min30s',
      nodes(3),
      RAFT,
      users('store', 'arrivals: {poisson: 600/min}', 'valueSize: 4KiB', 'timeout: 500ms'),
      'expect:\n  - availability.requests >= 99.9%',
    ),
  },
  distributions: {
    about: 'Service times follow a lognormal distribution that is given by its median and 99th percentile.',
    scenario: scenario(
      'Long tail',
      '1min',
      nodes(4),
      service('web', 'kind: pool', 'serviceTime: {lognormal: {median: 10ms, p99: 200ms}}'),
      users('web', POISSON),
    ),
  },
  'replicated-store': {
    about: 'A Raft store moves from zone a to zone b while it serves requests.',
    scenario: scenario(
      'Store migration',
      '5min',
      'topology:\n  zones: {a: {nodes: 3}, b: {nodes: 3}}',
      store('consensus: raft', 'nodes: zone a', 'operations: [{at: 1min, run-on: zone b}]'),
      users('store', POISSON),
    ),
  },
  pool: {
    about: 'Four stateless servers with health checks. One of them crashes.',
    scenario: pooled('Web tier', '2min', ['healthChecks: {every: 5s}'], faults('{crash: n1, at: 30s, for: 1min}')),
  },
  'load-balancer': {
    about:
      'Two load balancers in front of four servers. One of the two crashes, and clients keep sending to it for 10 s on average.',
    scenario: scenario(
      'Load balancer',
      '2min',
      'services:\n  lb: {kind: load-balancer, instances: 2, target: web, failover: 10s}',
      '  web: {kind: pool, instances: 4, serviceTime: {exponential: 10ms}}',
      users('lb', POISSON),
      faults('{crash: lb-1, at: 30s, for: 1min}'),
    ),
  },
  cache: {
    about: 'Two cache servers in front of a database. One of them restarts, and comes back empty.',
    scenario: cached('Cache', 'ttl: 1min, jitter: 10%', faults('{crash: cache-1, at: 30s, for: 5s}')),
  },
  products: {
    about: 'HAProxy with its default settings, in front of a pool in which a server is killed.',
    scenario: scenario(
      'HAProxy',
      '1min',
      'services:\n  lb: {kind: load-balancer, instances: 1, target: web, product: haproxy}\n  web: {kind: pool, instances: 3, waitTime: 20ms}',
      users('lb', POISSON),
      faults('{kill: web-1, at: 20s, for: 10s}'),
    ),
  },
  disciplines: {
    about: 'Servers with one slot, which serve the shortest request first and interrupt none.',
    scenario: pooled('Shortest job first', '1min', [
      'concurrency: 1',
      'queue: {discipline: {srpt: {preemptive: false}}}',
    ]),
  },
  'admission-policies': {
    about: 'Servers that lower their concurrency limit whenever a request takes more than 100 ms.',
    scenario: pooled('Adaptive limit', '1min', ['admission: {adaptive-limit: {latency: 100ms}}']),
  },
  'retry-policies': {
    about: 'Clients that earn one retry with five successful calls.',
    scenario: scenario(
      'Token bucket',
      '1min',
      nodes(4),
      pool(),
      users('web', POISSON, 'retry: {policy: {token-bucket: {refill: 0.2}}}'),
    ),
  },
  'hedging-policies': {
    about: 'Clients that hedge after 30 ms, and cancel the losing request even while it is served.',
    scenario: scenario(
      'Hedging',
      '1min',
      nodes(4),
      pool(),
      users('web', POISSON, 'hedge: {policy: {after-delay: {time: 30ms}}, cancel: in-service}'),
    ),
  },
  'cache-policies': {
    about: 'A cache that evicts by S3-FIFO, and gives the first of its two queues more room than the default.',
    scenario: cached('S3-FIFO', 'policy: {s3-fifo: {small: 20%}}'),
  },
  program: {
    about:
      'One process keeps a value in memory and serves it over HTTP. It has no disk, so a crash would lose the value.',
    files: {
      'server.mjs': [
        "import { createServer } from 'node:http';",
        "let value = 'null';",
        'createServer((request, response) => response.end((value = request.headers.value ?? value))).listen(80);',
      ].join('\n'),
      'adapter.mjs': [
        'export default ({ registerProgram }) => registerProgram({',
        "  name: 'register',",
        "  entry: './server.mjs',",
        '  async perform({ f, value }, { node }) {',
        "    const response = await fetch('http://' + node, { headers: f === 'write' ? { value } : {} });",
        '    return response.json();',
        '  },',
        '});',
      ].join('\n'),
    },
    scenario: scenario(
      'A register',
      '10s',
      nodes(1),
      service('app', 'kind: program', 'program: register'),
      users('app', 'arrivals: {poisson: 5/s}', 'keys: {uniform: 1}'),
      'verify: {linearizability: true}',
    ),
    command: 'run example.yaml --plugin adapter.mjs',
  },
  external: {
    about: 'One request in ten calls a payment provider, which is down for 1 % of the time.',
    scenario: scenario(
      'Payment provider',
      '10min',
      pool('instances: 2', 'calls: [{target: payments, share: 10%}]'),
      '  payments: {kind: external, availability: 99%, meanOutage: 1min, latency: 80ms}',
      users('web', POISSON),
    ),
  },
  queue: {
    about: 'The workers are down for 20 s. The queue keeps their messages, and the backlog drains afterwards.',
    scenario: scenario(
      'Queue',
      '1min',
      'services:\n  jobs: {kind: queue, instances: 3, objective: 99% within 10s}',
      '  worker: {kind: pool, instances: 2, serviceTime: 20ms, consumes: jobs}',
      users('jobs', POISSON),
      faults('{stop: nodes of worker, at: 10s, for: 20s}'),
    ),
  },
  'sharded-store': {
    about: 'Thirty ranges start on five nodes. A sixth node joins, and the placement driver moves replicas to it.',
    scenario: sharded('A node joins'),
  },
  'file-system': {
    about: 'Nine data servers hold three replicas of each block. One loses its disk, and its blocks are repaired.',
    scenario: stored('File system', ['blocks: 20000'], faults('{wipe: files-5, at: 10min}')),
  },
  'block-placements': {
    about: 'With copysets, each data server shares its blocks with only four other servers.',
    scenario: stored('Copysets', ['blocks: 2000', 'placement: {copysets: {scatterWidth: 4}}']),
  },
  'block-repairs': {
    about: 'Blocks are repaired in the order in which their damage was found, at 200 MB/s in all.',
    scenario: stored(
      'Slow repair',
      ['blocks: 2000', 'repair: {order: oldest-first, bandwidth: 200MB/s}'],
      faults('{wipe: files-5, at: 10min}'),
    ),
  },
  batch: {
    about: 'A batch cluster of five nodes runs one class of jobs.',
    scenario: scenario(
      'Batch cluster',
      '1h',
      nodes(5),
      service('grid', 'kind: batch', 'scheduler: first-come-first-served'),
      JOBS,
    ),
  },
  'worker-group': {
    about: 'Three workers elect a leader through a lock service, and that leader crashes.',
    scenario: scenario('Leader election', '10min', nodes(6), workers('election: client-go'), WORKER_CRASH),
  },
  membership: {
    about: 'Eight members monitor each other with SWIM, and one of them crashes.',
    scenario: scenario(
      'Membership',
      '5min',
      nodes(8),
      service('members', 'kind: membership', 'detector: swim'),
      faults('{crash: n3, at: 1min, for: 2min}'),
    ),
  },
  consensus: {
    about: 'Raft with pre-vote disabled.',
    scenario: scenario('No pre-vote', '1min', nodes(3), store('consensus: raft', 'options: {preVote: false}'), PROBES),
  },
  replication: {
    about: 'The primary of an asynchronously replicated store crashes, which can lose acknowledged writes.',
    scenario: scenario(
      'Asynchronous replication',
      '1min',
      nodes(3),
      store('replication: primary-backup', 'options: {acknowledge: asynchronous}'),
      users('store', POISSON),
      LEADER_CRASH,
    ),
  },
  'state-machines': {
    about: 'The store `locks` runs the lock service instead of the default key-value state machine.',
    scenario: scenario('Lock service', '10min', nodes(6), workers('election: chubby')),
  },
  'client-libraries': {
    about: 'A store selects the library that all its clients use.',
    scenario: scenario('Sessions', '1min', nodes(3), store('consensus: raft', 'clientLibrary: session-client'), PROBES),
  },
  'range-placements': {
    about: 'The placement driver balances the leaders by the requests that they serve.',
    scenario: sharded('Balanced by load', 'placement: by-load'),
  },
  'election-recipes': {
    about: 'Workers elect their leader with the ZooKeeper recipe.',
    scenario: scenario('ZooKeeper recipe', '10min', nodes(6), workers('election: zookeeper'), WORKER_CRASH),
  },
  detection: {
    about: 'A phi accrual failure detector observes a node that pauses for five seconds.',
    scenario: scenario(
      'Paused member',
      '5min',
      nodes(5),
      service('members', 'kind: membership', 'detector: phi-accrual'),
      faults('{pause: n2, at: 1min, for: 5s}'),
    ),
  },
  balancers: {
    about: 'The balancer samples three servers per request. Write the name alone to use the default parameters.',
    scenario: pooled('Three choices', '1min', ['balancer: {power-of-d-choices: {d: 3}}']),
  },
  autoscalers: {
    about: 'A pool starts with two servers on four nodes and scales by target tracking.',
    scenario: pooled('Autoscaling', '30min', ['initial: 2', 'autoscaler: target-tracking']),
  },
  schedulers: {
    about: 'A batch cluster places tasks by best fit.',
    scenario: scenario('Best fit', '1h', nodes(5), service('grid', 'kind: batch', 'scheduler: best-fit'), JOBS),
  },
  clients: {
    about: 'An open-loop client with a timeout and a retry budget.',
    scenario: scenario(
      'Retries',
      '1min',
      nodes(4),
      pool(),
      users('web', POISSON, 'timeout: 2s', 'attemptTimeout: 1s', 'retry: {attempts: 2, budget: 10%}'),
    ),
  },
  arrivals: {
    about: 'Requests arrive as a Poisson process at 200 per second.',
    scenario: scenario('Poisson arrivals', '1min', nodes(4), pool(), users('web', 'arrivals: {poisson: 200/s}')),
  },
  keys: {
    about: 'Requests choose among 10,000 keys with a Zipf distribution.',
    scenario: scenario('Hot keys', '1min', nodes(3), RAFT, users('store', POISSON, 'keys: {zipf: 0.99, count: 10000}')),
  },
  jobs: {
    about: 'Ten jobs arrive per minute on average, each with four tasks.',
    scenario: scenario(
      'Report jobs',
      '1h',
      nodes(5),
      service('grid', 'kind: batch', 'scheduler: first-come-first-served'),
      JOBS,
    ),
  },
  recordings: {
    about: 'A CSV file with request counts per minute drives a client. It is stored beside the scenario.',
    files: {
      'visits.csv': 'minute,visits\n2024-05-01T20:00:00Z,600\n2024-05-01T20:01:00Z,1500\n2024-05-01T20:02:00Z,900\n',
    },
    scenario: scenario(
      'Recorded rates',
      '2min',
      'warmup: 0s',
      nodes(4),
      pool(),
      users('web', 'arrivals: {rates: {file: visits.csv, time: minute, rate: visits, per: 1min}}'),
    ),
  },
  traces: {
    about: '`fivenines load` detects the format of a file and prints the YAML that replays it.',
    files: {
      'access.log': ['00', '01', '03']
        .map((second) => `192.0.2.1 - - [01/May/2024:20:00:${second} +0000] "GET / HTTP/1.1" 200 512\n`)
        .join(''),
    },
    command: 'load access.log',
  },
  faults: {
    about: 'A crash, then a slow CPU. The key of a fault is its kind, and the value is its [target](targets.md).',
    scenario: probed(
      'Two faults',
      '2min',
      faults('{crash: leader of store, at: 20s, for: 10s}', '{slow-cpu: n2, factor: 3, at: 1min, for: 30s}'),
    ),
  },
  targets: {
    about: 'Faults that select a node by name, by role and at random.',
    scenario: probed(
      'Fault targets',
      '2min',
      faults(
        '{crash: n1, at: 10s, for: 10s}',
        '{pause: a follower of store, at: 40s, for: 5s}',
        '{isolate: a random node, at: 1min, for: 10s}',
      ),
    ),
  },
  timing: {
    about: 'A fault at a fixed time, a recurring fault, and random failures with a mean time between failures.',
    scenario: probed(
      'Fault timing',
      '30d',
      faults(
        '{crash: n1, at: 1h, for: 10min}',
        '{pause: leader of store, every: 1d, for: 5s}',
        '{crash: each node, mtbf: {exponential: 10d}, repair: 30min}',
      ),
    ),
  },
  'control-planes': {
    about: 'Kubernetes detects a crashed node and starts its server on the spare node.',
    scenario: pooled(
      'Rescheduling',
      '20min',
      ['initial: 3'],
      'controlPlane: kubernetes',
      faults('{crash: n2, at: 2min, for: 15min}'),
    ),
  },
  alerts: {
    about: 'A custom alert fires when an instance has been down for one minute.',
    scenario: pooled(
      'Instance alert',
      '10min',
      [],
      'alerts:\n  instance-down: {expr: up == 0, for: 1min}',
      faults('{crash: n2, at: 2min, for: 5min}'),
    ),
  },
  'repair-actions': {
    about: 'The crashes have no end time, so nodes stay down until an operator repairs them.',
    scenario: probed('Manual repair', '30d', faults('{crash: each node, mtbf: {exponential: 10d}}'), 'repair: people'),
  },
  metrics: {
    about: 'Expectations on three metrics. `fivenines run` exits with code 1 if one of them fails.',
    scenario: probed(
      'Expectations',
      '1min',
      LEADER_CRASH,
      'expect:\n  - violations == 0\n  - availability.time >= 90%\n  - failover.max < 5s',
    ),
  },
  causes: {
    about: 'Two of three nodes are down for ten seconds. The report attributes that downtime to loss of quorum.',
    scenario: probed('Quorum loss', '1min', faults('{crash: n1 and n2, at: 20s, for: 10s}')),
  },
  invariants: {
    about: '`verify` enables the more expensive checks, in addition to the invariants that are always on.',
    scenario: probed('Extra checks', '1min', LEADER_CRASH, 'verify: {logs: true, linearizability: true}'),
  },
  models: {
    about: 'A history with one write and one read is checked against the register model.',
    files: {
      'history.jsonl': [
        '{"process":0,"type":"invoke","f":"write","value":3}',
        '{"process":0,"type":"ok","f":"write","value":3}',
        '{"process":1,"type":"invoke","f":"read","value":null}',
        '{"process":1,"type":"ok","f":"read","value":3}\n',
      ].join('\n'),
    },
    command: 'linearizable history.jsonl --model register',
  },
};
