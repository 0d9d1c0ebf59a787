/**
 * `npm run validate -- references`: runs every check in full, prints each value, records it in measured.tsv, and writes the pages and
 * reports/validation.json. `exitCodeOf` has the exit codes; wrong usage exits with 2.
 *
 * Arguments select checks by a part of their name. Then nothing is written, except that `--write-docs` updates their rows.
 * The word `drivers` selects the measurements in `drivers/`, which have their own scores.
 * `--recorded` simulates nothing: it judges the recorded values and writes the pages.
 */
import '../../src/service-kinds/registry.ts';
import { join } from 'node:path';
import { writeFileWhole } from '../../src/host/files/write-file.ts';
import type { Check } from './check.ts';
import { allChecks, NOT_YET } from './checks/all-checks.ts';
import { DRIVERS, validateDrivers } from './drivers/validate-drivers.ts';
import { formatValue } from './format-value.ts';
import { projectRoot } from './project-root.ts';
import { filesOf, recordedResults } from './recorded.ts';
import { type CheckResult, headline } from './table.ts';
import { exitCodeOf, verdict } from './verdict.ts';

type TimedResult = CheckResult & { readonly wallSeconds?: number };

const words = process.argv.slice(2);
const wanted = words.filter((word) => word !== '--write-docs' && word !== '--recorded');
const names = [...allChecks.map(({ name }) => name), DRIVERS];
const unknown = wanted.filter((part) => !names.some((name) => name.includes(part)));
if (unknown.length > 0) {
  process.stderr.write(`no check is called ${unknown.join(' or ')}; there are:\n`);
  for (const name of names) process.stderr.write(`  ${name}\n`);
  process.exit(2);
}
const isChosen = (name: string): boolean => wanted.length === 0 || wanted.some((part) => name.includes(part));
const chosen = allChecks.filter(({ name }) => isChosen(name));
const simulates = !words.includes('--recorded');
const writes = wanted.length === 0 || words.includes('--write-docs');

const results = chosen.map((check): TimedResult => {
  const result = simulates ? measure(check) : recordedResults([check])[0];
  print(result);
  // After each check, so that an interrupted run keeps what it has measured.
  if (writes) record(result);
  return result;
});
if (wanted.length === 0 && simulates) {
  writeFileWhole(join(projectRoot(), 'reports/validation.json'), `${JSON.stringify(report(results), undefined, 1)}\n`);
}
if (results.length > 0) process.stdout.write(`${headline(results)}\n`);
process.exitCode = exitCodeOf(results.flatMap(({ verdicts }) => verdicts));
if (isChosen(DRIVERS) && !validateDrivers({ simulates, writes })) process.exitCode = 1;

function measure(check: Check): TimedResult {
  const before = performance.now();
  const simulated = check.simulate(check.trials.full);
  const wallSeconds = (performance.now() - before) / 1000;
  return { check, verdicts: check.figures.map((figure, index) => verdict(figure, simulated[index])), wallSeconds };
}

function print({ check, verdicts }: CheckResult): void {
  for (const { figure, simulated, off, allowed, outcome } of verdicts) {
    const error = simulated.standardError === undefined ? '' : ` ± ${formatValue(simulated.standardError)}`;
    const values = `${formatValue(simulated.value)}${error}, expected ${formatValue(figure.expected)}`;
    const margin = `off by ${formatValue(off)} of ${formatValue(allowed)}`;
    process.stdout.write(`${outcome}  ${check.name}: ${figure.quantity} ${values}, ${margin}\n`);
    if (outcome !== 'uninformative') continue;
    const problem = `the tolerance is too wide to exclude 0 and the null value ${formatValue(figure.nullValue)}`;
    process.stderr.write(`${check.name}: ${problem}. Narrow it, add trials or remove the row.\n`);
  }
}

function record(result: CheckResult): void {
  const all = recordedResults(allChecks).map((each) => (each.check === result.check ? result : each));
  for (const [path, text] of filesOf(all)) writeFileWhole(join(projectRoot(), path), text);
}

function report(all: readonly TimedResult[]) {
  return {
    checks: all.map(({ check, verdicts, wallSeconds }) => ({
      name: check.name,
      title: check.title,
      source: check.source,
      exercised: check.exercised,
      internal: check.internal ?? false,
      nullModel: check.nullModel,
      trials: check.trials.full,
      wallSeconds,
      figures: verdicts.map(({ figure, simulated, ...judged }) => ({
        ...figure,
        simulated: simulated.value,
        standardError: simulated.standardError,
        ...judged,
      })),
    })),
    notYet: NOT_YET,
  };
}
