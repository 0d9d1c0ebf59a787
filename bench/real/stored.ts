/** The committed files of a group of experiments. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Prediction } from '../validation/prediction.ts';
import { projectRoot } from '../validation/project-root.ts';
import type { ExperimentGroup, RealMeasurement } from './experiment.ts';

interface StoredFiles {
  readonly measured: readonly RealMeasurement[];
  /** By experiment: the mean that was predicted before its first measurement. An entry never changes. */
  readonly predicted: Readonly<Record<string, number>>;
  /** By experiment: what the current simulator predicts. */
  readonly simulated: Readonly<Record<string, Prediction>>;
}

const pathOf = ({ folder }: ExperimentGroup, name: string): string => join(projectRoot(), folder, `${name}.json`);

export function readStored(group: ExperimentGroup): StoredFiles {
  const read = <T>(name: keyof StoredFiles, absent: T): T =>
    existsSync(pathOf(group, name)) ? JSON.parse(readFileSync(pathOf(group, name), 'utf8')) : absent;
  return { measured: read('measured', []), predicted: read('predicted', {}), simulated: read('simulated', {}) };
}

/** Keeps each list of numbers on one line, as the formatter does. */
export function writeStored<Name extends keyof StoredFiles>(
  group: ExperimentGroup,
  name: Name,
  content: StoredFiles[Name],
): void {
  const text = JSON.stringify(content, null, 2).replace(/\[[\d\s.,]+\]/g, (list) => `[${JSON.parse(list).join(', ')}]`);
  writeFileSync(pathOf(group, name), `${text}\n`);
}
