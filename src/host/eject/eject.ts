/**
 * Writes the sources of an algorithm into the user's folder as a plug-in with a new name, together with a scenario that
 * runs it. Changing one rule of Raft then means changing one line.
 */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { nameHint } from '../../core/nearest-name.ts';
import { learningTimeOf, warmupFor } from '../../scenario/memory/learning-warnings.ts';
import { writeFileWhole } from '../files/write-file.ts';
import { ALGORITHM_KINDS, type AlgorithmKind } from './algorithm-kinds.ts';
import { moduleClosure } from './module-closure.ts';

export interface Ejected {
  readonly kind: AlgorithmKind;
  /** What the variant is called in scenarios. */
  readonly name: string;
  /** Paths within the folder, the plug-in first. */
  readonly files: readonly string[];
  /** That they need when they run. */
  readonly packages: readonly string[];
}

/**
 * `algorithm`: its name, with its kind where several have one of that name: `balancing/random`. `sources`: the folder
 * `algorithms`, in TypeScript. Throws an Error.
 */
export function eject(algorithm: string, folder: string, sources: string): Ejected {
  const { kind, original } = find(algorithm);
  const target = resolve(folder);
  const there = statSync(target, { throwIfNoEntry: false });
  if (there?.isFile()) throw new Error(`${folder} is a file: name a new folder`);
  if (there !== undefined && readdirSync(target).length > 0) {
    throw new Error(`${folder} is not empty: name a new folder (eject never overwrites files)`);
  }
  const [entry] = readdirSync(join(sources, kind.folder), { recursive: true, encoding: 'utf8' })
    .filter((path) => basename(path) === `${original}.ts`)
    .map((path) => join(sources, kind.folder, path));
  if (entry === undefined) throw new Error(`the sources of ${original} are not in this package`);
  const name = variantName(basename(target), kind);
  const types = { specifier: 'fivenines/algorithms', modules: publicModules(sources) };
  const files = new Map([
    ['index.ts', pluginText(kind, original, name, readFileSync(entry, 'utf8'))],
    ['scenario.yaml', scenarioText(kind, original, name)],
    ...moduleClosure(entry, types),
  ]);
  for (const [path, text] of files) writeFileWhole(join(target, path), text);
  const packages = new Set([...files.values()].flatMap(packagesOf));
  return { kind, name, files: [...files.keys()], packages: [...packages] };
}

const packagesOf = (text: string): string[] =>
  [...text.matchAll(/^import (?!type )[^;]*? from '([^.'][^']*)';/gm)].map(([, name]) =>
    name.replace(/^(@[^/]+\/[^/]+|[^/]+).*/, '$1'),
  );

function find(algorithm: string): { readonly kind: AlgorithmKind; readonly original: string } {
  const [original, of] = algorithm.split('/').reverse();
  const named = ALGORITHM_KINDS.filter(
    ({ folder, algorithms }) => (of === undefined || folder === of) && algorithms.has(original),
  );
  const known = named.length > 1 ? named.filter(({ yieldsNames }) => !yieldsNames) : named;
  if (known.length === 1) return { kind: known[0], original };
  if (known.length > 1) {
    const choices = known.map(({ folder }) => `${folder}/${original}`);
    throw new Error(`there is more than one ${original}: write ${choices.join(' or ')}`);
  }
  const names = ALGORITHM_KINDS.flatMap(({ algorithms }) => [...algorithms.keys()]);
  throw new Error(`there is no algorithm named "${algorithm}": ${nameHint(original, names, 'there are')}`);
}

/** After its folder, as names are written; never one that is taken. */
function variantName(folder: string, { algorithms }: AlgorithmKind): string {
  const plain = folder
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
  const name = /^[a-z]/.test(plain) ? plain : `my-${plain || 'variant'}`;
  return algorithms.has(name) ? `my-${name}` : name;
}

/** The modules whose types the package exports. */
function publicModules(sources: string): ReadonlySet<string> {
  const index = join(sources, 'index.ts');
  const exported = readFileSync(index, 'utf8').matchAll(/^export \* from '(.+)';/gm);
  return new Set([...exported].map(([, path]) => resolve(dirname(index), path)));
}

function scenarioText({ scenario, algorithms }: AlgorithmKind, original: string, name: string): string {
  const needed = Object.entries(algorithms.get(original)?.options ?? {}).filter(
    ([, option]) => option.default === undefined && !option.optional,
  );
  // What has no default has an example instead.
  const options = needed.map(([key, { swarm = [''] }]) => `${key}: "${swarm[0]}"`).join(', ');
  const named = (algorithm: string): string => (options === '' ? algorithm : `{${algorithm}: {${options}}}`);
  const learningTime = learningTimeOf(algorithms.get(original)!);
  const warmup = learningTime > 0 ? `warmup: ${warmupFor(learningTime)}\n` : '';
  return `name: ${name}\n${warmup}${scenario.replaceAll('VARIANT', named(name)).replaceAll('ORIGINAL', named(original))}`;
}

/** `source`: what the module of the original says. Some are made of the others of their kind. */
function pluginText(
  { register, registry, called }: AlgorithmKind,
  original: string,
  name: string,
  source: string,
): string {
  const identifier = original.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());
  const isMade = source.includes(`export const ${identifier} = (`);
  const needed = isMade ? `import { ${registry} } from 'fivenines/algorithms';\n` : '';
  const algorithm = isMade ? `${identifier}(${registry})` : identifier;
  return `/** A variant of ${original}, ${called}. Scenarios and commands refer to it as ${name}. */
import type { Plugin } from 'fivenines';
${needed}import { ${identifier} } from './${original}.ts';

export default (({ ${register} }) => ${register}({ ...${algorithm}, name: '${name}' })) satisfies Plugin;
`;
}
