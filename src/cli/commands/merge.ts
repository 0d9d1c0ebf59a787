/**
 * `fivenines merge FOLDER…`: combines the shards of several machines into the report that one machine would have
 * written. It repeats their command with all runs already finished.
 */

import type { CommandModule } from 'yargs';
import { readShardManifest, type ShardFolder, shardSetProblems } from '../../host/campaigns/shards/shard-manifest.ts';
import { currentBuild } from '../../host/commands/parts/command-line.ts';
import type { ArgumentsOf } from '../../host/commands/parts/options.ts';
import { flag, last, severalWords } from '../../host/commands/parts/options.ts';
import { setAsideAfterRefusal } from '../../host/commands/parts/result-folders.ts';
import type { Merging } from '../../host/commands/parts/sharding.ts';
import { commandText } from '../../host/process/command-text.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import { loadCommands } from '../load-commands.ts';

const OPTIONS = {
  out: { string: true, describe: 'Output folder [the folder that the command uses without --shard]' },
  jobs: { string: true, describe: 'Number of worker threads for shrinking the findings of a hunt [all cores]' },
  full: { boolean: true, describe: 'Print every table and note of the summary' },
  json: flag('Print the result as JSON to standard output'),
} as const;

type MergeArguments = ArgumentsOf<typeof OPTIONS> & { folders: string[] };

export const mergeCommand: CommandModule<object, MergeArguments> = {
  command: 'merge <folders..>',
  describe: 'Combine the results of --shard commands from several machines',
  builder: (yargs) =>
    yargs
      .positional('folders', severalWords('Output folders of all shards of one command, in any order'))
      .options(OPTIONS)
      .example('$0 merge reports/five-nines-*-of-8', 'Merge into reports/five-nines')
      .example('$0 merge shards/* --out merged', 'Merge into another folder') as never,
  async handler({ folders, out, jobs, full, json }) {
    const to = last(out);
    const { shards, problems } = readShards([...new Set(folders)]);
    try {
      if (problems.length > 0) throw new UsageError(problems.join('\n'));
      const { command, words, args } = shards[0].note;
      const merging: Merging = { shards, command: commandText([...words, ...(to === undefined ? [] : ['--out', to])]) };
      const [call] = await loadCommands([command]);
      await call.handler({ ...args, out: to, jobs, full, json, resume: true, merging } as never);
    } finally {
      // Only the shards say which command was meant.
      const note = shards.at(0)?.note;
      for (const command of note === undefined ? ['run', 'compare', 'hunt'] : [note.command])
        await setAsideAfterRefusal(command, { ...note?.args, out: to });
    }
  },
};

/** Those that can be read, in the order of their numbers, and all that keeps them from being the shards of one call. */
function readShards(folders: readonly string[]): { readonly shards: ShardFolder[]; readonly problems: string[] } {
  const shards: ShardFolder[] = [];
  const problems: string[] = [];
  for (const folder of folders) {
    const read = readShardManifest(folder);
    if (read.ok) shards.push({ folder, note: read.note });
    else problems.push(read.message);
  }
  if (problems.length === 0) problems.push(...shardSetProblems(shards, currentBuild()));
  return { shards: shards.sort((a, b) => a.note.shard.index - b.note.shard.index), problems };
}
