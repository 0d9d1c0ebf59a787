/** Each task goes to the machine where the least is left over. */
import { bestFitScore, byScore } from './placement-scores.ts';

export const bestFit = byScore(
  {
    name: 'best-fit',
    summary: 'places a task on the node that has the least capacity left afterwards',
    source: 'Johnson et al., SIAM J. Comput. 3 (1974); Panigrahy et al. 2011 for vectors',
  },
  () => bestFitScore,
);
