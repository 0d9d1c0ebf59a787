/**
 * `npm run validate -- settling`: how often the warning about unsettled queues is given for textbook queues, by the error of their mean
 * latency. The first result of five runs that has the warning is repeated with the advised times. Each ± is a standard error.
 */

import '../../src/service-kinds/registry.ts';
import { type MeasuredQueue, measureQueue } from './measure-queue.ts';
import { MODELS, textbookQueue } from './textbook-queues.ts';

const LOADS = [0.5, 0.8, 0.9, 0.97];
/** The service time and the measured period, in seconds. */
const TIMES = [
  [0.01, 60],
  [1, 120],
  [1, 3600],
  [60, 3600],
];
const WARMUP_SECONDS = 30;
const RUN_COUNTS = [1, 5, 20];
/** Each trial has about this many requests, within the limits of its seeds. */
const REQUESTS = 600_000;
const SEEDS = { min: 20, max: 200 };

const CLASSES = ['over 10 %', '3 to 10 %', 'below 3 %'];
const classOf = (bias: number): number => (bias > 0.1 ? 0 : bias > 0.03 ? 1 : 2);

const percent = (share: number): string => `${(100 * share).toFixed(0)} %`;
const meanOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
const flaggedShare = (verdicts: readonly unknown[]): number => meanOf(verdicts.map((each) => Number(Boolean(each))));

const rows: { bias: number; flagged: number[] }[] = [];
const repeated: { bias: number; error: number; flagged: number }[] = [];
for (const model of Object.keys(MODELS) as (keyof typeof MODELS)[]) {
  for (const load of LOADS) {
    for (const [seconds, duration] of TIMES) {
      const queue = textbookQueue(model, load, seconds);
      const measure = (warmupSeconds: number, durationSeconds: number): MeasuredQueue => {
        const affordable = Math.floor(REQUESTS / (queue.rate * (warmupSeconds + durationSeconds)));
        const seeds = Math.min(SEEDS.max, Math.max(SEEDS.min, affordable));
        return measureQueue(queue, { warmupSeconds, durationSeconds, seeds });
      };
      const { bias, error, verdicts } = measure(WARMUP_SECONDS, duration);
      const flagged = RUN_COUNTS.map((runs) => flaggedShare(verdicts(runs)));
      rows.push({ bias, flagged });
      let line = `${queue.name}, for ${duration} s: bias ${percent(bias)} ± ${percent(error)}, flagged ${flagged.map(percent).join(', ')}`;
      const [advice] = verdicts(5);
      if (advice !== undefined) {
        const again = measure(advice.warmupSeconds, advice.durationSeconds ?? duration);
        const flaggedAgain = flaggedShare(again.verdicts(5));
        repeated.push({ bias: again.bias, error: again.error, flagged: flaggedAgain });
        line += `; after ${advice.warmupSeconds} s: bias ${percent(again.bias)} ± ${percent(again.error)}, flagged ${percent(flaggedAgain)}`;
      }
      console.log(line);
    }
  }
}

console.log(`\nFlagged, with ${RUN_COUNTS.join(', ')} runs:`);
for (const [index, name] of CLASSES.entries()) {
  const own = rows.filter(({ bias }) => classOf(bias) === index);
  const shares = RUN_COUNTS.map((_, column) => percent(meanOf(own.map(({ flagged }) => flagged[column]))));
  console.log(`  ${own.length} queues with a bias ${name}: ${shares.join(', ')}`);
}
console.log(
  `With the advised warm-up, ${repeated.length} queues have a mean bias of ${percent(meanOf(repeated.map(({ bias }) => bias)))}, ` +
    `${repeated.filter(({ bias, error }) => bias > 2 * error).length} have one of over two standard errors, ` +
    `and ${percent(meanOf(repeated.map(({ flagged }) => flagged)))} of their results of 5 runs are flagged.`,
);
