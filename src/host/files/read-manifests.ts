/** Reads the input of `init --from`: a file, standard input, or the manifests in a folder and its subfolders. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { getOrCreate } from '../../core/get-or-create.ts';
import type { ReadBeside } from '../../importing/compose/merge-files.ts';
import { readVariables } from '../../importing/compose/variables.ts';
import { IMPORT_LIMITS, ImportError, printable } from '../../importing/import-error.ts';
import type { ImportInput } from '../../importing/import-scenario.ts';
import { CONFIGURATION_FILE, type InputFile, unrenderedTemplate } from '../../importing/read-documents.ts';
import { KUSTOMIZATION, refuseUnsupported, unrenderedKustomization } from '../../importing/unsupported-formats.ts';
import { foreignFormatOf } from '../../scenario/foreign-format.ts';
import { decodeText, explain, NOT_TEXT, readAtMost, STANDARD_INPUT } from './input.ts';

/** In the order in which Compose prefers them. */
const COMPOSE_NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const OVERRIDE_NAMES = ['compose', 'docker-compose'].flatMap((name) => [
  `${name}.override.yml`,
  `${name}.override.yaml`,
]);
/** For the files that a Compose file names: the size of one, and the entries of a folder. */
const BESIDE = { bytes: 1 << 20, entries: 50 };
const SMALLER = 'name a smaller file or folder';

/** Sorted. Hidden entries, node_modules and links to folders are left out. */
function findFiles(folder: string, except: ReadonlySet<string>, found: string[] = []): string[] {
  if (existsSync(join(folder, 'Chart.yaml')) && existsSync(join(folder, 'templates'))) throw unrenderedTemplate(folder);
  for (const entry of readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1))) {
    const path = join(folder, entry.name);
    if (entry.name.startsWith('.') || entry.name === 'node_modules' || except.has(path)) continue;
    if (KUSTOMIZATION.test(path)) throw unrenderedKustomization(path);
    if (entry.isDirectory()) findFiles(path, except, found);
    else if (/\.(ya?ml|json|tf)$/i.test(entry.name) && statSync(path, { throwIfNoEntry: false })?.isFile())
      found.push(path);
    if (found.length > IMPORT_LIMITS.files) {
      throw new ImportError(`there are more than ${IMPORT_LIMITS.files} YAML and JSON files: ${SMALLER}`);
    }
  }
  return found;
}

function readFiles(names: readonly string[], piped?: Buffer): InputFile[] {
  let left: number = IMPORT_LIMITS.bytes;
  return names.map((name) => {
    const bytes = piped ?? readAtMost(name, left);
    if (bytes === undefined || bytes.length > left)
      throw new ImportError(`the input is larger than ${IMPORT_LIMITS.bytes / 2 ** 20} MiB: ${SMALLER}`);
    left -= bytes.length;
    const text = decodeText(bytes);
    if (text === undefined) throw new ImportError(`${printable(name, 200)} ${NOT_TEXT}`);
    return { name, text };
  });
}

/** The regular files at `path`: itself, or the configuration files of a folder and of its subfolders. */
function configurationFiles(path: string, depth = 0): string[] {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats?.isFile())
    return stats.size <= BESIDE.bytes && (depth === 0 || CONFIGURATION_FILE.test(path)) ? [path] : [];
  if (!stats?.isDirectory() || depth > 1) return [];
  const names = readdirSync(path)
    .filter((name) => !name.startsWith('.'))
    .sort()
    .slice(0, BESIDE.entries);
  return names.flatMap((name) => configurationFiles(join(path, name), depth + 1));
}

/** An absolute path names a file of the machine that runs the containers, so it is not read. An unreadable file counts as missing. */
function readerBeside(folder: string): ReadBeside {
  const known = new Map<string, InputFile[]>();
  let left: number = IMPORT_LIMITS.bytes;
  const read = (path: string): InputFile[] => {
    try {
      return configurationFiles(path).flatMap((name) => {
        const bytes = readAtMost(name, Math.min(left, BESIDE.bytes));
        left -= bytes?.length ?? 0;
        const text = bytes && decodeText(bytes);
        return text === undefined ? [] : [{ name, text }];
      });
    } catch {
      return [];
    }
  };
  return (path) => (path.startsWith('.') ? getOrCreate(known, join(folder, path), () => read(join(folder, path))) : []);
}

/** The files that `COMPOSE_FILE` names in the folder's `.env`. */
function chosenComposeFiles(folder: string): string[] {
  const variables = readVariables(readerBeside(folder)('./.env')[0]?.text ?? '');
  const names = variables.get('COMPOSE_FILE')?.split(variables.get('COMPOSE_PATH_SEPARATOR') || ':') ?? [];
  const paths = names.filter((name) => name !== '').map((name) => (isAbsolute(name) ? name : join(folder, name)));
  if (paths.every(existsSync)) return paths;
  throw new ImportError(
    `${printable(join(folder, '.env'), 200)}: COMPOSE_FILE names a file that does not exist: correct it, or name each layer with a --from of its own`,
  );
}

/** A folder with a Compose file is read as `docker compose` reads it: the files that `.env` names, or else that file and its override. */
function readFolder(folder: string, except: ReadonlySet<string>): Omit<ImportInput, 'source'> {
  const own = (names: readonly string[]) =>
    names
      .map((name) => join(folder, name))
      .filter(existsSync)
      .slice(0, 1);
  const compose = own(COMPOSE_NAMES);
  const chosen = chosenComposeFiles(folder);
  if (compose.length + chosen.length > 0) {
    const names = chosen.length > 0 ? chosen : [...compose, ...own(OVERRIDE_NAMES)];
    const others = readdirSync(folder)
      .filter((name) => /\.ya?ml$/.test(name))
      .map((name) => join(folder, name));
    const skipped = others.filter((name) => !names.includes(name)).sort();
    const layers = skipped.map((name) => printable(basename(name))).filter((name) => name.includes('compose'));
    const gap = `these Compose files were not read (name each layer with --from): ${layers.join(', ')}`;
    return { files: readFiles(names), skipped, gaps: layers.length > 0 ? [gap] : [] };
  }
  const all = readFiles(findFiles(folder, except));
  const files = all.filter(({ name, text }) => !name.endsWith('.tf') && foreignFormatOf(text) !== undefined);
  if (files.length === 0 && except.size === 0) refuseUnsupported(all);
  const composeFiles = files.filter(({ text }) => foreignFormatOf(text) === 'compose');
  if (composeFiles.length > 1) {
    const names = composeFiles.slice(0, 3).map(({ name }) => printable(join(basename(dirname(name)), basename(name))));
    throw new ImportError(
      `the folder has several Compose files (${names.join(', ')}): name one of them, or each layer with a --from of its own`,
    );
  }
  return { files, skipped: all.filter((file) => !files.includes(file)).map(({ name }) => name) };
}

function readOneFile(name: string, piped: Buffer | undefined): Omit<ImportInput, 'source'> {
  if (KUSTOMIZATION.test(name)) throw unrenderedKustomization(name);
  const isPatched = piped === undefined && existsSync(join(dirname(name), 'kustomization.yaml'));
  const gap = 'the kustomization.yaml beside the input was not applied (kubectl kustomize renders it)';
  return { files: readFiles([name], piped), skipped: [], gaps: isPatched ? [gap] : [] };
}

/** `except`: files that are read otherwise. `piped`: the bytes of a source that has been read already. Throws an ImportError. */
export function readManifests(
  source: string,
  { except = new Set(), piped }: { except?: ReadonlySet<string>; piped?: Buffer } = {},
): ImportInput {
  try {
    const isFolder = source !== STANDARD_INPUT && statSync(source).isDirectory();
    const input = isFolder ? readFolder(source, except) : readOneFile(source, piped);
    const first = source === STANDARD_INPUT ? undefined : input.files[0];
    return { source, ...input, readBeside: first && readerBeside(dirname(first.name)) };
  } catch (error) {
    const { syscall, path = source } = error as NodeJS.ErrnoException;
    throw syscall === undefined ? error : new ImportError(`${printable(path, 200)}: ${explain(error)}`);
  }
}
