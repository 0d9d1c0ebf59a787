/** Writes a file that must not exist yet. */
import { closeSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { explainFailure } from '../../host/commands/parts/exit.ts';
import { makeFolder } from '../../host/files/write-file.ts';
import { UsageError } from '../../host/process/usage-error.ts';

/** A write that fails, as on a full disk, leaves no file that would block the next attempt. */
export function writeNewFile(file: string, text: string): void {
  try {
    makeFolder(dirname(file));
    const handle = openSync(file, 'wx');
    try {
      writeFileSync(handle, text);
    } catch (error) {
      rmSync(file, { force: true });
      throw error;
    } finally {
      closeSync(handle);
    }
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (code !== 'EEXIST' || syscall !== 'open') throw explainFailure(error, file);
    throw new UsageError(`${file} exists, and init never overwrites a file: name a new one as the last argument`);
  }
}
