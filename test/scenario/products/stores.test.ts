import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import type { ReplicatedStoreSpec } from '../../../src/service-kinds/replicated-store/store-spec.ts';

const SECRET = 'hunter2';
const S = 1_000_000;

/** `file`: the text of the file `conf`. */
function parse(product: string, keys: string, file = '') {
  const text = `name: db
duration: 1min
services: {db: {kind: replicated-store, instances: 3, product: ${product}, ${keys}}}
clients: {probes: {kind: probe, target: db}}`;
  const parsed = parseScenario({ name: 'db.yaml', text, sha256: '', readFile: () => ({ ok: true, text: file }) });
  expect(JSON.stringify(parsed)).not.toContain(SECRET);
  return parsed;
}

function store(...parts: Parameters<typeof parse>): ReplicatedStoreSpec & { warnings: string } {
  const parsed = parse(...parts);
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  const warnings = parsed.warnings.map(({ message }) => message).join('\n');
  return { ...(parsed.scenario.services[0] as ReplicatedStoreSpec), warnings };
}

const fromFile = (product: string, file: string) => store(product, 'settings: conf', file);

describe('redis-sentinel', () => {
  const FILE = `# sentinel down-after-milliseconds cache 1
requirepass "${SECRET} two"
sentinel monitor cache 10.0.0.1 6379 2\r
sentinel auth-pass cache ${SECRET}
SENTINEL Down-After-Milliseconds "cache" 4000
sentinel monitor jobs 10.0.0.2 6379 2
sentinel failover-timeout cache 60000
min-slaves-to-write 1
`;

  it('has the defaults of Redis, and does not fence its primary', () => {
    const options = { acknowledge: 'asynchronous', selfFencing: false, closedTimeout: 30 * S, minBackups: 0 };
    expect(store('redis-sentinel', '')).toMatchObject({ consensus: 'primary-backup', options, warnings: '' });
  });

  it('reads the chosen master and the directives of the server', () => {
    const { options, sentinels } = store('redis-sentinel', 'settings: {file: conf, master: cache}', FILE);
    expect(options).toMatchObject({ closedTimeout: 4 * S, failureTimeout: 5 * S, minBackups: 1, maxLag: 11 * S });
    expect(sentinels).toEqual({ nodes: [0, 1, 2], quorum: 2, failoverTimeout: 60 * S });
    expect(store('redis-sentinel', 'settings: {file: conf, master: jobs}', FILE).options.closedTimeout).toBe(30 * S);
  });

  it.each([100, 1001, 1500])('accepts down-after-milliseconds %i', (ms) => {
    expect(store('redis-sentinel', `settings: {down-after-milliseconds: ${ms}}`).options.closedTimeout).toBe(ms * 1000);
  });
});

describe('patroni', () => {
  it('reads bootstrap.dcs, and ignores a ttl that Patroni ignores', () => {
    const { options, warnings } = fromFile(
      'patroni',
      `scope: db
ttl: 99
common: &common {loop_wait: 5}
bootstrap:
  dcs: {<<: *common, ttl: '40', synchronous_mode: on, synchronous_mode_strict: Yes}
postgresql: {authentication: {superuser: {password: ${SECRET}}}}
tags: {nofailover: true}`,
    );
    expect(options).toMatchObject({ failureTimeout: 40 * S, heartbeatInterval: 5 * S, demoteAfter: 15 * S });
    expect(options).toMatchObject({ acknowledge: 'semi-synchronous', timeout: 0, failsafeMode: false });
    expect(warnings).toContain('outside bootstrap.dcs');
    expect(warnings).toContain('nofailover');
  });

  it('reads the output of show-config', () => {
    expect(fromFile('patroni', 'loop_wait: 10\nttl: 20\npause: true').options).toMatchObject({
      failureTimeout: 20 * S,
      failover: 'manual',
    });
  });

  it('restarts PostgreSQL in place, unless it is told to fail over', () => {
    expect(store('patroni', '').restartInPlace).toMatchObject({ min: 4.4 * S, max: 14.4 * S });
    const eager = store('patroni', 'settings: {master_start_timeout: 0}');
    expect(eager.restartInPlace).toMatchObject({ min: 0.45 * S, max: 10.45 * S });
    expect(eager.warnings).toContain('the same member returns');
  });

  it('corrects timeouts that would allow two primaries, and says so', () => {
    expect(store('patroni', 'settings: {ttl: 15}').warnings).toMatch(
      /changes loop_wait to 1,.*\n.*changes retry_timeout to 9,.*\n.*changes ttl to 20,/,
    );
  });
});

describe('etcd', () => {
  it.each([
    [
      'YAML',
      `name: a\nheartbeat-interval: 200 # ms\nelection-timeout: 2100\npre-vote: false\ninitial-cluster-token: ${SECRET}`,
    ],
    [
      'variables',
      `#ETCD_ELECTION_TIMEOUT=1\nETCD_HEARTBEAT_INTERVAL="200"\nexport ETCD_ELECTION_TIMEOUT=2100\nETCD_PRE_VOTE=False\nETCD_ROOT_PASSWORD=${SECRET}`,
    ],
    [
      'a unit',
      `[Service]\nExecStart=/usr/bin/etcd --heartbeat-interval 200 \\\n  --election-timeout=2100 --pre-vote=false --auth-token ${SECRET}`,
    ],
    [
      'a manifest',
      'command:\n  - etcd\n  - "--heartbeat-interval=200"\n  - --election-timeout\n  - "2100"\n  - --pre-vote=false',
    ],
  ])('reads %s', (_, file) => {
    const electionTimeout = { min: 2 * S, max: 3.8 * S };
    expect(fromFile('etcd', file).options).toMatchObject({
      heartbeatInterval: 0.2 * S,
      electionTimeout,
      preVote: false,
    });
  });

  it('reports a file of variables that a unit includes', () => {
    expect(fromFile('etcd', 'EnvironmentFile=-/etc/default/etcd\nExecStart=etcd').warnings).toContain(
      'other files are not read',
    );
  });

  it('lets written keys win', () => {
    expect(store('etcd', 'options: {preVote: false}').options).toMatchObject({ preVote: false, handoverOnStop: true });
    expect(store('etcd', 'replication: chain').consensus).toBe('chain');
  });
});

it.each([
  [
    'redis-sentinel',
    `port 1\nsentinel down-after-milliseconds ${SECRET}`,
    'expected sentinel down-after-milliseconds MASTER VALUE',
  ],
  ['redis-sentinel', 'sentinel down-after-milliseconds db 5s', 'cannot be read'],
  ['redis-sentinel', 'sentinel monitor a h 1 2\nsentinel monitor b h 1 2', 'more than one master'],
  ['redis-sentinel', `rpcpassword=${SECRET}`, 'no directive'],
  ['redis-sentinel', 'min-replicas-to-write 3', '3 of 2 backups'],
  ['patroni', `scope: db\npassword: "${SECRET}\n`, 'not valid YAML'],
  ['patroni', `kind: Secret\ndata: ${SECRET}`, 'neither bootstrap.dcs'],
  ['patroni', `ttl: {password: ${SECRET}}`, 'cannot be read'],
  ['etcd', 'heartbeat-interval: 500', 'five times'],
  ['etcd', 'env:\n  - name: ETCD_ELECTION_TIMEOUT\n    valueFrom: {}', 'does not follow its name'],
  ['etcd', 'env:\n- value: "900"\n  name: ETCD_ELECTION_TIMEOUT\n- value: "5"\n  name: A', 'does not follow its name'],
  ['etcd', 'scope: db', 'no setting'],
])('%s refuses %j', (product, file, message) => {
  const parsed = parse(product, 'settings: conf', file);
  expect(parsed.ok ? '' : parsed.problems[0].message).toContain(message);
});
