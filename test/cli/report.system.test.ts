/** stored-reports/ has results that the two releases of version 0.1.0 wrote. */
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readStoredReport, storedRuns } from '../../src/host/campaigns/stored/stored-report.ts';
import { fivenines, folderWith, temporaryFolder } from './fivenines.ts';

function copyOf(stored: string): string {
  const folder = temporaryFolder();
  cpSync(join(import.meta.dirname, 'stored-reports', stored), folder, { recursive: true });
  return folder;
}

const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');

describe.each(['first-release', 'second-release'])('fivenines report, with results of the %s', (release) => {
  it('draws a run, and leaves the stored files as they are', () => {
    const cwd = copyOf(`${release}/run`);
    writeFileSync(join(cwd, 'index.html'), 'stored');
    const stored = () => ['result.json', 'runs.jsonl', 'index.html'].map((name) => read(cwd, name));
    const before = stored();
    expect(fivenines(['report', '.', '--charts', 'csv'], { cwd })).toMatchObject({ status: 0, stderr: '' });
    expect(stored()).toEqual(before);
    const page = read(cwd, 'report/index.html');
    expect(page).toContain('id="chart-timeline"');
    expect(page.slice(0, page.indexOf('</main>'))).not.toMatch(/NaN|undefined/);
    expect(read(cwd, 'report/charts/metrics.csv')).toContain('availability.time,0.95,share');
    expect(read(cwd, 'report/charts/methods.txt')).toMatch(/fivenines 0\.1\.0\. .*seeds 3–4.*Student’s t.*was skipped/);
  });

  it('draws a comparison', () => {
    const cwd = copyOf(`${release}/compare`);
    expect(fivenines(['report', '.', '--charts', 'csv'], { cwd })).toMatchObject({ status: 0, stderr: '' });
    const page = read(cwd, 'report/index.html');
    expect(page.slice(0, page.indexOf('</main>'))).not.toMatch(/NaN|undefined/);
    expect(page).toContain('5 % down · tie</text>');
    expect(read(cwd, 'report/means.csv')).toContain('preVote=true,true,availability.time,share,0.95,');
  });
});

describe('fivenines report', () => {
  it('draws the pools and jobs of the first release, without the counts that it lacked', () => {
    const cwd = copyOf('first-release/pool-and-jobs');
    expect(fivenines(['report', '.', '--charts', 'csv'], { cwd }).status).toBe(0);
    const metrics = read(cwd, 'report/charts/metrics.csv');
    expect(metrics).toContain('batches.cluster.unfinished,');
    expect(metrics).not.toMatch(/unanswered|pools\.web\.calls/);
  });

  it('writes the same charts as the comparison itself', () => {
    const cwd = folderWith();
    const plot = ['--charts', 'csv', '--plot', 'cost.perYear,availability.time.nines'];
    expect(
      fivenines(['compare', 'small.yaml', '--vary', 'topology.nodes=3,5', '--out', 'out', ...plot], { cwd }).status,
    ).toBe(0);
    expect(fivenines(['report', 'out', '--no-page', ...plot], { cwd }).status).toBe(0);
    for (const name of ['means.csv', 'charts/methods.txt', 'charts/availability-time-nines-against-cost-peryear.csv']) {
      expect(read(cwd, 'out/report', name)).toBe(read(cwd, 'out', name));
    }
  });

  it('draws what it can without the journal, and refuses to write beside a stored result', () => {
    const cwd = copyOf('second-release/run');
    rmSync(join(cwd, 'runs.jsonl'));
    const drawn = fivenines(['report', 'result.json', '--no-page'], { cwd });
    expect(drawn).toMatchObject({ status: 0, stderr: expect.stringContaining('charts of single runs are left out') });
    expect(['availability', 'timeline'].map((name) => existsSync(join(cwd, `report/charts/${name}.svg`)))).toEqual([
      true,
      false,
    ]);
    expect(fivenines(['report', '.', '--out', '.'], { cwd })).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('holds a stored result.json'),
    });
  });
});

describe('a stored file', () => {
  it.each<[string, string | RegExp, string, RegExp]>([
    ['run/result.json', /"summary".*/s, '', /is damaged: it is not valid JSON/],
    ['run/result.json', /.*/s, '[]', /has no "schema" and "version"/],
    ['run/result.json', '"schema": 1', '"schema": 2', /from a newer version .*format 2.*upgrade/],
    ['run/result.json', '"0.1.0"', '"0.10.0"', /from a newer version \(fivenines 0\.10\.0/],
    ['run/result.json', '"fingerprint"', '"other"', /runs\[0\]\.fingerprint is missing/],
    ['run/result.json', '"mean": 0.95', '"mean": "high"', /the metric availability\.time is not a number/],
    ['compare/comparison.json', '"at":[1]', '"at":[2]', /variants\[1\]\.at\[0\] is not an index below 2/],
    ['compare/comparison.json', '"seeds":[3,4]', '"seeds":[3]', /values\[0\] has 2 entries instead of 1/],
  ])('%s is refused if %s becomes %s', (name, from, to, message) => {
    const file = join(copyOf('second-release'), name);
    writeFileSync(file, read(file).replace(from, to));
    expect(() => readStoredReport(file, '0.2.0')).toThrow(message);
  });

  it('does not take the runs of another result', () => {
    const file = join(copyOf('second-release/run'), 'result.json');
    writeFileSync(file, read(file).replace(/"fingerprint": "\w+"/, '"fingerprint": "0"'));
    const stored = readStoredReport(file, '0.2.0');
    expect('result' in stored && storedRuns(file, stored.result)).toBeUndefined();
  });
});
