/** The state that rightly outlasts a fault, and the harms that it may change. Any other trace is a finding. */
import { isDeepStrictEqual } from 'node:util';
import type { Mapping } from '../combinations/generate/draw.ts';
import type { Service } from '../combinations/generate/system.ts';
import { SECONDS, type Trial } from './generate.ts';
import type { HarmName } from './harms.ts';
import type { Observed } from './observe.ts';

export interface LastingState {
  readonly name: string;
  readonly reason: string;
  readonly explains: readonly HarmName[];
  /** `healed` is the run with both faults, and `control` the run with only the second. */
  isPresent(trial: Trial, healed: Observed, control: Observed): boolean;
}

const hasMoved = (healed: Observed, control: Observed): boolean => !isDeepStrictEqual(healed.leaders, control.leaders);

const hitsLeader = ({ second }: Trial): boolean => String(Object.values(second)[0]).startsWith('leader of');

const needsHelpToFailOver = ({ entry }: Service): boolean =>
  entry.product === 'redis-sentinel' || (entry.options as Mapping | undefined)?.failover === 'manual';

export const LASTING_STATES: readonly LastingState[] = [
  {
    name: 'a leader in another place',
    reason: 'A new leader stays, and may be further from the clients or from its quorum.',
    explains: ['latency after healing', 'latency after the rest'],
    isPresent: ({ system }, healed, control) => system.machines.domains.length > 1 && hasMoved(healed, control),
  },
  {
    name: 'a leader on another node',
    reason: 'A fault of given nodes may hit the new leader, and so cost a failover.',
    explains: ['lost requests in the second fault', 'seconds without a leading worker'],
    isPresent: (trial, healed, control) => !hitsLeader(trial) && hasMoved(healed, control),
  },
  {
    name: 'a leader that cannot be replaced',
    reason:
      'With manual failover, or without a quorum of Sentinels, a store survives only faults that spare its present leader.',
    explains: ['lost requests at the end'],
    isPresent: (trial, healed, control) =>
      trial.system.services.some(needsHelpToFailOver) && !hitsLeader(trial) && hasMoved(healed, control),
  },
  {
    name: 'the order of a chain',
    reason: 'A member that returns becomes the tail, which answers the reads.',
    explains: ['latency after healing', 'latency after the rest', 'lost requests in the second fault'],
    isPresent: ({ system }, healed, control) =>
      system.services.some(
        ({ name, entry }) =>
          ['chain', 'craq'].includes(String(entry.replication)) &&
          healed.members.get(name) !== control.members.get(name),
      ),
  },
  {
    name: 'leaders of ranges in other regions',
    reason:
      'The placement driver evens out leaders by their number or load, and not by their distance from the clients.',
    explains: ['latency after healing', 'latency after the rest'],
    // The trace does not show these leaders.
    isPresent: ({ system }) =>
      system.services.some(({ kind }) => kind === 'sharded-store') &&
      new Set(system.machines.domains.map(({ region }) => region)).size > 1,
  },
  {
    name: 'uneven disks without rebalancing',
    reason:
      'With rebalance: false, servers that return stay emptier, so a fault that loses blocks anyway may lose more.',
    explains: ['lost blocks', 'lost requests in the second fault', 'lost requests at the end'],
    isPresent: ({ system }, _, control) =>
      system.services.some(
        ({ name, entry }) => entry.rebalance === false && control.metrics[`files.${name}.blocksLost`] > 0,
      ),
  },
  {
    name: 'a preferred leader that has yet to return',
    reason: 'It takes over only after leaderPreferenceDelay, and a proxy then needs its health checks to find it.',
    explains: ['latency after healing', 'lost requests after healing'],
    isPresent: ({ firstSeconds }, healed) => healed.transferSeconds.some((time) => time > SECONDS.first + firstSeconds),
  },
  {
    name: 'a server on another node',
    reason:
      'An orchestrator does not move a replacement back, so one failure domain may hold more servers than before.',
    explains: ['lost requests in the second fault', 'lost requests at the end'],
    isPresent: (_, { servers }, control) =>
      servers.size === control.servers.size && !isDeepStrictEqual(servers, control.servers),
  },
];
