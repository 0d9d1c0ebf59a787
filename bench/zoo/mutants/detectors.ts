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
  ...{ id, protocol: 'swim', wrong, source, properties: ['liveness'], pattern, decisions, patches: [patch] },
});

export const detectors: readonly Mutant[] = [
  inSwim(
    'D1',
    'takes an accusation under its own name, as exchanges of all that is known bring it, for an echo and does not refute it',
    'serf#336',
    'cut a member off until it is held for failed',
    1,
    {
      file: `${FOLDER}/peer-states.ts`,
      find: "    const isHarmless = news.state === 'alive' ?",
      replace: "    const isHarmless = news.from === self || news.state === 'alive' ?",
    },
  ),
  inSwim(
    'D2',
    'refutes an accusation with the incarnation that was accused, which nobody believes',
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
    'looks for nobody again whom it holds for failed',
    'memberlist leaves it to whoever uses it: Serf, reconnect',
    'a partition for longer than failed members are told of news',
    1,
    {
      file: `${FOLDER}/member.ts`,
      find: 'else if (timer === RECONNECT) reconnect();',
      replace: 'else if (timer === RECONNECT) return;',
    },
  ),
];
