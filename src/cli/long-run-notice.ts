/** Tells the user before the first run that a command will take long, and why. */
import { SECOND } from '../core/time.ts';
import { formatDuration } from '../core/units/format-quantity.ts';
import { EVENTS_OF_HOURS } from '../scenario/cost-estimate.ts';
import { expectedCost } from '../scenario/expected-cost.ts';
import type { Scenario } from '../scenario/scenario.ts';

const EVENTS_PER_CPU_SECOND = 1e6;
/** Five minutes of one core. */
const LONG = 300 * EVENTS_PER_CPU_SECOND;

/** `scenarios`: the variants of a comparison, or a single one. Undefined if they are quick, or if the parser has warned already. */
export function longRunNotice(scenarios: readonly Scenario[], skip: boolean): string | undefined {
  const costs = scenarios.map((scenario) => expectedCost(scenario, skip));
  const events = costs.reduce((sum, cost) => sum + cost.events, 0);
  if (events < LONG || (skip && costs.length === 1 && events > EVENTS_OF_HOURS)) return undefined;
  const { reason } = costs.reduce((most, cost) => (cost.events > most.events ? cost : most));
  const runs = scenarios.reduce((sum, scenario) => sum + scenario.runs, 0);
  const time = formatDuration(roughly(events / EVENTS_PER_CPU_SECOND) * SECOND);
  return `${runs === 1 ? 'this run' : `these ${runs} runs`} will take roughly ${time} of CPU time, because ${reason}`;
}

/** One digit of minutes, hours or days. */
function roughly(seconds: number): number {
  const unit = [86_400, 3600].find((each) => seconds >= each) ?? 60;
  return Number((seconds / unit).toPrecision(1)) * unit;
}
