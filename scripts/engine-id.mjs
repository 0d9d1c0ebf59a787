/**
 * The engine id: a hash of all source code and library versions that the result of a run depends on. Journals, shards and queues
 * carry it, so that runs of different engines are never mixed. The build writes it to dist/program/engine.json.
 *
 * The hash reads source text, not build output, so it is the same on every machine. An edited comment changes it too: repeating
 * runs costs time, whereas keeping stale ones gives wrong numbers.
 */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { importsOf, reachable } from './import-graph.mjs';

/** The engine is these modules and all that they import. */
export const ENGINE_ROOTS = [
  'src/host/campaigns/run/simulate-worker.ts',
  'src/host/campaigns/compare/compare-worker.ts',
  'src/host/campaigns/compare/tipping-worker.ts',
  'src/host/campaigns/grade/grade-worker.ts',
  'src/host/campaigns/hunt/hunt-worker.ts',
  'src/host/campaigns/hunt-system/system-hunt-worker.ts',
  'src/runners/maelstrom/maelstrom-worker.ts',
  'src/runners/go-test/go-test-worker.ts',
  // The main thread of a hunt chooses the runs and the findings to shrink.
  'src/host/campaigns/hunt/hunt-all.ts',
  'src/host/campaigns/hunt/hunt-in-chunks.ts',
  // Plug-ins run code that they import from the library.
  'src/index.ts',
  'src/algorithms/index.ts',
];

/**
 * @param {string} project Folder of package.json.
 * @returns {{ files: string[], libraries: string[] }} Paths from `project` with forward slashes, and `name@version`; both sorted.
 */
export function engineParts(project) {
  const roots = ENGINE_ROOTS.map((root) => resolve(project, root));
  const imported = [...reachable(roots, (module) => (isAbsolute(module) ? importsOf(module) : []))];
  const direct = imported
    .filter((module) => !isAbsolute(module) && !isBuiltin(module))
    .map((specifier) => findPackage(/^(?:@[^/]+\/)?[^/]+/.exec(specifier)[0], resolve(project)));
  const packages = reachable(direct, (folder) =>
    Object.keys(manifestOf(folder).dependencies ?? {}).map((name) => findPackage(name, folder)),
  );
  const libraries = [...packages].map(manifestOf).map(({ name, version }) => `${name}@${version}`);
  return {
    files: imported
      .filter((module) => isAbsolute(module))
      .map((file) => relative(project, file).replaceAll(sep, '/'))
      .sort(),
    libraries: [...new Set(libraries)].sort(),
  };
}

/**
 * @param {string} project Folder of package.json.
 * @returns {string} 16 hex digits.
 */
export function engineId(project) {
  const { files, libraries } = engineParts(project);
  // Git may check files out with CRLF line ends.
  const sources = files.map((file) => [file, readFileSync(join(project, file), 'utf8').replaceAll('\r\n', '\n')]);
  return createHash('sha256').update(JSON.stringify({ sources, libraries })).digest('hex').slice(0, 16);
}

const manifestOf = (folder) => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));

/** The folder of an installed package, searched upwards as Node does. `require.resolve` would be refused by `exports`. */
function findPackage(name, from) {
  const folder = join(from, 'node_modules', name);
  if (existsSync(folder)) return folder;
  if (dirname(from) === from) throw new Error(`the engine imports ${name}, which is not installed`);
  return findPackage(name, dirname(from));
}
