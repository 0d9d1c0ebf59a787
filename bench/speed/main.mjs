/**
 * `npm run bench -- speed [--all | --only TEXT] [--rounds N] [--node PATH] [--baseline FOLDER] [--quick] [--write-docs]`
 *
 * Measures the rows that docs/speed.md shows, all rows, or the sections whose title contains TEXT. It prints a table and writes
 * reports/bench.json; `--write-docs` also updates that page and its data file. A row that fails is reported and keeps its old
 * values, and the exit code is 1.
 *
 * Every measurement is a process of its own, in which a short row first runs once to warm the compiler up. Each row is paired with
 * the baseline (`measure-row.mjs`), which is built from git history unless `--baseline` names a checkout after its `npm run build`. `--node` names
 * another Node, on which the whole commands are measured too. "Relative" is the ratio to the first row of a group.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { BASELINE, buildBaseline, ROOT } from './baseline.mjs';
import { cases } from './cases.mjs';
import { measureRow } from './measure-row.mjs';
import { isOnPage, writeSpeed } from './write-speed.mjs';

const { values: options } = parseArgs({
  options: {
    all: { type: 'boolean' },
    only: { type: 'string' },
    rounds: { type: 'string' },
    node: { type: 'string' },
    baseline: { type: 'string' },
    quick: { type: 'boolean', default: false },
    'write-docs': { type: 'boolean' },
  },
});

function refuse(message) {
  console.error(message);
  process.exit(2);
}
if (options['write-docs'] && options.quick)
  refuse('--quick measures too little to be quoted: --write-docs does not go with it');
if (options.rounds !== undefined && !/^[1-9]\d*$/.test(options.rounds))
  refuse(`--rounds takes a whole number above 0, not "${options.rounds}"`);

function versionOf(name) {
  const file = join(ROOT, 'node_modules', name, 'package.json');
  return `${name} ${JSON.parse(readFileSync(file, 'utf8')).version}`;
}

/** Measurements are marked if other programs used this share of all cores just before. */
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
const times = (ratio) => `${ratio.toFixed(2)} ×`;
const secondsSince = (start) => Math.round((performance.now() - start) / 1000);

/** The row that a row's speed is relative to. */
const referenceOf = ({ rows, alone }, row) =>
  alone ? undefined : (row.beside ?? rows.find(({ group, skipped }) => group === row.group && skipped === undefined));

function chosenRows(section) {
  const { title, rows } = section;
  if (options.only !== undefined) return title.toLowerCase().includes(options.only.toLowerCase()) ? rows : [];
  if (options.all) return rows;
  const shown = rows.filter((row) => isOnPage(title, row));
  return rows.filter((row) => shown.some((each) => each === row || referenceOf(section, each) === row));
}

const all = cases(options.quick);
const sections = all.filter((section) => chosenRows(section).length > 0);
if (sections.length === 0)
  refuse(`no section has "${options.only}" in its title: ${all.map(({ title }) => title).join('; ')}`);

const machine = `${cpus()[0].model}, ${cpus().length} cores; Node ${process.versions.node}; ${process.platform} ${process.arch}`;
const versions = ['flatqueue', 'heap-js', 'simjs'].map(versionOf);
const otherVersion =
  options.node && execFileSync(options.node, ['-p', 'process.versions.node'], { encoding: 'utf8' }).trim();
const baseline = options.baseline === undefined ? buildBaseline() : resolve(options.baseline);
console.log(`${machine}\n${versions.join(', ')}`);
console.log(baseline ? `The baseline is commit ${BASELINE}.\n` : `No baseline: git has no commit ${BASELINE} here.\n`);

const report = { machine, versions, at: new Date().toISOString(), quick: options.quick, sections: [] };

/** `speeds`: of the section's earlier rows. Returns the row of the report. */
function reportRow(section, row, speeds) {
  const { group, subject, parameters, wanted } = row;
  const speedOf = (result) => (section.speed ?? eventsPerSecond)(result, row);
  const rounds = options.quick ? 1 : Number(options.rounds ?? row.rounds ?? 1);
  const { result, before, ofBaseline, onOtherNode, seconds } = measureRow(row, {
    rounds,
    warm: !options.quick,
    compare: section.compare ?? ((a, b) => speedOf(a) / speedOf(b)),
    baseline,
    otherNode: options.node,
  });
  speeds.set(row, speedOf(result));
  const reference = speeds.get(referenceOf(section, row));
  return {
    group,
    subject,
    parameters,
    wanted,
    rounds,
    rate: section.rate(result, row, before),
    relative: reference && times(speedOf(result) / reference),
    ofBaseline: ofBaseline && times(ofBaseline),
    onOtherNode: onOtherNode && `${times(onOtherNode)} on Node ${otherVersion}`,
    ...result,
    before,
    all: seconds,
  };
}

function line({ rate, relative, ofBaseline, onOtherNode, wanted }) {
  const parts = [
    rate,
    relative,
    ofBaseline && `${ofBaseline} the baseline`,
    onOtherNode,
    wanted && `wanted: ${wanted}`,
  ];
  return parts.filter(Boolean).join(' | ');
}

async function measureSection(section) {
  const others = await busyShare();
  const busy = others > BUSY ? `others kept the machine ${Math.round(100 * others)} % busy` : undefined;
  console.log(busy === undefined ? section.title : `${section.title} (${busy})`);
  const speeds = new Map();
  const rows = [];
  for (const row of chosenRows(section)) {
    const name = `  ${row.group} `.padEnd(28) + `${row.subject} `.padEnd(30);
    const start = performance.now();
    try {
      if (row.skipped === undefined) rows.push(reportRow(section, row, speeds));
      console.log(name + (row.skipped ? `skipped: ${row.skipped}` : `${line(rows.at(-1))} [${secondsSince(start)} s]`));
    } catch (error) {
      console.log(`${name}failed: ${error.message}`);
      process.exitCode = 1;
    }
  }
  const peers = versions.filter((version) => rows.some(({ subject }) => subject.includes(version.split(' ')[0])));
  const conditions = [machine, ...peers, report.at.slice(0, 10), busy].filter(Boolean).join('; ');
  return { title: section.title, conditions, rows };
}

mkdirSync(join(ROOT, 'reports'), { recursive: true });
for (const section of sections) {
  report.sections.push(await measureSection(section));
  // After every section, so that an interrupted run keeps what it has measured.
  writeFileSync(join(ROOT, 'reports/bench.json'), `${JSON.stringify(report, null, 2)}\n`);
  if (options['write-docs']) writeSpeed(report, all);
}
console.log(`\n${(secondsSince(0) / 60).toFixed(1)} min in all`);
