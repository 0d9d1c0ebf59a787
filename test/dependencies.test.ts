/** A library is either bundled into the program or installed with it, unless the public types need it. */
import { readdirSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { PROJECT } from './cli/fivenines.ts';

const read = (path: string): string => readFileSync(join(PROJECT, path), 'utf8');
const manifest = JSON.parse(read('package.json'));
const installed = Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies });
const peersOf = (name: string) =>
  Object.keys(JSON.parse(read(`node_modules/${name}/package.json`)).peerDependencies ?? {});

function librariesOfPublicTypes(): string[] {
  const files = new Set(Object.values<{ types?: string }>(manifest.exports).flatMap(({ types }) => types ?? []));
  const libraries = new Set<string>();
  for (const file of files) {
    const code = read(file).replace(/\/\*\*.*?\*\//gs, '');
    for (const [, specifier] of code.matchAll(/(?: from |\bimport[ (])['"]([^'"]+)['"][;)]/g)) {
      if (specifier.startsWith('.')) files.add(join(dirname(file), specifier.replace(/\.[jt]s$/, '.d.ts')));
      else if (!isBuiltin(specifier)) libraries.add(specifier);
    }
  }
  return [...libraries];
}

const forTypes = librariesOfPublicTypes().flatMap((name) => [name, ...peersOf(name)]);
const forProgram = installed.filter((name) => !forTypes.includes(name));

it('installs the libraries that the public types import', () => {
  expect(forTypes).toContain('fast-check');
  expect(installed).toEqual(expect.arrayContaining(forTypes));
});

it('installs no other library unless the program loads it', () => {
  const files = readdirSync(join(PROJECT, 'dist/program')).filter((name) => name.endsWith('.js'));
  const code = files.map((name) => read(`dist/program/${name}`)).join('\n');
  expect(forProgram.filter((name) => !new RegExp(`(from |\\()"${name}["/]`).test(code))).toEqual([]);
});

it('bundles none of those, except into pages, which cannot load an installed library', () => {
  const bundled = read('dist/program/LICENCES.txt')
    .split(/\n-{80}\n\n/)
    .map((text) => text.split('\n')[0]);
  expect(bundled).toEqual(expect.arrayContaining(['seedrandom', 'yaml']));
  // It is installed because ejected autoscalers import it.
  expect(forProgram.filter((name) => bundled.includes(name))).toEqual(['fastest-levenshtein']);
});
