/** Runs one scenario with the command line, and takes its answer from the stored result. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Result } from '../../../engine/measure/result.ts';
import { answerOf } from '../../../report/comparison/headline.ts';
import { findingsOf } from '../../../report/findings/findings.ts';
import { keyNumbers } from '../../../report/findings/key-numbers.ts';
import { answerSentences } from '../../../report/findings/messages.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { Comparison } from '../../../simulation/compare/comparison.ts';
import type { TippingMap } from '../../../simulation/compare/tipping-map.ts';
import { parseJson } from '../../files/json.ts';
import { failureOf, runCommand, WITH_RESULT } from '../run-command.ts';
import type { ListedScenario } from './list-scenarios.ts';

interface AnswerSource {
  readonly words: readonly [command: string, ...options: string[]];
  readonly stored: string;
  answerIn(stored: unknown): string;
}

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
  const [answer] = answerSentences(findings, result);
  const number = findings.harms.length === 0 ? keyNumbers(findings, result).find(({ isBad }) => isBad) : undefined;
  return number === undefined ? answer : `${answer} Also: ${number.value} ${number.label}.`;
}

const RUN: AnswerSource = { words: ['run', '--resume'], stored: 'result.json', answerIn: runAnswer };
const COMPARISON: AnswerSource = {
  words: ['compare', '--resume'],
  stored: 'comparison.json',
  answerIn: (comparison: Comparison) => answerOf(comparison).headline,
};
/** A map cannot be resumed. */
const TIPPING_MAP: AnswerSource = { words: ['compare'], stored: 'tipping.json', answerIn: tippingAnswer };

const sourceOf = ({ compare }: Scenario): AnswerSource =>
  compare === undefined ? RUN : compare.tipping === undefined ? COMPARISON : TIPPING_MAP;

/** `out` gets a folder for the runs of each scenario. */
export async function answerScenario(
  { file, scenario, shortening }: ListedScenario,
  folders: { readonly scenarios: string; readonly out: string },
  signal: AbortSignal,
): Promise<{ readonly answer: string } | { readonly failure: string }> {
  const { words, stored, answerIn } = sourceOf(scenario);
  const [command, ...options] = words;
  const out = join(folders.out, file.replace(/\.yaml$/, ''));
  const result = join(out, stored);
  // A crash of Node has the exit code of a violation, and must not leave the result of an earlier call.
  rmSync(result, { force: true });
  const common = ['--jobs', '1', '--no-page', '--out', out];
  const end = await runCommand([command, join(folders.scenarios, file), ...options, ...shortening, ...common], signal);
  // An interrupted command may have stored an answer from some of its runs.
  if (signal.aborted || !WITH_RESULT.includes(end.code) || !existsSync(result))
    return { failure: failureOf(command, end) };
  return { answer: answerIn(parseJson(readFileSync(result))) };
}
