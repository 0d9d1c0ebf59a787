/** What can be set on primary–backup replication. */
import type { OptionConflict, Parameters, ParameterValues, ValuesOf } from '../../../core/parameters.ts';
import { SECOND } from '../../../core/time.ts';
import { checkGroupOptions, groupOptions, logOptions } from '../common-options.ts';

export const ACKNOWLEDGEMENTS = ['synchronous', 'semi-synchronous', 'asynchronous'] as const;

const step = (doc: string) =>
  ({
    type: 'random-duration',
    doc,
    default: { kind: 'constant', value: 0 },
    source: 'the modelled protocol, PacificA, has no such delay',
  }) as const;

export const primaryBackupOptions = {
  acknowledge: {
    type: { oneOf: ACKNOWLEDGEMENTS },
    title: 'acknowledgement',
    doc: 'when a write is acknowledged. synchronous: when every member has it on disk; semi-synchronous: when as many backups have it as the option `replicas` says; asynchronous: when the primary has it',
    default: 'synchronous',
    source: 'PacificA §2.2; Kafka: acks=all. MySQL and PostgreSQL are asynchronous by default',
    swarm: ACKNOWLEDGEMENTS,
  },
  replicas: {
    type: 'integer',
    doc: 'with semi-synchronous acknowledgement: how many backups must have a write on disk',
    default: 1,
    source: 'MySQL 8: rpl_semi_sync_source_wait_for_replica_count',
    min: 1,
    max: 100,
    swarm: [1, 1, 2],
  },
  timeout: {
    type: 'duration',
    doc: 'with semi-synchronous acknowledgement: how long each commit waits for its backups. After one timeout, writes are acknowledged asynchronously until the backups have caught up; 0 to wait without end, as PostgreSQL does',
    default: 10 * SECOND,
    source: 'MySQL 8: rpl_semi_sync_source_timeout',
    min: 0,
    swarm: [10 * SECOND, 0, SECOND / 10],
  },
  reads: {
    type: { oneOf: ['primary', 'any'] },
    doc: 'which replicas serve reads. any: each replica serves its own value, however stale',
    default: 'primary',
    source: 'PacificA §2.2',
    swarm: ['primary', 'any'],
  },
  failsafeMode: {
    type: 'boolean',
    tunable: true,
    doc: 'what the primary does when it cannot reach the configuration store. true: it keeps serving as long as it reaches all members. false: as in Patroni by default, it steps down once it has failed to renew its lease in that store for 45 % of the option failureTimeout. In this model it then refuses reads too, unless the option `reads` is any',
    default: true,
    source: 'PacificA §2.4; Patroni: failsafe_mode, which is off unless it is set',
    swarm: [true, true, false],
  },
  demoteAfter: {
    type: 'duration',
    tunable: true,
    doc: 'with failsafeMode: false, the primary demotes itself this long after it last renewed its lease in the configuration store; 0 means 45 % of the option failureTimeout',
    default: 0,
    source: 'Patroni: loop_wait + retry_timeout',
    min: 0,
  },
  selfFencing: {
    type: 'boolean',
    doc: 'the primary serves only while its backups acknowledge its heartbeats. false: it keeps serving while it is cut off from them, as Redis does. Its reads can then be stale, and the writes that it acknowledges alone are lost in a failover',
    default: true,
    source: 'PacificA §2.4',
  },
  minBackups: {
    type: 'integer',
    doc: 'the primary refuses writes unless this many backups have acknowledged a heartbeat within maxLag',
    default: 0,
    source: 'Redis 7: min-replicas-to-write',
    min: 0,
    max: 100,
  },
  maxLag: {
    type: 'duration',
    doc: 'a backup counts towards minBackups if it has acknowledged a heartbeat within this time',
    default: 10 * SECOND,
    source: 'Redis 7: min-replicas-max-lag',
    min: 1,
  },
  dropLaggingAfter: {
    type: 'duration',
    tunable: true,
    doc: "the primary removes a backup that has not stored an update after this time, although it answers heartbeats, as Kafka's replica.lag.time.max.ms does. The primary checks at every heartbeat, whereas Kafka can take half as long again. The backup joins again when it has caught up. 0 turns it off",
    default: 0,
    source: 'the modelled protocol, PacificA, removes only silent backups (§2.4)',
    min: 0,
  },
  keepSilentFor: {
    type: 'duration',
    doc: 'a backup that the primary has not heard for up to this time stays a member, and so can still be promoted. It applies with selfFencing: false and failsafeMode: true, unless acknowledgement is synchronous. The time is at least twice the option failureTimeout',
    default: 0,
    source: 'Redis 7: sentinelSelectSlave allows ten times down-after-milliseconds',
    min: 0,
  },
  closedTimeout: {
    type: 'duration',
    tunable: true,
    doc: 'a shorter failure timeout for a primary whose connections were closed, as when its process is killed. It is used instead of the option failureTimeout, but only with selfFencing: false. 0 turns it off',
    default: 0,
    source: 'the modelled protocol, PacificA, has only one timeout (§2.4)',
    min: 0,
  },
  agreementDelay: step(
    'the time from the detection of a failed primary until the monitors, such as Redis Sentinels, have agreed on a successor',
  ),
  shutdownDelay: step(
    'in a planned switchover or a clean shutdown: the time that the old primary needs to shut down, in which no replica serves',
  ),
  promotionDelay: step(
    'in every change of primary: the time until the successor has been promoted and clients can find it',
  ),
  demotionDelay: step('how long a replaced primary keeps acting as the primary after it can be reached again'),
  forcedSwitchover: {
    type: 'boolean',
    doc: "a planned switchover (the admin operation transfer-leadership) promotes the new primary without stopping the old one first, as Redis's SENTINEL FAILOVER does; acknowledged writes can be lost",
    default: false,
    source: 'PacificA §2.3',
  },
  handoverOnStop: {
    type: 'boolean',
    tunable: true,
    doc: 'a primary that is shut down cleanly gives up its leases, so that the failover starts at once. A backup that is shut down cleanly is removed at once, so that no write waits for it',
    default: false,
    source: 'PacificA has no handover; Patroni removes its leader key, and Kafka has controlled.shutdown.enable',
  },
  ...groupOptions,
  ...logOptions,
} as const satisfies Parameters;

export type PrimaryBackupOptions = ValuesOf<typeof primaryBackupOptions>;

export const readOptions = (values: ParameterValues): PrimaryBackupOptions => values as unknown as PrimaryBackupOptions;

export function checkOptions(values: ParameterValues, replicas?: number): OptionConflict | undefined {
  const { acknowledge, replicas: waitedFor } = readOptions(values);
  if (acknowledge === 'semi-synchronous' && replicas !== undefined && waitedFor >= replicas) {
    return {
      option: 'replicas',
      message: `writes would wait for ${waitedFor} of ${replicas - 1} backups`,
      expected: `at most ${replicas - 1}`,
    };
  }
  return checkGroupOptions(values) ?? checkFencing(readOptions(values), replicas);
}

function checkFencing(options: PrimaryBackupOptions, replicas: number | undefined): OptionConflict | undefined {
  const { minBackups, maxLag, demoteAfter, closedTimeout, dropLaggingAfter, heartbeatInterval, failureTimeout } =
    options;
  if (replicas !== undefined && minBackups >= replicas) {
    const message = `writes would need ${minBackups} of ${replicas - 1} backups`;
    return { option: 'minBackups', message, expected: `at most ${replicas - 1}` };
  }
  const timeouts = { maxLag: minBackups > 0 ? maxLag : 0, demoteAfter, closedTimeout, dropLaggingAfter };
  for (const [option, timeout] of Object.entries(timeouts)) {
    if (timeout > 0 && (timeout < heartbeatInterval || (timeout === heartbeatInterval && option !== 'closedTimeout'))) {
      return {
        option,
        message: `${option} would pass between two heartbeats`,
        expected: 'more than heartbeatInterval',
      };
    }
  }
  if (closedTimeout > failureTimeout) {
    return {
      option: 'closedTimeout',
      message: 'closedTimeout can only shorten failureTimeout',
      expected: 'at most failureTimeout',
    };
  }
  if (closedTimeout > 0 && options.selfFencing) {
    const message = 'a primary that fences itself cannot be replaced before its lease has ended';
    return { option: 'closedTimeout', message, expected: '0s, or selfFencing: false' };
  }
  return undefined;
}
