/** Combinations of options with which a cluster could not work, refused before it starts. */
import type { OptionConflict, ParameterValues } from '../../../core/parameters.ts';
import { formatDuration } from '../../../core/units/format-quantity.ts';
import { tickOptionProblems } from '../check-tick-options.ts';
import { brokenNumbers, disjointQuorums } from '../votes.ts';
import { multiPaxosOptions, type PaxosOptions, readOptions } from './options.ts';
import { majority } from './quorum.ts';

/**
 * The first conflict, or undefined. `voters`: how many there are at boot; 0 if that is not known. `nameOf`: what they are
 * called, from 0 on.
 */
export function checkOptions(
  values: ParameterValues,
  voters = 0,
  nameOf = (voter: number): string => `voter ${voter + 1}`,
): OptionConflict | undefined {
  const options = readOptions(values);
  return (
    silentLeader(options) ??
    tickOptionProblems(options) ??
    brokenNumbers('votes', values, voters, 1) ??
    brokenNumbers('leaderWeights', values, voters, 0) ??
    brokenQuorums(options, voters, nameOf)
  );
}

/** Heartbeats come before an election timeout can elapse. */
function silentLeader({ electionTimeout, heartbeatInterval }: PaxosOptions): OptionConflict | undefined {
  if (heartbeatInterval < electionTimeout.min) return undefined;
  const timeout = formatDuration(electionTimeout.min);
  const interval = formatDuration(heartbeatInterval);
  return {
    option: heartbeatInterval === multiPaxosOptions.heartbeatInterval.default ? 'electionTimeout' : 'heartbeatInterval',
    message: `replicas begin a ballot after ${timeout} of silence, and heartbeats come every ${interval}: no leader would last`,
    expected: 'a heartbeatInterval below the shortest electionTimeout, at most a fifth of it',
  };
}

/** "Flexible Paxos", §5: |Q1| + |Q2| > n, counted in votes. */
function brokenQuorums(
  { phase1Quorum, phase2Quorum, votes }: PaxosOptions,
  voters: number,
  nameOf: (voter: number) => string,
): OptionConflict | undefined {
  if (voters === 0) return undefined;
  const each = Array.from({ length: voters }, (_, voter) => votes[voter] ?? 1);
  const all = each.reduce((sum, count) => sum + count, 0);
  const what = all === voters ? 'voters' : 'votes';
  for (const [option, size] of [['phase1Quorum', phase1Quorum] as const, ['phase2Quorum', phase2Quorum] as const]) {
    if (size <= all) continue;
    return { option, message: `${option} has ${size}, and there are ${all} ${what}`, expected: `at most ${all}` };
  }
  const first = phase1Quorum || majority(all);
  const second = phase2Quorum || majority(all);
  const apart = disjointQuorums(each, first, second);
  if (apart === undefined) return undefined;
  const [option, own, partner, other] =
    phase2Quorum === 0
      ? (['phase1Quorum', first, 'phase2Quorum', second] as const)
      : (['phase2Quorum', second, 'phase1Quorum', first] as const);
  const [one, another] = apart.map((quorum) => `{${quorum.map(nameOf).join(', ')}}`);
  return {
    option,
    message: `quorums of ${first} and ${second} of ${all} ${what} need not have a member in common, such as ${one} and ${another}: two values could be chosen`,
    expected: `at least ${all - other + 1}, or a ${partner} of at least ${all - own + 1}`,
  };
}
