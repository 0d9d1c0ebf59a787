/**
 * Two versions of a custom protocol that interoperate during a rolling upgrade. The second one has shorter
 * heartbeats, and sends them only when the upgrade is finalized, since the first one would not understand them.
 *
 *   npx fivenines hunt scenarios/hunt/raft.yaml --plugin examples/plugins/two-versions.ts --upgrade ledger..ledger-2
 */
import type { Plugin } from 'fivenines';
import { type ConsensusProtocol, type Message, overrideEnvironment, raft } from 'fivenines/algorithms';

/** A placeholder for your own protocol. */
export const ledger: ConsensusProtocol = { ...raft, name: 'ledger', summary: 'Raft under a different name' };

interface Beat extends Message {
  readonly kind: 'ledger/beat';
  readonly numbers: readonly number[];
}

const FIELDS = ['term', 'commit', 'commitTerm', 'round', 'sentAt'] as const;
const BEAT_BYTES = 24;

export const ledger2: ConsensusProtocol = {
  ...ledger,
  name: 'ledger-2',
  summary: 'its next version, with short heartbeats',
  /** Translates the second version's messages for the first. The second version reads the first's unchanged. */
  succeeds: {
    of: 'ledger',
    down: { message: (message) => (message.kind === 'ledger/beat' ? undefined : message) },
  },
  create(environment, machine, config) {
    const isFinalized = config.finalized ?? (() => true);
    const replica = ledger.create(
      overrideEnvironment(environment, {
        send(to, message, bytes) {
          if (message.kind !== 'raft/heartbeat' || !isFinalized()) return environment.send(to, message, bytes);
          const numbers = FIELDS.map((field) => (message as Message & Record<string, number>)[field]);
          environment.send(to, { kind: 'ledger/beat', numbers } as Beat, BEAT_BYTES);
        },
      }),
      machine,
      config,
    );
    return {
      ...replica,
      receive(from, message) {
        if (message.kind !== 'ledger/beat') return replica.receive(from, message);
        const { numbers } = message as Beat;
        const fields = Object.fromEntries(FIELDS.map((field, i) => [field, numbers[i]]));
        replica.receive(from, { kind: 'raft/heartbeat', ...fields });
      },
    };
  },
};

/** For `--plugin`. The earlier version comes first. */
export default (({ registerConsensus }) => {
  registerConsensus(ledger);
  registerConsensus(ledger2);
}) satisfies Plugin;
