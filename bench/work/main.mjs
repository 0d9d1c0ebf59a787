/**
 * `npm run bench -- work [--record] [TASK …]`
 *
 * Counts the calls and allocated bytes of the tasks, and exits with 1 if one has risen too far above its record. `--record` writes the file in recorded/
 * instead, for all tasks and the present version of Node.
 */
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { countWork, describeChange, describeExcess, ENGINE, MEASURES, RECORD, readRecord } from './count-work.mjs';
import { TASKS } from './tasks.mjs';

const { values: options, positionals: named } = parseArgs({
  options: { record: { type: 'boolean' } },
  allowPositionals: true,
});
const recorded = readRecord();

function refuse(message) {
  console.error(message);
  process.exit(2);
}
for (const name of named)
  if (!Object.hasOwn(TASKS, name)) refuse(`there is no task "${name}": choose from ${Object.keys(TASKS).join(', ')}`);
if (options.record && named.length > 0) refuse('--record counts all tasks, so name none');
if (!options.record && recorded.engine !== ENGINE)
  refuse(`the counts were recorded with ${recorded.engine}, not ${ENGINE}: use that version, or --record`);

const tasks = {};
for (const task of named.length > 0 ? named : Object.keys(TASKS)) {
  tasks[task] = {};
  for (const measure of MEASURES) {
    const now = await countWork(task, measure);
    const before = recorded.tasks[task]?.[measure] ?? now;
    const excess = options.record ? undefined : describeExcess(now, before, measure);
    tasks[task][measure] = now;
    console.log(`${task}: ${excess ?? describeChange(now, before, measure)}`);
    if (excess !== undefined) process.exitCode = 1;
  }
}
if (options.record) writeFileSync(RECORD, `${JSON.stringify({ engine: ENGINE, tasks }, null, 2)}\n`);
