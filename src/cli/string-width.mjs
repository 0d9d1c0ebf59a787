/**
 * Replaces string-width in the bundled program. That package takes longer to set up its Unicode tables than a small
 * scenario takes to run.
 */

/** Latin and Greek letters, and the signs of the program's own tables: a column each. */
export const NARROW =
  /^[ -~\u00a0-\u00ac\u00ae-\u02ff\u0391-\u03c9\u2010-\u2027\u2070-\u209c\u2190-\u22ff\u2500-\u259f✓✗]*$/;

// biome-ignore lint/suspicious/noControlCharactersInRegex: these are the colours of a terminal.
const COLOURS = /\u001b\[\d+m/g;

export default (text) => {
  const shown = typeof text === 'string' && text.replace(COLOURS, '');
  return shown !== false && NARROW.test(shown)
    ? shown.length
    : require('../../node_modules/string-width/index.js').default(text);
};
