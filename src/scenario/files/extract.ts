/**
 * An extract stands in for a recorded file in a page. It holds only what the scenario read from the file, such as times, counts and
 * hashes of keys, because the rest may be secret.
 */
import { type Extract, type FileText, UnreadableRest } from './scenario-source.ts';

const HEADER = '# Values extracted by fivenines\n';

export const printExtract = (extract: Extract): string => HEADER + JSON.stringify(extract);

/** Opens a file of a page. A file on disk is never taken for an extract, because the values of an extract are not validated. */
export const openEmbedded = (text: string): FileText =>
  text.startsWith(HEADER) ? { ok: true, text: '', extract: JSON.parse(text.slice(HEADER.length)) } : { ok: true, text };

/**
 * Returns the result of `read`, which must be plain JSON, or what the file's extract holds for `reading`. Throws `UnreadableRest` if
 * the extract was made with other options.
 */
export function readOrExtract<T>(file: FileText, reading: object, read: () => T): T {
  const key = JSON.stringify(reading);
  if (file.extract !== undefined) {
    if (Object.hasOwn(file.extract, key)) return file.extract[key] as T;
    throw new UnreadableRest(
      'this page holds only the values that the original scenario read, so keep its options for the file',
    );
  }
  const value = read();
  if (file.collect !== undefined) file.collect[key] = value;
  return value;
}
