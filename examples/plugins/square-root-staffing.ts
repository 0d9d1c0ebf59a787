/**
 * An autoscaler that follows the square-root staffing rule: R cores for the offered load, plus β√R for its fluctuations
 * (Halfin & Whitt, Operations Research 29, 1981). Large services need relatively less headroom than small ones.
 */
import type { Plugin } from 'fivenines';
import type { AutoscalingAlgorithm } from 'fivenines/algorithms';

export const squareRootStaffing: AutoscalingAlgorithm = {
  name: 'square-root-staffing',
  summary: 'the cores in use, plus a multiple of their square root as headroom',
  source: 'Halfin & Whitt, Operations Research 29 (1981)',
  options: {
    beta: {
      type: 'number',
      doc: 'the headroom, in multiples of the square root of the cores in use',
      default: 1,
      min: 0,
      max: 100,
    },
  },
  create: (options, { min, max }) => ({
    decide({ instances, replicas }) {
      const go = (wanted: number, reason: string) => {
        const to = Math.min(max, Math.max(min, wanted));
        return { replicas: to, reason: `${reason}: ${replicas} → ${to}` };
      };
      const known = instances.filter(({ ready, usage }) => ready && usage !== undefined);
      if (known.length === 0) return go(replicas, 'no instance has reported');
      const used = known.reduce((sum, { usage }) => sum + (usage?.cores ?? 0), 0);
      const size = known.reduce((sum, { request }) => sum + request, 0) / known.length;
      const spare = Number(options.beta) * Math.sqrt(used);
      return go(Math.ceil((used + spare) / size), `${used.toFixed(1)} cores in use`);
    },
  }),
};

export default (({ registerAutoscaling }) => registerAutoscaling(squareRootStaffing)) satisfies Plugin;
