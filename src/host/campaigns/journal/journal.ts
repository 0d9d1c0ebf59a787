/**
 * Finished work on disk, a line of JSON each, appended as soon as it is finished: what was finished survives a kill and a full
 * disk, and `--resume` takes it up. Nothing finished is taken out, so one file may hold the work of many calls:
 *
 *     {"fivenines":"runs","journal":4,"version":"0.2.0","engine":"5c0e…",…}     a header: who wrote the lines below it
 *     {"scenario":"861ad328299e2d68","result":{…},"wallSeconds":1.2}
 *     {"fivenines":"compare","journal":4,"version":"0.2.0","engine":"5c0e…"}
 *     {"scenario":"2b3dcc0796ed5f06","seed":3,"wallSeconds":0.4,"metrics":{…}}
 *
 * Formats before 4 (numbered 3, 2 or not at all) name no engine, so their lines are kept and counted but never resumed.
 * The process that opens a journal must hold the lock of its folder (`folder-lock.ts`).
 */
import { closeSync, existsSync, openSync, readSync } from 'node:fs';
import { jsonParts, parseJson } from '../../files/json.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';
import { type Build, describeBuild, isSameBuild, type StoredBuild } from '../../process/build.ts';

const FORMAT = 4;

export interface JournalHeader extends StoredBuild {
  readonly fivenines: 'runs' | 'samples' | 'causes' | 'remedies' | 'compare' | 'hunt' | 'go test' | 'grade';
  /** Number of the format; absent in the oldest one. */
  readonly journal?: number;
  /** What else the command says of itself. */
  readonly [about: string]: unknown;
}

/** Whether `build` may use the lines below this header. Other lines stay in the file as they are. */
export const isWrittenBy = (header: JournalHeader, build: StoredBuild): boolean =>
  header.journal === FORMAT && isSameBuild(header, build);

/** The lines that another build has written to a journal. */
export interface ForeignWork {
  /** As `describeBuild` names it. */
  readonly build: string;
  readonly records: number;
  /** Whether the journal ends with work of this build. */
  readonly isLast: boolean;
}

export type JournalRecord = Readonly<Record<string, unknown>>;

export interface Journal {
  /** Throws the system's error; the file is what it was before then. */
  append(record: JournalRecord): void;
  /** Leaves out lines of which later ones say more, all of them or none. Throws the system's error. */
  prune(isOutdated: (record: JournalRecord, header: JournalHeader) => boolean): void;
  /** Length of the file when it was opened. */
  readonly bytes: number;
  /** In the order in which those builds first wrote. */
  readonly foreign: readonly ForeignWork[];
}

/**
 * Hands what is there to `take`, in the order written. Lines that were cut off by a kill are left out. `about`: the header of
 * what will be appended. Throws a UsageError if the user has a file of that name.
 */
export function openJournal(
  folder: OutputFolder,
  name: string,
  about: JournalHeader & Build,
  take: (record: JournalRecord, header: JournalHeader) => void,
): Journal {
  folder.requireWritable([name]);
  const file = folder.pathOf(name);
  const header = JSON.stringify(withFormat(about));
  const counts = new Map<string, number>();
  let lastWriter: string | undefined;
  const found = readJournal(file, (record, writer) => {
    lastWriter = isWrittenBy(writer, about) ? undefined : describeBuild(writer);
    if (lastWriter !== undefined) counts.set(lastWriter, 1 + (counts.get(lastWriter) ?? 0));
    take(record, writer);
  });
  const foreign = [...counts].map(([build, records]) => ({ build, records, isLast: build === lastWriter }));
  let { lastHeader: last, torn } = found;
  const write = (record?: JournalRecord): void => {
    function* linesAfter(size: number): Generator<string> {
      if (last !== header || size === 0) yield `${header}\n`;
      if (record === undefined) return;
      yield* jsonParts(record);
      yield '\n';
    }
    folder.append(name, linesAfter, torn);
    torn = undefined;
    last = header;
  };
  if (last === '') write();
  const prune: Journal['prune'] = (isOutdated) => folder.write(name, linesWithout(file, isOutdated));
  return { append: write, prune, bytes: found.bytes, foreign };
}

/** The number stands second, where people look for it. */
function withFormat({ fivenines, ...rest }: JournalHeader): JournalHeader {
  return { fivenines, journal: FORMAT, ...rest };
}

function* linesWithout(file: string, isOutdated: Parameters<Journal['prune']>[0]): Generator<string> {
  let header: JournalHeader | undefined;
  for (const { bytes } of readLines(file)) {
    const record = recordOf(bytes);
    if (typeof record?.fivenines === 'string') header = record as JournalHeader;
    else if (record === undefined || header === undefined || isOutdated(record, header)) continue;
    yield `${bytes}\n`;
  }
}

interface Found {
  readonly bytes: number;
  readonly lastHeader: string;
  /** Bytes of whole lines, where half a line follows them. */
  readonly torn: number | undefined;
}

function readJournal(file: string, take: (record: JournalRecord, header: JournalHeader) => void): Found {
  let header: JournalHeader | undefined;
  let lastHeader = '';
  let size = 0;
  try {
    for (const { bytes, whole } of readLines(file)) {
      if (!whole) return { lastHeader, bytes: size, torn: size };
      size += bytes.length + 1;
      const record = recordOf(bytes);
      if (typeof record?.fivenines === 'string') {
        header = record as JournalHeader;
        lastHeader = bytes.toString('utf8');
      } else if (header !== undefined && record !== undefined) take(record, header);
    }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
  return { lastHeader, bytes: size, torn: undefined };
}

export interface HeadedRecord {
  readonly record: JournalRecord;
  readonly header: JournalHeader;
}

/**
 * Reads the records of a journal without opening it for writing; none if the file is missing. Throws the system's
 * error.
 */
export function* readRecords(file: string): Generator<HeadedRecord> {
  if (!existsSync(file)) return;
  let header: JournalHeader | undefined;
  for (const { bytes, whole } of readLines(file)) {
    const record = whole ? recordOf(bytes) : undefined;
    if (typeof record?.fivenines === 'string') header = record as JournalHeader;
    else if (record !== undefined && header !== undefined) yield { record, header };
  }
}

/** undefined for what was cut off by a kill and written over since. */
function recordOf(line: Buffer): JournalRecord | undefined {
  try {
    const value = parseJson(line);
    return typeof value === 'object' && value !== null ? (value as JournalRecord) : undefined;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

export interface FileLine {
  /** Without its line feed. */
  readonly bytes: Buffer;
  /** False for what stands behind the last line feed. */
  readonly whole: boolean;
}

const LINE_FEED = 10;
const CHUNK_BYTES = 1 << 20;

/**
 * The lines of a file one after the other, as bytes: the file may be longer than any string, and a line as well. Throws the
 * system's error. `chunkBytes`: read at a time.
 */
export function* readLines(file: string, chunkBytes = CHUNK_BYTES): Generator<FileLine> {
  const handle = openSync(file, 'r');
  try {
    let begun: Buffer[] = [];
    for (;;) {
      const chunk = Buffer.allocUnsafe(chunkBytes);
      const read = readSync(handle, chunk);
      if (read === 0) break;
      let start = 0;
      for (let end = chunk.indexOf(LINE_FEED); end >= 0 && end < read; end = chunk.indexOf(LINE_FEED, start)) {
        begun.push(chunk.subarray(start, end));
        yield { bytes: joined(begun), whole: true };
        begun = [];
        start = end + 1;
      }
      if (start < read) begun.push(chunk.subarray(start, read));
    }
    if (begun.length > 0) yield { bytes: joined(begun), whole: false };
  } finally {
    closeSync(handle);
  }
}

const joined = (parts: readonly Buffer[]): Buffer => (parts.length === 1 ? parts[0] : Buffer.concat(parts));
