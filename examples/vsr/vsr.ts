/**
 * Viewstamped Replication as a plug-in: its options and its registration. The protocol is in `replica.ts`.
 *
 *   npx fivenines run examples/vsr/failover.yaml --plugin examples/vsr/vsr.ts
 */
import type { Plugin } from 'fivenines';
import type { ConsensusProtocol, PromiseOf } from 'fivenines/algorithms';
import type { DiskRecord, VsrMessage } from './messages.ts';
import { type Options, Replica } from './replica.ts';

const MILLISECOND = 1000;
const milliseconds = (min: number, max: number) => ({ min: min * MILLISECOND, max: max * MILLISECOND });

const create: ConsensusProtocol['create'] = (environment, machine, config) => new Replica(environment, machine, config);

/** What a message promises of its sender's disk. Hunts check it on a restarted copy of the replica. */
const promiseOf: PromiseOf<VsrMessage, Replica['state']> = (sent) => {
  const { kind, view } = sent;
  if (kind === 'vsr/start-view-change' || kind === 'vsr/do-view-change')
    return { what: `view ${view}`, isKept: (restarted) => restarted.view >= view };
  if (kind !== 'vsr/prepare-ok') return undefined;
  return {
    what: `its log of view ${view} up to entry ${sent.op}`,
    isKept: ({ view: kept, lastNormalView, log }) =>
      kept >= view && (lastNormalView > view || (lastNormalView === view && log.length >= sent.op)),
  };
};

export const vsr: ConsensusProtocol = {
  name: 'vsr',
  summary: 'Viewstamped Replication: replicas take turns as the primary, and a view change gives it the latest log',
  source: 'Liskov & Cowling, Viewstamped Replication Revisited, MIT-CSAIL-TR-2012-021',
  // Hunts scale their faults by the first two names, and draw values from `swarm`.
  options: {
    electionTimeout: {
      type: 'duration-range',
      doc: 'how long a replica waits for the primary, or for the end of a view change, before it starts the next one',
      default: milliseconds(300, 600),
      swarm: [milliseconds(300, 600), milliseconds(150, 300), milliseconds(100, 200)],
    },
    heartbeatInterval: {
      type: 'duration',
      doc: 'time between the Commit messages of a primary',
      default: 50 * MILLISECOND,
      min: 1,
      swarm: [50 * MILLISECOND, 20 * MILLISECOND],
    },
    blankDisk: {
      type: { oneOf: ['join', 'recover'] },
      doc:
        'what a replica does if it restarts with an empty disk. join: it assumes that it never wrote anything, which is ' +
        'unsafe if the disk was replaced; recover: it takes no part until the other replicas have restored its state',
      default: 'join',
    },
  },
  check(options) {
    const { heartbeatInterval, electionTimeout } = options as unknown as Options;
    if (heartbeatInterval < electionTimeout.min) return undefined;
    const message = 'backups would time out between two heartbeats';
    return { option: 'heartbeatInterval', message, expected: 'less than the shortest electionTimeout' };
  },
  describeRecord(record) {
    const { view, after, entries } = record as DiskRecord;
    return entries.length === 0 ? `its view ${view}` : `its log of view ${view} from entry ${after + 1} on`;
  },
  create: (environment, machine, config) => (config.audit?.(create, promiseOf) ?? create)(environment, machine, config),
};

export default (({ registerConsensus }) => registerConsensus(vsr)) satisfies Plugin;
