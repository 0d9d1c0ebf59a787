/** A lab on phase 2a of Paxos (Lamport, Paxos Made Simple, §2.2). */
import { defineLab } from 'fivenines';
import { type ChooseValue, paxos } from './protocols/paxos.ts';

export default defineLab<ChooseValue>({
  title: 'Which value may you propose?',
  description:
    'In Paxos, a proposer first gets promises from a majority of the 3 to 5 peers, each of which reports its latest vote and then ignores all lower ballots. ' +
    'The proposer then proposes a value, which is chosen once a majority has voted for it in that ballot. ' +
    'Your rule picks that value so that no second value is ever chosen, while messages are late or lost and one peer may crash for good.',
  system: paxos,
  rule: { name: 'chooseValue', parameters: ['promises', 'ownValue'] },
  starter: `// A majority has promised. Return the value to propose,
// or null to wait for another promise.
export function chooseValue(promises, ownValue) {
  for (const promise of promises) {
    if (promise.vote !== null) return promise.vote.value;
  }
  return ownValue;
}
`,
  solution(promises, ownValue) {
    const votes = promises.flatMap(({ vote }) => vote ?? []);
    votes.sort((a, b) => b.ballot - a.ballot);
    return votes[0]?.value ?? ownValue;
  },
  fields: {
    promises: "the promises for this ballot, in the order of arrival; the first is the proposer's own",
    'promises[…].from': 'the peer that has promised (0, 1, …)',
    'promises[…].vote': 'the latest proposal that this peer has accepted, or null',
    'promises[…].vote.ballot': 'the ballot of that proposal, a number from 1 on',
    'promises[…].vote.value': 'the value of that proposal',
    ownValue: "the value that the proposer's client has asked for, such as 'red'",
  },
  properties: {
    validity: 'Only values of clients are proposed',
    agreement: 'At most one value is chosen',
    'succeeds-after-healing': 'A client gets an answer after the faults end',
  },
  hints: [
    'Look at the last call of your rule in the counterexample. One of the promises reported the chosen value. How does its vote differ from the others?',
    'A single vote may be all that you see of a majority, so counting votes does not help. Suppose that a value was chosen in ballot 3, and all later proposers have kept to it. Which votes can still have another value?',
    'Propose the value of the vote with the highest ballot. Propose your own value only if no promise has a vote.',
  ],
  explanation:
    'Suppose that a majority has voted for a value in ballot b. The promises for any higher ballot include one of those voters, so the highest reported vote is from ballot b or a later one. ' +
    'By induction, all proposals from b on have the chosen value, so the highest vote has it too. ' +
    'If no promise has a vote, no lower ballot can choose anything any more, and the proposer is free. ' +
    'This is the invariant P2c in Paxos Made Simple.',
  sources: ['protocols/paxos.ts'],
  runs: 15_000,
});
