/** The changes of a replicated store that `fivenines compare` tries against its losses. None weakens its consistency. */

import type { ParameterValues, Range } from '../../core/parameters.ts';
import type { BaseSpec } from '../../engine/service-runtime/service.ts';
import {
  type CandidateList,
  type ChangeSettings,
  DATA_LOSS,
  FAILOVER,
  OUTAGES,
  type RemedyCandidate,
  type RemedyContext,
  roundTime,
  SATURATION,
  SHORTAGE,
  VIOLATION,
  withKeys,
} from '../../simulation/compare/remedies/candidate.ts';
import { moreMachines, spreadCandidates, twiceTheCores } from '../../simulation/compare/remedies/machines.ts';
import { sized } from '../../simulation/compare/remedies/sizes.ts';
import type { ReplicatedStoreSpec } from './store-spec.ts';

type Replicated = BaseSpec & { readonly options: ParameterValues };

/** Failures are detected this many times as fast, or as slowly. */
const FASTER = 4;
/** The least election timeout that the Raft paper recommends (§9.3). */
const DETECTION_MIN = 150_000;

function fasterDetection({
  electionTimeout,
  failureTimeout,
  heartbeatInterval,
}: ParameterValues): Record<string, string> | undefined {
  const range = electionTimeout as Range | undefined;
  const timeout = range?.min ?? failureTimeout;
  if (typeof timeout !== 'number' || typeof heartbeatInterval !== 'number') return undefined;
  const shorter = Math.max(DETECTION_MIN, timeout / FASTER);
  if (shorter >= timeout) return undefined;
  return {
    ...(range
      ? { electionTimeout: `${roundTime(shorter)}..${roundTime((range.max * shorter) / timeout)}` }
      : { failureTimeout: roundTime(shorter) }),
    // Several heartbeats must fit into the timeout.
    ...(heartbeatInterval > shorter / 5 && { heartbeatInterval: roundTime(Math.min(heartbeatInterval, shorter / 5)) }),
  };
}

/** A stall that is shorter than the timeout starts no failover. */
function slowerDetection({ electionTimeout, failureTimeout }: ParameterValues): Record<string, string> | undefined {
  const range = electionTimeout as Range | undefined;
  if (range?.min !== undefined)
    return { electionTimeout: `${roundTime(FASTER * range.min)}..${roundTime(FASTER * range.max)}` };
  return typeof failureTimeout === 'number' ? { failureTimeout: roundTime(FASTER * failureTimeout) } : undefined;
}

/** The stronger values of the options that trade durability or consistency for speed, by the name of the change. */
function saferOptions(options: ParameterValues): Record<string, Record<string, string | number | boolean> | false> {
  const { acknowledge, selfFencing, forcedSwitchover, reads, readMode, consistency, copies, handoff } = options;
  const majority = Math.floor(Number(copies) / 2) + 1;
  const isLoose = acknowledge === 'asynchronous' || acknowledge === 'semi-synchronous';
  return {
    'synchronous replication': isLoose && { acknowledge: 'synchronous' },
    'semi-synchronous replication without a fallback': isLoose && { acknowledge: 'semi-synchronous', timeout: '0s' },
    'self-fencing of an isolated primary': selfFencing === false && { selfFencing: true },
    'orderly switchovers': forcedSwitchover === true && { forcedSwitchover: false },
    'reads at one replica only': reads === 'any' && { reads: acknowledge === undefined ? 'tail' : 'primary' },
    'reads that a majority confirms': (readMode === 'stale' || readMode === 'lease') && { readMode: 'read-index' },
    'strongly consistent reads': (consistency === 'eventual' || consistency === 'bounded') && { consistency: 'strong' },
    'strict majority quorums': handoff !== undefined && {
      readQuorum: Math.max(majority, Number(options.readQuorum)),
      writeQuorum: Math.max(majority, Number(options.writeQuorum)),
      handoff: 'strict',
    },
  };
}

/** For any service whose replicas run a protocol with `options`. */
export function protocolCandidates(spec: Replicated, context: RemedyContext): CandidateList {
  const { name, options } = spec;
  const withOptions = (values: Record<string, string | number | boolean>): ChangeSettings =>
    withKeys(context, `services.${name}.options`, values);
  const faster = fasterDetection(options);
  const slower = slowerDetection(options);
  return [
    options.failover === 'manual'
      ? {
          name: `automatic failover of ${name}`,
          settings: withOptions({ failover: 'automatic' }),
          against: OUTAGES,
          promise: 0.95,
        }
      : {
          name: `faster failover of ${name}`,
          settings: faster && withOptions(faster),
          against: [...FAILOVER, 'replica down', 'partition'],
          relaxes: { keys: ['electionTimeout', 'failureTimeout'].map((key) => `services.${name}.options.${key}`) },
          promise: 0.8,
        },
    (options.preVote === false || options.checkQuorum === false) && {
      name: `pre-vote and check-quorum for ${name}`,
      settings: withOptions({ preVote: true, checkQuorum: true }),
      against: [...FAILOVER, 'partition'],
      promise: 0.85,
    },
    {
      name: `longer ${options.electionTimeout ? 'election' : 'failure'} timeouts for ${name}`,
      settings: slower && withOptions(slower),
      against: ['election', 'split vote', 'network degradation', 'disk stall', 'leader pause', 'membership change'],
      promise: 0.6,
    },
    { ...twiceTheCores(spec, context), against: SATURATION, promise: 0.85 },
    ...spreadCandidates(spec, context),
    ...Object.entries(saferOptions(options)).map(
      ([change, values]) =>
        values && {
          name: `${change} for ${name}`,
          settings: withOptions(values),
          against: [DATA_LOSS, VIOLATION],
          promise: 0.95,
        },
    ),
  ];
}

/** The next odd number of replicas. A single replica also gets what makes the others take over. */
export function moreReplicas(spec: Replicated, replicas: number, context: RemedyContext): RemedyCandidate {
  const { name, options } = spec;
  const usual = replicas + 1 + (replicas % 2);
  const isFew = replicas < 3;
  const path = `services.${name}.options`;
  const lacksCopies = isFew && typeof options.copies === 'number' && options.copies < 3;
  const copies = lacksCopies ? withKeys(context, path, { copies: 3, readQuorum: 2, writeQuorum: 2 }) : [];
  return {
    // A primary needs no majority, so a single backup may meet a goal.
    ...sized(options.failover === undefined ? 'voters' : 'copies', { current: replicas, usual }, (count) => ({
      name: `${count} replicas of ${name}`,
      settings: moreMachines(spec, count - replicas, context)?.concat(copies),
    })),
    companion:
      isFew && options.failover === 'manual'
        ? { name: 'automatic failover', settings: withKeys(context, path, { failover: 'automatic' }) }
        : undefined,
    against: [...(isFew ? OUTAGES : SHORTAGE), DATA_LOSS],
    promise: 0.9,
    ...(isFew && { addsRedundancy: true }),
  };
}

export function storeRemedies(spec: ReplicatedStoreSpec, context: RemedyContext): CandidateList {
  const replicas = spec.voters.length;
  const own = protocolCandidates(spec, context);
  // A single replica has no failover.
  const usable =
    replicas > 1 ? own : own.filter((each) => each && !each.settings?.some(([path]) => path.includes('.options')));
  return [moreReplicas(spec, replicas, context), ...usable];
}
