/**
 * Weighted voting: a replica may have more votes than one, and quorums are counted in votes. Any two of them meet if together
 * they need more votes than there are.
 *
 * Source: Gifford, "Weighted Voting for Replicated Data" (SOSP 1979), §2.
 */
import type { OptionConflict, Parameter, ParameterValues } from '../../core/parameters.ts';
import type { ProcessId } from '../environment.ts';
import type { Membership } from '../protocol-event.ts';

export const votesOption = {
  type: 'text',
  doc: 'weighted voting: the number of votes of each voting replica, such as 2 1 1, in the order in which the scenario lists them. A replica without a number has one vote. A quorum is more than half of the votes, not of the replicas',
  default: '',
  source: 'Gifford, Weighted Voting for Replicated Data, SOSP 1979; one each in Raft and Paxos',
  swarm: ['', '2 1 1', '1 1 2 1', '3 1 2 2 1'],
} satisfies Parameter;

export const votesOf = ({ votes }: Pick<Membership, 'votes'>, voter: ProcessId): number => votes?.[voter] ?? 1;

/** The total votes of `voters`. */
export function votesOfAll(membership: Pick<Membership, 'votes'>, voters: readonly ProcessId[]): number {
  if (membership.votes === undefined) return voters.length;
  let sum = 0;
  for (let i = 0; i < voters.length; i++) sum += votesOf(membership, voters[i]);
  return sum;
}

/** Parses `2 1 1`, one integer for each initial voter. `brokenNumbers` must have accepted the text. */
export const readNumbers = (text: string): readonly number[] => textsOf(text).map(Number);

const textsOf = (text: string): readonly string[] => text.split(/[\s,]+/).filter((part) => part !== '');

/** The membership that a cluster boots with. */
export function firstMembership(
  { voters, learners }: Pick<Membership, 'voters' | 'learners'>,
  votes: readonly number[],
): Membership {
  const membership = { voters, outgoing: [], learners };
  if (votes.every((count) => count === 1)) return membership;
  return Object.assign(membership, { votes: Object.fromEntries(voters.map((voter, i) => [voter, votes[i] ?? 1])) });
}

const MOST = 1000;

/**
 * Validates an option that gives each voter an integer of at least `least`, when a scenario is read. Returns undefined
 * if it is valid. `voters` is 0 if their number is unknown.
 */
export function brokenNumbers(
  option: string,
  { [option]: value = '' }: ParameterValues,
  voters: number,
  least: number,
): OptionConflict | undefined {
  const written = textsOf(String(value));
  const wrong = written.find((part) => !/^\d+$/.test(part) || Number(part) < least || Number(part) > MOST);
  if (wrong !== undefined) {
    const message = `"${wrong}" is none of the ${option} that a voter can have`;
    return { option, message, expected: `a whole number from ${least} to ${MOST} for each voter, such as 2 1 1` };
  }
  if (voters === 0 || written.length <= voters) return undefined;
  const message = `${option} are given for ${written.length} voters, and there are ${voters}`;
  return { option, message, expected: voters === 1 ? 'one number' : `at most ${voters} numbers` };
}

/** A quorum of `first` votes and one of `second` without a common member, as positions; undefined if any two meet. */
export function disjointQuorums(
  votes: readonly number[],
  first: number,
  second: number,
): readonly [readonly number[], readonly number[]] | undefined {
  const all = votes.reduce((sum, count) => sum + count, 0);
  /** Maps a total of votes to one set of voters that has it. */
  const sets = new Map<number, readonly number[]>([[0, []]]);
  for (const [voter, count] of votes.entries()) {
    for (const [sum, members] of [...sets]) if (!sets.has(sum + count)) sets.set(sum + count, [...members, voter]);
  }
  const found = [...sets].filter(([sum]) => sum >= first && all - sum >= second).sort(([a], [b]) => a - b)[0]?.[1];
  return found && [found, [...votes.keys()].filter((voter) => !found.includes(voter))];
}
