/** Makes untrusted text safe to display. */

/**
 * Matches invisible characters that move the cursor, reverse the text direction or hide words: control and format
 * characters, line separators, lone surrogates, and the two code points that XML forbids besides. Joiners are kept, because Persian, Indic scripts and emoji sequences
 * need them, and so are the tag characters of flags such as Scotland's.
 */

const HIDDEN =
  /(?![\u200c\u200d])(?!(?<=\u{1f3f4}[\u{e0020}-\u{e007f}]*)[\u{e0020}-\u{e007f}])[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}\ufffe\uffff]/gu;

/** Replaces each hidden character separately. By default it is removed. */
export const replaceHidden = (text: string, instead: (character: string) => string = () => ''): string =>
  text.replace(HIDDEN, instead);

/** Shows hidden characters as `\u001b`, so that JSON in the text keeps its meaning. Line feeds and tabs stay. */
export const escapeHidden = (text: string): string =>
  replaceHidden(text, (character) =>
    character.replace(/[^\n\t]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`),
  );

/**
 * Formats a CSV field (RFC 4180): quoted if necessary, and empty if there is no value. Text that a spreadsheet would
 * take for a formula gets an apostrophe in front (OWASP, "CSV Injection"); numbers stay numbers, as text too.
 */
export function csvField(cell: string | number | boolean | null | undefined): string {
  if (cell === null || cell === undefined) return '';
  if (typeof cell !== 'string') return String(cell);
  const formula = /^[=+\-@\uff1d\uff0b\uff0d\uff20\t\r\n\0]/.test(cell) && !/^[+-]\d+(\.\d+)?(e[+-]?\d+)?$/i.test(cell);
  const text = formula ? `'${cell}` : cell;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
