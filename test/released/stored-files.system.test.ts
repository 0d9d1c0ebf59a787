/**
 * stored/ has a file of each format, in a folder named after the release that wrote it. Journals are cut after their first record.
 * The other formats are opened by `other-builds`, `report` and `grade` in `test/cli/`, and by `lab-link` in `test/playground/`.
 */
import { cpSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { fivenines, PROJECT, temporaryFolder } from '../cli/fivenines.ts';

const COMMIT = 'examples/systems/two-phase-commit.yaml --plugin examples/systems/plugin.ts';
const VIEW_LOG = 'store.yaml --plugin examples/your-own-protocol/view-log.js --protocol view-log';
/** The faults and the cluster of the stored finding. */
const LOST_FSYNC = '--beyond --faults crash,lost-fsync --voters 1';

function copyOfStored() {
  const cwd = temporaryFolder();
  cpSync(join(import.meta.dirname, 'stored'), cwd, { recursive: true });
  const inProject = (word: string) => (word.startsWith('examples/') ? join(PROJECT, word) : word);
  return {
    call: (words: string, causes = false) =>
      fivenines(words.split(' ').map(inProject), { cwd, causes, keepsPlugins: true }),
    read: (file: string) => readFileSync(join(cwd, file), 'utf8'),
  };
}

it.each([
  ['0.2.0/run/runs.jsonl', 'run store.yaml', 0],
  ['0.2.0/compare/runs.jsonl', 'compare store.yaml', 0],
  ['0.2.0/hunt/hunt.jsonl', 'hunt store.yaml --runs 2', 0],
  ['0.3.0/estimate/samples.jsonl', 'run year.yaml --precision 1', 0],
  ['0.5.0/remedies/remedies.jsonl', 'compare remedies.yaml --budget 2', 0],
  ['0.5.0/system/system-hunt.jsonl', `hunt ${COMMIT} --protocol broken-two-phase-commit --shrink-time 0s`, 1],
  ['0.6.0/causes/causes.jsonl', 'run causes.yaml', 0],
])('--resume reads the journal %s, keeps its records and adds its own', (journal, command, code) => {
  const { call, read } = copyOfStored();
  const before = read(journal);
  const { status, stderr } = call(`${command} --out ${dirname(journal)} --resume`, journal.endsWith('causes.jsonl'));
  expect(status, stderr).toBe(code);
  expect(read(journal).slice(0, before.length)).toBe(before);
  expect(read(journal).length).toBeGreaterThan(before.length);
});

it('draws an estimate', () => {
  const { call, read } = copyOfStored();
  expect(call('report 0.3.0/estimate --charts csv')).toMatchObject({ status: 0, stderr: '' });
  const { mean } = JSON.parse(read('0.3.0/estimate/result.json')).summary.availability.requests;
  expect(read('0.3.0/estimate/report/charts/metrics.csv')).toContain(`availability.requests,${mean},share`);
  expect(read('0.3.0/estimate/report/index.html').split('</main>')[0]).not.toMatch(/NaN|undefined/);
});

it('reads a shard.json of format 2, and merges after the command that it records', () => {
  const { call } = copyOfStored();
  const { status, stderr } = call('merge 0.8.0/shard');
  expect([status, stderr]).toEqual([2, expect.stringContaining('was written by fivenines 0.8.0')]);
  expect(call(/again with npx fivenines (.+)/.exec(stderr)?.[1] ?? '').status).toBe(0);
  expect(JSON.parse(call('merge 0.8.0/shard --json --jobs 1').stdout).runs).toMatchObject([{ seed: 3 }, { seed: 4 }]);
});

it.each([
  ['a finding', 'run 0.2.0/hunt/commit-quorum-1.yaml --no-report', 'commit-quorum'],
  ['steps', `explore ${COMMIT} --protocol broken-two-phase-commit --replay 0.4.0/atomic.steps.json`, 'atomic'],
  ['a transcript', `explore ${VIEW_LOG} --replay 0.3.0/leader-completeness.transcript`, 'leader-completeness'],
])('replays %s to the same violation', (_, command, property) => {
  const { status, stdout, stderr } = copyOfStored().call(command);
  expect([status, stdout], stderr).toEqual([1, expect.stringContaining(property)]);
});

/** The names of these members depend on what a search happens to meet. */
const BY_CHANCE = /\.(failures|tried)$/;

function fieldsOf(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return value.flatMap((each) => fieldsOf(each, `${path}[]`));
  if (typeof value !== 'object' || value === null || BY_CHANCE.test(path)) return [path];
  return Object.entries(value).flatMap(([key, each]) => fieldsOf(each, `${path}.${key}`));
}

it.each([
  ['0.2.0/hunt/hunt.json', `hunt store.yaml ${LOST_FSYNC} --runs 2000 --stop-after 1 --seed 2 --shrink-time 0s`],
  ['0.8.0/explore.json', `explore ${VIEW_LOG} --timeouts 3 --writes 0 --crashes 0 --heartbeats 0`],
  ['0.4.0/system-hunt.json', `hunt ${COMMIT} --protocol broken-two-phase-commit --shrink-time 0s`],
])('writes every field of %s, which only the scripts of users read', (file, command) => {
  const { call, read } = copyOfStored();
  const { stdout, stderr } = call(`${command} --json`);
  expect(stdout, stderr).not.toBe('');
  const [stored, written] = [read(file), stdout].map((text) => JSON.parse(text));
  expect(written.schema).toBe(stored.schema);
  expect(fieldsOf(written)).toEqual(expect.arrayContaining(fieldsOf(stored)));
});
