/** SWIM: suspicions, refutations and their dissemination. */
import type { Mutant } from '../mutant.ts';

export const swim: readonly Mutant[] = [
  {
    id: 'D1',
    protocol: 'swim',
    set: 'seen',
    wrong:
      'treats a suspicion under its own name, as a full state exchange delivers it, as an echo and does not refute it',
    source: 'serf#336',
    properties: ['liveness'],
    pattern: 'cut a member off until it is marked as failed',
    decisions: 1,
    patches: [
      {
        file: 'algorithms/detection/swim/peer-states.ts',
        find: "    const isHarmless = news.state === 'alive' ?",
        replace: "    const isHarmless = news.from === self || news.state === 'alive' ?",
      },
    ],
  },
  {
    id: 'D2',
    protocol: 'swim',
    set: 'seen',
    wrong: 'refutes a suspicion without raising its incarnation number, so its peers ignore the refutation',
    source: 'Das et al. 2002, §4.2',
    properties: ['liveness'],
    pattern: 'cut a member off until it is suspected',
    decisions: 1,
    patches: [
      {
        file: 'algorithms/detection/swim/peer-states.ts',
        find: 'incarnation = news.incarnation + 1;',
        replace: 'incarnation = news.incarnation;',
      },
    ],
  },
  {
    id: 'D3',
    protocol: 'swim',
    set: 'seen',
    wrong: 'never tries to reconnect to members that it has marked as failed',
    source: 'memberlist leaves this to its user: Serf, reconnect',
    properties: ['liveness'],
    pattern: 'a partition that lasts longer than gossip to failed members',
    decisions: 1,
    patches: [
      {
        file: 'algorithms/detection/swim/member.ts',
        find: 'else if (timer === RECONNECT) reconnect();',
        replace: 'else if (timer === RECONNECT) return;',
      },
    ],
  },
  {
    id: 'H19',
    protocol: 'swim',
    set: 'seen',
    wrong: 'a refutation ends the suspicion, but does not cancel its timer',
    source: 'Das et al. 2002, §4.2: only a member that is still suspected at the timeout is declared failed',
    properties: ['swim-rules', 'liveness'],
    pattern:
      'Default options: a member is paused until it is suspected, resumes, and refutes the suspicion in time. Its peers clear it, and still mark it as failed when the old timer fires.',
    decisions: 1,
    patches: [
      {
        file: 'algorithms/detection/swim/peer-states.ts',
        find: '    if (peer.suspicion !== undefined) parts.cancelSuspicionTimer(peer.number);\n',
        replace: '',
      },
    ],
  },
  {
    id: 'H20',
    protocol: 'swim',
    set: 'seen',
    wrong: 'a suspicion overrides a failure with the same incarnation number',
    source: 'Das et al. 2002, §4.2: Confirm overrides Suspect',
    properties: ['swim-rules', 'liveness'],
    pattern:
      'Default options, three members: one crashes and is marked as failed. Each full state exchange reports it as suspected, which takes the verdict back although no newer update exists.',
    decisions: 1,
    patches: [
      {
        file: 'algorithms/detection/swim/peer-states.ts',
        find: "    else if (peer.state === 'alive') {\n",
        replace: '    else {\n',
      },
    ],
  },
  {
    id: 'J19',
    protocol: 'swim',
    set: 'seen',
    wrong: 'a failure report is accepted whatever its incarnation number, so a late one overrides the refutation',
    source: 'memberlist, state.go: deadNode ignores old incarnation numbers',
    properties: ['swim-rules', 'liveness'],
    pattern:
      'A member is declared failed during a partition, and refutes that after it heals. A peer that has the refutation then receives the old report, and marks the healthy member as failed.',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/detection/swim/peer-states.ts',
        find: 'if (peer === undefined || news.incarnation < peer.incarnation) return;',
        replace: "if (peer === undefined || (news.state !== 'dead' && news.incarnation < peer.incarnation)) return;",
      },
    ],
  },
  {
    id: 'J20',
    protocol: 'swim',
    set: 'seen',
    wrong: 'the incarnation number of a peer is recorded only when its state changes',
    source: 'SWIM §4.2: an alive message overrides those with lower incarnation numbers',
    properties: ['swim-rules', 'liveness'],
    pattern:
      'Two members receive a refutation without having heard the suspicion. They keep the old incarnation number, gossip the refutation to each other as news without end, and accept the outdated suspicion if it arrives.',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/detection/swim/peer-states.ts',
        find: '    peer.incarnation = news.incarnation;\n    if (state === news.state) return;\n',
        replace: '    if (state === news.state) return;\n    peer.incarnation = news.incarnation;\n',
      },
    ],
  },
];
