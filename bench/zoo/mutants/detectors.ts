/** Members that watch over each other, and cannot convince each other any more that they are well. */
import type { Mutant, Patch } from '../mutant.ts';

const FOLDER = 'algorithms/detection/swim';

const inSwim = (
  id: string,
  wrong: string,
  source: string,
  pattern: string,
  decisions: number,
  patch: Patch,
): Mutant => ({
  id,
  protocol: 'swim',
  wrong,
  source,
  properties: ['liveness'],
  pattern,
  decisions,
  patches: [patch],
});

export const detectors: readonly Mutant[] = [
  inSwim(
    'D1',
    'treats a suspicion under its own name, as a full state exchange delivers it, as an echo and does not refute it',
    'serf#336',
    'cut a member off until it is marked as failed',
    1,
    {
      file: `${FOLDER}/peer-states.ts`,
      find: "    const isHarmless = news.state === 'alive' ?",
      replace: "    const isHarmless = news.from === self || news.state === 'alive' ?",
    },
  ),
  inSwim(
    'D2',
    'refutes a suspicion without raising its incarnation number, so its peers ignore the refutation',
    'Das et al. 2002, §4.2',
    'cut a member off until it is suspected',
    1,
    {
      file: `${FOLDER}/peer-states.ts`,
      find: 'incarnation = news.incarnation + 1;',
      replace: 'incarnation = news.incarnation;',
    },
  ),
  inSwim(
    'D3',
    'never tries to reconnect to members that it has marked as failed',
    'memberlist leaves this to its user: Serf, reconnect',
    'a partition that lasts longer than gossip to failed members',
    1,
    {
      file: `${FOLDER}/member.ts`,
      find: 'else if (timer === RECONNECT) reconnect();',
      replace: 'else if (timer === RECONNECT) return;',
    },
  ),
];
