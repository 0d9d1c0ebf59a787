/** Splits a metric's name, its title, or a user's name for it into words that can be compared. */
import { PERCENTILE_PATTERN, readPercentile } from '../../engine/measure/percentiles.ts';

/** Applied in this order to the text in lower case. */
const SPELLINGS: readonly (readonly [RegExp, string])[] = [
  [/\b(\d+(?:\.\d+)?)(?:st|nd|rd|th)?[ -]percentile\b/g, 'p$1'],
  [/\bresponse[ -]times?\b/g, 'latency'],
  [/\bhit[ -]ratio\b/g, 'hit rate'],
];

const SYNONYMS: ReadonlyMap<string, string> = new Map([
  ['average', 'mean'],
  ['avg', 'mean'],
  ['median', 'p50'],
  ['tail', 'p99'],
  ['maximum', 'max'],
  ['latencies', 'latency'],
  ['utilisation', 'utilization'],
]);

/** A percentile is one word, with its point. */
const WORD = new RegExp(`${PERCENTILE_PATTERN}(?![\\p{L}\\d])|[\\p{L}\\d]+`, 'gu');

const FILLERS: readonly string[] = ['of', 'the'];

/** `['p99', 'read', 'latency']` for "99th-percentile read latency". A plural stays one, because "failovers" is a count and "failover" a time. */
export function metricWords(text: string): string[] {
  const spelt = SPELLINGS.reduce(
    (before, [pattern, standard]) => before.replace(pattern, standard),
    text.replace(/([a-z\d])([A-Z][a-z\d])/g, '$1 $2').toLowerCase(),
  );
  return (spelt.match(WORD) ?? [])
    .filter((word) => !FILLERS.includes(word))
    .map((word) => SYNONYMS.get(word) ?? readPercentile(word) ?? word);
}
