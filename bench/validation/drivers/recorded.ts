/** `simulated.json` has the last full prediction of each case. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Prediction } from '../prediction.ts';
import { projectRoot } from '../project-root.ts';
import { FOLDER } from './measurements.ts';

/** By the name of a case. */
export type Predictions = Readonly<Record<string, Prediction>>;

export const RECORDED_FILE = `${FOLDER}/simulated.json`;

export const readRecorded = (): Predictions => JSON.parse(readFileSync(join(projectRoot(), RECORDED_FILE), 'utf8'));

/** One line for each case. */
export function recordedText(predictions: Predictions): string {
  const lines = Object.entries(predictions).map(
    ([name, { mean, deviation, runs }]) =>
      `  "${name}": { "mean": ${mean}, "deviation": ${deviation}, "runs": ${runs} }`,
  );
  return `{\n${lines.join(',\n')}\n}\n`;
}
