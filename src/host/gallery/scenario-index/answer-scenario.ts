/** Runs one scenario and returns its answer in words. */

import { join } from 'node:path';
import type { Result } from '../../../engine/measure/result.ts';
import { answerOf } from '../../../report/comparison/headline.ts';
import { findingsOf } from '../../../report/findings/findings.ts';
import { valueWithNote } from '../../../report/findings/key-number.ts';
import { keyNumbers } from '../../../report/findings/key-numbers.ts';
import { answerLine } from '../../../report/findings/messages.ts';
import type { TippingMap } from '../../../simulation/compare/tipping-map.ts';
import { explain } from '../../files/input.ts';
import { compare, run } from '../../library/functions.ts';
import type { ListedScenario } from './list-scenarios.ts';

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

/** If the runs lost nothing, the answer also has the first key number that is a harm. */
function runAnswer(result: Result): string {
  const findings = findingsOf(result);
  const answer = `${answerLine(findings, result)}.`;
  const number = findings.harms.length === 0 ? keyNumbers(findings, result).find(({ isBad }) => isBad) : undefined;
  return number === undefined ? answer : `${answer} ${number.label}: ${valueWithNote(number)}.`;
}

/** `out` gets a folder for the runs of each scenario. After `signal` has aborted, the answer may rest on only some runs. */
export async function answerScenario(
  { file, scenario, shortening }: ListedScenario,
  folders: { readonly scenarios: string; readonly out: string },
  signal: AbortSignal,
): Promise<{ readonly answer: string } | { readonly failure: string }> {
  const path = join(folders.scenarios, file);
  const out = join(folders.out, file.replace(/\.yaml$/, ''));
  const options = { ...shortening, jobs: 1, page: false, out, resume: true, signal };
  try {
    if (scenario.compare === undefined) return { answer: runAnswer(await run(path, options)) };
    if (scenario.compare.tipping === undefined) return { answer: answerOf(await compare(path, options)).headline };
    // A map cannot be resumed.
    return { answer: tippingAnswer(await compare<TippingMap>(path, { ...options, resume: false })) };
  } catch (error) {
    return { failure: explain(error) };
  }
}
