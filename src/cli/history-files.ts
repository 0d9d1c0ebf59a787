/** What `linearizable` and `isolation` share: how they refuse a file, and `--html`. */

import { last } from '../host/commands/parts/options.ts';
import { explain } from '../host/files/input.ts';
import { hidePaths } from '../host/files/output/hide-paths.ts';
import type { RefusedHistory } from '../host/files/read-history.ts';
import { writeFileWhole } from '../host/files/write-file.ts';
import { colorWanted } from '../host/process/line-aside.ts';
import { UsageError } from '../host/process/usage-error.ts';
import { formatProblem } from '../scenario/problems/problem.ts';

export function pageFileOf(args: {
  readonly files: readonly string[];
  readonly html?: string | string[];
}): string | undefined {
  const html = last(args.html);
  if (html === '') throw new UsageError('--html takes a file name');
  if (html !== undefined && args.files.length > 1) throw new UsageError('--html takes one history at a time');
  return html;
}

export function writePage(file: string, page: string): void {
  try {
    writeFileWhole(file, hidePaths(page));
  } catch (error) {
    throw new UsageError(`cannot write to ${file}: ${explain(error)}`);
  }
}

export function sayRefusal(refused: RefusedHistory): void {
  const color = colorWanted(process.stderr);
  const texts =
    'unreadable' in refused
      ? [refused.unreadable]
      : refused.problems.map((problem) => formatProblem(problem, { color }));
  process.stderr.write(`${texts.join('\n\n')}\n`);
}

export function refusalJson(
  file: string,
  refused: RefusedHistory,
): { file: string; verdict: 'invalid'; problems: readonly object[] } {
  const problems = 'unreadable' in refused ? [{ message: refused.unreadable }] : refused.problems;
  return { file, verdict: 'invalid', problems };
}
