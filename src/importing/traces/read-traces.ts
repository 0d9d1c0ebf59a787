/** Files of spans to trees of spans. */
import { UnreadableRest } from '../../scenario/files/scenario-source.ts';
import { readSpans, type SpanFormat } from '../../scenario/files/spans/span-formats.ts';
import { SPANS_MAX, SpanTable, TooManySpans } from '../../scenario/files/spans/span-table.ts';
import { type SpanTrees, spanTrees } from '../../scenario/files/spans/span-trees.ts';
import type { RecordedFile } from '../../scenario/files/table/recorded-file.ts';
import { ImportError, printable } from '../import-error.ts';

export interface SpanFile {
  readonly name: string;
  readonly format: SpanFormat;
  /** Called when its turn comes, so that only one file is in memory. */
  open(): RecordedFile;
}

/** A trace may be spread over several files. Throws an ImportError. */
export function readTraces(files: readonly SpanFile[]): SpanTrees {
  const table = new SpanTable();
  for (const { format, open } of files) {
    const file = open();
    try {
      readSpans(file, format, table);
    } catch (error) {
      if (error instanceof TooManySpans)
        throw new ImportError(`there are more than ${SPANS_MAX / 1e6} million spans: export a shorter period`);
      throw error instanceof UnreadableRest ? new ImportError(`${printable(file.name, 200)} ${error.message}`) : error;
    }
  }
  return spanTrees(table);
}
