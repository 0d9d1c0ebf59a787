/** Builds the last release from git history, so that a benchmark can measure it in turn with the working tree. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));
export const BASELINE = 'da46601';
export const TSC = 'node_modules/typescript/bin/tsc';

const FILES = ['package.json', 'tsconfig.json', 'src', 'scripts', 'scenarios', 'examples', 'bench'];

/**
 * Returns a temporary folder with the built baseline, which uses the working tree's node_modules and is removed at exit. Returns
 * undefined in a shallow clone, in a package, and where git is not installed.
 */
export function buildBaseline() {
  if (spawnSync('git', ['cat-file', '-e', `${BASELINE}^{commit}`], { cwd: ROOT }).status !== 0) return undefined;
  const root = mkdtempSync(join(tmpdir(), 'fivenines-baseline-'));
  process.once('exit', () => rmSync(root, { recursive: true, force: true }));
  execFileSync('git', ['archive', '--output', join(root, 'tree.tar'), BASELINE, ...FILES], { cwd: ROOT });
  execFileSync('tar', ['-xf', 'tree.tar'], { cwd: root });
  symlinkSync(join(ROOT, 'node_modules'), join(root, 'node_modules'), 'junction');
  buildStep(root, TSC, '-p', 'src', '--noCheck');
  buildStep(root, 'scripts/bundle.mjs');
  return root;
}

/** Runs a Node program of a tree's build. Its output goes to standard error, because a case prints JSON. */
export function buildStep(root, program, ...words) {
  execFileSync(process.execPath, [join(root, program), ...words], { cwd: root, stdio: ['ignore', 2, 2] });
}
