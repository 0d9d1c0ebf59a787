/** Each task goes to any machine with room: what the others are to be held against. */
import { byScore, randomScore } from './placement-scores.ts';

export const random = byScore(
  {
    name: 'random',
    summary: 'places a task on a random node with enough capacity',
    source: 'uniform among the machines that fit',
  },
  (environment) => randomScore(() => environment.random()),
);
