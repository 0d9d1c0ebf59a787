import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  commonArguments,
  readShardManifest,
  type ShardManifest,
  shardSetProblems,
  writeShardManifest,
} from '../../../../src/host/campaigns/shards/shard-manifest.ts';
import { readShard } from '../../../../src/host/commands/parts/sharding.ts';
import { OutputFolder } from '../../../../src/host/files/output/output-folder.ts';

const BUILD = { version: '1', engine: 'e' };
const NOTE: ShardManifest = {
  schema: 2,
  ...BUILD,
  command: 'run',
  shard: { index: 1, of: 2 },
  words: ['run', 'a.yaml'],
  args: { runs: '7' },
  keys: ['k'],
};
const shard = (folder: string, index: number, of: number, other: Partial<ShardManifest> = {}) => ({
  folder,
  note: { ...NOTE, shard: { index, of }, ...other },
});

describe('the shards of a call', () => {
  it('are whole in any order', () => {
    expect(shardSetProblems([shard('b', 2, 2), shard('a', 1, 2)], BUILD)).toEqual([]);
  });

  it.each([
    ['missing', [shard('b', 2, 3)], /^shard 1\/3 is missing: run npx fivenines run a\.yaml --shard 1\/3\nshard 3\/3/],
    [
      'twice there',
      [shard('a', 1, 2), shard('b', 2, 2), shard('c', 2, 2)],
      /^b and c are both shard 2\/2: pass only one/,
    ],
    ['of other cuts', [shard('a', 1, 2), shard('b', 1, 3)], /^b is shard 1\/3, but a is shard 1\/2: they overlap$/],
    [
      'of another call',
      [shard('a', 1, 2), shard('b', 2, 2, { words: ['run', 'b.yaml'] })],
      /^b comes from a different command than a/,
    ],
    [
      'of another scenario',
      [shard('a', 1, 2), shard('b', 2, 2, { keys: ['l'] })],
      /^b simulated a different scenario than a/,
    ],
    [
      'of another version',
      [shard('a', 1, 2), shard('b', 2, 2, { version: '2' })],
      /^b was written by fivenines 2 \(engine e\), and this is fivenines 1 \(engine e\)/,
    ],
    [
      'of another engine with the same version',
      [shard('a', 1, 2), shard('b', 2, 2, { engine: 'f', keys: ['l'] })],
      /^b was written by fivenines 1 \(engine f\), .* again with npx fivenines run a\.yaml --shard 2\/2 --out b --resume$/,
    ],
  ])('are told where they are %s', (_, shards, message) => {
    expect(shardSetProblems(shards, BUILD).join('\n')).toMatch(message);
  });
});

describe('the note of a shard', () => {
  it('is read original, and nothing else is taken for one', () => {
    const folder = mkdtempSync(join(tmpdir(), 'fivenines-'));
    expect(readShardManifest(folder)).toMatchObject({
      ok: false,
      message: expect.stringContaining('is not a shard folder'),
    });
    writeShardManifest(new OutputFolder(folder), NOTE);
    expect(readShardManifest(folder)).toEqual({ ok: true, note: NOTE });
    for (const text of ['{}', 'null', '{"schema": 2}', 'hello']) {
      writeFileSync(join(folder, 'shard.json'), text);
      expect(readShardManifest(folder)).toMatchObject({ ok: false, message: expect.stringContaining('shard.json') });
    }
  });

  it('has the words that all shards have in common', () => {
    const words = 'run a.yaml --shard 1/2 --out=x --set out=3 --resume --jobs 4 --runs 9 --resume true --out y';
    expect(commonArguments(words.split(' '))).toEqual('run a.yaml --set out=3 --runs 9'.split(' '));
  });
});

describe('--shard', () => {
  it('is a number of so many', () => {
    expect(readShard({}, { '--json': true })).toBeUndefined();
    expect(readShard({ shard: ['1/2', '3/8'] }, { '--json': false })).toEqual({ index: 3, of: 8 });
  });

  it.each(['0/2', '3/2', '1', '1/2/3', '-1/2', '1.5/2', '', '1/1000000'])('is not %j', (text) => {
    expect(() => readShard({ shard: text }, {})).toThrow(`--shard takes i/n`);
  });

  it('says what it cannot be combined with', () => {
    expect(() => readShard({ shard: '1/2' }, { '--csv': false, '--json': true })).toThrow(
      'cannot be combined with --json',
    );
  });
});
