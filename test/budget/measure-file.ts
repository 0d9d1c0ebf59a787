/** A setup file: it passes the work of each test file to `BudgetReporter`. */
import { afterAll } from 'vitest';
import { clearWork, readWork } from './work-log.ts';

clearWork();

// biome-ignore lint/correctness/noEmptyPattern: vitest requires a pattern for the fixtures
afterAll(({}, file) => {
  file.meta.work = readWork();
});
