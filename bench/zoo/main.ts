/**
 * `npm run bench:hunt [-- --only R1,Q3] [--seeds 5] [--time 60] [--runs N] [--jobs 2] [--no-shrink] [--write-docs]`: campaigns against every
 * mutant. Prints a line each, writes reports/zoo.json and, if asked, docs/zoo.md and its table. Exits with 1 if one was not
 * found, and named rightly, by most of its campaigns. `--only`: ids, protocols or themes, which are the files in `mutants/`;
 * the others stand in the table as they were last measured with the same limits on the same machine. `--runs`: a campaign
 * is given up after so many, however busy the machine is.
 */
import '../../src/kinds/registry.ts';
import { existsSync, readFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { tuneEngine } from '../../src/node/tune-engine.ts';
import { writeFileWhole } from '../../src/node/write-file.ts';
import { projectRoot } from '../truth/project-root.ts';
import { replaceBlock } from '../truth/replace-block.ts';
import { huntMutant } from './hunt-mutant.ts';
import { type Judged, judge } from './judge.ts';
import { MUTANTS, THEMES } from './mutants.ts';
import { dataOf, missesOf } from './table.ts';
import { withEarlier } from './with-earlier.ts';

tuneEngine('hunt');

const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    seeds: { type: 'string', default: '5' },
    time: { type: 'string', default: '60' },
    runs: { type: 'string' },
    jobs: { type: 'string', default: '2' },
    'no-shrink': { type: 'boolean', default: false },
    'write-docs': { type: 'boolean', default: false },
  },
});
const wanted = values.only?.split(',');
const chosen = MUTANTS.filter((mutant) => {
  const { id, protocol } = mutant;
  const names = [id, protocol, `${protocol}/${id}`];
  return wanted?.some((name) => names.includes(name) || THEMES[name]?.includes(mutant)) ?? true;
});
const limits = {
  seeds: Array.from({ length: Number(values.seeds) }, (_, i) => i + 1),
  seconds: Number(values.time),
  ...(values.runs === undefined ? {} : { runs: Number(values.runs) }),
  jobs: Number(values.jobs),
};
const machine = `${cpus()[0].model}, ${limits.jobs} of ${cpus().length} cores; Node ${process.versions.node}`;
process.stdout.write(`${machine}; ${limits.seeds.length} campaigns each\n`);

const judged: Judged[] = [];
for (const mutant of chosen) {
  const results = await huntMutant(mutant, limits, !values['no-shrink']);
  const verdict = judge(mutant, results);
  judged.push(verdict);
  const { pass, found, campaigns, runs, seconds, decisions, properties } = verdict;
  const size = Number.isFinite(decisions) ? `${decisions} of ${mutant.decisions}` : 'not shrunk';
  const figures = `${found}/${campaigns}  ${runs} runs  ${seconds.toFixed(1)} s  ${size}`;
  process.stdout.write(
    `${pass ? 'pass' : 'FAIL'}  ${`${mutant.protocol}/${mutant.id}`.padEnd(19)}${figures}  ${properties.join(', ')}\n`,
  );
}
const root = projectRoot();
const file = join(root, 'reports/zoo.json');
const earlier = existsSync(file) ? readFileSync(file, 'utf8') : undefined;
const all = withEarlier({ machine, limits, judged }, earlier, MUTANTS);
const within = (bound: number) => all.filter(({ seconds }) => seconds <= bound).length;
const outcome =
  `${all.filter(({ pass }) => pass).length} of ${all.length} found and named; ` +
  `${within(5)} within 5 CPU seconds, ${within(20)} within 20`;
writeFileWhole(file, `${JSON.stringify({ machine, limits, judged: all }, undefined, 1)}\n`);
if (values['write-docs']) {
  const [page, table] = [join(root, 'docs/zoo.md'), join(root, 'docs/validation/mutants.tsv')];
  const data = dataOf(all, readFileSync(table, 'utf8'));
  writeFileWhole(table, data);
  const campaigns = limits.seeds.length === 1 ? 'One campaign each' : `Medians of ${limits.seeds.length} campaigns`;
  const text = readFileSync(page, 'utf8');
  const limit = limits.runs === undefined ? `${limits.seconds} s` : `${limits.runs.toLocaleString('en')} runs`;
  const block = `${outcome}.\n\n${missesOf(data)}\n\n${campaigns} of at most ${limit}; ${machine}.`;
  writeFileWhole(page, replaceBlock(text, 'zoo', block));
}
process.stdout.write(`${outcome}\n`);
process.exitCode = judged.every(({ pass }) => pass) ? 0 : 1;
