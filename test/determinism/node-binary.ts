/** Other versions of Node, as the npm registry carries them; kept in node_modules. */
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { PROJECT } from '../cli/fivenines.ts';

const execute = promisify(execFile);

export type NodeBinary = { readonly ok: true; readonly file: string } | { readonly ok: false; readonly why: string };

/** `version`: exact, such as `22.23.3`. */
export async function nodeBinary(version: string): Promise<NodeBinary> {
  const cache = join(PROJECT, 'node_modules/.cache/fivenines-node');
  const file = join(cache, `node-${version}`);
  const starts = async (): Promise<boolean> => (await execute(file, ['--version'])).stdout.trim() === `v${version}`;
  try {
    if (!existsSync(file)) await install(version, cache, file);
    if (await starts()) return { ok: true, file };
    return { ok: false, why: `${file} is another version` };
  } catch (error) {
    return {
      ok: false,
      why: String((error as Error).message)
        .split('\n')
        .slice(0, 2)
        .join(' '),
    };
  }
}

async function install(version: string, cache: string, file: string): Promise<void> {
  mkdirSync(cache, { recursive: true });
  const name = `node-${process.platform}-${process.arch}`;
  const folder = mkdtempSync(join(cache, 'install-'));
  try {
    await execute('npm', ['pack', '--silent', '--fetch-retries=0', `${name}@${version}`], {
      cwd: folder,
      env: { ...process.env, NODE_EXTRA_CA_CERTS: process.env.CERTIFICATES_FOR_NPM },
      timeout: 60_000,
    });
    // Of its thousands of files one is needed.
    await execute('tar', ['-xzf', `${name}-${version}.tgz`, 'package/bin/node'], { cwd: folder });
    renameSync(join(folder, 'package', 'bin', 'node'), file);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
