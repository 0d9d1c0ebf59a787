/**
 * Starts the test files with the most recorded work first, so that no long file runs alone at the end. Files without a record come
 * before them all: they may be new, or search protocols, whose steps are not counted.
 */
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { weigh } from './budget.ts';
import { nameInRecord, readRecord } from './record.ts';

export class HeaviestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const recorded = readRecord();
    const weight = ({ moduleId }: TestSpecification): number => {
      const work = recorded[nameInRecord(moduleId)];
      return work === undefined ? Number.MAX_SAFE_INTEGER : weigh(work);
    };
    // Vitest reuses a warm process only if the next file belongs to the same project.
    return files.toSorted((a, b) => a.project.name.localeCompare(b.project.name) || weight(b) - weight(a));
  }
}
