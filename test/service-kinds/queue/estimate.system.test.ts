/** Queues in an estimate by incidents. */
import { describe, expect, it } from 'vitest';
import { lookUpMetric } from '../../../src/engine/measure/metrics.ts';
import type { QueueSummary } from '../../../src/service-kinds/queue/measure/queue-metrics.ts';
import { assembleEstimate } from '../../../src/simulation/assemble-result.ts';
import { estimatedRuns } from '../../../src/simulation/compare/estimated-runs.ts';
import { chooseMethod } from '../../../src/simulation/shortcuts/choose-method.ts';
import { followPlan, planEstimates, USUAL_GOAL } from '../../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import type { Estimation } from '../../../src/simulation/shortcuts/incidents/summarize/estimation.ts';
import { compiled } from '../../scenario/describe-system.ts';
import { textOf } from './run-queue.ts';

/** One consumer that is half busy, and down for five minutes a day. */
const year = (more = '') =>
  compiled(
    textOf({
      queue: 'objective: 90% within 1min',
      worker: 'instances: 1, concurrency: 1, waitTime: 1s, serviceTime: 1ms',
      users: 'arrivals: {constant: 0.5/s}',
      duration: '365d',
      rest: `runs: 2\nfaults: [{crash: each node of worker, mtbf: {exponential: 1d}, repair: 5min}]\n${more}`,
    }),
  );

describe('a queue in an estimate by incidents', () => {
  it('misses its objective as the fluid model says, although no request fails', () => {
    const [estimation] = followPlan(planEstimates([year()], USUAL_GOAL)) as readonly Estimation[];
    expect(estimation.steady[0].samples.length).toBeLessThanOrEqual(8);
    const context = { version: '0', interrupted: false, text: '', overrides: [] };
    const { summary } = assembleEstimate(estimation, 0.1, context);
    const metric = (name: string): number | undefined => lookUpMetric(summary, `queues.jobs.${name}`);
    // The message at time t of an outage of 300 s waits for 300 s - t / 2, so those of the first 480 s are late.
    const [outages, messages] = [(365 * 86_400) / 86_700, 0.5 * 365 * 86_400];
    expect((metric('missed') as number) / (outages * 240)).toBeCloseTo(1, 1);
    expect((metric('budgetUsed') as number) / ((outages * 240) / (0.1 * messages))).toBeCloseTo(1, 1);
    expect((metric('enqueued') as number) / messages).toBeCloseTo(1, 2);
    // The backlog rises to 150 and falls again within 600 s, beside half a message in the consumer.
    expect((metric('meanBacklog') as number) / (0.5 + (75 * 600) / 86_700)).toBeCloseTo(1, 1);
    expect(['maxBacklog', 'drainTime', 'latency.p99', 'rebalances'].map(metric)).toEqual(Array(4).fill(undefined));
    expect(summary.estimate?.leftOut.at(-1)?.metrics).toMatch(/maxBacklog.* of queues/);
    const [main] = (summary.queues?.jobs as QueueSummary | undefined)?.misses ?? [];
    expect(main).toMatchObject({ service: 'worker', sourceKind: 'crash' });
    expect(main.count / (2 * outages * 240)).toBeCloseTo(1, 1);
    const compared = estimatedRuns(estimation, 0).map(({ metrics }) => metrics['queues.jobs.attained']);
    expect(compared.reduce((a, b) => a + b) / compared.length).toBeCloseTo(metric('attained') as number, 9);
  });

  it.each([
    ['attained >= 90%', 'incidents'],
    ['lost == 0', 'sequential'],
    ['maxBacklog < 500', 'sequential'],
  ])('with the expectation %s has the method %s', (expectation, method) => {
    expect(chooseMethod(year(`expect: ["queues.jobs.${expectation}"]`)).name).toBe(method);
  });
});
