import { describe, expect, it } from 'vitest';
import { rateLimiter as example } from '../../../../examples/plugins/rate-limiter.ts';
import { lookUpMetric } from '../../../../src/engine/measure/metrics.ts';
import { summarize } from '../../../../src/engine/measure/summarize.ts';
import { whyNoFastForward } from '../../../../src/scenario/memory/shortcuts.ts';
import type { ServiceKindDefinition } from '../../../../src/service-kinds/custom/definition.ts';
import { withServiceKind } from '../../../../src/service-kinds/custom/register-service-kind.ts';
import { compiled } from '../../../scenario/describe-system.ts';
import { expectWithin, extrapolatedShare, failedOf, pairedRuns } from './paired-runs.ts';

/** The example is typed against the built package. */
const rateLimiter = example as unknown as ServiceKindDefinition;

const TEXT = `duration: 2h
services: {gate: {kind: rate-limiter, instances: 2, rate: 7/s}}
clients: {users: {target: gate, arrivals: {poisson: 10/s}, retry: none}}
faults: [{crash: gate-1, at: 30min, for: 1h}]`;

describe("the fast-forward with a plug-in's kind", () => {
  it('extrapolates its refusals and its counters', () => {
    withServiceKind(rateLimiter, () => {
      const { fast, full } = pairedRuns(`name: gate\n${TEXT}`);
      expect(extrapolatedShare(fast)).toBeGreaterThan(0.7);
      expectWithin('lost requests', failedOf(fast), failedOf(full), 0.1);
      const [own, reference] = [fast, full].map(
        (run) => lookUpMetric(summarize([run]), 'rateLimiter.gate.admitted') ?? 0,
      );
      expectWithin('admitted requests', own, reference, 0.03);
    });
  });

  const obstacle = (memory: unknown): string | undefined =>
    withServiceKind({ ...rateLimiter, memory } as ServiceKindDefinition, () => whyNoFastForward(compiled(TEXT)));

  it('is refused without a memory, and with a long one', () => {
    expect(obstacle(undefined)).toMatch('declares no memory');
    expect(obstacle(3600e6)).toMatch('more than ten minutes');
  });

  it.each([-1, '10s', () => Number.NaN])('refuses the memory %s', (memory) => {
    expect(() => obstacle(memory)).toThrow('number of microseconds');
  });
});
