/**
 * `npm run bench -- speed [--quick] [--only <text>] [--rounds <n>] [--write-docs]`: measures, prints a table, writes
 * reports/bench.json and, if asked to, what was measured into docs/speed.md and its data file. A section that fails
 * is reported and keeps its old values, and the exit code is 1.
 *
 * Every measurement is a process of its own, in which a short row first runs once to warm the compiler up. With several rounds,
 * each goes through all rows in turn, so that a disturbance of the machine meets all subjects alike. The best round of a row
 * counts, or where a section says so, the median.
 * Ratios are to the first row of a group, of the same run: figures of different days or machines are not comparable.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { shareTrees } from './baseline.mjs';
import { cases } from './cases.mjs';
import { writeSpeed } from './write-speed.mjs';

const { values: options } = parseArgs({
  options: {
    quick: { type: 'boolean' },
    only: { type: 'string' },
    rounds: { type: 'string', default: '1' },
    'write-docs': { type: 'boolean' },
  },
});
if (options['write-docs'] && options.quick) {
  console.error('--quick measures too little to be quoted: --write-docs does not go with it');
  process.exit(2);
}
const ROUNDS = options.quick ? 1 : Number(options.rounds);

const HERE = new URL('.', import.meta.url);
const OUTPUT = new URL('../../reports/', HERE);

function measure({ case: name, parameters }) {
  // Another interpreter has nothing to gain from ours being warm.
  const json = JSON.stringify({ warm: name !== 'simpy' && !options.quick, repeats: 1, ...parameters });
  const command = ['--expose-gc', fileURLToPath(new URL('run-case.mjs', HERE)), name, json];
  return JSON.parse(
    execFileSync(process.execPath, command, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] }),
  );
}

function versionOf(name) {
  const file = new URL(`../../node_modules/${name}/package.json`, HERE);
  return `${name} ${JSON.parse(readFileSync(file, 'utf8')).version}`;
}

/** Of all cores, while nothing is measured: from where on figures are to be doubted. */
const BUSY = 0.2;

async function busyShare() {
  const spent = () =>
    cpus().reduce(
      ([idle, total], { times }) => {
        const sum = Object.values(times).reduce((x, y) => x + y, 0);
        return [idle + times.idle, total + sum];
      },
      [0, 0],
    );
  const [idle, total] = spent();
  await sleep(1000);
  const [idleLater, totalLater] = spent();
  return 1 - (idleLater - idle) / (totalLater - total);
}

const eventsPerSecond = ({ events, seconds }) => events / seconds;
const best = (results) => results.reduce((x, y) => (y.seconds < x.seconds ? y : x));
const median = (results) => results.toSorted((x, y) => x.seconds - y.seconds)[results.length >> 1];

function line({ row, speed, first, rate }) {
  const name = `  ${row.group} `.padEnd(28) + `${row.subject} `.padEnd(30);
  if (row.skipped !== undefined) return `${name}skipped: ${row.skipped}`;
  const relative = first === undefined ? '' : `${(speed / first).toFixed(2)} ×`;
  return `${name}${rate.padEnd(48)}${relative.padEnd(10)}${row.wanted === undefined ? '' : `wanted: ${row.wanted}`}`;
}

const machine = `${cpus()[0].model}, ${cpus().length} cores; Node ${process.versions.node}; ${process.platform} ${process.arch}`;
const versions = ['flatqueue', 'heap-js', 'simjs'].map(versionOf);
console.log(`${machine}\n${versions.join(', ')}`);
console.log(`${ROUNDS} round${ROUNDS === 1 ? '' : 's'}; × is relative to the first of its group`);
console.log();

const all = cases(options.quick ?? false);
const sections = all.filter(({ title }) => title.toLowerCase().includes((options.only ?? '').toLowerCase()));
const report = {
  machine,
  versions,
  at: new Date().toISOString(),
  quick: options.quick ?? false,
  sections: [],
};
const day = report.at.slice(0, 10);

const secondsSince = (start) => Math.round((performance.now() - start) / 1000);

async function measureSection(section) {
  const others = await busyShare();
  const busy = others > BUSY ? `others kept the machine ${Math.round(100 * others)} % busy` : undefined;
  const measured = section.rows.map((row) => ({ row, results: [] }));
  for (let round = 0; round < ROUNDS; round++) {
    for (const { row, results } of measured) {
      if (row.skipped !== undefined || (row.once && round > 0)) continue;
      const start = performance.now();
      results.push(...measure(row));
      console.error(`    ${row.group}: ${row.subject} took ${secondsSince(start)} s`);
    }
  }
  const counted = section.median && ROUNDS > 1 ? `medians of ${ROUNDS} rounds` : undefined;
  console.log(
    `${section.title}${counted === undefined ? '' : `, ${counted}`}${busy === undefined ? '' : `: ${busy}, take none of this for a result`}`,
  );
  const firsts = new Map();
  const speeds = new Map();
  const rows = measured.map(({ row, results }) => {
    if (row.skipped !== undefined) {
      console.log(line({ row }));
      return { group: row.group, subject: row.subject, skipped: row.skipped };
    }
    const figures = section.median ? median(results) : best(results);
    const speed = (section.speed ?? eventsPerSecond)(figures, row);
    if (!firsts.has(row.group)) firsts.set(row.group, speed);
    speeds.set(row, speed);
    const first = section.alone ? undefined : (speeds.get(row.beside) ?? firsts.get(row.group));
    const rate = section.rate(figures, row);
    console.log(line({ row, speed, first, rate }));
    const { group, subject, parameters, wanted } = row;
    const relative = first === undefined ? undefined : speed / first;
    const spread = results.map(({ seconds }) => seconds);
    return { group, subject, parameters, wanted, rate, relative, ...figures, all: spread };
  });
  const peers = versions.filter((version) => rows.some(({ subject }) => subject.includes(version.split(' ')[0])));
  const conditions = [machine, ...peers, counted, day, busy].filter((each) => each !== undefined).join('; ');
  return { title: section.title, conditions, rows };
}

mkdirSync(OUTPUT, { recursive: true });
const titles = all.map(({ title }) => title);
shareTrees();
for (const [index, section] of sections.entries()) {
  const start = performance.now();
  console.error(`[${index + 1}/${sections.length}] ${section.title}`);
  try {
    report.sections.push(await measureSection(section));
  } catch (error) {
    console.error(`${section.title} failed: ${error.message}`);
    process.exitCode = 1;
  }
  console.error(`${section.title} took ${secondsSince(start)} s; ${(secondsSince(0) / 60).toFixed(1)} min so far\n`);
  // After every section, so that an interrupted run keeps what it has measured.
  writeFileSync(new URL('bench.json', OUTPUT), `${JSON.stringify(report, null, 2)}\n`);
  if (options['write-docs']) writeSpeed(report, titles);
}
