/** Checks the work of a test run against the budget and the record. With `RECORD_WORK=1` it renews the record first. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Reporter, TestModule, Vitest } from 'vitest/node';
import { checkFiles, checkSums, describeWork, NO_WORK, sumWork, type WorkByFile } from './budget.ts';
import { nameInRecord, readRecord, TESTS, updateRecord } from './record.ts';

export class BudgetReporter implements Reporter {
  private vitest!: Vitest;

  onInit(vitest: Vitest): void {
    this.vitest = vitest;
  }

  async onTestRunEnd(modules: readonly TestModule[]): Promise<void> {
    const measured: WorkByFile = Object.fromEntries(
      modules.map((each) => [nameInRecord(each.moduleId), each.meta().work ?? NO_WORK]),
    );
    if (process.env.RECORD_WORK === '1') updateRecord(measured);

    const problems = checkFiles(measured, (file) => readFileSync(join(TESTS, file), 'utf8'));
    // A single file may well grow by more than a tenth.
    const isWholeSuite = modules.length === (await this.vitest.globTestSpecifications()).length;
    if (isWholeSuite) problems.push(...checkSums(measured, readRecord()));

    const { logger } = this.vitest;
    logger.log(`       Work  ${describeWork(sumWork(Object.values(measured)))}`);
    if (problems.length === 0) return;
    logger.error(`\n${problems.join('\n\n')}\n`);
    // `.ci/run` adds this line to its count.
    logger.log(`      Tests  ${problems.length} failed (the budget of work)`);
    process.exitCode = 1;
  }
}
