import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { dirname, join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { OutputFolder } from '../../../src/host/files/output/output-folder.ts';
import { writeFileWhole } from '../../../src/host/files/write-file.ts';
import { folderWith } from '../../cli/fivenines.ts';

afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

function failingRenames(code: string, times: number) {
  const rename = vi.spyOn(fs, 'renameSync');
  for (let i = 0; i < times; i++) {
    rename.mockImplementationOnce(() => {
      throw Object.assign(new Error(code), { code });
    });
  }
  syncBuiltinESMExports();
  vi.spyOn(Atomics, 'wait').mockReturnValue('timed-out');
  return { rename, file: join(folderWith({ 'result.json': 'old' }), 'result.json') };
}

it.each(['EBUSY', 'EPERM', 'EACCES'])('retries a rename that fails with %s', (code) => {
  const { file } = failingRenames(code, 3);
  writeFileWhole(file, 'new');
  expect(fs.readFileSync(file, 'utf8')).toBe('new');
});

it.each([
  ['EBUSY', 100],
  ['ENOSPC', 1],
])('throws %s after at most %i attempts, and keeps only the old file', (code, times) => {
  const { file } = failingRenames(code, times);
  expect(() => writeFileWhole(file, 'new')).toThrow(code);
  expect(fs.readdirSync(dirname(file))).toEqual(['result.json']);
  expect(fs.readFileSync(file, 'utf8')).toBe('old');
});

it("does not retry once the folder's lock is lost", () => {
  const { file, rename } = failingRenames('EBUSY', 1);
  const folder = new OutputFolder(dirname(file));
  folder.hold(() => {
    if (rename.mock.calls.length > 0) throw new Error('lock lost');
  });
  expect(() => folder.write('index.html', 'new')).toThrow('lock lost');
});
