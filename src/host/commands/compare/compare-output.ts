/** What `compare` hands to its caller. */

import { comparisonToJson } from '../../../report/comparison/comparison-files.ts';
import type { ClassRanking } from '../../../simulation/compare/class-ranking.ts';
import type { Comparison } from '../../../simulation/compare/comparison.ts';
import type { TippingMap } from '../../../simulation/compare/tipping-map.ts';
import { tippingToJson } from '../../campaigns/compare/map-tipping.ts';
import type { CommandCaller } from '../parts/caller.ts';

export type CompareOutput =
  | { readonly kind: 'comparison'; readonly comparison: Comparison }
  | { readonly kind: 'tipping map'; readonly map: TippingMap }
  | { readonly kind: 'class ranking'; readonly ranking: ClassRanking };

export interface CompareCaller extends CommandCaller {
  /** Called at most once. `path`: the file to look at; undefined with --no-report. */
  onAnswer(output: CompareOutput, path: string | undefined): void | Promise<void>;
}

/** The text of --json, in parts. */
export function outputToJson(output: CompareOutput): Iterable<string> {
  if (output.kind === 'comparison') return comparisonToJson(output.comparison);
  return [output.kind === 'tipping map' ? tippingToJson(output.map) : `${JSON.stringify(output.ranking)}\n`];
}
