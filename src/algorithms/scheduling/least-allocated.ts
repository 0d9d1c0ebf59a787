/** Spreads: each task goes to the machine that is emptiest with it. Even load, and large tasks find no room. */
import { byScore, leastAllocatedScore } from './placement-scores.ts';

export const leastAllocated = byScore(
  {
    name: 'least-allocated',
    knownAs: 'spread kubernetes',
    summary: 'places a task on the emptiest node, which spreads the tasks',
    source: 'Kubernetes 1.37 NodeResourcesFit, LeastAllocated',
  },
  () => leastAllocatedScore,
);
