/** Counts the function calls and allocated bytes of a task, and checks them against the recorded ones. Neither depends on a clock. */
import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

export const MEASURES = ['calls', 'bytes'];
/** A total may exceed its record by this share. */
const RISE_MAX = 0.05;
/** A function is recorded if it has this share of the total, and named if it has grown by as much. */
const NOTABLE = 0.002;
const NAMED_MAX = 10;

const COUNTER = fileURLToPath(new URL('count-task.mjs', import.meta.url));
const FLAGS = {
  // Coverage turns the optimizing compiler off.
  calls: ['--always-sparkplug'],
  // V8 then compiles and collects on the main thread, at points that depend neither on the time nor on the machine's memory.
  bytes: [
    '--predictable',
    '--predictable-gc-schedule',
    '--max-old-space-size=2048',
    '--no-flush-bytecode',
    '--sampling-heap-profiler-suppress-randomness',
  ],
};

/** The counts hold for one compiler, so they differ between versions of Node and between instruction sets. */
export const ENGINE = `Node ${process.versions.node} on ${process.arch}`;

/** Each major version of Node has its own file. */
export const RECORD = new URL(
  `recorded/node-${Number.parseInt(process.versions.node, 10)}-${process.arch}.json`,
  import.meta.url,
);

/** `{ engine, tasks }`, with the result of `countWork` for each task and measure. */
export const readRecord = () =>
  existsSync(RECORD)
    ? JSON.parse(readFileSync(RECORD, 'utf8'))
    : { engine: 'the versions in bench/work/recorded/', tasks: {} };

/** Returns `{ total, parts }`, with the notable parts by the name of their function. It needs a build. */
export async function countWork(task, measure) {
  // No variable of the caller, such as NODE_OPTIONS or a locale, reaches the task. A check's own coverage would reset the counts.
  const options = { env: { TZ: 'UTC', FIVENINES_COVERAGE: 'off' }, maxBuffer: 1 << 26 };
  const { stdout } = await promisify(execFile)(process.execPath, [...FLAGS[measure], COUNTER, measure, task], options);
  const { total, parts } = JSON.parse(stdout);
  const notable = Object.entries(parts).filter(([, amount]) => amount >= NOTABLE * total);
  return { total, parts: Object.fromEntries(notable.sort(([a], [b]) => (a < b ? -1 : 1))) };
}

const number = (value) => value.toLocaleString('en');

export function describeChange(now, recorded, measure) {
  const change = 100 * (now.total / recorded.total - 1);
  return `${number(now.total)} ${measure}, ${change < 0 ? '' : '+'}${change.toFixed(2)} % against the record`;
}

/** Undefined unless the total has risen too far. Otherwise a message with the functions that grew most. */
export function describeExcess(now, recorded, measure) {
  if (now.total <= (1 + RISE_MAX) * recorded.total) return undefined;
  const least = Math.ceil(NOTABLE * recorded.total);
  const grown = Object.entries(now.parts)
    .map(([name, amount]) => ({ name, amount, before: recorded.parts[name] }))
    .map((part) => ({ ...part, growth: part.amount - (part.before ?? 0) }))
    .filter(({ growth }) => growth >= least)
    .sort((a, b) => b.growth - a.growth)
    .slice(0, NAMED_MAX)
    .map(
      ({ name, amount, before }) =>
        `  ${name}: from ${before ? number(before) : `under ${number(least)}`} to ${number(amount)}`,
    );
  return [
    `${describeChange(now, recorded, measure)}. ${grown.length > 0 ? 'These grew most:' : 'No single function grew much.'}`,
    ...grown,
    'If the work is needed, run `npm run bench -- work --record`, and give the reason in the commit.',
  ].join('\n');
}
