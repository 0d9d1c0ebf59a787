/** The part of `npm run validate -- references` that compares with real systems and their usual drivers. */
import { join } from 'node:path';
import { writeFileWhole } from '../../../src/host/files/write-file.ts';
import { projectRoot } from '../project-root.ts';
import type { Outcome } from '../verdict.ts';
import { CASES, type Case } from './cases.ts';
import { isHit } from './hit.ts';
import { KNOWN_MISSES } from './known-misses.ts';
import { filesOf, scores } from './pages.ts';
import { type Predictions, readRecorded } from './recorded.ts';
import { simulate } from './simulate.ts';

/** The word that selects this part. */
export const DRIVERS = 'drivers';

function outcomeOf({ name, measurement }: Case, predicted: number): Outcome {
  if (isHit(predicted, measurement.real)) return 'pass';
  return name in KNOWN_MISSES ? 'known miss' : 'new miss';
}

function print(each: Case, predicted: number): void {
  const outcome = outcomeOf(each, predicted);
  const advice = outcome === 'pass' && each.name in KNOWN_MISSES ? '; remove it from known-misses.ts' : '';
  process.stdout.write(`${outcome}  ${DRIVERS}/${each.name}: ${predicted}, real ${each.measurement.real}${advice}\n`);
}

/** Prints each case and the scores. False if there is a new miss. */
export function validateDrivers({ simulates, writes }: Readonly<Record<'simulates' | 'writes', boolean>>): boolean {
  const predictions: Predictions = Object.fromEntries(
    CASES.map((each) => {
      const prediction = simulates ? simulate(each) : readRecorded()[each.name];
      print(each, prediction.mean);
      return [each.name, prediction];
    }),
  );
  if (writes) for (const [path, text] of filesOf(predictions)) writeFileWhole(join(projectRoot(), path), text);
  process.stdout.write(`${scores(predictions)}\n`);
  return CASES.every((each) => outcomeOf(each, predictions[each.name].mean) !== 'new miss');
}
