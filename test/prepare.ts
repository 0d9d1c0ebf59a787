/** Once before all tests, however they were started. */
import { execSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { usesBundles } from './uses-bundles.ts';

/** Tests run what is compiled (see vitest.config.ts). Only those that use the package need its bundles and declarations. */
function compile(project: TestProject): void {
  const { root } = project.config;
  const buildFor = (tests: readonly string[]): void => {
    const setupFiles = project.vitest.projects.flatMap(({ config }) => config.setupFiles);
    const script = usesBundles(root, [...tests, ...setupFiles]) ? 'build' : 'compile -- --declaration false';
    execSync(`npm run --silent ${script}`, { cwd: root, stdio: 'inherit' });
  };
  buildFor(project.vitest.state.getPaths());
  project.onTestsRerun((tests) => buildFor(tests.map(({ moduleId }) => moduleId)));
}

export function setup(project: TestProject): () => void {
  compile(project);
  // Node reads further certificates at every start, which takes twice as long as the start itself. Only npm needs them.
  process.env.CERTIFICATES_FOR_NPM = process.env.NODE_EXTRA_CA_CERTS ?? '';
  delete process.env.NODE_EXTRA_CA_CERTS;
  // What tests and their processes leave behind comes to hundreds of megabytes.
  const folder = mkdtempSync(join(tmpdir(), 'fivenines-'));
  process.env.TMPDIR = folder;
  const counter = JSON.stringify(join(import.meta.dirname, 'budget/count-work.cjs'));
  process.env.NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} --require ${counter}`;
  return () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
}
