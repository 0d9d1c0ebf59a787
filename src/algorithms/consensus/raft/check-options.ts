/**
 * Combinations of options with which a cluster could not work, refused before it starts. etcd refuses at start-up as
 * well, and asks for a heartbeat interval of at most a fifth of the election timeout; here whatever can work may run.
 */
import type { OptionConflict, ParameterValues } from '../../../core/parameters.ts';
import { formatDuration } from '../../../core/units/format-quantity.ts';
import { tickOptionProblems } from '../check-tick-options.ts';
import { brokenNumbers } from '../votes.ts';
import { type RaftOptions, raftOptions, readOptions } from './options.ts';

/** The first conflict, or undefined. `voters`: how many there are at boot; 0 if that is not known. */
export function checkOptions(values: ParameterValues, voters = 0): OptionConflict | undefined {
  const options = readOptions(values);
  return (
    silentLeader(options) ??
    tickOptionProblems(options) ??
    brokenNumbers('votes', values, voters, 1) ??
    brokenNumbers('leaderWeights', values, voters, 0)
  );
}

/** §5.6, the timing requirement: heartbeats come before an election timeout can elapse. */
function silentLeader({ electionTimeout, heartbeatInterval }: RaftOptions): OptionConflict | undefined {
  if (heartbeatInterval < electionTimeout.min) return undefined;
  const timeout = formatDuration(electionTimeout.min);
  const interval = formatDuration(heartbeatInterval);
  return {
    option: heartbeatInterval === raftOptions.heartbeatInterval.default ? 'electionTimeout' : 'heartbeatInterval',
    message: `followers stand for election after ${timeout}, and heartbeats come every ${interval}: no leader would last`,
    expected: 'a heartbeatInterval below the shortest electionTimeout, at most a fifth of it as in etcd',
  };
}
