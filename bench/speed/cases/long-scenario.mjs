/**
 * `fivenines run` or `compare` of a scenario with the method that it chooses, from the shell to the report: the CPU time of all
 * threads, and the peak memory.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '../baseline.mjs';
import { timeCommand } from '../time-command.mjs';

/** A scenario that needs a plug-in names it in its first line, by a path from the project's root. */
export function pluginWords(file) {
  const plugin = /^# Run with --plugin (\S+)/.exec(readFileSync(file, 'utf8'))?.[1];
  return plugin === undefined ? [] : ['--plugin', plugin];
}

export function run({ root = ROOT, command, file, words = [] }) {
  const out = mkdtempSync(join(tmpdir(), 'fivenines-bench-'));
  try {
    const call = [command, file, ...words, '--jobs', '1', '--json', '--out', out];
    const { stdout, ...used } = timeCommand([join(root, 'dist/program/main.js'), ...call], root);
    const { availability, estimate } = JSON.parse(stdout).summary ?? {};
    const { nines } = availability?.time ?? availability?.requests ?? {};
    return { ...used, nines, margin: estimate?.precision.achieved, events: estimate?.events, availability };
  } finally {
    rmSync(out, { recursive: true });
  }
}
