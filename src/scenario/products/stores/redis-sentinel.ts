/**
 * Redis with Sentinel, as asynchronous primary–backup replication whose primary does not fence itself.
 * The periods are the constants at the top of src/sentinel.c.
 */
import { MILLISECOND } from '../../../core/time.ts';
import {
  type ExpandedKey,
  type FileSetting,
  type PresentSettings,
  type Product,
  type ProductSettings,
  SettingsError,
  type SettingsSection,
  type SettingValues,
  type WrittenService,
} from '../product.ts';
import { wholeNumber } from '../proxy-keys.ts';
import { scaleCount, wholeUnits } from '../tuning.ts';
import { milliseconds, protocolKeys, type StoreOption } from './store-keys.ts';

const PING_PERIOD_MS = 1000;
/** `sentinelSelectSlave` allows ten periods of down-after without a link. The last one passes after the primary has failed. */
const UNLINKED_PERIODS = 10 - 1;
const DOWN_AFTER = 'down-after-milliseconds';
const QUORUM = 'quorum';
const FAILOVER_TIMEOUT = 'failover-timeout';
const MIN_REPLICAS = 'min-replicas-to-write';
const MAX_LAG = 'min-replicas-max-lag';
const SHUTDOWN = 'shutdown-timeout';
const ON_DISK = 'every replica keeps its acknowledged writes across a restart';
/** It stands for the election where no Sentinels are simulated. */
const AGREEMENT: StoreOption = [
  'agreementDelay',
  '{uniform: 200ms..400ms}',
  [],
  'four steps of a timer that runs at 10 to 20 Hz',
];

export const redisSentinel: Product = {
  name: 'redis-sentinel',
  summary: 'Redis with Sentinel, from sentinel.conf and redis.conf',
  source: 'Redis 7.0.15: src/sentinel.c, sentinel.conf and redis.conf',
  example: '{kind: replicated-store, instances: 3, product: redis-sentinel, settings: {down-after-milliseconds: 5000}}',
  kinds: ['replicated-store'],
  section: 'master',
  settings: {
    [DOWN_AFTER]: {
      doc: 'how long the primary may fail to answer before it counts as down',
      default: '30000',
      scale: scaleCount,
    },
    [QUORUM]: {
      doc: 'how many Sentinels must take the primary for down; a majority of them unless it is given',
      scale: scaleCount,
    },
    [FAILOVER_TIMEOUT]: {
      doc: 'after a split vote or another failed failover, the Sentinels try again after twice this many milliseconds',
      default: '180000',
      scale: scaleCount,
    },
    [MIN_REPLICAS]: { doc: 'the primary refuses writes with fewer replicas than this', default: '0' },
    [MAX_LAG]: { doc: 'the seconds of silence after which a replica no longer counts', default: '10' },
    [SHUTDOWN]: {
      doc: 'on SIGTERM, the primary waits for its replicas to catch up unless this is 0; with 0 it stops at once, as before Redis 7',
      default: '10',
      tries: ['0', '10'],
    },
  },
  notModelled: {
    'parallel-syncs': 'all replicas follow the new primary at once',
    'master-reboot-down-after-period': 'a primary that returns in time stays primary',
    'replica-priority': 'the most advanced replica is promoted',
    'repl-backlog-size': 'options.logKept decides when a replica needs a full copy',
    'repl-timeout':
      'a link counts as down as soon as it is silent, and replication resumes as soon as the network does',
    'shutdown-on-sigterm': `${SHUTDOWN} alone decides whether the primary waits for its replicas`,
    appendonly: ON_DISK,
    appendfsync: ON_DISK,
    save: ON_DISK,
    maxmemory: 'the store never runs out of memory',
    maxclients: 'the number of connections has no limit',
    include: 'other files are not read: list them under settings.file',
  },
  read: readRedis,
  readsTogether: true,
  spell: (name, value) => (name === QUORUM ? `quorum ${value} of sentinel monitor` : undefined),
  settingsFor,
  expand(settings, scenario) {
    const downAfter = wholeNumber(settings, DOWN_AFTER, 20);
    const minReplicas = wholeNumber(settings, MIN_REPLICAS, 0);
    const maxLag = wholeNumber(settings, MAX_LAG, 0);
    const waitsOnStop = wholeNumber(settings, SHUTDOWN, 0) > 0;
    // The failure timeout must cover three heartbeats.
    const ping = Math.min(PING_PERIOD_MS, Math.floor(downAfter / 2));
    const limits: StoreOption[] = [
      ['minBackups', minReplicas, [MIN_REPLICAS]],
      ['maxLag', `${maxLag + 1}s`, [MAX_LAG], 'the lag is counted in whole seconds'],
    ];
    const keys = protocolKeys(settings, scenario, 'replication', 'primary-backup', [
      ['acknowledge', 'asynchronous'],
      ['selfFencing', false],
      ['heartbeatInterval', milliseconds(ping), [DOWN_AFTER], 'a PING every second'],
      ['failureTimeout', milliseconds(downAfter + ping), [DOWN_AFTER], 'counted from the first PING without a reply'],
      ['closedTimeout', milliseconds(downAfter), [DOWN_AFTER], 'a Sentinel sends a PING as soon as it reconnects'],
      ['keepSilentFor', milliseconds(UNLINKED_PERIODS * downAfter), [DOWN_AFTER], 'ten times, less the detection'],
      ...(hasSentinels(scenario) ? [] : [AGREEMENT]),
      ['promotionDelay', '1s', [], 'the agreement triggers an INFO, and only the next one shows the promotion'],
      ['shutdownDelay', waitsOnStop ? '{uniform: 0s..1s}' : '0s', [SHUTDOWN], 'replicas acknowledge once a second'],
      ['demotionDelay', '10s', [], 'the first INFO after a wait of 8 s'],
      ['forcedSwitchover', true, [], 'SENTINEL FAILOVER'],
      ...(minReplicas > 0 && maxLag > 0 ? limits : []),
    ]);
    return keys.length === 0 ? [] : [...keys, ...sentinelKeys(settings, scenario)];
  },
};

function settingsFor(key: string, value: string, present: PresentSettings): SettingValues | undefined {
  switch (key) {
    case 'options.failureTimeout': {
      const timeout = wholeUnits(value, MILLISECOND);
      const downAfter = Math.max(timeout - PING_PERIOD_MS, (2 * timeout) / 3);
      return { [DOWN_AFTER]: Number(downAfter.toPrecision(2)) };
    }
    case 'sentinelFailoverTimeout':
      return { [FAILOVER_TIMEOUT]: wholeUnits(value, MILLISECOND) };
    case 'options.selfFencing':
      return { [MIN_REPLICAS]: Math.max(1, Number(present[MIN_REPLICAS])), [MAX_LAG]: 1 };
    case 'options.minBackups':
      return { [MIN_REPLICAS]: value };
    default:
      return undefined;
  }
}

const hasSentinels = (scenario: WrittenService): boolean => scenario.written('configuration') === undefined;

function sentinelKeys(settings: ProductSettings, scenario: WrittenService): ExpandedKey[] {
  if (!hasSentinels(scenario)) {
    for (const name of [QUORUM, FAILOVER_TIMEOUT])
      if (settings.has(name)) settings.notModelled(name, 'the store under configuration stands for the Sentinels');
    return [];
  }
  const failoverTimeout = milliseconds(wholeNumber(settings, FAILOVER_TIMEOUT, 1));
  const keys = [
    { key: 'sentinels', value: 'replicas', from: [], note: 'a Sentinel on each machine of Redis' },
    { key: 'sentinelFailoverTimeout', value: failoverTimeout, from: [FAILOVER_TIMEOUT] },
  ];
  if (!settings.has(QUORUM)) return keys;
  return [...keys, { key: 'sentinelQuorum', value: String(wholeNumber(settings, QUORUM, 1)), from: [QUORUM] }];
}

/** A file with none of these and none of the declared settings belongs to another program. */
const COMMON_DIRECTIVES = ['sentinel', 'port', 'dir', 'replicaof', 'requirepass', 'masterauth', 'protected-mode'];

/** One section for each monitored primary. Directives of redis.conf apply to all. */
function readRedis(text: string): SettingsSection[] {
  const common: FileSetting[] = [];
  const masters = new Map<string, FileSetting[]>();
  for (const [index, content] of text.split('\n').entries()) {
    const words = content.match(/"[^"]*"|'[^']*'|\S+/g)?.map((word) => word.replace(/^(["'])(.*)\1$/, '$2')) ?? [];
    const [first, second] = words.map((word) => word.toLowerCase().replace('slave', 'replica'));
    const line = index + 1;
    if (first === undefined || first.startsWith('#')) continue;
    common.push({ name: first, value: words[1] ?? '', line });
    const name = second === 'monitor' ? QUORUM : second;
    if (first !== 'sentinel' || !isDeclared(name)) continue;
    const master = words[2];
    const value = words[second === 'monitor' ? 5 : 3];
    if (value === undefined) {
      throw new SettingsError(
        `expected sentinel ${second} MASTER ${second === 'monitor' ? 'HOST PORT QUORUM' : 'VALUE'}`,
        line,
      );
    }
    if (!masters.has(master)) masters.set(master, []);
    masters.get(master)!.push({ name, value, line });
  }
  if (!common.some(({ name }) => COMMON_DIRECTIVES.includes(name) || isDeclared(name))) {
    throw new SettingsError('it has no directive of sentinel.conf or redis.conf');
  }
  if (masters.size === 0) return [{ name: '', settings: common }];
  const declared = common.filter(({ name }) => isDeclared(name));
  return [...masters].map(([name, own]) => ({ name, settings: [...declared, ...own] }));
}

const isDeclared = (name: string): boolean =>
  Object.hasOwn(redisSentinel.settings, name) || Object.hasOwn(redisSentinel.notModelled ?? {}, name);
