/** Reads `export const metrics = {…}` from the text of a one-function file, because its code runs only within simulations. */
import type { MeteredAlgorithm } from '../own-metrics.ts';

const START = /\bconst\s+metrics\s*=(?=\s*\{)/;
/** A comment, a string, a word, or any other character. */
const TOKEN = /\/\/.*|\/\*[\s\S]*?\*\/|'[^'\n]*'|"[^"\n]*"|\w+|\S/g;

function asJson(token: string, next: string | undefined): string {
  if (token.startsWith("'")) return JSON.stringify(token.slice(1, -1));
  if (token === ',' && next === '}') return '';
  return next === ':' && !token.startsWith('"') ? `"${token}"` : token;
}

/** Undefined unless the value is an object literal of plain texts and booleans. */
export function exportedMetrics(text: string): MeteredAlgorithm['metrics'] {
  const tokens = (text.split(START)[1]?.match(TOKEN) ?? []).filter((token) => !/^\/[/*]/.test(token));
  let depth = 0;
  const end = tokens.findIndex((token) => {
    depth += Number(token === '{') - Number(token === '}');
    return depth === 0;
  });
  try {
    return JSON.parse(
      tokens
        .slice(0, end + 1)
        .map((token, i) => asJson(token, tokens[i + 1]))
        .join(''),
    );
  } catch {
    return undefined;
  }
}
