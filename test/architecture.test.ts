import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
// @ts-expect-error: the scripts of the build are plain JavaScript.
import { reachable, importsOf as runtimeImportsOf } from '../scripts/import-graph.mjs';

const SRC = resolve(import.meta.dirname, '../src');

/** The picture in ARCHITECTURE.md, from the bottom up. A folder imports only those before it; the folders of an inner list are peers. */
const LAYERS: readonly (string | readonly string[])[] = [
  'core',
  'algorithms',
  'engine/kernel',
  ['engine/measure', 'engine/verify'],
  'engine/cluster',
  'engine/workload',
  'engine/faults',
  'engine/service-runtime',
  'scenario',
  'importing',
  'simulation',
  'simulation/compare',
  'report',
  'search/transcript',
  'search/hunt',
  'search/explore',
  'search/protocols',
  'programs',
  'service-kinds',
  'playground',
  'host/process',
  'host/files',
  'host/plugins',
  'host/eject',
  'host/campaigns',
  'host/commands',
  'host/library',
  'host/gallery',
  'runners/maelstrom',
  'runners/go-test',
  'testing',
  'cli',
];
const MAY_USE_NODE = /^(programs|host|runners|cli)\//;

interface Import {
  readonly file: string;
  readonly specifier: string;
}

const files = readdirSync(SRC, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.ts'))
  .map((name) => join(SRC, name));

const importsOf = (file: string): Import[] =>
  [...readFileSync(file, 'utf8').matchAll(/^\s*(?:import\s+|(?:import|export)\b[^'"]*?from\s+)['"]([^'"]+)['"]/gm)].map(
    (match) => ({
      file: relative(SRC, file),
      specifier: match[1],
    }),
  );

const imports = files.flatMap(importsOf);
const groupOf = (file: string): string => file.split('/')[0];
/** The place in `LAYERS` of the innermost listed folder that holds the file, or -1. */
const layerOf = (file: string): number =>
  LAYERS.findLastIndex((layer) => [layer].flat().some((folder) => file.startsWith(`${folder}/`)));

describe('the layers', () => {
  it('has files to look at', () => {
    expect(imports.length).toBeGreaterThan(100);
  });

  it('every folder has a layer', () => {
    const unknown = files.map((file) => relative(SRC, file)).filter((file) => file.includes('/') && layerOf(file) < 0);
    expect(unknown).toEqual([]);
  });

  it('are mirrored by the folders of the tests', () => {
    const groups = new Set(LAYERS.flat().map(groupOf));
    const ownFolders = ['bench', 'budget', 'determinism', 'examples', 'released'];
    const folders = readdirSync(import.meta.dirname, { withFileTypes: true }).filter((entry) => entry.isDirectory());
    expect(folders.map(({ name }) => name).filter((name) => !groups.has(name))).toEqual(ownFolders);
  });

  it('imports only go down', () => {
    const climbing = imports
      .filter(({ file, specifier }) => specifier.startsWith('.') && file.includes('/'))
      .map(({ file, specifier }) => ({ file, target: relative(SRC, resolve(SRC, dirname(file), specifier)) }))
      .filter(({ file, target }) => layerOf(file) < layerOf(target));
    expect(climbing).toEqual([]);
  });

  it('only the top layer knows Node', () => {
    const leaks = imports.filter(({ file, specifier }) => specifier.startsWith('node:') && !MAY_USE_NODE.test(file));
    expect(leaks).toEqual([]);
  });

  it('gives each exported type a name of its own, save that protocols share the words of their field', () => {
    const homes = new Map<string, string[]>();
    for (const file of files) {
      const home = relative(SRC, file);
      const [protocol = home] = /^algorithms\/consensus\/[^/]+(?=\/)/.exec(home) ?? [];
      for (const [, name] of readFileSync(file, 'utf8').matchAll(
        /^export (?:declare |abstract )*(?:type|interface|class) (\w+)/gm,
      ))
        homes.set(name, [...(homes.get(name) ?? []), protocol]);
    }
    const shared = [...homes].filter(
      ([, places]) =>
        places.length > 1 && (new Set(places).size < places.length || places.some((place) => place.endsWith('.ts'))),
    );
    expect(homes.size).toBeGreaterThan(500);
    expect(shared).toEqual([]);
  });
});

describe('ARCHITECTURE.md', () => {
  const page = readFileSync(join(SRC, '../ARCHITECTURE.md'), 'utf8');

  it('opens with a picture of the layers', () => {
    const [, picture] = /```text\n(.*?)```/s.exec(page)!;
    let group = '';
    const folders = [...picture.matchAll(/^( *)([\w-]+)\//gm)].map(([, indent, name]) => {
      if (indent === '') group = name;
      return indent === '' ? name : `${group}/${name}`;
    });
    const layers = LAYERS.toReversed().flat();
    // A group that has code of its own, besides its parts, heads them in the picture and is below them in the order.
    const withoutGroups = (names: string[]) =>
      names.filter((name) => !layers.some((layer) => layer.startsWith(`${name}/`)));
    expect(withoutGroups(folders)).toEqual(withoutGroups(layers));
    expect(folders.filter((name) => !name.includes('/'))).toEqual([...new Set(layers.map(groupOf))]);
  });

  it('and the design pages name only source files that exist', () => {
    const design = join(SRC, '../docs/design');
    const texts = [page, ...readdirSync(design).map((name) => readFileSync(join(design, name), 'utf8'))];
    const named = texts.flatMap((text) => text.match(/(?<![\w/.*-])\w[\w/.-]*\.ts\b/g) ?? []);
    const known = ['src', 'test', 'bench', 'examples'].flatMap((folder) =>
      readdirSync(join(SRC, '..', folder), { recursive: true, encoding: 'utf8' }).map((name) => `/${folder}/${name}`),
    );
    expect(named.length).toBeGreaterThan(50);
    expect(named.filter((name) => !known.some((path) => path.endsWith(`/${name}`)))).toEqual([]);
  });
});

describe('kinds of services', () => {
  const local = imports
    .filter(({ specifier }) => specifier.startsWith('.'))
    .map(({ file, specifier }) => ({ file, target: join(dirname(file), specifier) }));

  it('are registered only by the layers above them, so that no kind imports the registry', () => {
    const importers = local.filter(({ target }) => target === 'service-kinds/registry.ts').map(({ file }) => file);
    expect(importers).toContain('index.ts');
    expect(importers.filter((file) => file.startsWith('service-kinds/'))).toEqual([]);
  });

  it('import each other without a cycle', () => {
    // `kind: cache` is a preset of the kind `pool`, and has no registry line of its own.
    const kindOf = (file: string) => /^service-kinds\/([^/]+)\//.exec(file)?.[1].replace(/^cache$/, 'pool');
    const edges = local
      .map(({ file, target }) => ({ from: kindOf(file), to: kindOf(target) }))
      .filter(({ from, to }) => from !== undefined && to !== undefined && from !== to);
    const importedBy = (kind: string) => edges.filter(({ from }) => from === kind).map(({ to }) => to);
    expect(importedBy('pool')).toContain('replicated-store');
    expect(edges.filter(({ from, to }) => reachable([to], importedBy).has(from))).toEqual([]);
  });

  it('load the modules of caches and pools without a cycle', () => {
    const loadedBy = (file: string): string[] =>
      runtimeImportsOf(file).filter((module: string) => /[\\/]service-kinds[\\/](cache|pool)[\\/]/.test(module));
    const ofCaches = files.filter((file) => relative(SRC, file).startsWith('service-kinds/cache/'));
    expect(ofCaches.flatMap(loadedBy)).toContain(join(SRC, 'service-kinds/pool/pool.ts'));
    expect(ofCaches.filter((file) => reachable(loadedBy(file), loadedBy).has(file))).toEqual([]);
  });

  it('are imported by the layers above only where those are about one kind', () => {
    const uses = local
      .filter(({ file, target }) => /^service-kinds\/[^/]+\//.test(target) && groupOf(file) !== 'service-kinds')
      .map(({ file, target }) => `${groupOf(file)} → ${target.split('/')[1]}`);
    expect([...new Set(uses)].sort()).toEqual([
      'cli → replicated-store',
      'host → custom',
      'index.ts → custom',
      'playground → pool',
      'playground → replicated-store',
      'testing → custom',
    ]);
  });
});

describe('files', () => {
  it('are changed only through an output folder, unless they are new, temporary, or named by the user', () => {
    const changesFile =
      /\b(writeFileWhole|writeContent|appendParts|renameFile|(rm|rmdir|unlink|rename|truncate|writeFile|appendFile|copyFile|cp)Sync|createWriteStream)\(|openSync\([^;]*'[wa]x?'\)|\b(rm|writeFile|rename)\b.*node:fs\/promises/;
    const writers = files
      .filter((file) => changesFile.test(readFileSync(file, 'utf8')))
      .map((file) => relative(SRC, file));
    // `programs/` has the simulated disks and the build folder of Go.
    expect(writers.filter((file) => !/^(programs|host\/files\/output)\//.test(file)).sort()).toEqual([
      'cli/history-files.ts',
      'cli/init/import-draft.ts',
      'cli/init/write-new-file.ts',
      'host/campaigns/records/record-folder.ts',
      'host/campaigns/records/record-writer.ts',
      'host/campaigns/run/simulate-all.ts',
      'host/eject/eject.ts',
      'host/files/folder-lock.ts',
      'host/files/golden-file.ts',
      'host/files/rename-file.ts',
      'host/files/trace-file.ts',
      'host/files/write-file.ts',
      'host/gallery/scenario-index/main.ts',
    ]);
  });
});

describe('kinds of faults', () => {
  it('are known to invariants by their declared effects, and not by their names', () => {
    const readsName = /subscribe\('fault', \(\{[^}]*\bfault\b/;
    const checkers = files.filter((file) => /\bverify\//.test(relative(SRC, file)));
    expect(checkers.filter((file) => readsName.test(readFileSync(file, 'utf8')))).toEqual([]);
  });
});

describe('prefetching', () => {
  it('is confined to the kernel and the network', () => {
    const mentions = files
      .map((file) => ({ file: relative(SRC, file), lines: readFileSync(file, 'utf8').match(/.*prefetch.*/gi) ?? [] }))
      // The prefetch of a queue is one of messages, and not of memory.
      .filter(({ file }) => !/^(engine\/kernel|engine\/cluster\/network|service-kinds\/queue)\//.test(file))
      .flatMap(({ file, lines }) => lines.map((line) => `${file}: ${line.trim()}`));
    // The deprecated member stays, so that released plug-ins that implement it still compile.
    expect(mentions).toEqual(['algorithms/environment.ts: prefetch?(): number;']);
  });
});
