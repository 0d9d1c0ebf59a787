import { expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../src/core/time.ts';
import { enforceFaultModel } from '../../src/hunt/enforce-fault-model.ts';
import { huntedAlgorithm } from '../../src/hunt/hunted-algorithm.ts';
import type { Plan } from '../../src/hunt/plan.ts';
import { runPlan } from '../../src/hunt/run-plan.ts';

it('the liveness bound lets a coordinator wait for a lost message until its request timeout', () => {
  const plan: Plan = {
    seed: 2,
    protocol: 'quorum',
    options: { copies: 2, replicaTimeout: 50 * MILLISECOND, requestTimeout: 10 * SECOND },
    voters: 2,
    spares: 0,
    transport: 'stream',
    latency: { min: MILLISECOND, max: MILLISECOND },
    fsync: { min: 0, max: 0 },
    duration: MILLISECOND,
    faults: [{ kind: 'tamper', groups: ['n1'], at: 0, parameters: {} }],
    operations: [{ at: 0, f: 'read', key: 'x', client: 0, via: 0 }],
    orders: [],
    healing: undefined,
  };
  const space = { protocol: 'quorum', options: {}, messageKinds: [], beyond: false };
  const healed = enforceFaultModel(plan, 2 * MILLISECOND, space, huntedAlgorithm('quorum'));
  expect(healed.healing).toBeDefined();
  expect(runPlan(healed).violations).toEqual([]);
});
