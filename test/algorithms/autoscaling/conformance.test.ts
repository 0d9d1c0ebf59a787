import { describe, expect, it } from 'vitest';
import { autoscalingAlgorithms } from '../../../src/algorithms/autoscaling/registry.ts';
import { defaultValues } from '../../../src/core/parameters.ts';
import { HOUR } from '../../../src/core/time.ts';
import { checkAutoscaler } from '../../../src/testing/conformance/check-autoscaler.ts';
import { breadth } from '../../full.ts';
import { NOON, observed } from './observations.ts';

/** Options without a default, which every scenario has to give. The first keeps the number of instances. */
const REQUIRED: Record<string, readonly string[]> = {
  plan: ['00:00 4', '08:00 10; 20:00 2', 'mon-fri 06:30 7; sat,sun 10:00 1'],
};

describe.each([...autoscalingAlgorithms.values()].map((algorithm) => [algorithm.name, algorithm] as const))(
  '%s',
  (_, algorithm) => {
    it('passes the conformance tests of autoscalers', () =>
      checkAutoscaler(algorithm, { options: REQUIRED, numRuns: breadth({ ci: 10, full: 100 }) }));

    it('says from how many it goes to how many, or that it stays', () => {
      const autoscaler = algorithm.create(
        { ...defaultValues(algorithm.options), ...(algorithm.options.plan ? { plan: '11:00 4; 14:00 9' } : {}) },
        { min: 1, max: 10 },
      );
      let from = 4;
      for (let hour = 0; hour < 8; hour++) {
        const usages = new Array<number>(from).fill(hour < 4 ? 0.95 : 0.05);
        const { replicas, reason } = autoscaler.decide(observed(usages, { now: NOON + hour * HOUR }));
        expect(reason).toContain(from === replicas ? `stays at ${from}` : `${from} → ${replicas}`);
        from = replicas;
      }
    });

    it('says what it is, and where each default comes from', () => {
      expect(algorithm.summary).not.toBe('');
      expect(algorithm.source).not.toBe('');
      for (const [name, { default: usual, optional, source, doc }] of Object.entries(algorithm.options)) {
        expect(doc, name).not.toBe('');
        if (usual !== undefined) expect(source, name).toBeTruthy();
        else expect(optional === true || name in REQUIRED, name).toBe(true);
      }
    });
  },
);
