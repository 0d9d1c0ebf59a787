/** The journal of `fivenines go test`, for `--resume` and `merge`. */
import { join } from 'node:path';
import {
  isWrittenBy,
  type Journal,
  type JournalHeader,
  type JournalRecord,
  openJournal,
  readRecords,
} from '../../host/campaigns/journal/journal.ts';
import { currentBuild } from '../../host/commands/parts/command-line.ts';
import { checkFinished, checkMerging } from '../../host/commands/parts/sharding.ts';
import type { GoRunRecord, TestResults } from '../../runners/go-test/test-results.ts';
import type { GoArguments, GoRequest } from './go-arguments.ts';

export const GO_JOURNAL = 'runs.jsonl';

/** Adds the runs that may be reused to `all`. Throws a UsageError if shards do not fit or have not finished. */
export function openGoJournal(
  all: readonly TestResults[],
  request: GoRequest,
  { resume, merging }: GoArguments,
): Journal {
  const { folder, seeds, patterns } = request;
  const byKey = new Map(all.map((results) => [results.key, results]));
  const wanted = new Set(seeds);
  const take = (record: JournalRecord, header: JournalHeader): void => {
    const { key, seed, ...run } = record as GoRunRecord;
    if (resume && isWrittenBy(header, currentBuild()) && wanted.has(seed)) byKey.get(key)?.add(seed, run);
  };
  if (merging !== undefined) {
    checkMerging(merging, patterns.join(' '), [...byKey.keys()], folder.path);
    for (const shard of merging.shards)
      for (const { record, header } of readRecords(join(shard.folder, GO_JOURNAL))) take(record, header);
    const lacks = (seed: number): boolean =>
      all.some((each) => !each.verdicts.has(seed) && each.counts.unsupported === 0);
    checkFinished(
      merging,
      seeds.flatMap((seed, piece) => (lacks(seed) ? piece : [])),
      'seeds',
    );
  }
  const journal = openJournal(folder, GO_JOURNAL, { fivenines: 'go test', ...currentBuild() }, take);
  if (resume && journal.bytes > 0 && all.every(({ verdicts }) => verdicts.size === 0))
    process.stderr.write(
      `--resume: ${folder.pathOf(GO_JOURNAL)} has no runs of this code with these flags, so all seeds run\n`,
    );
  return journal;
}
