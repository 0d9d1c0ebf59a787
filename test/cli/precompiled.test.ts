/** The program as bytecode against the program as modules, which it is with a plug-in. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import stringWidth from 'string-width';
import { expect, it } from 'vitest';
import { fivenines, folderWith, MAIN, PROJECT, SMALL } from './fivenines.ts';

/** Asked in a process of its own: that of the tests has other flags, and bytecode is good for one set of them. */
function isPrecompiledForUsers(): boolean {
  const script = `import { isPrecompiled } from '${pathToFileURL(join(PROJECT, 'dist/node/precompiled.js'))}';
    console.log(isPrecompiled(new URL('start.js', '${pathToFileURL(MAIN)}')));`;
  return execFileSync(process.execPath, ['--input-type=module'], { input: script, encoding: 'utf8' }).trim() === 'true';
}

it.runIf(process.versions.node.startsWith('20.'))('is there for this engine, and draws the same report', () => {
  expect(isPrecompiledForUsers()).toBe(true);
  const cwd = folderWith({ 'small.yaml': SMALL, 'nothing.mjs': 'export default () => {};' });
  const [compiled, imported] = [[], ['--plugin', 'nothing.mjs']].map((more, i) => {
    expect(fivenines(['run', 'small.yaml', '--runs', '1', '--out', `${i}`, ...more], { cwd, page: true }).status).toBe(
      0,
    );
    const read = (name: string): string => readFileSync(join(cwd, `${i}`, name), 'utf8');
    return {
      summary: JSON.parse(read('result.json')).summary,
      charts: read('index.html').match(/<svg xmlns.*?<\/svg>/g),
    };
  });
  expect(compiled.charts?.length).toBeGreaterThan(2);
  expect(compiled).toEqual(imported);
});

it('takes for one column only what is one', async () => {
  const { NARROW } = await import(join(PROJECT, 'src/cli/string-width.mjs'));
  const narrow = Array.from({ length: 0x3000 }, (_, code) => String.fromCharCode(code)).filter((c) => NARROW.test(c));
  expect(narrow).toContain('±');
  expect(narrow.filter((each) => stringWidth(each) !== 1)).toEqual([]);
});
