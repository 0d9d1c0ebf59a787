/**
 * Counts simulated events and started processes. `test/prepare.ts` preloads this file into each test process, and so into every
 * Node process and thread below it. They all append to the log of their test process, one line `MEASURE AMOUNT` at a time.
 *
 * The file is plain CommonJS, because stripping types would slow down every start.
 */
const childProcess = require('node:child_process');
const { openSync, writeSync } = require('node:fs');
const { syncBuiltinESMExports } = require('node:module');
const { join } = require('node:path');

/** A terminated thread or a killed process runs no exit handler, so it loses fewer events than this. */
const UNWRITTEN_EVENTS_MAX = 20_000;

process.env.FIVENINES_WORK_LOG ??= join(process.env.TMPDIR, `work-${process.pid}`);
const path = process.env.FIVENINES_WORK_LOG;
let log;
let unwrittenEvents = 0;

function add(measure, amount) {
  try {
    log ??= openSync(path, 'a');
    writeSync(log, `${measure} ${amount}\n`);
  } catch {
    // Some tests forbid a process to write, and the counter must not change how that process ends.
  }
}

function writeEvents() {
  if (unwrittenEvents > 0) add('events', unwrittenEvents);
  unwrittenEvents = 0;
}

globalThis[Symbol.for('fivenines.countEvents')] = (events) => {
  unwrittenEvents += events;
  if (unwrittenEvents >= UNWRITTEN_EVENTS_MAX) writeEvents();
};
process.on('exit', writeEvents);

function countCalls(owner, name) {
  owner[name] = new Proxy(owner[name], {
    apply(start, self, words) {
      add('processes', 1);
      return Reflect.apply(start, self, words);
    },
  });
}

// All asynchronous ways to start a process end in this method.
countCalls(childProcess.ChildProcess.prototype, 'spawn');
for (const name of ['spawnSync', 'execSync', 'execFileSync']) countCalls(childProcess, name);
syncBuiltinESMExports();

module.exports = { add, writeEvents };
