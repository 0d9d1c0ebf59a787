/** The line that chooses an algorithm in a scenario, with one of its options: `balancer: {peak-ewma: {d: 2}}`. */
import type { Parameters } from '../core/parameters.ts';
import { printValue } from '../scenario/print/print-algorithm.ts';
import { inBrackets, mapping, type WrittenField } from '../scenario/print/yaml-layout.ts';

/** The options that have an example, or else the first option that has a default. */
function shownOptions(options: Parameters): WrittenField[] {
  const all = Object.entries(options);
  const examples = all.flatMap(([name, { example }]): WrittenField[] =>
    example === undefined ? [] : [[name, example]],
  );
  const defaults = all.flatMap(([name, option]): WrittenField[] =>
    option.default === undefined ? [] : [[name, printValue(option, option.default)]],
  );
  return examples.length > 0 ? examples : defaults.slice(0, 1);
}

/**
 * `place` is the line with `CHOICE` for the algorithm and its options. Where the options have a key of their own, it has `NAME` and
 * `OPTIONS` instead.
 */
export function algorithmExample(place: string, name: string, options: Parameters): string {
  const shown = mapping(...shownOptions(options));
  const choice = shown.fields.length === 0 ? name : inBrackets(mapping([name, shown]));
  const parts: Readonly<Record<string, string>> = { CHOICE: choice, NAME: name, OPTIONS: inBrackets(shown) };
  return place.replace(/CHOICE|NAME|OPTIONS/g, (part) => parts[part]);
}
