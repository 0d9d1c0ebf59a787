#!/usr/bin/env node
/** The entry point. It turns on Node's compile cache and starts a thread before it loads the program. */
import { enableCompileCache } from '../host/process/compile-cache.ts';
import { prestartWorker } from '../host/process/idle-threads.ts';

/** Until the program is loaded, which has the exit codes and can tell whose fault an error is. */
let reportFailure = (error: unknown): number => {
  process.stderr.write(`fivenines: internal error, please report it:\n${(error as Error)?.stack ?? error}\n`);
  return 70;
};
// Node would exit with 1, which means that an expectation failed or a bug was found. Unhandled rejections arrive here too.
process.on('uncaughtException', (error) => process.exit(reportFailure(error)));

// Every user of the machine can see a process's command line, so hide one that may hold a password.
if (process.argv.some((word) => /rediss?:\/\//i.test(word))) process.title = 'fivenines';

/** As in `engines` of package.json, about which npm only warns. */
const NODE_MIN = 26;
if (Number.parseInt(process.versions.node, 10) < NODE_MIN) {
  process.stderr.write(`fivenines needs Node ${NODE_MIN} or later, but this is Node ${process.versions.node}.\n`);
  process.exit(2);
}

enableCompileCache();

/** Beside this file, once it is bundled. */
const THREADS = new Map([
  ['run', './simulate-worker.js'],
  ['compare', './compare-worker.js'],
  ['hunt', './hunt-worker.js'],
]);
const thread = THREADS.get(process.argv[2]);
const simulatesHere = !process.argv.some((word) => /^(-h|--help|--queue)\b/.test(word));
if (thread !== undefined && simulatesHere) prestartWorker(new URL(thread, import.meta.url));
// A thread that starts after `limitHeapGrowth` cannot use the precompiled code of Node's own modules, and compiles them again.
if (thread !== undefined && !process.argv.includes('--no-report'))
  prestartWorker(new URL('./lock-heartbeat.js', import.meta.url));

const program = await import('./program.ts');
reportFailure = program.reportFailure;
await program.runProgram();
