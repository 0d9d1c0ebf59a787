/** Texts as YAML scalars that read back the same, in brackets or not: without quotes where that is safe. */
import { isNothing, type TreeNode } from '../yaml/tree.ts';

/** Words of harmless characters with single spaces between them. */
const PLAIN = /^[\p{L}\p{N}_.][\p{L}\p{N}_./@%+<>=!#'()-]*(?: [\p{L}\p{N}_./@%+<>=!'()-]+)*$/u;
/** Plain scalars that YAML readers would not take as strings. */
const OTHERWISE_READ = /^(?:null|true|false|[-+]?\.?\d[\d_.]*(?:e[-+]?\d+)?|[-+]?\.(?:inf|nan)|\.+|-+)$/i;
const PRINTABLE = /^[ -~]*$/;

/** YAML's double-quoted escapes include those of JSON; what is invisible is escaped as well, but for joiners. */
const escaped = (text: string): string =>
  JSON.stringify(text).replace(
    /[\u007f-\u00a0\u00ad\u061c\u200b\u200e\u200f\u2028-\u202f\u2060-\u206f\ufeff\ufff0-\uffff]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/** In quotes. */
const quoted = (text: string): string => (PRINTABLE.test(text) ? `'${text.replaceAll("'", "''")}'` : escaped(text));

export const printText = (text: string): string =>
  PLAIN.test(text) && !OTHERWISE_READ.test(text) ? text : quoted(text);

/** The description of a scenario: folded over lines where it is a paragraph, else as any other text. */
const WIDTH = 118;
/** Words with single spaces between them: what folding gives back as it was. */
const PARAGRAPH = /^[!-~\p{L}\p{N}\p{P}\p{S}]+(?: [!-~\p{L}\p{N}\p{P}\p{S}]+)*$/u;

const fold = (text: string): string[] => {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const line = lines.at(-1);
    if (line !== undefined && line.length + 1 + word.length <= WIDTH) lines[lines.length - 1] = `${line} ${word}`;
    else lines.push(word);
  }
  return lines;
};

/** `indent`: of the lines below the key; as it is for a key at the top of the file. */
export const printProse = (text: string, indent = '  '): string => {
  const newline = text.endsWith('\n') ? 1 : 0;
  const paragraph = text.slice(0, text.length - newline);
  if (!PARAGRAPH.test(paragraph) || (newline === 0 && text.length < WIDTH / 2)) return printText(text);
  return [newline === 0 ? '>-' : '>', ...fold(paragraph).map((line) => `${indent}${line}`)].join('\n');
};

/** Numbers, quantities, ranges and words, which need no quotes wherever they stand. */
const NEEDS_NO_QUOTES = /^[\w.+%/-]+$/;

/** A part of a YAML document on one line, as in `--set`: read again, it is the same tree. */
export const printTree = (node: TreeNode): string => {
  switch (node.type) {
    case 'scalar':
      if (isNothing(node)) return 'null';
      return node.plain && NEEDS_NO_QUOTES.test(node.text) ? node.text : printText(node.text);
    case 'list':
      return `[${node.items.map(printTree).join(', ')}]`;
    case 'map':
      return `{${node.entries.map(({ key, value }) => `${printText(key.text)}: ${printTree(value)}`).join(', ')}}`;
  }
};
