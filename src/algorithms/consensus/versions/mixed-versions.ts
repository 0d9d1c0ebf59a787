/**
 * Wraps a protocol for a cluster whose replicas may run different versions of it. Every message and disk record is
 * tagged with its version, and those of other versions are translated by the `Succession` of the versions in between.
 *
 * A log entry *finalizes* an upgrade once every replica runs the new version. A replica that has applied it may write
 * data that earlier versions cannot read, and no replica may roll back: an earlier version halts when it meets the
 * entry. LogCabin does the same with the version of its state machine (`RaftConsensus::stateMachineUpdaterThreadMain`),
 * and etcd with its cluster version.
 */
import { defaultValues } from '../../../core/parameters.ts';
import type { Message } from '../../environment.ts';
import { overrideEnvironment } from '../../override-environment.ts';
import type { Command, ConsensusProtocol, StateMachine, Translation } from '../consensus.ts';
import type { Lineage } from './lineage.ts';

interface Finalization {
  readonly finalize: string;
}

const FINALIZATION_BYTES = 32;

/** The command to propose to the leader when every replica runs that version. */
export const finalization = (version: string): Command => ({
  data: { finalize: version } satisfies Finalization,
  bytes: FINALIZATION_BYTES,
});

const isFinalization = (data: unknown): data is Finalization =>
  typeof data === 'object' && data !== null && 'finalize' in data;

/** A disk record, tagged with the version that wrote it. */
export interface VersionedRecord {
  readonly writtenBy: string;
  readonly record: unknown;
}

export const isVersionedRecord = (record: unknown): record is VersionedRecord =>
  typeof record === 'object' && record !== null && 'writtenBy' in record && 'record' in record;

interface SignedMessage extends Message {
  readonly writtenBy: string;
}

/** A snapshot of the state machine, with the version that was finalized at that point. */
interface SignedSnapshot extends Finalization {
  readonly data: unknown;
}

/**
 * `own`: the version in the lineage that this replica runs. `first`: the cluster's initial version, which is finalized
 * from the start.
 */
export function withMixedVersions(own: ConsensusProtocol, lineage: Lineage, first: string): ConsensusProtocol {
  const placeOf = (version: string): number => lineage.findIndex(({ name }) => name === version);
  const place = placeOf(own.name);

  /** Translates a message or record for this version. Undefined means that it is ignored. */
  function read<K extends keyof Translation>(kind: K, value: unknown, writtenBy: string): unknown {
    const writer = placeOf(writtenBy);
    const translations =
      writer < place
        ? lineage.slice(writer + 1, place + 1).map(({ succeeds }) => succeeds?.up)
        : lineage
            .slice(place + 1, writer + 1)
            .reverse()
            .map(({ succeeds }) => succeeds?.down);
    return translations.reduce((known: unknown, translation) => {
      const translate = translation?.[kind] as ((value: unknown) => unknown) | undefined;
      return known === undefined || translate === undefined ? known : translate(known);
    }, value);
  }

  return {
    ...own,
    create(environment, machine, config) {
      let finalized = placeOf(first);
      let hasGivenUp = false;
      /** The records on disk that this version skipped. */
      let strange: readonly VersionedRecord[] = [];

      const giveUp = (reason: string): void => {
        hasGivenUp = true;
        environment.halt(reason);
      };
      const tryToRead = (kind: keyof Translation, value: unknown, writtenBy: string): unknown => {
        try {
          return read(kind, value, writtenBy);
        } catch (error) {
          giveUp(
            `${own.name} cannot read a ${kind} of ${writtenBy}: ${error instanceof Error ? error.message : error}`,
          );
          return undefined;
        }
      };
      const finalize = (version: string): void => {
        finalized = Math.max(finalized, placeOf(version));
        if (finalized > place) giveUp(`it runs ${own.name}, and ${version} has been finalized: there is no way back`);
      };
      const sign = (record: unknown): VersionedRecord => ({ writtenBy: own.name, record });

      const { storage } = environment;
      const signing = overrideEnvironment(environment, {
        send: (to, message, bytes) =>
          environment.send(to, Object.assign({}, message, { writtenBy: own.name }) as SignedMessage, bytes),
        storage: {
          append: (record, bytes) => storage.append(sign(record), bytes),
          rewrite: (records, bytes, compaction) =>
            storage.rewrite([...records.map(sign), ...strange], bytes, compaction),
          sync: (token) => storage.sync(token),
        },
      });
      const finalizing: StateMachine = {
        apply(index, term, command) {
          const finalizes = isFinalization(command?.data);
          if (finalizes) finalize(command.data.finalize);
          if (!hasGivenUp) machine.apply(index, term, finalizes ? undefined : command);
        },
        snapshot() {
          const { data, bytes } = machine.snapshot();
          return { data: { finalize: lineage[finalized].name, data } satisfies SignedSnapshot, bytes };
        },
        restore(data, position) {
          const snapshot = data as SignedSnapshot;
          finalize(snapshot.finalize);
          if (!hasGivenUp) machine.restore(snapshot.data, position);
        },
        readReady: (token) => machine.readReady(token),
        readFailed: (token) => machine.readFailed(token),
        leaderChanged: (leader, term) => machine.leaderChanged(leader, term),
        leadershipLost: () => machine.leadershipLost(),
      };
      const { log } = config;
      const consensus = own.create(signing, finalizing, {
        ...config,
        options: defaultValues(own.options, config.options),
        finalized: () => finalized >= place,
        log: log && {
          appended: (index, term, command) =>
            log.appended(index, term, isFinalization(command?.data) ? undefined : command),
          truncated: (from) => log.truncated(from),
          committed: (index) => log.committed(index),
        },
      });

      return {
        start(recovered) {
          const records: unknown[] = [];
          for (const signed of recovered.records as readonly VersionedRecord[]) {
            const record = tryToRead('record', signed.record, signed.writtenBy);
            if (hasGivenUp) return;
            if (record === undefined) strange = [...strange, signed];
            else records.push(record);
          }
          consensus.start({ ...recovered, records });
        },
        receive(from, message) {
          const known = tryToRead('message', message, (message as SignedMessage).writtenBy);
          if (known !== undefined) consensus.receive(from, known as Message);
        },
        timeout: (timer) => consensus.timeout(timer),
        synced: (token) => consensus.synced(token),
        storageFailed: (token, error) => consensus.storageFailed(token, error),
        disconnected: (peer) => consensus.disconnected?.(peer),
        stopping: () => consensus.stopping?.(),
        computed: (token) => consensus.computed?.(token),
        propose: (command) => consensus.propose(command),
        read: (token, key) => consensus.read(token, key),
        changeMembership: (change) => consensus.changeMembership(change),
        transferLeadership: (to) => consensus.transferLeadership(to),
        status: () => ({
          ...consensus.status(),
          versions: { runs: own.name, finalized: lineage[finalized].name },
        }),
        quiescence: (alive) => consensus.quiescence(alive),
        awaiting: (name) => consensus.awaiting?.(name),
        get state() {
          return consensus.state;
        },
      };
    },
  };
}
