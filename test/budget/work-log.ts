/** The test process's side of the log that `count-work.cjs` writes. */
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Measure, Work } from './budget.ts';

const counter: { add(measure: Measure, amount: number): void; writeEvents(): void } = createRequire(import.meta.url)(
  './count-work.cjs',
);
const LOG = process.env.FIVENINES_WORK_LOG as string;

/** Counts a process that another program starts for a test, as Chromium does for each page. */
export const countProcess = (): void => counter.add('processes', 1);

export function clearWork(): void {
  counter.writeEvents();
  writeFileSync(LOG, '');
}

/** Returns the work since `clearWork`. */
export function readWork(): Work {
  counter.writeEvents();
  const work = { events: 0, processes: 0 };
  for (const [, measure, amount] of readFileSync(LOG, 'utf8').matchAll(/^(\w+) (\d+)$/gm))
    work[measure as Measure] += Number(amount);
  return work;
}
