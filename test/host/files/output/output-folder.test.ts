import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { hidePaths } from '../../../../src/host/files/output/hide-paths.ts';
import { OutputFolder } from '../../../../src/host/files/output/output-folder.ts';
import { folderWith, temporaryFolder } from '../../../cli/fivenines.ts';

const LIST = '.fivenines.files';
/** SHA-256 of "abc", from FIPS 180-2. */
const ABC = 'ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad';
const HEADER = '{"fivenines":"files","format":1}\n';

function hold(path: string): OutputFolder {
  const folder = new OutputFolder(path);
  folder.hold(() => {});
  folder.begin();
  return folder;
}

function restore(): void {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
}
afterEach(restore);

/** Every change of the disk fails from the one with this number on. A write that fails has written half. A full disk still shrinks and removes files. */
function failFrom(first: number, isKill: boolean): () => boolean {
  let changes = 0;
  const calls = ['writeSync', 'writeFileSync', 'renameSync', ...(isKill ? ['rmSync', 'ftruncateSync'] : [])] as const;
  const { writeSync } = fs;
  for (const name of calls as readonly 'writeSync'[]) {
    const real = fs[name] as (...args: unknown[]) => number;
    vi.spyOn(fs, name).mockImplementation((...args: unknown[]) => {
      if (changes++ < first) return real(...args);
      const bytes = name.startsWith('write') && changes === first + 1 && Buffer.from(args[1] as string);
      if (bytes) writeSync(args[0] as number, bytes.subarray(0, bytes.length >> 1));
      throw Object.assign(new Error('ENOSPC'), { code: 'ENOSPC' });
    });
  }
  syncBuiltinESMExports();
  return () => changes > first;
}

describe('the list of an output folder', () => {
  it.each([
    ['a kill', true],
    ['a full disk', false],
  ])('knows every file after %s at any step', (_, isKill) => {
    for (let step = 0, hasFailed = true; hasFailed; step++) {
      const path = folderWith({ 'charts/mine.svg': 'mine' });
      if (step % 2 === 0) hold(path).write('result.json', 'old');
      const didFail = failFrom(step >> 1, isKill);
      try {
        const folder = hold(path);
        folder.write('result.json', 'new');
        folder.write('charts/a.svg', 'chart');
        folder.rename('result.json', 'result.previous.json');
        folder.append('runs.jsonl', () => ['{"fivenines":"runs"}\n']);
        folder.compactList();
      } catch (error) {
        expect(error).toMatchObject({ code: 'ENOSPC' });
      }
      hasFailed = didFail() || step % 2 === 1;
      restore();
      const next = hold(path);
      for (const name of ['result.json', 'runs.jsonl']) next.write(name, 'next');
      hold(path).clear();
      expect(fs.readdirSync(path, { recursive: true }), `step ${step}`).toEqual(['charts', join('charts', 'mine.svg')]);
      if (step > 200) throw new Error('the steps do not end');
    }
  });

  it('opens in format 1', () => {
    const folder = hold(folderWith({ [LIST]: `${HEADER}{"file":"a.csv","sha256":"${ABC}"}\n`, 'a.csv': 'abc' }));
    expect(folder.has('a.csv')).toBe(true);
  });

  it('names no file outside its folder', () => {
    const lines = [
      { file: '../a.csv', sha256: ABC },
      { file: 'b.csv', sha256: ABC, foundAs: '../../a.csv' },
    ].map((line) => JSON.stringify(line));
    const path = folderWith({ [`o/${LIST}`]: HEADER + lines.join('\n'), 'a.csv': 'abc', 'o/b.csv': 'abc' });
    hold(join(path, 'o')).clear();
    expect(fs.readdirSync(path, { recursive: true }).sort()).toEqual(['a.csv', 'o', join('o', 'b.csv')]);
  });

  it('is refused if a later version wrote it', () => {
    expect(() => hold(folderWith({ [LIST]: HEADER.replace('1', '2') }))).toThrow('from a newer version');
  });
});

describe('an output folder', () => {
  it('keeps a file that the user puts there while a thread writes its own', () => {
    const folder = hold(temporaryFolder());
    fs.writeFileSync(folder.reserve('a.csv'), 'ours');
    fs.writeFileSync(folder.pathOf('a.csv'), 'mine');
    expect(() => folder.commit('a.csv')).toThrow('a.csv is in the way');
    expect(fs.readFileSync(folder.pathOf('a.csv'), 'utf8')).toBe('mine');
  });

  it("takes a link, a subfolder, and a file in the place of a subfolder for the user's", () => {
    const folder = hold(folderWith({ charts: 'mine', 'index.html/a': 'mine' }));
    fs.symlinkSync('missing', folder.pathOf('play.html'));
    expect(['charts/a.svg', 'index.html', 'play.html', 'a.svg'].filter((name) => folder.canWrite(name))).toEqual([
      'a.svg',
    ]);
  });
});

it('shortens the paths in the text and the data of a page, and leaves its scripts alone', () => {
  const inside = join(process.cwd(), 'reports/x');
  const page = (file: string, sibling: string, out: string, data: string): string =>
    `<pre>run ${file} --out=${out}</pre> at (${sibling}:1:2) /tmp/log H4sI+/pre+ /var/home/a&amp;b/c.js` +
    `<script type="application/json">"\\n${data}"</script><script>${inside}</script>`;
  expect(
    hidePaths(page('/home/a&amp;b/x.js', '/home/a&amp;b/lib/y.js', inside, '/tmp/o'), [
      '/home/a&b/x.js',
      '/tmp/o',
      '/pre',
    ]),
  ).toBe(page('x.js', 'lib/y.js', 'reports/x', 'o'));
});
