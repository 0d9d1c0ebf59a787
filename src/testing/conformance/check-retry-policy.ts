/** Conformance tests for retry policies. The built-in ones pass the same tests. */
import * as fc from 'fast-check';
import { RETRY_CONDITIONS, type RetryCondition } from '../../algorithms/retry/call-policy.ts';
import type { RetryPolicy } from '../../algorithms/retry/retry-policy.ts';
import { MILLISECOND, MINUTE, type Micros } from '../../core/time.ts';
import { type Drive, pauses, policyTests, stepsOf } from './fake-policy-site.ts';
import { type ConformanceOptions, demand, runConformanceTests } from './run-conformance-tests.ts';

interface Call {
  readonly after: Micros;
  /** Its attempts fail in these ways, and the next one succeeds. */
  readonly failures: readonly RetryCondition[];
}

const BACKOFF = 10 * MILLISECOND;
const HEALTHY_CALLS = 1000;

const cases: fc.Arbitrary<Call[]> = stepsOf(
  fc.record({ after: pauses, failures: fc.array(fc.constantFrom(...RETRY_CONDITIONS), { maxLength: 4 }) }),
);

/** With `recovers`, many calls then succeed, after which a single failure must be retried. */
const driverOf =
  (policy: RetryPolicy, recovers: boolean): Drive<Call[]> =>
  (site, options, calls) => {
    const retrier = policy.create(site.environment, options);
    const decisions: (Micros | undefined)[] = [];

    function succeeds({ after, failures }: Call): boolean {
      const calledAt = site.wait(after);
      retrier.called?.(calledAt);
      for (const [index, condition] of failures.entries()) {
        const now = site.wait(MILLISECOND);
        const attempt = {
          number: index + 1,
          condition,
          timedOut: condition === 'timeout',
          now,
          deadline: calledAt + MINUTE,
        };
        retrier.failed?.(attempt);
        const delay = retrier.retry(attempt, BACKOFF);
        decisions.push(delay);
        if (delay === undefined) return false;
        demand(Number.isFinite(delay) && delay >= 0, `retry returns ${delay}, and not a back-off or undefined`);
        site.wait(delay);
      }
      retrier.succeeded?.(failures.length + 1);
      return true;
    }

    calls.forEach(succeeds);
    if (!recovers) return decisions;
    for (let i = 0; i < HEALTHY_CALLS; i++) succeeds({ after: 100 * MILLISECOND, failures: [] });
    const isRetried = RETRY_CONDITIONS.some((condition) => succeeds({ after: 0, failures: [condition] }));
    demand(isRetried, `it retries nothing after ${HEALTHY_CALLS} successful calls`);
    return decisions;
  };

/** Throws an Error that names the failed test and its smallest case. */
export function checkRetryPolicy(policy: RetryPolicy, settings: ConformanceOptions = {}): void {
  const tests = policyTests(policy, settings, cases, driverOf(policy, false), { recovery: driverOf(policy, true) });
  runConformanceTests(policy.name, tests, settings);
}
