/**
 * shard.json: the manifest that a shard writes beside its journal, so that `merge` knows which command it was a part
 * of.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { explain } from '../../files/input.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';
import { type Build, describeBuild, isSameBuild } from '../../process/build.ts';
import { commandText, wordsWithout } from '../../process/command-text.ts';
import { printShard, type Shard } from './shard.ts';

export interface ShardManifest {
  /** Format 1 names no engine. */
  readonly schema: 1 | 2;
  /** The version of fivenines. */
  readonly version: string;
  readonly engine?: string;
  readonly command: 'run' | 'compare' | 'hunt' | 'go';
  readonly shard: Shard;
  /** The call as typed, without what differs from shard to shard. */
  readonly words: readonly string[];
  /** What the command read in them. */
  readonly args: Readonly<Record<string, unknown>>;
  /** What was simulated: `scenarioKeys`, by variant. */
  readonly keys: readonly string[];
}

export const SHARD_FILE = 'shard.json';

export const writeShardManifest = (folder: OutputFolder, note: ShardManifest): void =>
  folder.write(SHARD_FILE, `${JSON.stringify(note, null, 2)}\n`);

/** Options that may differ from shard to shard, and whether a value follows them. */
const PER_SHARD: Readonly<Record<string, boolean>> = { shard: true, out: true, jobs: true, resume: false };

/** The command-line arguments that all shards of a command share. */
export const commonArguments = (words: readonly string[]): string[] => wordsWithout(words, PER_SHARD);

export type ReadShardManifest =
  { readonly ok: true; readonly note: ShardManifest } | { readonly ok: false; message: string };

export function readShardManifest(folder: string): ReadShardManifest {
  const file = join(folder, SHARD_FILE);
  try {
    const note = JSON.parse(readFileSync(file, 'utf8')) as ShardManifest;
    if ([1, 2].includes(note.schema) && Array.isArray(note.keys) && note.shard?.index >= 1) return { ok: true, note };
    return {
      ok: false,
      message: `${file} was not written by \`fivenines … --shard\`, or was written by a newer version`,
    };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') {
      return {
        ok: false,
        message: `${folder} is not a shard folder: it has no ${SHARD_FILE}, which \`--shard\` writes`,
      };
    }
    return { ok: false, message: `${file}: ${explain(error)}` };
  }
}

export interface ShardFolder {
  readonly folder: string;
  readonly note: ShardManifest;
}

/**
 * Returns the reasons, one sentence each, why these are not the complete shards of one command. `build`: the build that
 * merges them.
 */
export function shardSetProblems(shards: readonly ShardFolder[], build: Build): string[] {
  const [first, ...others] = shards;
  const reasons: string[] = [];
  for (const { folder, note } of shards) {
    if (isSameBuild(note, build)) continue;
    const call = commandText([...note.words, '--shard', printShard(note.shard), '--out', folder, '--resume']);
    reasons.push(
      `${folder} was written by ${describeBuild(note)}, and this is ${describeBuild(build)}, whose results may differ: ` +
        `merge with that build, or run the shard again with ${call}`,
    );
  }
  const callOf = ({ note }: ShardFolder) => commandText(note.words);
  for (const other of others) {
    if (callOf(other) !== callOf(first)) {
      reasons.push(
        `${other.folder} comes from a different command than ${first.folder}: ${callOf(other)}, not ${callOf(first)}`,
      );
    } else if (other.note.shard.of !== first.note.shard.of) {
      const [a, b] = [other, first].map(({ folder, note }) => `${folder} is shard ${printShard(note.shard)}`);
      reasons.push(`${a}, but ${b}: they overlap`);
    } else if (isSameBuild(other.note, first.note) && `${other.note.keys}` !== `${first.note.keys}`) {
      const what = 'the file, one of its recordings or a plug-in differed';
      reasons.push(`${other.folder} simulated a different scenario than ${first.folder}: ${what}`);
    }
  }
  if (reasons.length > 0) return reasons;

  const { of } = first.note.shard;
  for (let index = 1; index <= of; index++) {
    const same = shards.filter(({ note }) => note.shard.index === index).map(({ folder }) => folder);
    if (same.length > 1) reasons.push(`${same.join(' and ')} are both shard ${index}/${of}: pass only one of them`);
    if (same.length > 0) continue;
    const call = commandText([...first.note.words, '--shard', `${index}/${of}`]);
    reasons.push(`shard ${index}/${of} is missing: run ${call}`);
  }
  return reasons;
}
