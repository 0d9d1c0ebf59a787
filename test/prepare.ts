/** Once before all tests, however they were started. */
import { execSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';

/** Tests run what is compiled (see vitest.config.ts). */
function compile(project: TestProject): void {
  const build = (): void => void execSync('npm run --silent build', { cwd: project.config.root, stdio: 'inherit' });
  // `npm test` has just done it.
  if (process.env.npm_lifecycle_event !== 'test') build();
  project.onTestsRerun(build);
}

export function setup(project: TestProject): () => void {
  compile(project);
  // Node reads further certificates at every start, which takes twice as long as the start itself. Only npm needs them.
  process.env.CERTIFICATES_FOR_NPM = process.env.NODE_EXTRA_CA_CERTS ?? '';
  delete process.env.NODE_EXTRA_CA_CERTS;
  // What tests and their processes leave behind comes to hundreds of megabytes.
  const folder = mkdtempSync(join(tmpdir(), 'fivenines-'));
  process.env.TMPDIR = folder;
  return () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
}
