/** The text of a data file that `site/tables.mjs` renders. White space inside a cell becomes one space. */
export const tabSeparated = (rows: readonly (readonly string[])[]): string =>
  rows.map((cells) => `${cells.map((cell) => cell.replace(/\s+/g, ' ')).join('\t')}\n`).join('');
