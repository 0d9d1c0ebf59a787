/** The Node that runs the tests, and the further binaries in FIVENINES_TEST_NODES, which are separated as in PATH. */
import { execFileSync } from 'node:child_process';
import { delimiter, resolve } from 'node:path';

/** The path of the first binary of that major version. Throws if a listed binary does not start. */
export function nodeOfMajor(major: number): string | undefined {
  const listed = (process.env.FIVENINES_TEST_NODES ?? '').split(delimiter).filter((path) => path !== '');
  return [process.execPath, ...listed.map((path) => resolve(path))].find((binary) =>
    execFileSync(binary, ['--version'], { encoding: 'utf8' }).startsWith(`v${major}.`),
  );
}
