/**
 * Replaces string-width in the bundled program. That package takes longer to set up its Unicode tables than a small
 * scenario takes to run.
 */

/** Latin and Greek letters, and the signs of the program's own tables: a column each. */
export const NARROW =
  /^[ -~\u00a0-\u00ac\u00ae-\u02ff\u0391-\u03c9\u2010-\u2027\u2070-\u209c\u2190-\u22ff\u2500-\u259f✓✗]*$/;

export default (text) =>
  typeof text === 'string' && NARROW.test(text)
    ? text.length
    : require('../../node_modules/string-width/index.js').default(text);
