/**
 * The playground's engine with plug-ins in it. A page loads no modules, so theirs are joined with the engine's by rolldown.
 */
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { programs } from '../services/programs.ts';

/** Modules of the built package, seen from the joined program, from dist/node/ and from the sources. */
const PLACES = ['../', '../../dist/'];

const builtModule = (path: string): string => {
  const place = PLACES.map((up) => fileURLToPath(new URL(up + path, import.meta.url))).find((file) => existsSync(file));
  if (place === undefined) throw new Error(`${path} is missing: run npm run build`);
  return place;
};

/** The plug-ins cannot be put into a page. The message says why. */
export class BundleError extends Error {}

const ENTRY = 'playground-with-plugins';
const engines = new Map<string, Promise<string>>();

/** `plugins`: absolute paths. Rejects with `BundleError` if they cannot run in a browser. */
export function engineWith(plugins: readonly string[]): Promise<string> {
  const key = plugins.join('\n');
  const known = engines.get(key) ?? bundle(plugins);
  engines.set(key, known);
  return known;
}

async function bundle(plugins: readonly string[]): Promise<string> {
  if (programs.size > 0) throw new BundleError('programs need Node.js, and cannot run in the playground');
  const rolldown = await import('rolldown');
  const entry = [
    `import { REGISTRIES } from ${JSON.stringify(builtModule('node/plugins/plugin.js'))};`,
    `import ${JSON.stringify(builtModule('playground/engine/worker.js'))};`,
    ...plugins.map((file, i) => `import plugin${i} from ${JSON.stringify(file)};\nplugin${i}(REGISTRIES);`),
  ].join('\n');
  const { output } = await rolldown
    .build({
      input: ENTRY,
      platform: 'browser',
      write: false,
      logLevel: 'silent',
      resolve: {
        alias: {
          'fivenines/algorithms': builtModule('algorithms/index.js'),
          fivenines: builtModule('index.js'),
        },
      },
      plugins: [
        {
          name: 'entry',
          resolveId: (id) => (id === ENTRY ? id : undefined),
          load: (id) => (id === ENTRY ? entry : undefined),
        },
      ],
      output: { format: 'iife', minify: true, codeSplitting: false },
    })
    .catch((error: Error) => {
      throw new BundleError(`the plug-ins cannot be bundled: ${stripVTControlCharacters(error.message)}`);
    });
  const { code, imports } = output[0];
  if (imports.length > 0) throw new BundleError(`a plug-in imports ${imports.join(', ')}, which a browser cannot load`);
  return code;
}
