/** The scenarios of the campaign by their number. */

import type { ScenarioSource } from '../../../src/scenario/files/scenario-source.ts';
import { BUSY_KINDS, busyKindScenario } from './busy-kinds.ts';
import { type LongScenario, longScenario, sourceOf } from './long-scenarios.ts';
import { PARTIAL_OUTAGES, partialOutageScenario } from './partial-outages.ts';
import { REAL_RATES, type RealRateScenario, realRateScenario, realRateSource } from './real-rates.ts';

export type TestedScenario = LongScenario | RealRateScenario;

export function testedScenario(number: number): TestedScenario {
  const isIn = ({ first, count }: typeof REAL_RATES): boolean => first <= number && number < first + count;
  if (isIn(PARTIAL_OUTAGES)) return partialOutageScenario(number);
  if (isIn(BUSY_KINDS)) return busyKindScenario(number);
  return isIn(REAL_RATES) ? realRateScenario(number) : longScenario(number);
}

/** `budget`: see `sourceOf`. A scenario with a real rate has no objective. */
export const testedSource = (tested: TestedScenario, budget?: number): ScenarioSource =>
  'system' in tested ? sourceOf(tested, budget) : realRateSource(tested.year);
