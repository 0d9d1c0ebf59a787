/** Each task goes where it does most for using cores and memory in the same proportion, so that neither is left over. */
import { balancedAllocationScore, byScore } from './placement-scores.ts';

export const balancedAllocation = byScore(
  {
    name: 'balanced-allocation',
    summary: 'places a task on the node where it most improves the balance between CPU and memory use',
    source: 'Kubernetes 1.37 NodeResourcesBalancedAllocation; Huang et al.',
  },
  () => balancedAllocationScore,
);
