/** The engine id changes whenever results can change, and is the same for the same source anywhere. */
import { appendFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { rolldown } from 'rolldown';
import { describe, expect, it } from 'vitest';
// @ts-expect-error: the scripts of the build are plain JavaScript.
import { ENGINE_ROOTS, engineId, engineParts } from '../scripts/engine-id.mjs';
import { currentBuild } from '../src/host/commands/parts/command-line.ts';
import { PROJECT, temporaryFolder } from './cli/fivenines.ts';

describe('the engine id of this checkout', () => {
  const { files, libraries } = engineParts(PROJECT);

  it('is the one that the program reports', () => {
    expect(currentBuild().engine).toBe(engineId(PROJECT));
  });

  it('covers every module and library that the bundler finds in the engine', async () => {
    const bundled: string[] = [];
    const bundle = await rolldown({
      input: ENGINE_ROOTS,
      cwd: PROJECT,
      platform: 'node',
      logLevel: 'silent',
      plugins: [{ name: 'list', moduleParsed: ({ id }) => void bundled.push(relative(PROJECT, id)) }],
    });
    await bundle.generate().finally(() => bundle.close());
    expect(files).toEqual(bundled.filter((id) => id.startsWith('src/')).sort());
    const packages = bundled.flatMap((id) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(id)?.[1] ?? []);
    expect(libraries.map((name: string) => name.replace(/@[^@]+$/, ''))).toEqual(expect.arrayContaining(packages));
  });

  it('covers every thread that serves tasks', () => {
    const workers = readdirSync(join(PROJECT, 'src'), { recursive: true, encoding: 'utf8' })
      .map((name) => `src/${name}`)
      .filter(
        (file) => file.endsWith('.ts') && /^(?:serve|answer)Tasks\b/m.test(readFileSync(join(PROJECT, file), 'utf8')),
      );
    expect(workers.length).toBeGreaterThanOrEqual(3);
    // The lockstep worker only locates a difference between two runs; nothing that it makes is stored.
    expect(files).toEqual(expect.arrayContaining(workers.filter((file) => !file.includes('lockstep'))));
  });
});

describe('the engine id of a small project', () => {
  const FILES: Readonly<Record<string, string>> = {
    ...Object.fromEntries(ENGINE_ROOTS.map((root: string) => [root, ''])),
    'src/index.ts': `import type { A } from './types.ts';\nexport {\n  b,\n} from './b.ts';\nawait import('./lazy.ts');\n`,
    'src/b.ts': `import 'node:fs';\nimport * as dice from '@games/dice/six';\nimport './effect.ts';\n`,
    'src/lazy.ts': '',
    'src/effect.ts': '',
    'src/types.ts': '',
    'src/report.ts': '',
    'node_modules/@games/dice/package.json': '{"name":"@games/dice","version":"1.0.0","dependencies":{"bits":"1"}}',
    'node_modules/bits/package.json': '{"name":"bits","version":"1.0.0"}',
  };
  function project(change: (text: string, file: string) => string = (text) => text): string {
    const folder = temporaryFolder();
    for (const [file, text] of Object.entries(FILES)) {
      mkdirSync(dirname(join(folder, file)), { recursive: true });
      writeFileSync(join(folder, file), change(text, file));
    }
    return folder;
  }

  it('is the same in another folder and with CRLF line ends', () => {
    expect(engineId(project((text) => text.replaceAll('\n', '\r\n')))).toBe(engineId(project()));
  });

  it.each<[string, boolean]>([
    ...[...ENGINE_ROOTS, 'src/b.ts', 'src/lazy.ts', 'src/effect.ts'].map((file): [string, boolean] => [file, true]),
    ['src/types.ts', false],
    ['src/report.ts', false],
  ])('after an edit of %s is different: %s', (file, differs) => {
    const folder = project();
    const before = engineId(folder);
    appendFileSync(join(folder, file), 'export const c = 1;\n');
    expect(engineId(folder) !== before).toBe(differs);
  });

  it.each(['@games/dice', 'bits'])('changes with the version of %s', (name) => {
    const updated = project((text, file) => (file.includes(name) ? text.replace('1.0.0', '1.0.1') : text));
    expect(engineId(updated)).not.toBe(engineId(project()));
  });
});
