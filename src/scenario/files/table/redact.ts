/** What messages show of a recorded file, whose lines may hold tokens and personal data: at most the one cell that is wrong. */

/** A cell with more letters is no misspelt time or number, but text from another column. */
const LETTERS_MAX = 12;

/** Keeps the length of the text and its separators. */
export const redact = (text: string): string => text.replace(/[^\s,;|"{}[\]]/g, '*');

export const shownCell = (cell: string): string =>
  cell.replace(/\P{L}/gu, '').length > LETTERS_MAX ? redact(cell) : cell;

/** A value of a column that a filter names, without the credentials and the query of a URL. */
export const shownValue = (value: string): string => value.replace(/(?<=\/\/)[^/@\s]*@/, '…@').replace(/\?\S+/, '?…');
