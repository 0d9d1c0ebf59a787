/** `compare.changes`: each change is applied alone and compiled, so that its problems are reported at its own lines. */
import type { CompareChange } from '../compare-spec.ts';
import { BASELINE } from '../compare-spec.ts';
import type { ChangeDraft } from '../format/compare-shape.ts';
import { printTree } from '../print/print-text.ts';
import { quote, say } from '../problems/phrases.ts';
import type { Problem } from '../problems/problem.ts';
import type { Reporter } from '../problems/reporter.ts';
import { positionAt } from '../problems/source-text.ts';

export const changeMessages = {
  besideVary: () =>
    say('conflict', 'a comparison has either vary or changes', {
      expected: 'vary for all combinations of values, or changes to try each one alone against the baseline',
    }),
  reservedName: () =>
    say('bad-name', `${quote(BASELINE)} is the name of the scenario without any change`, { expected: 'another name' }),
  period: (key: string) =>
    say('conflict', `a change cannot set ${key}: it is compared with the baseline over the same period`),
  breaks: (name: string, { code, message, expected, suggestion, file, line }: Problem, ownFile: string) =>
    say(code, `the change ${quote(name)} makes ${file === ownFile ? `line ${line}` : file} invalid: ${message}`, {
      ...(expected === undefined ? {} : { expected }),
      ...(suggestion === undefined ? {} : { suggestion }),
    }),
};

function isWithin({ file, line, column }: Problem, { key, node }: ChangeDraft): boolean {
  const [first, last] = [positionAt(key.source, key.start), positionAt(node.source, node.end)];
  const isAfterStart = line > first.line || (line === first.line && column >= first.column);
  const isBeforeEnd = line < last.line || (line === last.line && column < last.column);
  return file === key.source.name && isAfterStart && isBeforeEnd;
}

/**
 * Reports the problems of the scenario with `change` applied. A problem that lies elsewhere in the file is reported at the
 * change's name, unless the baseline has it too.
 */
export function reportChangeProblems(change: ChangeDraft, problems: readonly Problem[], reporter: Reporter): void {
  for (const problem of problems) {
    const { file, line, column } = problem;
    if (isWithin(problem, change)) reporter.adopt(problem);
    else if (!reporter.problems.some((each) => each.file === file && each.line === line && each.column === column)) {
      reporter.report(change.key, changeMessages.breaks(change.key.text, problem, change.key.source.name));
    }
  }
}

export const compileChange = ({ key, settings }: ChangeDraft): CompareChange => ({
  name: key.text,
  settings: settings.map(({ key: path, value }) => [path.text, printTree(value)]),
});
