/**
 * What is measured: sections of rows. A row is one subject at one size; within a `group` all are compared with
 * the first, unless a row names what it stands `beside`. `rate` says how a row's measurement reads.
 * A section's `relative` replaces the ratio of speeds; it gets the other row's `result`, and that of the baseline as `before`.
 * `rounds`: how often the row is measured by default. `unpaired`: it measures another project, so no baseline runs it.
 * `takesRoot`: this tree's case starts the program of any tree, which it gets as `root`.
 * `onOtherNode`: `--node` measures it too.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { balancingAlgorithms } from '../../dist/algorithms/balancing/registry.js';
import { ROOT } from './baseline.mjs';
import { compareHunts, SAMPLE } from './cases/find-bugs.mjs';
import { LOGS } from './cases/linearizability.mjs';
import { pluginWords } from './cases/long-scenario.mjs';
import { CHROMIUM } from './cases/playground.mjs';
import { simpyVersion } from './cases/simpy.mjs';
import { SECTIONS } from './write-speed.mjs';

const MINUTE = 60e6;
/** The subjects that are other projects. */
const PEERS = /simjs|SimPy|flatqueue|heap-js|lru-cache|^go test$/;
const LACKS_SIMPY = 'SimPy is not installed (Debian: python3-simpy3)';
const lacksGo = spawnSync('go', ['version']).status === 0 ? undefined : 'Go is not installed';
const millions = ({ events, seconds }) => `${(events / seconds / 1e6).toFixed(2)} M events/s`;
const thousands = (count, seconds) => `${Math.round(count / seconds / 1000)} k`;

const WHOLE_COMMANDS = {
  rate: ({ seconds, peakMebibytes }) => `${seconds.toFixed(1)} CPU-seconds, ${Math.round(peakMebibytes)} MiB`,
  speed: ({ seconds }) => 1 / seconds,
  alone: true,
};

const SCENARIOS = 'bench/speed/scenarios';

/** A whole command. Every tree reads the scenario of this one. */
const commandRow = (group, subject, file, parameters) => ({
  group,
  subject,
  case: 'long-scenario',
  takesRoot: true,
  parameters: { command: 'run', file: join(ROOT, file), warm: false, repeats: 1, ...parameters },
});

/** A year of `product: etcd` with the session client, and with its own. */
function besideSessionClient(subject, file, store) {
  const row = (client, words) => commandRow(`etcd, ${subject}`, client, `${SCENARIOS}/${file}`, { words });
  const earlier = row('session-client', ['--set', `services.${store}.clientLibrary=session-client`]);
  return [earlier, { ...row('etcd-client', []), beside: earlier }];
}

function longScenarioRows(quick) {
  const row = (name, file, parameters) => commandRow('long scenarios', name, file, parameters);
  const shop = { ...row('shop: run', 'scenarios/shop.yaml'), onOtherNode: true };
  if (quick) return [shop];
  const inFolder = (group, folder) =>
    readdirSync(join(ROOT, folder)).map((name) =>
      row(`${group}: ${name}`, `${folder}/${name}`, { words: pluginWords(join(ROOT, folder, name)) }),
    );
  const large = (name, subject, more) =>
    row(`${name} services: ${subject}`, `${SCENARIOS}/${name}-services.yaml`, more);
  const ten = large('ten', 'run');
  const tenfold = (subject, values) => ({
    ...large('ten', `10 × the ${subject}`, { words: values.flatMap((value) => ['--set', value]) }),
    beside: ten,
  });
  const backends = [0, 1, 2, 3, 4, 5].map((i) => `services.s${i}`);
  const faster = (path) => `${path}.serviceTime={lognormal: {median: 2ms, p99: 10ms}}`;
  return [
    shop,
    ...inFolder('template', 'scenarios/templates'),
    ...inFolder('ordinary', `${SCENARIOS}/ordinary`),
    ...besideSessionClient('crashes', 'etcd-crashes.yaml', 'db'),
    ...besideSessionClient('two regions', 'ordinary/two-regions-etcd.yaml', 'config'),
    large('twelve', 'run'),
    large('twelve', 'compare', { command: 'compare' }),
    ten,
    large('thirty', 'run'),
    tenfold('years', ['duration=10y']),
    tenfold('machines', ['services.web.instances=260', ...backends.map((path) => `${path}.instances=110`)]),
    tenfold('requests', ['clients.users.arrivals.poisson=10000/s', ...['services.web', ...backends].map(faster)]),
  ];
}

/** A year of each system in `years/`. */
function ordinaryYears(quick) {
  const folder = 'bench/speed/years';
  // An earlier version can take days for these.
  const years = readdirSync(join(ROOT, folder)).map((name) => ({
    ...commandRow('run', name, `${folder}/${name}`),
    unpaired: true,
  }));
  return { ...WHOLE_COMMANDS, title: SECTIONS.years, rows: quick ? [] : [...years, ...loopRows] };
}

/** Work that is measured beside the years. */
const loopRows = [
  {
    group: 'library',
    subject: '100 small calls of run()',
    case: 'small-calls',
    parameters: { calls: 100, warm: false, repeats: 1 },
  },
  commandRow('growth', 'ring-hash, 200 callers and servers', `${SCENARIOS}/two-tiers.yaml`, {
    words: ['--no-report', '--cause-budget', '0'],
  }),
  commandRow('growth', 'health checks, 200 callers and servers', `${SCENARIOS}/checked-tiers.yaml`, {
    words: ['--no-report', '--cause-budget', '0'],
  }),
].map((row) => ({ ...row, group: 'run', unpaired: true }));

/** Every balancer, with ten times the callers, servers, requests and crashes. */
const balancerRows = [...balancingAlgorithms.keys()].flatMap((balancer) =>
  [20, 200].map((servers) => ({
    group: balancer,
    subject: `${servers} callers and servers`,
    case: 'balancer-growth',
    parameters: { balancer, servers, repeats: 1 },
  })),
);

/** `simpy`: its version. Without it, whole rows are skipped. */
function peers(share, simpy) {
  const row = (group, model, parameters, rounds = 3) => ({
    group,
    subject: `fivenines, simjs, ${simpy ?? 'SimPy'}`,
    case: 'peers',
    rounds,
    parameters: { model, ...parameters, warm: false, repeats: 1 },
    skipped: simpy === undefined ? LACKS_SIMPY : undefined,
  });
  // The error of a mean falls with the square root of the number of requests.
  const pool = (group, model, sojourn, tolerance) =>
    row(group, 'pool', {
      ...model,
      requests: 3e5 * share,
      expected: { sojourn, tolerance: tolerance / Math.sqrt(share) },
    });
  const perSecond = ({ requests, events, seconds }) =>
    requests === undefined ? (events / seconds / 1e6).toFixed(2) : Math.round(requests / seconds / 1000);
  const speeds = ([name, [cold, warm]]) =>
    `${name}: ${perSecond(cold)} / ${perSecond(warm)} ${cold.requests === undefined ? 'M events/s' : 'k requests/s'}`;
  return {
    title: SECTIONS.peers,
    rows: [
      row('The event queue alone, with 1,000 pending events', 'hold', { pending: 1e3, holds: 1e6 * share }),
      // One round takes as long as three of another row.
      row('The event queue alone, with 1,000,000', 'hold', { pending: 1e6, holds: 1e6 * share }, 1),
      row('Heartbeats between nodes', 'heartbeats', { duration: 30 * MINUTE * share }),
      // In service times, M/M/c has a mean sojourn of 1 + C / (c × (1 − load)). Erlang's C is 0.8 and 0.4092 here.
      pool('One server with a queue (M/M/1)', { servers: 1, cores: 1, load: 0.8 }, 5, 0.1),
      pool('Ten cores with one queue (M/M/10)', { servers: 1, cores: 10, load: 0.8 }, 1.2046, 0.04),
      // The supermarket model: the sum of load^(2^i − 2) over i ≥ 1.
      pool('100 servers behind a balancer', { servers: 100, cores: 1, load: 0.9 }, 2.614, 0.1),
    ],
    rate: ({ runs }) => Object.entries(runs).map(speeds).join('; '),
    alone: true,
  };
}

const causeRows = [
  ['one source', 'mine.yaml'],
  ['three sources', 'three-sources.yaml'],
  ['one setting', 'one-setting.yaml'],
].flatMap(([group, name]) =>
  [
    ['without experiments', ['--cause-budget', '0']],
    ['with experiments', []],
  ].map(([subject, words]) => ({ ...commandRow(group, subject, `${SCENARIOS}/${name}`, { words }), unpaired: true })),
);

const remedyRows = (quick) =>
  ['remedies-by-incidents.yaml', ...(quick ? [] : ['remedies.yaml'])].flatMap((name) =>
    ['run', 'compare'].map((command) => commandRow(name, command, `${SCENARIOS}/${name}`, { command })),
  );

/** The second is to take at most 1.5 times as long as the first. */
const firstRemedyRows = ['run', 'compare, until its first remedy'].map((subject, i) => ({
  group: 'ten imported services',
  subject,
  case: 'first-remedy',
  unpaired: true,
  parameters: { command: i === 0 ? 'run' : 'compare', warm: false, repeats: 1 },
}));

const shortCommandRows = [
  ['mine.yaml', 'run', `${SCENARIOS}/mine.yaml`],
  ['mine.yaml', 'compare', `${SCENARIOS}/mine.yaml`],
  ['clear winner', 'compare', `${SCENARIOS}/clear-winner.yaml`],
  ['lab 8', 'compare', 'scenarios/labs/8-retry-storm.yaml'],
].map(([group, command, file]) => ({ ...commandRow(group, command, file, { command }), rounds: 5, onOtherNode: true }));

const busyTiersRow = (quick) =>
  commandRow('three tiers', `${quick ? 1 : 10} min at 5,000 requests/s`, `${SCENARIOS}/three-tiers.yaml`, {
    words: quick ? ['--set', 'duration=1min', '--set', 'faults=[]'] : [],
  });

/** The day is to take at most 1.5 times as long as the shop, and the experiments of each as long as its answer. */
const shortScenarioRows = ['day', 'failover', 'overlap', 'small-experiments'].flatMap((name) =>
  [
    ['without experiments', ['--cause-budget', '0']],
    ['with experiments', []],
  ].map(([subject, words]) => commandRow(`short/${name}.yaml`, subject, `${SCENARIOS}/short/${name}.yaml`, { words })),
);

const checkSystemRows = ['raft', 'paxos'].map((example) => ({
  group: 'checkSystem at its defaults',
  subject: example,
  case: 'check-system',
  takesRoot: true,
  rounds: 3,
  parameters: { example, warm: false, repeats: 1 },
}));

const searchStepRows = [
  ['two-phase commit', { example: 'two-phase-commit', exported: 'twoPhaseCommit', runs: 2000 }],
  ['async Raft', { runs: 200 }],
].map(([subject, parameters]) => ({
  group: 'a warm search',
  subject,
  case: 'search-steps',
  takesRoot: true,
  rounds: 3,
  parameters: { ...parameters, warm: false, repeats: 1 },
}));

const asyncRaftRows = [
  ['as a program, 300 runs', { asProgram: true, runs: 300 }],
  ['as an async node, 300 runs', { runs: 300 }],
  ['as an async node, 3,000 runs', { runs: 3000 }],
].map(([subject, parameters]) => ({
  group: 'async Raft',
  subject,
  case: 'async-raft',
  parameters: { ...parameters, warm: false, repeats: 1 },
}));

/** `quick`: less work, for a look; too little to be quoted, since the compiler has hardly warmed up. */
export function cases(quick) {
  const share = quick ? 0.1 : 1;
  const simpy = simpyVersion();
  const python = (group, script, values, events) =>
    simpy === undefined
      ? { group, subject: 'SimPy', skipped: LACKS_SIMPY }
      : { group, subject: simpy, case: 'simpy', parameters: { script, values: values.map(String), events } };

  // So many that compiling the queue anew for each measurement counts for little.
  const holds = Math.round(3e6 * share);
  const holdRows = [1e3, 1e5, 1e6].flatMap((pending) => {
    const group = `${pending.toLocaleString('en')} pending`;
    const row = (subject, slower = 1) => ({
      group,
      subject,
      case: 'hold',
      parameters: { subject, pending, holds: Math.round(holds / slower) },
    });
    return [row('flatqueue'), row('fivenines queue'), row('fivenines kernel'), row('heap-js', 4)];
  });

  const customers = Math.round(1e6 * share);
  const queueRow = (subject) => ({ subject, case: 'mm1', parameters: { subject, customers } });
  const group = `${customers.toLocaleString('en')} customers`;
  const queueRows = [
    queueRow('fivenines'),
    queueRow('bare loop on flatqueue'),
    queueRow('simjs'),
    python(undefined, 'mm1.py', [customers / 10], customers / 5),
  ].map((row) => ({ ...row, group, customers: row.case === 'simpy' ? customers / 10 : customers }));

  const duration = Math.round(60 * MINUTE * share);
  const beatRow = (subject) => ({
    group: `${(duration / MINUTE).toFixed(0)} simulated minutes`,
    subject,
    case: 'heartbeats',
    parameters: { subject, duration },
  });
  const beatRows = [beatRow('fivenines, datagrams'), beatRow('fivenines, streams'), beatRow('bare loop on flatqueue')];

  const poolRows = [
    [1, 0.8, 1e6],
    [100, 0.9, 4e6],
  ].map(([servers, load, full]) => {
    const requests = Math.round(quick ? full / 20 : full);
    return {
      group: servers === 1 ? 'M/M/1, λ = 0.8' : `${servers} servers, λ = ${load}`,
      subject: 'fivenines',
      case: 'pool',
      parameters: {
        subject: 'fivenines',
        servers,
        load,
        requests,
        // Millions of requests warm the compiler up by themselves.
        ...(requests > 1e6 ? { warm: false, repeats: 1 } : {}),
      },
    };
  });
  const manyRow = {
    group: '10,000 servers, λ = 0.9',
    subject: 'fivenines',
    case: 'pool',
    parameters: {
      subject: 'fivenines',
      servers: 1e4,
      load: 0.9,
      requests: quick ? 2.5e5 : 1e7,
      warm: false,
      repeats: 1,
    },
    beside: poolRows.at(-1),
  };
  const recordingRow = (subject, name, count) => ({
    group: 'a latency',
    subject: name,
    case: 'recording',
    parameters: { subject, count: Math.round(count * share) },
  });
  const recordingRows = [
    recordingRow('event', 'an event of M/M/1 as a pool', 3e5),
    recordingRow('record', 'recording it', 2e7),
  ];
  // Every thread compiles for itself, so the ratio of a longer comparison is higher.
  const compareRow = (jobs) => ({
    group: '4 balancers, 10 seeds',
    subject: jobs === 1 ? 'one core' : `${jobs} cores`,
    case: 'compare',
    parameters: { jobs, duration: Math.round(90 * share), warm: false, repeats: 1 },
  });

  const lacking = ['redis-server', 'taskset'].find((program) => spawnSync(program, ['--version']).status !== 0);
  // The start and the last chunk do not divide among workers, so the ratio of a longer campaign is higher.
  const seeds = Math.ceil(10 * share);
  const workersRow = (workers) => ({
    group: `4 balancers, ${seeds} seeds`,
    subject: workers === 1 ? 'one worker' : `${workers} workers`,
    case: 'queue',
    parameters: { workers, seeds, warm: false, repeats: 1 },
    skipped: lacking && `${lacking} is not installed`,
  });

  const startRow = (runs) => ({
    group: 'a minute of Raft',
    subject: runs === 1 ? 'one run' : `${runs} runs`,
    case: 'start',
    parameters: { file: 'scenarios/hunt/raft.yaml', runs, warm: false, repeats: 1 },
  });

  const huntRow = {
    group: 'raft',
    subject: `2 cores, ${3000 * share} runs with start-up`,
    case: 'hunt',
    parameters: { protocol: 'raft', jobs: 2, runs: 3000 * share, warm: false, repeats: 1 },
  };
  const ownRow = (group, name, parameters, more) => ({
    group,
    subject: 'this version',
    case: name,
    parameters: { ...parameters, warm: false, repeats: 1 },
    ...more,
  });
  const bugs = SAMPLE.filter((_, i) => i % (quick ? 19 : 3) === 0);

  const raftRows = [1, 64].flatMap((window) =>
    [3, 5].map((nodes) => ({
      group: `window ${window}`,
      subject: `${nodes} nodes`,
      case: 'raft',
      parameters: { nodes, window, commits: Math.round((window === 1 ? 1.5e5 : 1e6) * share) },
    })),
  );

  const file = 'scenarios/five-nines.yaml';
  const scenarioRow = (subject, skip, seconds) => ({
    group: file,
    subject,
    case: 'scenario',
    parameters: { file, duration: Math.round(seconds * share), skip },
  });
  const scenarioRows = [scenarioRow('event by event', false, 10_000), scenarioRow('skipping idle time', true, 40_000)];

  const rangesRow = (subject, skip, duration) => ({
    group: '1,000 ranges on 100 nodes at 1,000 requests/s',
    subject,
    case: 'scenario',
    parameters: { file: 'bench/speed/scenarios/ranges-hour.yaml', duration, skip, warm: false, repeats: 1 },
  });
  const rangesRows = [
    rangesRow('with the fast-forward', true, 3600 * share),
    rangesRow('event by event', false, 240 * share),
  ];

  const years = {
    group: 'node-years.yaml',
    subject: 'a year, skipping idle time',
    case: 'years',
    parameters: { file: 'scenarios/node-years.yaml', years: quick ? 1 : 6, repeats: 1 },
  };

  const fileYear = {
    group: 'file-system-year.yaml',
    subject: 'a year of a million blocks on 1,000 data servers',
    case: 'years',
    parameters: { file: 'scenarios/file-system-year.yaml', years: 1, yearsPerRun: share, repeats: 1, warm: false },
  };

  const withEtcd = 'configuration: etcd}\n  etcd: {kind: replicated-store, replication: raft}';
  const withWorkers = 'raft}\n  workers: {kind: worker-group, store: store, election: client-go}';
  const storeYears = Object.entries({
    ...Object.fromEntries(
      ['raft', 'multi-paxos', 'primary-backup', 'chain', 'craq', 'quorum', 'epaxos'].map((name) => [name, `${name}}`]),
    ),
    'raft, 4 shards': 'raft, shards: 4}',
    'chain, configuration in raft': `chain, ${withEtcd}`,
    'raft with a worker group': withWorkers,
  }).map(([subject, store]) => ({
    group: 'a year of each replicated store with monthly crashes',
    subject,
    case: 'years',
    parameters: {
      file: 'scenarios/store-year.yaml',
      replace: ['replication: raft }', `replication: ${store}`],
      years: 1,
      yearsPerRun: share,
      repeats: 1,
    },
  }));

  const commandsRow = (group, subject, parameters) => ({
    group,
    subject,
    case: 'commands',
    parameters: { replication: 'epaxos', keys: 10_000, duration: 30 * share, repeats: 1, ...parameters },
  });
  const hotKey = (times) =>
    commandsRow('one hot key, 20 ms apart', `epaxos, ${times} × the length`, {
      keys: 1,
      latency: '10ms',
      duration: 15 * times * share,
    });
  const commandsRows = [
    commandsRow('5 replicas, 10,000 keys', 'raft', { replication: 'raft' }),
    commandsRow('5 replicas, 10,000 keys', 'epaxos', {}),
    hotKey(1),
    hotKey(4),
  ];

  const tenfoldRate = [
    '10ms } }\nclients:\n  users: { target: web, arrivals: { poisson: 100/s',
    '1ms } }\nclients:\n  users: { target: web, arrivals: { poisson: 1000/s',
  ];
  const busyYears = [
    ['a pool', 'pool-year'],
    ['a pool, ten years in one run', 'pool-year', { yearsPerRun: 10 }],
    ['a pool, ten times the request rate', 'pool-year', { replace: tenfoldRate }],
    // Its cost is mostly that of its faults, so it grows with the length of the run.
    ['a shop of four tiers, from a run of three months', 'shop-year', { yearsPerRun: 0.25 }],
  ].map(([subject, file, parameters]) => ({
    group: 'a year of busy services, fast-forwarded',
    subject,
    case: 'years',
    parameters: {
      file: `scenarios/${file}.yaml`,
      years: 1,
      repeats: 1,
      warm: false,
      ...parameters,
      ...(quick && { yearsPerRun: 0.02 }),
    },
  }));

  const sizes = quick ? [10, 1e3, 1e4] : [10, 1e3, 1e4, 1e5];
  const scaleRows = sizes.map((nodes) => ({
    group: 'groups of five',
    subject: `${nodes.toLocaleString('en')} nodes`,
    case: 'scale',
    // Setting up a hundred thousand nodes is most of the work, and warms the compiler up by itself.
    parameters: { nodes, events: Math.round(2e6 * share), ...(nodes >= 1e5 ? { warm: false, repeats: 1 } : {}) },
  }));

  const isolationRow = (kind, format, model, count, more = {}) => ({
    group: `${kind}, ${format.toUpperCase()}`,
    subject: `${(count * share).toLocaleString('en')}, ${model}${more.isSpoilt ? ', one stale read' : ''}`,
    case: 'isolation',
    parameters: { kind, format, model, count: count * share, warm: false, repeats: 1, ...more },
  });
  const isolationRows = [
    isolationRow('list-append', 'edn', 'strict-serializable', 1e5),
    isolationRow('list-append', 'json', 'strict-serializable', 1e5),
    isolationRow('list-append', 'json', 'strict-serializable', 1e6),
    isolationRow('list-append', 'json', 'strong-snapshot-isolation', 1e6, { isSpoilt: true }),
    isolationRow('rw-register', 'json', 'strict-serializable', 1e5),
    isolationRow('rw-register', 'json', 'strict-serializable', 1e6),
    isolationRow('rw-register', 'edn', 'snapshot-isolation', 1e5),
  ];

  const historyRow = (group, subject, parameters) => ({ group, subject, case: 'linearizability', parameters });
  const historyRows = [
    existsSync(LOGS)
      ? { ...historyRow('etcd', 'ten logs', { subject: 'etcd' }), unpaired: true }
      : { group: 'etcd', subject: 'ten logs', skipped: "Porcupine's logs are not there" },
    ...['register', 'unique', 'append'].flatMap((kind) => {
      const many = { subject: 'made', kind, count: 100_000 * share, keys: 1000 * share, processes: 1000 * share };
      const one = { subject: 'made', kind, count: 5000, keys: 1, processes: 5000 };
      return [
        historyRow(kind, `${many.count.toLocaleString('en')} on ${many.keys} keys`, many),
        historyRow(kind, '5,000 concurrent on one key', one),
        historyRow(kind, 'the same, with a stale read', { ...one, spoilt: true }),
        historyRow(kind, '50 concurrent, with a stale read', { ...one, processes: 50, spoilt: true }),
      ];
    }),
  ];

  const playRow = (subject) => ({
    group: 'headless Chromium',
    subject,
    ...(existsSync(CHROMIUM)
      ? { case: 'playground', parameters: { subject } }
      : { skipped: `${CHROMIUM} is not there` }),
  });
  const playRows = [playRow('first picture'), playRow('jump'), playRow('frame')];
  const labRows = readdirSync(new URL('../../scenarios/labs', import.meta.url)).map((file) => ({
    ...playRow(file),
    ...(existsSync(CHROMIUM) && { case: 'lab', parameters: { file } }),
  }));
  const protocolLabRows = ['raft-vote', 'raft-commit', 'paxos-value', 'quorums'].map((name) => ({
    ...playRow(name),
    ...(existsSync(CHROMIUM) && { case: 'protocol-lab', parameters: { name } }),
  }));
  const typingRow = {
    ...playRow('typing during a run'),
    ...(existsSync(CHROMIUM) && { case: 'lab', parameters: { file: '10-beat-the-autoscalers.yaml', typing: true } }),
  };

  const sections = [
    { title: 'Short commands', rows: shortCommandRows, ...WHOLE_COMMANDS },
    { title: 'Busy systems', rows: [busyTiersRow(quick)], ...WHOLE_COMMANDS },
    { title: 'Short scenarios', rows: shortScenarioRows, ...WHOLE_COMMANDS },
    { title: 'Protocol definitions', rows: checkSystemRows, ...WHOLE_COMMANDS },
    {
      title: 'Steps of a search',
      rows: searchStepRows,
      rate: ({ seconds, events, runs }) =>
        `${((1e6 * seconds) / events).toFixed(1)} µs a step, ${Math.round(events / runs)} steps a run`,
      alone: true,
    },
    {
      title: 'Balancers',
      rows: balancerRows,
      rate: ({ seconds }) => `${seconds.toFixed(2)} s`,
      speed: ({ seconds }) => 1 / seconds,
      relative: ({ seconds }, { result }) => `${(seconds / result.seconds).toFixed(1)} × the time`,
    },
    { title: 'Async code', rows: asyncRaftRows, rate: WHOLE_COMMANDS.rate },
    peers(share, simpy),
    { title: 'Hold model', rows: holdRows, rate: millions },
    {
      title: 'M/M/1',
      rows: queueRows,
      // Arrivals and departures, which are all that the others have.
      rate: (best, { customers: count }) =>
        `${millions({ ...best, events: 2 * count })}${best.events > 2 * count ? `, ${millions(best)} of the kernel` : ''}`,
      speed: (best, { customers: count }) => count / best.seconds,
    },
    { title: 'Heartbeats, whole simulator', rows: beatRows, rate: millions },
    {
      title: 'Server pools',
      rows: [...poolRows, manyRow],
      rate: ({ requests, seconds, peakMebibytes }) =>
        `${thousands(requests, seconds)} requests/s, ${Math.round(peakMebibytes)} MiB`,
      speed: ({ requests, seconds }) => requests / seconds,
    },
    {
      title: 'Tiers',
      rows: [ownRow('10 services, 100 machines', 'tiers', { duration: 40 * share })],
      rate: ({ requests, seconds }) => `${(requests / seconds / 1000).toFixed(1)} k requests a CPU-second`,
      speed: ({ requests, seconds }) => requests / seconds,
      alone: true,
    },
    {
      title: 'Recording',
      rows: recordingRows,
      rate: ({ events, seconds }) => `${((seconds / events) * 1e9).toFixed(1)} ns`,
    },
    {
      title: 'Compare',
      rows: [compareRow(1), compareRow(2)],
      rate: ({ seconds }) => `${seconds.toFixed(1)} s`,
    },
    {
      title: 'Queue',
      rows: [workersRow(1), workersRow(2)],
      rate: ({ seconds }) => `${seconds.toFixed(1)} s`,
    },
    {
      title: 'Start to verdict',
      rows: [startRow(1), startRow(5)],
      rate: ({ seconds }) => `${seconds.toFixed(2)} s`,
      alone: true,
    },
    {
      title: 'Hunting',
      rows: [huntRow],
      rate: ({ runs, seconds }) => `${Math.round(runs / seconds)} runs/s`,
      speed: ({ runs, seconds }) => runs / seconds,
      alone: true,
    },
    {
      title: 'Hunted runs per CPU-second',
      rows: [
        ownRow(
          `raft, ${1500 * share} runs with start-up`,
          'hunt',
          { protocol: 'raft', jobs: 1, runs: 1500 * share, cpu: true },
          { onOtherNode: true },
        ),
      ],
      rate: ({ runs, seconds, states }) =>
        `${Math.round(runs / seconds)} runs/s, ${states.toLocaleString('en')} states`,
      speed: ({ runs, seconds }) => runs / seconds,
      alone: true,
    },
    {
      title: 'CPU time to find a bug',
      rows: [ownRow(`${bugs.length} mutants`, 'find-bugs', { bugs, runs: 250 })],
      rate(now, _, before) {
        const lost = before === undefined ? '' : `, lost: ${compareHunts(now, before).lost.join(', ') || 'none'}`;
        return `${now.seconds.toFixed(2)} CPU-seconds (geometric mean); ${now.found} of ${bugs.length} in 250 runs${lost}`;
      },
      speed: ({ seconds }) => 1 / seconds,
      compare: (now, before) => compareHunts(now, before).ratio,
      alone: true,
    },
    {
      title: 'Raft at full load',
      rows: raftRows,
      rate: ({ commits, messages, seconds }) =>
        `${thousands(commits, seconds)} commits/s, ${thousands(messages, seconds)} messages/s`,
      speed: ({ commits, seconds }) => commits / seconds,
      alone: true,
    },
    {
      title: 'EPaxos',
      rows: commandsRows,
      rate: ({ commands, seconds, peakMebibytes }) =>
        `${(commands / seconds / 1000).toFixed(1)} k commands a CPU-second, ${Math.round(peakMebibytes)} MiB`,
      speed: ({ commands, seconds }) => commands / seconds,
    },
    {
      title: 'Scenario',
      rows: scenarioRows,
      rate: ({ simulatedSeconds, seconds, skippedSeconds }) =>
        `${Math.round(simulatedSeconds / seconds)} simulated s/s, ${Math.round((100 * skippedSeconds) / simulatedSeconds)}% skipped`,
      speed: ({ simulatedSeconds, seconds }) => simulatedSeconds / seconds,
    },
    {
      title: 'Ranges',
      rows: rangesRows,
      rate: ({ simulatedSeconds, seconds, peakMebibytes }) =>
        `${((3600 * seconds) / simulatedSeconds).toFixed(0)} s an hour, ${Math.round(peakMebibytes)} MiB`,
      speed: ({ simulatedSeconds, seconds }) => simulatedSeconds / seconds,
      alone: true,
    },
    {
      title: 'File system',
      rows: [fileYear],
      rate: ({ seconds, peakMebibytes }) => `${seconds.toFixed(0)} s a year, ${Math.round(peakMebibytes)} MiB`,
      speed: ({ seconds }) => 1 / seconds,
      alone: true,
    },
    {
      title: 'Years',
      rows: [years, ...storeYears, ...busyYears],
      rate: ({ seconds, events, peakMebibytes }) =>
        `${seconds.toFixed(2)} s a year, ${Math.round(events / 1000)} k events, ${Math.round(peakMebibytes)} MiB`,
      speed: ({ seconds }) => 1 / seconds,
      alone: true,
    },
    {
      title: 'Large clusters',
      rows: scaleRows,
      rate: (best) =>
        `${Math.round((best.seconds / best.events) * 1e9)} ns/event, ${Math.round(best.bytes)} B/node, set up in ${best.setUp.toFixed(2)} s`,
    },
    {
      title: 'Go schedules',
      rows: [
        ['go test', 5],
        ['fivenines go test', 200],
      ].map(([subject, count]) => ({
        group: 'a test that waits for 2 s',
        subject,
        case: 'go-test',
        parameters: { isNative: subject === 'go test', count: Math.ceil(count * share), warm: false },
        skipped: lacksGo,
      })),
      rate: ({ seconds, events }) => `${(events / seconds).toFixed(1)} runs/s`,
    },
    {
      title: 'Programs',
      rows: [
        ['event', 'a timer with four awaits', 1e6 * share],
        ['maelstrom', '5 Maelstrom broadcast nodes', 20],
        ['broadcast', '5 nodes, all-to-all over UDP', 20],
        ['restarts', 'restarts by a rejection', 1e4 * share],
        ['maelstrom', '5 broadcast nodes in Go', 20, true],
        ['restarts', 'restarts by a panic in Go', 1000 * share, true],
      ].map(([subject, group, count, go]) => ({
        group,
        subject: 'fivenines',
        case: subject === 'maelstrom' ? subject : 'program',
        skipped: go && lacksGo,
        parameters: { subject, count, go, ...(subject === 'restarts' && { warm: false, repeats: 1 }) },
      })),
      rate({ seconds, events, simulatedSeconds, heaps }) {
        if (simulatedSeconds !== undefined) return `${Math.round(simulatedSeconds / seconds)} × real time`;
        if (heaps === undefined) return `${((1e6 * seconds) / events).toFixed(2)} µs an event`;
        const [early, late] = heaps.map(Math.round);
        return `${early} MiB after a tenth, ${late} MiB after ${events}; ${((1000 * seconds) / events).toFixed(1)} ms each`;
      },
      alone: true,
    },
    {
      title: 'Messages',
      rows: [
        ['a store and a pool', 'request', 30],
        ['a queue and a pool', 'message', 30],
        ['the same, 4 times as long', 'message', 120],
      ].map(([subject, of, duration]) => ({
        group: '500 requests/s',
        subject,
        case: 'messages',
        parameters: { subject: of, duration: duration * share },
      })),
      rate: ({ events, seconds, mebibytes }) =>
        `${Math.round((seconds / events) * 1e6)} µs a request, ${mebibytes} MiB`,
    },
    {
      title: 'Eviction policies',
      rows: ['lru-cache', 'lru', 'sieve', 's3-fifo', 'w-tinylfu'].map((subject) => ({
        group: '1,000,000 entries',
        subject,
        case: 'cache',
        parameters: { subject, lookups: 2e6 * share },
      })),
      rate: ({ events, seconds, hitRate }) =>
        `${(events / seconds / 1e6).toFixed(2)} M lookups/s, ${Math.round(100 * hitRate)} % hits`,
    },
    {
      title: 'Linearizability',
      rows: historyRows,
      rate: ({ seconds, events, megabytes, verdict }) =>
        `${Math.round(seconds * 1000)} ms, ${thousands(events, 1)} steps, ${megabytes} MiB: ${verdict}`,
      alone: true,
    },
    {
      title: 'Isolation',
      rows: isolationRows,
      rate: ({ seconds, readSeconds, events, megabytes, verdict }) =>
        `read in ${readSeconds.toFixed(2)} s, checked in ${seconds.toFixed(2)} s (${thousands(events, seconds)}/s), ${megabytes} MiB: ${verdict}`,
      alone: true,
    },
    {
      title: 'Importing traces',
      rows: [1e5, 5e5].map((spans) => ({
        group: 'OTLP, one export a line',
        subject: `${(spans * share).toLocaleString('en')} spans`,
        case: 'traces',
        parameters: { spans: spans * share, warm: false, repeats: 1 },
      })),
      rate: ({ seconds, events, megabytes }) =>
        `${seconds.toFixed(2)} s (${thousands(events, seconds)} spans/s), ${megabytes} MiB`,
      alone: true,
    },
    {
      title: 'Exploration',
      rows: [
        {
          group: quick ? 'Raft, 1 term, 1 write' : 'Raft, 2 terms, 1 write',
          subject: 'datagrams',
          case: 'explore',
          // Only the first search of a process shows its peak memory.
          parameters: { transport: 'datagram', bounds: { terms: quick ? 1 : 2 }, warm: false, repeats: 1 },
        },
      ],
      rate: ({ seconds, states, bytes }) =>
        `${thousands(states, seconds)} states a CPU-second, ${Math.round(bytes / states)} bytes a state, ${states.toLocaleString('en')} states`,
      speed: ({ seconds, states }) => states / seconds,
      alone: true,
    },
    {
      title: 'Playground',
      rows: playRows,
      rate: ({ seconds, messages }) =>
        `${(1000 * seconds).toFixed(1)} ms${messages === undefined ? '' : `, ${messages} messages on the way`}`,
      speed: ({ seconds }) => 1 / seconds,
      alone: true,
    },
    {
      title: 'Protocol labs',
      rows: protocolLabRows,
      rate: ({ ratio, seconds, longest }) =>
        `refuted in ${seconds.toFixed(2)} s, ${ratio.toFixed(1)} × the first chart of lab 1; longest frame ${(1000 * longest).toFixed(0)} ms`,
      speed: ({ seconds }) => 1 / seconds,
      alone: true,
    },
    {
      title: 'Labs',
      rows: [...labRows, typingRow],
      rate: ({ ratio, seconds, longest }) =>
        ratio === undefined
          ? `${(1000 * seconds).toFixed(0)} ms, at most ${(1000 * longest).toFixed(0)} ms`
          : `${ratio.toFixed(1)} × the first picture`,
      speed: ({ seconds }) => 1 / seconds,
    },
    {
      title: 'Causes',
      rows: causeRows,
      rate: ({ seconds }) => `${seconds.toFixed(1)} s`,
      speed: ({ seconds }) => 1 / seconds,
    },
    {
      title: 'Remedies',
      rows: [...remedyRows(quick), ...(quick ? [] : firstRemedyRows)],
      rate: ({ seconds }) => `${seconds.toFixed(1)} s`,
      speed: ({ seconds }) => 1 / seconds,
    },
    ordinaryYears(quick),
    // Last, because it takes longest.
    {
      title: 'Estimates by incidents',
      rows: longScenarioRows(quick),
      rate: ({ seconds, peakMebibytes, nines, margin }) =>
        `${seconds.toFixed(0)} s, ${Math.round(peakMebibytes)} MiB${margin ? `: ${nines.toFixed(2)} ± ${margin.toFixed(2)} nines` : ''}`,
      speed: ({ seconds }) => 1 / seconds,
      alone: true,
    },
  ];
  for (const row of sections.flatMap(({ rows }) => rows)) row.unpaired ??= PEERS.test(row.subject);
  return sections;
}
