/** The two files of a draft: the imported one, which each import replaces, and the user's own, which extends it. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { explainFailure } from '../../host/commands/parts/exit.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import type { ImportChoices } from '../../importing/choices.ts';
import { printText } from '../../scenario/print/print-text.ts';

export const importedName = (file: string): string => `${file.replace(/\.ya?ml$/i, '')}.imported.yaml`;

/** Git and editors may change the ends of lines. */
const checksumOf = (text: string): string =>
  createHash('sha256').update(text.replace(/\s+$/gm, '')).digest('hex').slice(0, 16);

const HEADER = /^\uFEFF?# Do not edit: .* Checksum (\w+)\s*\n(# Flags: (.*)[\s\S]*)$/;

export function importedText(draft: string, choices: ImportChoices): string {
  const body = `# Flags: ${JSON.stringify(choices)}\n${draft}`;
  return `# Do not edit: the next import replaces this file. Checksum ${checksumOf(body)}\n${body}`;
}

export const ownText = (file: string): string =>
  `# Your corrections. A later fivenines init --from replaces the imported file, and keeps this one.
extends: ${printText(basename(importedName(file)))}

# Replace assumed values by their paths, which the end of the imported file lists. fivenines run names the most important ones.
override:
  # faults.hang.mtbf: {exponential: 1y}
  # faults.hang.repair: 5min

# Further services, clients and faults are added to the imported ones. With an objective, reports show the error budget.
# objective: 99.9%
`;

function read(file: string): string | undefined {
  try {
    return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
  } catch (error) {
    throw explainFailure(error, file);
  }
}

/** The last import for `file`, if there is one. Throws a UsageError if a new import would overwrite the user's work. */
export function earlierImport(file: string): { readonly text: string; readonly choices: ImportChoices } | undefined {
  const name = importedName(file);
  const own = read(file);
  const text = read(name);
  const extendsIt = own?.split('\n').some((line) => /^[^#]*\bextends\b/.test(line) && line.includes(basename(name)));
  if (extendsIt === false)
    throw new UsageError(`${file} exists and does not extend ${basename(name)}: name a new file as the last argument`);
  if (text === undefined) return undefined;
  const [, checksum, body = '', flags] = HEADER.exec(text) ?? [];
  if (checksum === checksumOf(body)) return { text, choices: JSON.parse(flags) };
  throw new UsageError(
    `${name} has been edited, and an import would undo that: move your changes to the override of ${file}, and delete ${name}`,
  );
}
