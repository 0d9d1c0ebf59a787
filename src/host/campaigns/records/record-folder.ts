/**
 * The folder `records/` of a report: a CSV file for each table and run, and an index of the runs. A file gets its name when its run
 * has ended, and the folder has only runs of the present command. A pattern such as `records/requests/*.csv` thus reads no other rows.
 */

import { constants, copyFileSync, existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { RECORDS_FORMAT, type TableName } from '../../../simulation/records/tables.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';
import { makeFolder } from '../../files/write-file.ts';
import type { RecordsTask, TableSizes } from './record-writer.ts';

export interface RecordsRequest {
  readonly tables: readonly TableName[];
  /** In bytes, over all runs. */
  readonly limit: number;
}

export interface RecordFolderOptions extends RecordsRequest {
  /** That of the report. */
  readonly folder: OutputFolder;
  /** `key`: see `scenarioKeys`. */
  readonly variants: readonly { readonly name: string; readonly key: string }[];
  readonly resume: boolean;
  /** The folders of shards, whose records are copied. */
  readonly shards?: readonly string[];
}

export interface RunOfVariant {
  readonly variant: number;
  readonly seed: number;
}

/** The runs that a result has. */
export interface ReportedRuns {
  readonly runs: readonly RunOfVariant[];
  readonly isComplete: boolean;
}

/** A line of the index after its header. */
export interface IndexedRun {
  readonly variant: string;
  readonly seed: number;
  readonly scenario: string;
  readonly file: string;
  readonly tables: TableSizes;
}

const INDEX = 'index.jsonl';
export const RECORDS_INDEX = `records/${INDEX}`;
export const RUN_FILE = /^\d+-\d+\.csv$/;

const recordsIn = (report: string): string => join(report, 'records');
const nameIn = (table: string, file: string): string => `records/${table}/${file}`;

const fileOf = ({ variant, seed }: RunOfVariant): string => `${variant + 1}-${seed}.csv`;
export const bytesOf = ({ tables }: IndexedRun): number =>
  Object.values(tables).reduce((sum, { bytes }) => sum + bytes, 0);

/** The runs of an index that these options would have written too, and whose files are still whole. */
function reusableRuns(folder: string, { tables, variants }: RecordFolderOptions): IndexedRun[] {
  const index = join(folder, INDEX);
  const [header, ...runs] = existsSync(index) ? readFileSync(index, 'utf8').split('\n').flatMap(parseLine) : [];
  if (header?.format !== RECORDS_FORMAT || `${header.tables}` !== `${tables}`) return [];
  const sizeOf = (table: string, file: string) => statSync(join(folder, table, file), { throwIfNoEntry: false })?.size;
  return (runs as unknown as IndexedRun[]).filter(({ variant, scenario, file, tables: sizes }) => {
    const wanted = RUN_FILE.test(file) ? variants[Number.parseInt(file, 10) - 1] : undefined;
    if (wanted?.name !== variant || wanted.key !== scenario || !sizes) return false;
    return Object.entries(sizes).every(
      ([table, size]) => tables.includes(table as TableName) && sizeOf(table, file) === size?.bytes,
    );
  });
}

/** Nothing for a line that a kill has cut off. */
function parseLine(line: string): Record<string, unknown>[] {
  try {
    return [{ ...JSON.parse(line) }];
  } catch {
    return [];
  }
}

export class RecordFolder {
  readonly path: string;
  private readonly options: RecordFolderOptions;
  /** By the name of their files. */
  private readonly runs = new Map<string, IndexedRun>();
  private readonly room = new BigInt64Array(new SharedArrayBuffer(8));

  /** Removes the records of earlier commands, except those that `resume` can use. */
  constructor(options: RecordFolderOptions) {
    this.options = options;
    this.path = recordsIn(options.folder.path);
    for (const run of options.resume ? reusableRuns(this.path, options) : []) this.runs.set(run.file, run);
    this.tidy(false);
    for (const shard of options.shards ?? []) this.copyFrom(recordsIn(shard));
    const used = [...this.runs.values()].reduce((sum, run) => sum + bytesOf(run), 0);
    this.room[0] = BigInt(Math.floor(Math.min(options.limit, Number.MAX_SAFE_INTEGER)) - used);
  }

  has(run: RunOfVariant): boolean {
    return this.runs.has(fileOf(run));
  }

  taskOf(run: RunOfVariant): RecordsTask {
    const { folder, variants, tables, limit } = this.options;
    return {
      variant: variants[run.variant].name,
      seed: run.seed,
      files: tables.map((table) => ({ table, path: folder.reserve(nameIn(table, fileOf(run))) })),
      limit,
      room: this.room,
    };
  }

  /** Gives the files of a finished run their names. */
  take(run: RunOfVariant, tables: TableSizes): void {
    const { name, key } = this.options.variants[run.variant];
    this.add({ variant: name, seed: run.seed, scenario: key, file: fileOf(run), tables });
  }

  /** To be called once, when no thread writes any more. It keeps only the `reported` runs, or after an error all finished ones. */
  close(reported?: ReportedRuns): IndexedRun[] {
    const kept = reported && new Set(reported.runs.map(fileOf));
    for (const file of this.runs.keys()) if (kept?.has(file) === false) this.runs.delete(file);
    this.tidy(reported?.isComplete ?? false);
    return [...this.runs.values()];
  }

  private add(run: IndexedRun): void {
    const { folder } = this.options;
    for (const table of Object.keys(run.tables)) folder.commit(nameIn(table, run.file));
    folder.append(RECORDS_INDEX, () => [`${JSON.stringify(run)}\n`]);
    this.runs.set(run.file, run);
  }

  private copyFrom(folder: string): void {
    for (const run of reusableRuns(folder, this.options)) {
      if (this.runs.has(run.file)) continue;
      for (const table of Object.keys(run.tables)) {
        const temporary = this.options.folder.reserve(nameIn(table, run.file));
        makeFolder(dirname(temporary));
        copyFileSync(join(folder, table, run.file), temporary, constants.COPYFILE_FICLONE);
      }
      this.add(run);
    }
  }

  /** Removes the files of other runs, which also makes room on a full disk, and writes the index anew. */
  private tidy(complete: boolean): void {
    const { folder } = this.options;
    for (const name of folder.listed(/^records\/.+\//)) {
      const [, table, file] = name.split('/');
      if (this.runs.get(file)?.tables[table as TableName] === undefined) folder.remove(name);
    }
    const header = { fivenines: 'records', format: RECORDS_FORMAT, tables: this.options.tables, complete };
    const runs = [...this.runs.values()].sort(
      (a, b) => Number.parseInt(a.file, 10) - Number.parseInt(b.file, 10) || a.seed - b.seed,
    );
    folder.write(
      RECORDS_INDEX,
      [header, ...runs].map((line) => `${JSON.stringify(line)}\n`),
    );
  }
}
