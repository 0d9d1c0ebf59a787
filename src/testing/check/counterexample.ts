/** A shrunk run that violates a property, as plain data. */

import { claimName } from '../../host/files/output/claim-name.ts';
import { OutputFolder } from '../../host/files/output/output-folder.ts';
import { replayCommand } from '../../host/process/command-text.ts';
import type { Plan } from '../../search/hunt/plan.ts';
import type { ReturnedPlan } from '../plan-aliases.ts';
import type { ClusterCheckOptions } from './cluster-check-options.ts';

export interface Counterexample {
  readonly protocol: string;
  /** The first property violated by both the original plan and the shrunk plan. */
  readonly property: string;
  /** The details of the violation in the shrunk plan. */
  readonly detail: string;
  /** Together with `path`, reproduces the search. */
  readonly seed: number;
  readonly path: string;
  /** The number of runs up to and including the first failure. */
  readonly runs: number;
  readonly original: ReturnedPlan;
  readonly plan: ReturnedPlan;
  /** The number of runs spent on shrinking. */
  readonly shrinkRuns: number;
  /** The annotated trace: timestamped sentences in time order. */
  readonly narrative: readonly string[];
  /** The text of a scenario file that `fivenines run` replays. */
  readonly scenario: string;
}

/**
 * Formats a counterexample as the message of a failed test: the violation, its annotated trace, and how to replay it.
 * `file` is where the scenario was written, or undefined if it was not.
 */
export function describeCounterexample(
  found: Counterexample,
  options: ClusterCheckOptions,
  file: string | undefined,
): string {
  const { protocol, property, detail, seed, path, runs, original, plan, shrinkRuns, narrative } = found;
  const size = `${decisionsIn(plan)} of ${decisionsIn(original)} decisions, ${plan.voters} of ${original.voters} voters`;
  return [
    `${protocol} breaks ${property}: ${detail}`,
    '',
    `seed ${seed}, path ${JSON.stringify(path)}: run ${runs}, shrunk to ${size} in ${shrinkRuns} runs`,
    '',
    ...narrative.map((line) => `  ${line}`),
    '',
    ...(file === undefined
      ? ['To replay it as a scenario file, set writeTo to a folder.']
      : [`Replay it:   ${replayCommand(file, options.plugin === undefined ? [] : [options.plugin])}`]),
    `Check again: checkCluster(protocol, ${again(options, seed, path)})`,
  ].join('\n');
}

/** All options, as they would be typed. */
function again(options: ClusterCheckOptions, seed: number, path: string): string {
  const given = Object.entries({ ...options, seconds: undefined, signal: undefined, seed, path }).filter(
    ([, value]) => value !== undefined,
  );
  return `{ ${given.map(([name, value]) => `${name}: ${JSON.stringify(value)}`).join(', ')} }`;
}

/**
 * Writes a counterexample to a folder as `<protocol>-<property>.yaml`, with its annotated trace beside it as `.txt`.
 * Further counterexamples of that name are numbered from 2. Returns the scenario's path, and throws on a file system error.
 */
export function writeCounterexample(found: Counterexample, folder: string, options: ClusterCheckOptions): string {
  const name = `${found.protocol}-${found.property}`.replaceAll(/[^\w.-]+/g, '-');
  const output = new OutputFolder(folder);
  const stem = claimName(output, name, {
    ending: '.yaml',
    content: found.scenario,
    siblings: ['.txt'],
  });
  const file = `${folder.replace(/\/+$/, '')}/${stem}.yaml`;
  output.write(`${stem}.txt`, `${describeCounterexample(found, options, file)}\n`);
  return file;
}

/** The size of a plan: its faults, admin operations and client operations. */
const decisionsIn = ({ faults, adminOperations, operations }: Plan): number =>
  faults.length + adminOperations.length + operations.length;
