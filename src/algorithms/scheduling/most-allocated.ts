/** Packs: each task goes to the machine that is fullest with it. Room stays for large tasks, and machines can be given back. */
import { byScore, mostAllocatedScore } from './placement-scores.ts';

export const mostAllocated = byScore(
  {
    name: 'most-allocated',
    knownAs: 'bin-packing',
    summary: 'places a task on the fullest node that fits, which packs the tasks',
    source: 'Kubernetes 1.37 NodeResourcesFit, MostAllocated',
  },
  () => mostAllocatedScore,
);
