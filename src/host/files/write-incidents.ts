/** Writes a typical incident of each class of an estimate as a scenario file, and a playground that has them all. */

import type { Result } from '../../engine/measure/result.ts';
import type { Scene } from '../../playground/embedded-data.ts';
import type { ScenarioSource } from '../../scenario/files/scenario-source.ts';
import { printScenario } from '../../scenario/print/print-scenario.ts';
import type { Estimation } from '../../simulation/shortcuts/incidents/summarize/estimation.ts';
import { rankedClasses, typicalIncident } from '../../simulation/shortcuts/incidents/summarize/incident-classes.ts';
import type { OutputFolder, PlannedName } from './output/output-folder.ts';
import { readScene, writePlayground } from './write-playground.ts';

const FOLDER = 'incidents';
const PLAY = `${FOLDER}/play.html`;

export const PLANNED_INCIDENTS: PlannedName = { subfolder: FOLDER, files: /^(\d+\.yaml|play\.html)$/ };

/** Returns the result with the `replay` of each class. `page`: whether to write the playground. */
export async function writeIncidents(
  folder: OutputFolder,
  result: Result,
  estimation: Estimation,
  { source, page }: { readonly source: ScenarioSource; readonly page: boolean },
): Promise<Result> {
  const { estimate } = result.summary;
  if (estimate === undefined) return result;
  const scenes: Scene[] = [];
  const classes = rankedClasses(estimation).map((incidents, i) => {
    const file = `${FOLDER}/${i + 1}.yaml`;
    const text = printScenario(typicalIncident(estimation, incidents));
    folder.write(file, text);
    const read = page ? readScene({ ...source, name: file, text }) : undefined;
    const link = read?.ok && { page: `${PLAY}#scene=${scenes.push(read.scene) - 1}` };
    return { ...estimate.classes[i], replay: { file, ...link } };
  });
  if (scenes.length > 0) await writePlayground(folder, PLAY, { version: result.version, scenes });
  return { ...result, summary: { ...result.summary, estimate: { ...estimate, classes } } };
}
