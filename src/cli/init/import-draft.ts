/** `fivenines init --from`: drafts a scenario, or renews the imported part of one. */
import { existsSync } from 'node:fs';
import { EXIT, explainFailure } from '../../host/commands/parts/exit.ts';
import { reportProblems } from '../../host/commands/parts/report-problems.ts';
import { loadScenario } from '../../host/files/load-scenario.ts';
import { readImport } from '../../host/files/read-import.ts';
import { writeFileWhole } from '../../host/files/write-file.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import { CHOICES, type ImportChoices } from '../../importing/choices.ts';
import { differences } from '../../importing/draft/differences.ts';
import { ImportError, printable } from '../../importing/import-error.ts';
import { importScenario } from '../../importing/import-scenario.ts';
import { earlierImport, importedName, importedText, ownText } from './imported-file.ts';
import { writeNewFile } from './write-new-file.ts';

export interface ImportRequest {
  readonly paths: readonly string[];
  readonly sampling: number | undefined;
  readonly choices: ImportChoices;
}

interface DescribedDraft {
  readonly text: string;
  /** Continues "Wrote FILE". */
  readonly summary: string;
}

const IGNORED_SHOWN = 10;

const listing = (title: string, lines: readonly string[]): string =>
  lines.length === 0 ? '' : `\n\n${title}\n${lines.map((line) => `  ${line}`).join('\n')}`;

export function draftFrom({ paths, sampling, choices }: ImportRequest): DescribedDraft {
  try {
    const input = readImport(paths);
    if (sampling !== undefined && !input.traces?.length)
      throw new UsageError(`${printable(input.source, 200)} has no traces, and --sampling applies to traces`);
    const { text, services, assumed, ignored, notices } = importScenario({ ...input, sampling, choices });
    const more = ignored.length - IGNORED_SHOWN;
    const summary =
      `with ${services.length === 1 ? 'the service' : `${services.length} services:`} ${services.join(', ')}.\n` +
      `${assumed.length} values are marked "assumed". The result depends on them, above all on the calls and the fault rates.` +
      (notices.length === 0 ? '' : `\n\n${notices.join('\n')}`) +
      listing('Ignored:', [
        ...ignored.slice(0, IGNORED_SHOWN),
        ...(more > 0 ? [`and ${more} more, listed at the end of the file`] : []),
      ]);
    return { text, summary };
  } catch (error) {
    throw error instanceof ImportError ? new UsageError(error.message) : error;
  }
}

/** A flag of the last import holds until it is given again, or until another flag names the same service. */
function carriedOver(earlier: ImportChoices, given: ImportChoices): ImportChoices {
  const opposed = (flag: keyof ImportChoices) => (flag === 'drop' ? [given.keep, given.entry] : [given.drop]).flat();
  const flags = CHOICES.filter((flag) => given[flag] === undefined).map(
    (flag) => [flag, earlier[flag]?.filter((name) => !opposed(flag).includes(name)) ?? []] as const,
  );
  return Object.fromEntries(flags.filter(([, names]) => names.length > 0));
}

/** Writes the imported file, and the user's own if that is new. Returns false after reporting corrections that no longer apply. */
export function importInto(file: string, request: ImportRequest): boolean {
  const earlier = earlierImport(file);
  const imported = importedName(file);
  const kept = carriedOver(earlier?.choices ?? {}, request.choices);
  for (const [flag, names] of Object.entries(kept))
    process.stdout.write(`Using --${flag} ${names.join(',')} as in the last import; --${flag} '' ends that.\n`);
  const choices = { ...kept, ...request.choices };
  const { text, summary } = draftFrom({ ...request, choices });
  try {
    writeFileWhole(imported, importedText(text, choices));
  } catch (error) {
    throw explainFailure(error, imported);
  }
  const changes =
    earlier &&
    (listing('Changes since the last import:', differences(earlier.text, text)) ||
      '\n\nThe system has not changed since the last import.');
  process.stdout.write(`Wrote ${imported} ${summary}${changes ?? ''}\n\n`);
  if (!existsSync(file)) {
    writeNewFile(file, ownText(file));
    process.stdout.write(`Wrote ${file}, which extends it, for your corrections.\n`);
    return true;
  }
  const loaded = loadScenario(file, {});
  process.stdout.write(`Kept ${file} with your corrections${loaded.ok ? '' : ', which no longer fit the system'}.\n`);
  if (loaded.ok) return true;
  reportProblems(loaded);
  process.exitCode = EXIT.usage;
  return false;
}
