/** Each task goes to a random machine with room. It is the baseline for the other schedulers. */
import { byScore, randomScore } from './placement-scores.ts';

export const random = byScore(
  {
    name: 'random',
    summary: 'places a task on a random node with enough capacity',
    source: 'uniform among the machines that fit',
  },
  (environment) => randomScore(() => environment.random()),
);
