/** scenarios/README.md has every shipped scenario, and the answers that the product gives today. */
import { spawnSync } from 'node:child_process';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { indexPage, NOT_RUN, rowOf, rowStart, rowsIn } from '../../../src/host/gallery/scenario-index/index-page.ts';
import { type ListedScenario, listScenarios } from '../../../src/host/gallery/scenario-index/list-scenarios.ts';
import { WRITTEN_ANSWERS } from '../../../src/host/gallery/scenario-index/written-answers.ts';
import '../../../src/service-kinds/registry.ts';
import { PROJECT, temporaryFolder } from '../../cli/fivenines.ts';
import { sampled } from '../../full.ts';

const SCENARIOS = join(PROJECT, 'scenarios');
const README = join(SCENARIOS, 'README.md');
const { listed, problems } = listScenarios(SCENARIOS);
const shipped = readFileSync(README, 'utf8');
const rows = rowsIn(shipped);

const advice = (stale: readonly ListedScenario[]): string =>
  `scenarios/README.md is out of date: run \`npm run scenarios -- ${stale.map(({ file }) => file).join(' ')}\``;

function command(words: readonly string[]) {
  const folder = temporaryFolder();
  const page = join(folder, 'README.md');
  copyFileSync(README, page);
  const main = join(PROJECT, 'dist/host/gallery/scenario-index/main.js');
  const all = [main, '--jobs', '1', '--out', folder, '--page', page, ...words];
  return { ...spawnSync(process.execPath, all, { encoding: 'utf8' }), written: readFileSync(page, 'utf8') };
}

/** The estimate leaves out hunts, rare events, the cells of a map, and the fixed cost of a run. */
const isQuick = ({ file, cpuSeconds, scenario: { rareEvents, compare, runs } }: ListedScenario): boolean =>
  !file.startsWith('hunt/') &&
  cpuSeconds < 1 &&
  runs <= 10 &&
  rareEvents === undefined &&
  compare?.tipping === undefined;

/** The cheapest scenarios, each of another topic. One takes about three CPU seconds, most of them to start. */
const cheapest = (count: number, isCompared: boolean): ListedScenario[] =>
  listed
    .filter((each) => isQuick(each) && (each.scenario.compare !== undefined) === isCompared)
    .sort((a, b) => a.cpuSeconds - b.cpuSeconds)
    .filter(({ topic }, i, all) => all.findIndex((other) => other.topic === topic) === i)
    .slice(0, count);

const quick = [...cheapest(6, true), ...cheapest(6, false)];

describe('scenarios/README.md', () => {
  it('has every scenario under its topic, with its current name', () => {
    expect(problems).toEqual([]);
    const stale = listed.filter((each) => !rows.get(each.file)?.startsWith(rowStart(each)));
    expect(stale.length, advice(stale)).toBe(0);
    expect(shipped).not.toContain(NOT_RUN);
    expect(shipped, advice(quick.slice(0, 1))).toBe(indexPage(listed, rows));
  });

  it('says what each file shows, and not only that nothing failed', () => {
    const empty = [...rows.values()].filter((row) =>
      /\| (No downtime|No request failed|Availability is not measured|\|)/.test(row),
    );
    expect(empty, 'give these files an answer in written-answers.ts').toEqual([]);
  });

  it('has each written answer, with values in its slots', () => {
    for (const [file, written] of Object.entries(WRITTEN_ANSWERS)) {
      expect(written, file).toContain('{');
      expect(rows.get(file), file).not.toContain('{');
      for (const words of written.split(/\{.*?\}/)) expect(rows.get(file), file).toContain(words);
    }
  });

  it('leaves out the inputs of the validations', () => {
    expect([...rows.keys()].filter((file) => file.startsWith('validation/'))).toEqual([]);
  });

  it('has the current answers of the quick scenarios', () => {
    expect(quick.length).toBeGreaterThan(8);
    const { status, stderr, written } = command(sampled(quick, 6).map(({ file }) => file));
    expect(status, stderr).toBe(0);
    const fresh = rowsIn(written);
    expect(rows, advice(quick.filter(({ file }) => fresh.get(file) !== rows.get(file)))).toEqual(fresh);
  });
});

describe('npm run scenarios', () => {
  it('refuses wrong arguments, and keeps the page', () => {
    const stderr = expect.stringMatching(/--jobs must be[\s\S]*nothing.yaml is not a scenario of the index/);
    expect(command(['nothing.yaml', '--jobs=0'])).toMatchObject({ status: 2, stderr, written: shipped });
  });

  it('refuses a file without a topic, and a topic without its file', () => {
    const folder = temporaryFolder();
    writeFileSync(join(folder, 'new.yaml'), '');
    expect(listScenarios(folder, { Caches: ['gone'] }).problems).toEqual([
      expect.stringContaining('new.yaml needs exactly one topic'),
      expect.stringContaining('gone.yaml'),
    ]);
  });

  it('keeps text as text, and says how a scenario was shortened', () => {
    const scenario = { ...listed[0].scenario, name: 'a | <b>\n[c](d)' };
    const row = rowOf({ ...listed[0], file: 'e.yaml', scenario, shortening: { runs: 5 } }, '*$5* `f`');
    expect(row).toBe('| [e.yaml](e.yaml) | a \\| \\<b\\> \\[c\\](d) | \\*\\$5\\* \\`f\\` (With `--runs 5`.) |');
    expect([...rowsIn(row)]).toEqual([['e.yaml', row]]);
  });
});
