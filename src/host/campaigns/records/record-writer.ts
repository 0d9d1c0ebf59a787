/** Writes the rows of one run as CSV, in the thread that simulates it. The files keep temporary names until `RecordFolder` takes them. */

import { closeSync, openSync, writeSync } from 'node:fs';
import { dirname } from 'node:path';
import { csvField } from '../../../core/sanitize-text.ts';
import { formatBytes } from '../../../core/units/format-quantity.ts';
import type { RowTakers, TableName } from '../../../simulation/records/tables.ts';
import { makeFolder } from '../../files/write-file.ts';
import { UsageError } from '../../process/usage-error.ts';
import { CsvBytes, type CsvCell } from './csv-bytes.ts';

export interface RecordsTask {
  /** The temporary file of each table, which the output folder has reserved. */
  readonly files: readonly { readonly table: TableName; readonly path: string }[];
  readonly variant: string;
  readonly seed: number;
  /** The bytes that all runs of the command may write, and what is left of them. The threads share the `room`. */
  readonly limit: number;
  readonly room: BigInt64Array;
}

/** Only the tables that have rows. */
export type TableSizes = Partial<Record<TableName, { readonly rows: number; readonly bytes: number }>>;

/** A system error as data, because an error loses its code on the way out of a thread. */
export interface WriteFailure {
  readonly unwritable: { readonly code: string; readonly message: string; readonly path: string };
}

/** The code of the failure when the `room` is used up. */
const OVER_LIMIT = 'OVER_LIMIT';

const overLimit = (limit: number): string =>
  `the records have reached their limit of ${formatBytes(limit)}. The finished runs are saved: ` +
  'continue with --resume and a higher --records-limit, or choose tables with --records-only';

const BATCH_BYTES = 1 << 16;

class TableFile {
  readonly path: string;
  rows = 0;
  bytes = 0;
  readonly csv = new CsvBytes();
  handle: number | undefined = undefined;

  constructor(path: string) {
    this.path = path;
  }
}

export class RecordWriter {
  readonly takers: RowTakers;
  /** It is kept and not thrown, so that a plug-in that records a value is not blamed for it. The run should stop. */
  failure: WriteFailure | undefined = undefined;
  private readonly task: RecordsTask;
  private readonly files = new Map<TableName, TableFile>();
  /** The first two fields of every row. */
  private readonly prefix: Uint8Array;

  constructor(task: RecordsTask) {
    this.task = task;
    this.prefix = Buffer.from(`${csvField(task.variant)},${task.seed},`);
    this.takers = Object.fromEntries(
      task.files.map(({ table, path }) => {
        const file = new TableFile(path);
        this.files.set(table, file);
        return [table, (row: Record<string, CsvCell>) => this.add(file, row)];
      }),
    );
  }

  /** To be called also after a run that has not ended. It may leave a `failure`. */
  close(): TableSizes {
    const tables: TableSizes = {};
    for (const [table, file] of this.files) {
      if (file.rows === 0) continue;
      this.flush(file);
      if (file.handle !== undefined) closeSync(file.handle);
      file.handle = undefined;
      tables[table] = { rows: file.rows, bytes: file.bytes };
    }
    return tables;
  }

  private add(file: TableFile, row: Record<string, CsvCell>): void {
    const { csv } = file;
    if (file.rows++ === 0) {
      for (const column of ['variant', 'seed', ...Object.keys(row)]) csv.add(column);
      csv.endLine();
    }
    csv.addFields(this.prefix);
    for (const column in row) csv.add(row[column]);
    csv.endLine();
    if (csv.length >= BATCH_BYTES) this.flush(file);
  }

  private flush(file: TableFile): void {
    let rest = file.csv.drain();
    if (this.failure !== undefined || rest.length === 0) return;
    file.bytes += rest.length;
    const { path } = file;
    if (Atomics.sub(this.task.room, 0, BigInt(rest.length)) < rest.length) {
      this.failure = { unwritable: { code: OVER_LIMIT, message: overLimit(this.task.limit), path } };
      return;
    }
    try {
      makeFolder(dirname(path));
      file.handle ??= openSync(path, 'w');
      while (rest.length > 0) rest = rest.subarray(writeSync(file.handle, rest));
    } catch (error) {
      const { code = '', message } = error as NodeJS.ErrnoException;
      this.failure = { unwritable: { code, message, path } };
    }
  }
}

/** For the main thread. */
export const errorOf = ({ unwritable }: WriteFailure): Error =>
  unwritable.code === OVER_LIMIT
    ? new UsageError(unwritable.message)
    : Object.assign(new Error(unwritable.message), { ...unwritable, syscall: 'write' });
