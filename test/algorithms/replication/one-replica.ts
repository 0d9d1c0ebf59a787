/** One replica of a scheme. The test plays the other replicas, the configuration service, the disk and the clients. */
import type { ClientRequest, StoreAnswer } from '../../../src/algorithms/replication/client-request.ts';
import type { ReplicationScheme } from '../../../src/algorithms/replication/replication.ts';
import type { Update } from '../../../src/algorithms/replication/update-log.ts';
import { keyValue } from '../../../src/algorithms/state-machine/key-value.ts';
import type { KeyValueCommand } from '../../../src/algorithms/state-machine/key-value-command.ts';
import { optionsOf, RecordingHost } from '../recording-host.ts';

export const SERVICE = 9;
export const MACHINE = { machine: keyValue, machineOptions: { sessions: 10 } };
export const at = (index: number, term: number) => ({ index, term });

/** In a log it takes 100 bytes. */
export const requestOf = (command: KeyValueCommand): ClientRequest => ({
  from: 20,
  operation: 1,
  attempt: 1,
  command,
  bytes: 84,
});

/** Updates with these terms, from index `first` on. Each writes its index to the key `k`. */
export const updatesOf = (terms: readonly number[], first = 1): Update[] =>
  terms.map((term, i) => ({ index: first + i, term, request: requestOf({ op: 'write', key: 'k', value: first + i }) }));

export const appendOf = (before: ReturnType<typeof at>, terms: readonly number[], changes: object = {}) => ({
  kind: 'log/append' as const,
  stamp: 1,
  before,
  updates: updatesOf(terms, before.index + 1),
  committed: 0,
  end: before.index + terms.length,
  pass: 0,
  ...changes,
});

export function oneReplica(
  scheme: ReplicationScheme,
  self: number,
  changes: object = {},
  { size = 3, records = [] as unknown[], incarnation = 0 } = {},
) {
  const host = new RecordingHost(self, incarnation);
  const answers: StoreAnswer[] = [];
  const replica = scheme.create(
    host.environment,
    { answer: (_, answer) => void answers.push(answer) },
    {
      ...MACHINE,
      replicas: [...Array(size).keys()],
      configurationService: SERVICE,
      options: optionsOf(scheme, changes),
    },
  );
  replica.start({ records, integrity: 'clean' });
  const hear = (from: number, kind: string, fields: object = {}) => replica.receive(from, { kind, ...fields });
  return {
    host,
    replica,
    answers,
    hear,
    sync: () => host.syncAll(replica),
    read: (key = 'k') => replica.request(requestOf({ op: 'read', key })),
    write: (value = 7, key = 'k') => replica.request(requestOf({ op: 'write', key, value })),
    isIdle: () => replica.quiescence?.(() => true) !== undefined,
    /** Also grants a member lease, of which the replica uses 450. */
    configure: (epoch: number, term: number, members: number[]) =>
      hear(SERVICE, 'configuration/is', {
        configuration: { epoch, term, members, by: 0 },
        lease: { from: host.now, lasts: 500 },
      }),
    fire(timer: number, now: number): void {
      host.now = now;
      replica.timeout(timer);
    },
  };
}

export const GROUP_TIMES = { heartbeatInterval: 100, failureTimeout: 1000 };

/** A replica of a new store in epoch 1, whose leader has its lease. */
export function founded(scheme: ReplicationScheme, self: number, changes: object = {}, members = [0, 1, 2]) {
  const one = oneReplica(scheme, self, { ...GROUP_TIMES, ...changes });
  one.configure(0, 0, []);
  one.sync();
  one.configure(1, 1, members);
  for (const peer of one.host.receivers('group/beacon')) one.hear(peer, 'group/heard', { epoch: 1, sentAt: 0 });
  one.host.take();
  return one;
}
