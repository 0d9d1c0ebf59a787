/** Runs a textbook queue, and finds how far its mean latency is from the steady one and how often that is flagged. */

import type { UnsettledQueues } from '../../src/engine/measure/result.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../src/simulation/run-scenario.ts';
import { sampleQueues } from '../../src/simulation/settling/sample-queues.ts';
import { unsettledQueues } from '../../src/simulation/settling/unsettled-queues.ts';
import type { TextbookQueue } from './textbook-queues.ts';

export interface Trial {
  readonly warmupSeconds: number;
  readonly durationSeconds: number;
  readonly seeds: number;
}

export interface MeasuredQueue {
  /** The share of the steady mean that the mean of all seeds lacks. */
  readonly bias: number;
  /** The standard error of `bias`. */
  readonly error: number;
  /** The verdict of each of the results that the seeds make, if each has `runs` of them. */
  verdicts(runs: number): (UnsettledQueues | undefined)[];
}

export function measureQueue(queue: TextbookQueue, { warmupSeconds, durationSeconds, seeds }: Trial): MeasuredQueue {
  const text = `warmup: ${warmupSeconds}s\nduration: ${durationSeconds}s\nfastForward: never\nskipIdle: false${queue.text}`;
  const parsed = parseScenario({ name: queue.name, text, sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  const { scenario } = parsed;
  const totals: { sum: number; count: number }[] = [];
  const samples = Array.from({ length: seeds }, (_, i) => {
    const run = runScenario(scenario, i + 1);
    const { sum = 0, count = 0 } = run.pools?.web.sojourn ?? {};
    totals.push({ sum, count });
    return sampleQueues(scenario, run);
  });
  const requests = totals.reduce((all, { count }) => all + count, 0);
  const mean = totals.reduce((all, { sum }) => all + sum, 0) / requests;
  const squares = totals.reduce((all, { sum, count }) => all + (sum - mean * count) ** 2, 0);
  return {
    bias: 1 - mean / queue.meanSeconds,
    error: Math.sqrt(squares) / requests / queue.meanSeconds,
    verdicts: (runs) =>
      Array.from({ length: Math.floor(seeds / runs) }, (_, i) =>
        unsettledQueues(scenario, samples.slice(i * runs, (i + 1) * runs)),
      ),
  };
}
