/**
 * `npm run bench -- NAME [ARGUMENTS]` and `npm run validate -- NAME [ARGUMENTS]` build and run a program of the catalogue, and exit
 * with its code. Without a name they list their programs. An unknown name gives exit code 2.
 */

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { CATALOGUE } from './catalogue.mjs';

const ROOT = join(import.meta.dirname, '..');
const [script, ...words] = process.argv.slice(2);
const programs = CATALOGUE[script];

function usage() {
  const width = Math.max(...Object.keys(programs).map((name) => name.length));
  const rows = Object.entries(programs).map(([name, { summary }]) => `  ${name.padEnd(width)}  ${summary}`);
  return [`usage: npm run ${script} -- NAME [ARGUMENTS]`, '', ...rows].join('\n');
}

function runOrExit(command, args, options) {
  const { status, error } = spawnSync(command, args, { cwd: ROOT, stdio: 'inherit', ...options });
  if (error !== undefined) throw error;
  if (status !== 0) process.exit(status ?? 1);
}

/** Returns the JavaScript file to run. TypeScript programs import `src/`, and the others import `dist/`. */
function build(file) {
  if (!file.endsWith('.ts')) {
    runOrExit('npm run --silent build', [], { shell: true });
    return file;
  }
  runOrExit(process.execPath, ['node_modules/typescript/bin/tsc', '-p', 'bench']);
  // Async nodes need the guest runtime, which only the product's build bundles.
  const guest = join(ROOT, 'dist/program/guest.js');
  if (existsSync(guest)) cpSync(guest, join(ROOT, 'bench/dist/src/programs/guest.js'));
  return join('bench/dist', file.replace(/\.ts$/, '.js'));
}

if (words.length === 0 || ['--help', '-h'].includes(words[0])) {
  console.log(usage());
  process.exit(0);
}
// `npm run bench -- --only TEXT` is short for `npm run bench -- speed --only TEXT`.
const [name, ...args] = script === 'bench' && words[0].startsWith('--') ? ['speed', ...words] : words;
if (!Object.hasOwn(programs, name)) {
  console.error(`There is no program named ${JSON.stringify(name)}.\n${usage()}`);
  process.exit(2);
}
runOrExit(process.execPath, [build(programs[name].file), ...args]);
