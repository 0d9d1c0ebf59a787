/** The finished chunks of the hunt of a system, kept in a journal for `--resume` and `merge`. */
import { runsOfSystemChunk, type SearchedChunk } from '../../../search/protocols/search/search-chunk.ts';
import { BadSystem } from '../../../search/protocols/system.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';
import type { Build } from '../../process/build.ts';
import {
  isWrittenBy,
  type Journal,
  type JournalHeader,
  type JournalRecord,
  openJournal,
  readRecords,
} from '../journal/journal.ts';
import type { SystemChunkAnswer } from './system-chunk.ts';

export interface SystemJournalOptions {
  readonly build: Build;
  /** Equal for two hunts if they make the same runs. */
  readonly key: string;
  /** The runs of the whole hunt; undefined for no limit. */
  readonly runs: number | undefined;
  /** The journals whose chunks count: its own for `--resume`, and those of the shards for `merge`. */
  readonly sources: readonly string[];
}

export const SYSTEM_JOURNAL = 'system-hunt.jsonl';

export class SystemJournal {
  private readonly found = new Map<number, SearchedChunk>();
  private readonly journal: Journal;
  private readonly options: SystemJournalOptions;

  constructor(folder: OutputFolder, options: SystemJournalOptions) {
    this.options = options;
    for (const source of options.sources)
      for (const { record, header } of readRecords(source)) this.take(record, header);
    this.journal = openJournal(folder, SYSTEM_JOURNAL, { fivenines: 'hunt', ...options.build }, () => {});
  }

  get chunks(): SearchedChunk[] {
    return [...this.found.values()];
  }

  get runs(): number {
    return this.chunks.reduce((sum, { runs }) => sum + runs, 0);
  }

  /** The lowest chunk with a violation, or infinity. */
  get firstFailing(): number {
    return this.chunks.reduce(
      (first, { chunk, violated }) => (violated === undefined ? first : Math.min(first, chunk)),
      Number.POSITIVE_INFINITY,
    );
  }

  /** False also for a chunk that was cut short. */
  isFinished(chunk: number): boolean {
    const known = this.found.get(chunk);
    return (
      known !== undefined &&
      (known.violated !== undefined || known.runs === runsOfSystemChunk(chunk, this.options.runs))
    );
  }

  /** Throws BadSystem for a problem. */
  add(answer: SystemChunkAnswer): void {
    if ('problem' in answer) throw new BadSystem(answer.problem);
    if (this.keep(answer)) this.journal.append({ systemHunt: this.options.key, ...answer });
  }

  private take({ systemHunt, ...chunk }: JournalRecord, header: JournalHeader): void {
    if (systemHunt === this.options.key && isWrittenBy(header, this.options.build))
      this.keep(chunk as unknown as SearchedChunk);
  }

  /** A chunk with more runs than this hunt asks for is of no use, because its sums cannot be split. */
  private keep(made: SearchedChunk): boolean {
    const isUseful =
      made.runs > (this.found.get(made.chunk)?.runs ?? 0) &&
      made.runs <= runsOfSystemChunk(made.chunk, this.options.runs);
    if (isUseful) this.found.set(made.chunk, made);
    return isUseful;
  }
}
