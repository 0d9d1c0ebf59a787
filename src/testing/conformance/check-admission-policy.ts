/** Conformance tests for admission policies. The built-in ones pass the same tests. */
import * as fc from 'fast-check';
import type { AdmissionPolicy, AdmittedOutcome } from '../../algorithms/admission/admission.ts';
import { MINUTE, type Micros, SECOND } from '../../core/time.ts';
import { type Drive, pauses, policyTests, stepsOf } from './fake-policy-site.ts';
import { type ConformanceOptions, demand, runConformanceTests } from './run-conformance-tests.ts';

interface Step {
  readonly op: 'arrive' | AdmittedOutcome;
  readonly after: Micros;
  readonly priority: number;
}

const CONCURRENCY = 2;
/** A policy that refuses at random gets this many chances. */
const IDLE_ARRIVALS = 100;

const cases: fc.Arbitrary<Step[]> = stepsOf(
  fc.record({
    op: fc.constantFrom('arrive', 'arrive', 'arrive', 'arrive', 'ok', 'failed', 'dropped', 'cancelled'),
    after: pauses,
    priority: fc.nat(2),
  }),
);

/** With `recovers`, the server then becomes idle, and must admit a request again. */
const driverOf =
  (policy: AdmissionPolicy, recovers: boolean): Drive<Step[]> =>
  (site, options, steps) => {
    /** When each request at the server arrived. */
    const present: Micros[] = [];
    const decisions: boolean[] = [];
    const waiting = (): number => Math.max(0, present.length - CONCURRENCY);
    const server = { concurrency: CONCURRENCY, inProgress: () => present.length - waiting(), waiting, ahead: waiting };
    const controller = policy.create({ ...site.environment, ...server }, options);

    function arrive(priority: number, now: Micros): boolean {
      const isAdmitted = controller.admits({
        priority,
        key: decisions.length,
        session: -1,
        timeout: SECOND,
        attempt: 1,
      });
      demand(typeof isAdmitted === 'boolean', `admits returns ${isAdmitted}, and not true or false`);
      if (isAdmitted) present.push(now);
      decisions.push(isAdmitted);
      return isAdmitted;
    }

    function end(outcome: AdmittedOutcome, now: Micros): void {
      const sojourn = now - (present.shift() as Micros);
      controller.ended?.(outcome, sojourn, outcome === 'dropped' ? 0 : sojourn);
    }

    for (const { op, after, priority } of steps) {
      const now = site.wait(after);
      if (op === 'arrive') arrive(priority, now);
      else if (present.length > 0) end(op, now);
    }
    if (!recovers) return decisions;
    while (present.length > 0) end('ok', site.wait(SECOND));
    const admitsAgain = Array.from({ length: IDLE_ARRIVALS }).some(() => arrive(2, site.wait(MINUTE)));
    demand(admitsAgain, `an idle server refuses ${IDLE_ARRIVALS} requests in a row, a minute apart`);
    return decisions;
  };

/** Throws an Error that names the failed test and its smallest case. */
export function checkAdmissionPolicy(policy: AdmissionPolicy, settings: ConformanceOptions = {}): void {
  const tests = policyTests(policy, settings, cases, driverOf(policy, false), { recovery: driverOf(policy, true) });
  runConformanceTests(policy.name, tests, settings);
}
