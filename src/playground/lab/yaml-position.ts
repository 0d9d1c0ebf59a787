/** Where the cursor stands in a YAML text. A parser would give up on half-typed text, so this only follows indentation and brackets. */

export interface YamlPosition {
  /** The keys that lead to the cursor. An item of a list is `0`. */
  readonly path: readonly string[];
  /** `either`: an item of a list, or a line below a key, which may become a key or a value. */
  readonly expects: 'key' | 'value' | 'either';
  /** The word before the cursor. */
  readonly typed: string;
  /** The plain values before the cursor, by their paths with dots; empty for a key with any other value. */
  readonly known: ReadonlyMap<string, string>;
}

interface OpenNode {
  /** The column of a block's keys or dashes. Absent within brackets. */
  readonly indent?: number;
  /** `0` in a list; absent in a mapping that awaits its next key. */
  key?: string;
  readonly isList: boolean;
}

const TOKEN = /\n|#.*|"(?:\\.|[^"\\\n])*"|'[^'\n]*'|[{}[\],]|[-:](?=\s)|(?:[^\s{}[\],:]|:(?!\s)| +(?=[^\s{}[\],:#]))+/g;

export function yamlPosition(before: string): YamlPosition {
  const [typed] = /[\w.*-]*$/.exec(before.slice(-200)) as RegExpExecArray;
  const text = before.slice(0, before.length - typed.length);
  const open: OpenNode[] = [];
  const known = new Map<string, string>();
  const path = (): string[] => open.flatMap(({ key }) => key ?? []);
  const isInBrackets = (): boolean => open.length > 0 && open.at(-1)?.indent === undefined;
  /** A dash may stand in the column of the key that it belongs to. */
  const closeBlocks = (column: number, keepsKey: boolean): void => {
    const closes = ({ indent = -1, isList }: OpenNode): boolean =>
      indent > column || (indent === column && (isList || !keepsKey));
    while (open.length > 0 && closes(open[open.length - 1])) open.pop();
  };
  let lineStart = 0;
  let word = { text: '', column: 0 };
  for (const { 0: found, index } of text.matchAll(TOKEN)) {
    const token = found.trim();
    const column = index + Math.max(0, found.search(/\S/)) - lineStart;
    const top = open.at(-1);
    if (found === '\n') lineStart = index + 1;
    else if (token === '{' || token === '[') open.push({ isList: token === '[', key: token === '[' ? '0' : undefined });
    else if (token === '}' || token === ']') open.length -= Number(isInBrackets());
    else if (token === ',' && top && isInBrackets() && !top.isList) top.key = undefined;
    else if (/^-(\s|$)/.test(token) && !isInBrackets()) {
      closeBlocks(column, true);
      open.push({ indent: column, key: '0', isList: true });
      word = { text: token.slice(1).trim(), column: column + 2 };
    } else if (token === ':') {
      if (top && isInBrackets()) top.key = top.isList ? top.key : word.text;
      else {
        closeBlocks(word.column, false);
        open.push({ indent: word.column, key: word.text, isList: false });
      }
      known.set(path().join('.'), '');
    } else if (token !== ',' && !token.startsWith('#')) {
      word = { text: token.replace(/^["']|["']$/g, ''), column };
      if (/:\s*$/.test(text.slice(lineStart, index))) known.set(path().join('.'), word.text);
    }
  }
  const line = text.slice(lineStart);
  const top = open.at(-1);
  if (isInBrackets() && top) return { path: path(), expects: top.key === undefined ? 'key' : 'value', typed, known };
  if (line.trim() === '') closeBlocks(line.length, false);
  return { path: path(), expects: /^[\s-]*$/.test(line) ? 'either' : 'value', typed, known };
}
