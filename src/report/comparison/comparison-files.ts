/** What programs read of a comparison: comparison.json and values.csv. */
import type { Comparison } from '../../compare/comparison.ts';
import { csvField } from '../../core/sanitize-text.ts';
import { answerSentence } from './headline.ts';

/**
 * The text of comparison.json: the answer first, and all on one line but for `values`, of which each variant has one. In
 * parts: whole it may be longer than a string can be.
 */
export function* comparisonToJson(comparison: Comparison): Generator<string> {
  const { values, ...rest } = comparison;
  yield `${JSON.stringify({ answer: answerSentence(comparison), ...rest }).slice(0, -1)},"values":[`;
  for (const [variant, row] of values.entries()) {
    yield `${variant === 0 ? '' : ','}\n[`;
    for (const [seed, figures] of row.entries()) yield `${seed === 0 ? '' : ','}${JSON.stringify(figures)}`;
    yield ']';
  }
  yield '\n]}\n';
}

/**
 * Everything measured as tidy CSV (RFC 4180, line feeds; Wickham, "Tidy Data", 2014): a row for each variant, seed and
 * metric, a column for each axis. A figure that a run does not have is an empty field. Yields parts of the text, one a run:
 * whole it may be longer than a string can be.
 */
export function* valuesToCsv({ axes, variants, seeds, metrics, values }: Comparison): Generator<string> {
  yield `${['variant', ...axes.map(({ label }) => label), 'seed', 'metric', 'value'].map(csvField).join(',')}\n`;
  const names = metrics.map(({ name }) => csvField(name));
  for (const [variant, { name, at }] of variants.entries()) {
    const begin = [name, ...at.map((value, axis) => axes[axis].values[value].text)].map(csvField).join(',');
    for (const [column, seed] of seeds.entries()) {
      let part = '';
      for (const [row, metric] of names.entries()) {
        part += `${begin},${seed},${metric},${values[variant][column][row] ?? ''}\n`;
      }
      yield part;
    }
  }
}
