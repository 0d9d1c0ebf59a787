/** Runs one scenario and returns its answer in words. */

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { Result } from '../../../engine/measure/result.ts';
import { answerOf } from '../../../report/comparison/headline.ts';
import { findingsOf } from '../../../report/findings/findings.ts';
import { answerLine } from '../../../report/findings/messages.ts';
import { formatCount } from '../../../report/format.ts';
import type { TippingMap } from '../../../simulation/compare/tipping-map.ts';
import type { HuntResult } from '../../campaigns/hunt/hunt-files.ts';
import { explain } from '../../files/input.ts';
import { compare, run } from '../../library/functions.ts';
import { packagePlace } from '../../process/package-version.ts';
import { fillAnswer } from './fill-answer.ts';
import type { ListedScenario } from './list-scenarios.ts';
import { WRITTEN_ANSWERS } from './written-answers.ts';

/** The lowest load at which each panel does not recover. */
function tippingAnswer({ panels, load, triggerSeconds }: TippingMap): string {
  const sentences = panels.map(({ name, columns }) => {
    const subject = name === '' ? 'The system' : `With “${name}”, the system`;
    const lowest = columns.findIndex(({ tipsAt }) => tipsAt !== null);
    if (lowest < 0) return `${subject} always recovers.`;
    const seconds = triggerSeconds[columns[lowest].tipsAt ?? 0];
    return `${subject} does not recover from a trigger of ${seconds} s at ${load.values[lowest]}.`;
  });
  return sentences.join(' ');
}

/** A written answer assumes that the runs lose nothing, so a loss or a violation takes its place. */
function runAnswer(result: Result, { file, scenario }: ListedScenario): string {
  const findings = findingsOf(result);
  const written = WRITTEN_ANSWERS[file];
  const isHarmless = findings.harms.length === 0 && result.violations.length === 0;
  if (written !== undefined && isHarmless) return fillAnswer(written, scenario, result.summary);
  return `${answerLine(findings, result)}.`;
}

/** They take seconds. */
const HUNT_RUNS = 50;

/** Rejects if the hunt finds a violation. The library has no function for hunts, so this starts the command. */
async function huntAnswer(path: string, out: string, signal: AbortSignal): Promise<string> {
  const program = fileURLToPath(packagePlace('dist/program/main.js'));
  const words = [program, 'hunt', path, '--runs', String(HUNT_RUNS), '--jobs', '1', '--out', out, '--json'];
  const { stdout } = await promisify(execFile)(process.execPath, words, { signal });
  const { runs, tried } = JSON.parse(stdout) as HuntResult;
  const counts = Object.values(tried?.faults ?? {});
  const faults = formatCount(counts.reduce((sum, count) => sum + count, 0));
  return `A hunt of ${runs} runs injects ${faults} faults of ${counts.length} kinds, and finds no violation.`;
}

/** `out` gets a folder for the runs of each scenario. After `signal` has aborted, the answer may rest on only some runs. */
export async function answerScenario(
  listed: ListedScenario,
  folders: { readonly scenarios: string; readonly out: string },
  signal: AbortSignal,
): Promise<{ readonly answer: string } | { readonly failure: string }> {
  const { file, scenario, shortening } = listed;
  const path = join(folders.scenarios, file);
  const out = join(folders.out, file.replace(/\.yaml$/, ''));
  const options = { ...shortening, jobs: 1, page: false, out, resume: true, signal };
  try {
    if (file.startsWith('hunt/')) return { answer: await huntAnswer(path, out, signal) };
    if (scenario.compare === undefined) return { answer: runAnswer(await run(path, options), listed) };
    if (scenario.compare.tipping === undefined) return { answer: answerOf(await compare(path, options)).headline };
    // A map cannot be resumed.
    return { answer: tippingAnswer(await compare<TippingMap>(path, { ...options, resume: false })) };
  } catch (error) {
    return { failure: explain(error) };
  }
}
