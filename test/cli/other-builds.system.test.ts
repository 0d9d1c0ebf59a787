/** Runs stored by another build are kept and named, and never counted as this build's. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { currentBuild } from '../../src/host/commands/parts/command-line.ts';
import { fivenines, PROJECT, temporaryFolder } from './fivenines.ts';

/** Journals without a number and of format 2; in format-3/, journals of format 3 with their shard.json of format 1. */
const STORED = join(PROJECT, 'test/host/campaigns/journal/written-by-0.1.0');

function copyOfStored() {
  const cwd = temporaryFolder();
  cpSync(STORED, cwd, { recursive: true });
  return {
    call: (words: string) => fivenines(words.split(' '), { cwd }),
    read: (file: string) => readFileSync(join(cwd, file), 'utf8'),
  };
}

describe('--resume in a folder of version 0.1.0', () => {
  it.each([
    ['run', 'run/runs.jsonl', '2 finished runs from fivenines 0.1.0', 2],
    ['run', 'format-3/run/runs.jsonl', '2 finished runs from fivenines 0.1.0', 2],
    ['compare', 'compare/runs.jsonl', '4 finished runs from an earlier version of fivenines', 4],
    ['compare', 'format-3/compare/runs.jsonl', '4 finished runs from fivenines 0.1.0', 4],
    ['hunt --runs 2', 'hunt/hunt.jsonl', 'hunts from fivenines 0.1.0', 1],
  ])('%s keeps %s, names its build and makes all runs again', (command, journal, named, newLines) => {
    const { call, read } = copyOfStored();
    const before = read(journal);
    const { status, stdout, stderr } = call(`${command} stored.yaml --out ${join(journal, '..')} --resume --json`);
    expect(stderr).toContain(`${journal} has ${named}. They are kept but not reused`);
    expect(status).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject(currentBuild());
    expect(read(journal).slice(0, before.length)).toBe(before);
    const [header, ...records] = read(journal).slice(before.length).trimEnd().split('\n');
    expect(JSON.parse(header)).toMatchObject({ journal: 4, ...currentBuild() });
    expect(records).toHaveLength(newLines);
  });
});

describe('merge of shards of version 0.1.0', () => {
  it.each(['run', 'compare', 'hunt'])('refuses those of %s and names both builds', (command) => {
    const { status, stderr } = copyOfStored().call(`merge format-3/${command}`);
    expect(stderr).toContain(
      `was written by fivenines 0.1.0, and this is fivenines ${currentBuild().version} (engine `,
    );
    expect(status).toBe(2);
  });

  it('works after the command that the refusal gives', () => {
    const { call } = copyOfStored();
    const [, again] = /again with npx fivenines (.+)/.exec(call('merge format-3/hunt').stderr) ?? [];
    expect(call(again).stderr).toContain('has hunts from fivenines 0.1.0');
    expect(JSON.parse(call('merge format-3/hunt --json --jobs 1').stdout)).toMatchObject({
      ...currentBuild(),
      runs: 2,
    });
  });
});
