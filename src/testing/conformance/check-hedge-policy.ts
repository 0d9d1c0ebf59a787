/** Conformance tests for hedging policies. The built-in one passes the same tests. */
import * as fc from 'fast-check';
import type { HedgePolicy } from '../../algorithms/hedging/hedge-policy.ts';
import type { Micros } from '../../core/time.ts';
import { type Drive, pauses, policyTests, stepsOf } from './fake-policy-site.ts';
import { type ConformanceOptions, demand, runConformanceTests } from './run-conformance-tests.ts';

interface Call {
  readonly after: Micros;
  readonly latency: Micros;
}

const cases: fc.Arbitrary<Call[]> = stepsOf(fc.record({ after: pauses, latency: pauses }));

const driverOf =
  (policy: HedgePolicy): Drive<Call[]> =>
  (site, options, calls) => {
    const hedger = policy.create(site.environment, options);
    return calls.map(({ after, latency }) => {
      site.wait(after);
      hedger.called?.();
      const delay = hedger.delay();
      demand(typeof delay === 'number' && delay >= 0, `delay returns ${delay}, and not a time or Infinity`);
      site.wait(Math.min(delay, latency));
      const isHedged = delay < latency && hedger.allows();
      demand(typeof isHedged === 'boolean', `allows returns ${isHedged}, and not true or false`);
      site.wait(Math.max(0, latency - delay));
      hedger.observed?.(latency);
      return [delay, isHedged];
    });
  };

/** Throws an Error that names the failed test and its smallest case. */
export function checkHedgePolicy(policy: HedgePolicy, settings: ConformanceOptions = {}): void {
  runConformanceTests(policy.name, policyTests(policy, settings, cases, driverOf(policy)), settings);
}
