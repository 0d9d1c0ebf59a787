/** `--shard i/n`, the same for every command that takes it, and what `merge` hands to the command whose shards it has. */

import { resolve } from 'node:path';
import { escapeHidden } from '../../../core/sanitize-text.ts';
import { formatCount } from '../../../core/units/format-quantity.ts';
import { printShard, type Shard, shardOf } from '../../campaigns/shards/shard.ts';
import {
  commonArguments,
  type ShardFolder,
  type ShardManifest,
  writeShardManifest,
} from '../../campaigns/shards/shard-manifest.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';
import { commandText, wordsWith } from '../../process/command-text.ts';
import { UsageError } from '../../process/usage-error.ts';
import type { CommandCaller } from './caller.ts';
import { currentBuild } from './command-line.ts';
import { EXIT, type ExitCode } from './exit.ts';
import { last } from './options.ts';

export interface ShardArguments {
  readonly shard?: string | string[];
  /** Not on any command line: `merge` calls the command once more, with the shards' work at hand. */
  readonly merging?: Merging;
}

export interface Merging {
  /** In the order of their numbers. */
  readonly shards: readonly ShardFolder[];
  /** What one machine would have been asked. */
  readonly command: string;
}

export const SHARD_OPTION = {
  shard: {
    string: true,
    describe: 'Run only shard i of n, such as 3/8, to split the work across machines; `fivenines merge` combines them',
  },
} as const;

const SHARDS_MAX = 100_000;

/** Throws a UsageError for what is none, and for what a share of the work cannot do. `refused`: by option, whether it is given. */
export function readShard(args: ShardArguments, refused: Readonly<Record<string, boolean>>): Shard | undefined {
  const text = last(args.shard);
  if (text === undefined) return undefined;
  const [, index, of] = /^(\d+)\/(\d+)$/.exec(text)?.map(Number) ?? [];
  if (!(index >= 1 && index <= of && of <= SHARDS_MAX)) {
    throw new UsageError(`--shard takes i/n, the shard number and the number of shards, such as 3/8, not "${text}"`);
  }
  const [option] = Object.keys(refused).filter((name) => refused[name]);
  if (option !== undefined) throw new UsageError(`--shard cannot be combined with ${option}`);
  return { index, of };
}

/** Where a shard writes to unless it is told: beside the folder of the whole. */
export const shardFolder = (whole: string, shard: Shard | undefined): string =>
  shard === undefined ? whole : `${whole}-${shard.index}-of-${shard.of}`;

/** Call this before anything else is written, so that a killed shard is still recognised as one. */
export function noteShard(
  folder: OutputFolder,
  shard: Shard,
  { args, ...about }: Pick<ShardManifest, 'command' | 'keys'> & { readonly args: object },
): void {
  const words = commonArguments(process.argv.slice(2));
  writeShardManifest(folder, {
    schema: 2,
    ...currentBuild(),
    ...about,
    shard,
    words,
    args: { ...args, shard: undefined },
  });
}

/** Throws a UsageError if the call would not be the shards', or write where one of them did. */
export function checkMerging({ shards }: Merging, file: string, keys: readonly string[], out: string): void {
  const [{ folder, note }] = shards;
  if (`${note.keys}` !== `${keys}`) {
    throw new UsageError(
      `${file} differs from the scenario that ${folder} simulated: the file, one of its recordings or a plug-in has changed. ` +
        'Restore the versions that the shards used, then merge again',
    );
  }
  const same = shards.find((each) => resolve(each.folder) === resolve(out));
  if (same !== undefined) throw new UsageError(`${out} is the folder of a shard: choose another one with --out`);
}

/** Throws a UsageError that says which shards have not finished what is missing, and how they do. */
export function checkFinished({ shards }: Merging, missing: readonly number[], what: string): void {
  if (missing.length === 0) return;
  const lines = shards.flatMap(({ folder, note }) => {
    const { index, of } = note.shard;
    const count = missing.filter((piece) => shardOf(piece, of) === index).length;
    const call = commandText(wordsWith(note.words, ['--shard', `${index}/${of}`, '--out', folder, '--resume']));
    return count === 0 ? [] : [`${folder} is missing ${count} of its ${what}: finish them with ${call}`];
  });
  throw new UsageError(lines.join('\n'));
}

export interface ShardDone {
  readonly runs: number;
  /** How many it was to make, where that is known. */
  readonly of?: number;
  readonly interrupted: boolean;
  /** For a hunt: the number of runs that violated each property. */
  readonly failures?: Readonly<Record<string, number>>;
}

/** A shard ends without a verdict, which takes all shards. `onShard` gets the summary of a finished one. */
export function endShard(
  folder: string,
  shard: Shard,
  { runs, of, interrupted, failures = {} }: ShardDone,
  onShard: CommandCaller['onShard'],
): ExitCode {
  const whole = of ?? runs;
  const count = `${formatCount(runs)}${whole === runs ? '' : ` of ${formatCount(whole)}`} run${whole === 1 ? '' : 's'}`;
  if (interrupted) {
    process.stderr.write(`interrupted: kept ${count}; repeat the command with --resume to continue\n`);
    return EXIT.interrupted;
  }
  const broken = Object.entries(failures).map(([property, times]) => `${property} in ${formatCount(times)}`);
  const violations = broken.length > 0 ? `Runs with a violation: ${escapeHidden(broken.join(', '))}\n` : '';
  const all = shard.of === 1 ? 'it' : `all ${shard.of}`;
  onShard?.(`${violations}Shard ${printShard(shard)}: ${count} in ${folder}; pass ${all} to \`fivenines merge\`\n`);
  return EXIT.ok;
}
