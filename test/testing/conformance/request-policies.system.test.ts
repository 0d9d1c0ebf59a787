import { describe, expect, it } from 'vitest';
import { adaptiveLimit } from '../../../src/algorithms/admission/adaptive-limit.ts';
import type { AdmissionPolicy } from '../../../src/algorithms/admission/admission.ts';
import { admissionPolicies, registerAdmission } from '../../../src/algorithms/admission/registry.ts';
import { afterDelay } from '../../../src/algorithms/hedging/after-delay.ts';
import { hedgePolicies } from '../../../src/algorithms/hedging/registry.ts';
import type { QueueingDiscipline, RequestQueue } from '../../../src/algorithms/queueing/discipline.ts';
import { fifo } from '../../../src/algorithms/queueing/fifo.ts';
import { queueingDisciplines } from '../../../src/algorithms/queueing/registry.ts';
import { retryPolicies } from '../../../src/algorithms/retry/registry.ts';
import { tokenBucket } from '../../../src/algorithms/retry/token-bucket.ts';
import { checkAdmissionPolicy } from '../../../src/testing/conformance/check-admission-policy.ts';
import { checkHedgePolicy } from '../../../src/testing/conformance/check-hedge-policy.ts';
import { checkQueueingDiscipline } from '../../../src/testing/conformance/check-queueing-discipline.ts';
import { checkRetryPolicy } from '../../../src/testing/conformance/check-retry-policy.ts';
import { disableShrinking } from '../../disable-shrinking.ts';
import { breadth } from '../../full.ts';

describe('a built-in policy conforms', () => {
  const settings = { numRuns: breadth({ ci: 25, full: 300 }) };
  it.each([...queueingDisciplines])('%s', (_, discipline) => checkQueueingDiscipline(discipline, settings));
  it.each([...admissionPolicies])('%s', (_, policy) => checkAdmissionPolicy(policy, settings));
  it.each([...retryPolicies])('%s', (_, policy) => checkRetryPolicy(policy, settings));
  it.each([...hedgePolicies])('%s', (_, policy) => checkHedgePolicy(policy, settings));
});

describe('a faulty policy is caught', () => {
  const fifoWith = (change: Partial<RequestQueue>): QueueingDiscipline => ({
    ...fifo,
    create: (environment, options) => Object.assign(fifo.create(environment, options), change),
  });

  it.each<[Partial<RequestQueue>, string]>([
    [{ push: () => -1 }, 'has the length 0 after push'],
    [{ shift: () => -1 }, 'leaves a slot free'],
    [{ push: () => undefined as never }, 'which is not a waiting request'],
    [{ preempt: (arrived) => arrived }, 'which is not being computed'],
    [{ ahead: () => 5000 }, 'requests ahead'],
  ])('a discipline with %o', (change, message) => {
    expect(() => checkQueueingDiscipline(fifoWith(change))).toThrow(message);
  });

  it('a discipline that ignores its limit', () => {
    const unbounded: QueueingDiscipline = {
      ...fifo,
      create: (environment, options) => fifo.create({ ...environment, limit: Infinity }, options),
    };
    expect(() => checkQueueingDiscipline(unbounded)).toThrow('above its limit');
  });

  it('a limit that can fall to zero', () => {
    expect(() => checkAdmissionPolicy(adaptiveLimit, { options: { min: [0], initial: [1] } })).toThrow('recovery');
  });

  it('a bucket that never refills', () => {
    disableShrinking();
    expect(() => checkRetryPolicy(tokenBucket, { options: { refill: [0] } })).toThrow('recovery');
  });

  it('a metric that is not declared', () => {
    expect(() => checkRetryPolicy({ ...tokenBucket, metrics: {} })).toThrow('not among its metrics');
  });

  it('a delay that depends on earlier runs', () => {
    let calls = 0;
    const create = () => ({ delay: () => calls++, allows: () => true });
    expect(() => checkHedgePolicy({ ...afterDelay, create })).toThrow('determinism');
  });

  it('a metric whose name means something else elsewhere', () => {
    const metrics: AdmissionPolicy['metrics'] = { tokens: { title: 'tokens', measures: 'sum', unit: 'count' } };
    expect(() => registerAdmission({ ...adaptiveLimit, name: 'clash', metrics })).toThrow('in another algorithm');
    expect(admissionPolicies.has('clash')).toBe(false);
  });
});
