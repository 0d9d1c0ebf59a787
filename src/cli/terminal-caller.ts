/** The command line as the caller of a command. */

import type { Shard } from '../host/campaigns/shards/shard.ts';
import type { CommandCaller } from '../host/commands/parts/caller.ts';
import type { ExitCode } from '../host/commands/parts/exit.ts';
import { endShard, type ShardDone } from '../host/commands/parts/sharding.ts';
import { interruptSignalAfterReading } from './interrupt.ts';
import { progressLine } from './terminal.ts';

const onShard = (summary: string): void => void process.stdout.write(summary);

/** `files`: those that the command is about to read. */
export const terminalCaller = (files: readonly string[]): CommandCaller => ({
  signal: interruptSignalAfterReading(files),
  progress: progressLine(),
  onShard,
});

export const tellShard = (folder: string, shard: Shard, done: ShardDone): ExitCode =>
  endShard(folder, shard, done, onShard);
