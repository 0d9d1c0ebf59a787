/** `.env` files and interpolation, as the Compose Specification has them. The environment of this process is never read. */

export type Variables = ReadonlyMap<string, string>;

/** Values that refer to each other could otherwise grow exponentially. */
const LENGTH_MAX = 100_000;
const DEPTH_MAX = 20;

/** The index of the brace that closes the one before `from`, or -1. */
function closingBrace(text: string, from: number): number {
  let depth = 1;
  for (let at = from; at < Math.min(text.length, from + 2000); at++) {
    depth += Number(text[at] === '{') - Number(text[at] === '}');
    if (depth === 0) return at;
  }
  return -1;
}

/** A variable without a value or a default remains, as `${NAME}`. */
export function interpolate(text: string, variables: Variables, depth = 0): string {
  const start = /\$(?:\$|([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(:?[-+?])?)/g;
  let result = '';
  let done = 0;
  for (let match = start.exec(text); match !== null && result.length < LENGTH_MAX; match = start.exec(text)) {
    const [, bare, braced, operator = ''] = match;
    const end = braced === undefined ? start.lastIndex - 1 : closingBrace(text, start.lastIndex);
    if (end < 0 || depth > DEPTH_MAX) continue;
    const name = bare ?? braced;
    const value = variables.get(name);
    const isSet = value !== undefined && !(value === '' && operator.startsWith(':'));
    const argument = (): string => interpolate(text.slice(start.lastIndex, end), variables, depth + 1);
    result += text.slice(done, match.index);
    if (name === undefined) result += '$';
    else if (operator.endsWith('+')) result += isSet ? argument() : '';
    else result += isSet ? value : operator.endsWith('-') ? argument() : `\${${name}}`;
    done = start.lastIndex = end + 1;
  }
  return (result + text.slice(done)).slice(0, Math.max(LENGTH_MAX, text.length));
}

const ENTRY =
  /^[ \t]*(?:export[ \t]+)?([\w.-]+)[ \t]*(?:$|[=:][ \t]*(?:'([^']{0,10000})'|"((?:\\.|[^"\\]){0,10000})"|(.*)))/gm;
/** Within double quotes. An escaped dollar sign is doubled, which protects it from interpolation. */
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', '"': '"', '\\': '\\', $: '$$' };

const unescaped = (text: string): string => text.replace(/\\(.)/g, (whole, letter) => ESCAPES[letter] ?? whole);

/**
 * The variables of several files, of which a later one overrides an earlier one. A value may use those of `outer`, or else earlier ones.
 * A name without a value gets that of `outer`.
 */
export function readVariables(texts: string | readonly string[], outer: Variables = new Map()): Map<string, string> {
  const own = new Map<string, string>();
  const visible = new Map(outer);
  const entries = [texts].flat().flatMap((text) => [
    ...text
      .replace(/^\uFEFF/, '')
      .replace(/\r\n?/g, '\n')
      .matchAll(ENTRY),
  ]);
  for (const [, name, literal, quoted, bare] of entries) {
    const template = quoted === undefined ? bare?.replace(/(^|\s)#.*/, '').trim() : unescaped(quoted);
    const value =
      literal ?? (template === undefined ? outer.get(name) : interpolate(template, visible).slice(0, 10_000));
    if (value === undefined) continue;
    own.set(name, value);
    if (!outer.has(name)) visible.set(name, value);
  }
  return own;
}
