/** Starts the test files with the most recorded work first, so that no long file runs alone at the end. */
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { NO_WORK, weigh } from './budget.ts';
import { nameInRecord, readRecord } from './record.ts';

export class HeaviestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const recorded = readRecord();
    const weight = ({ moduleId }: TestSpecification): number => weigh(recorded[nameInRecord(moduleId)] ?? NO_WORK);
    // Vitest reuses a warm process only if the next file belongs to the same project.
    return files.toSorted((a, b) => a.project.name.localeCompare(b.project.name) || weight(b) - weight(a));
  }
}
