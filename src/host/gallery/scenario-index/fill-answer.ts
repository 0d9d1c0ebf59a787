/** Puts measured values into the slots of a written answer. */
import { SECOND } from '../../../core/time.ts';
import { metricInfo } from '../../../engine/measure/metric-info.ts';
import { lookUpMetric } from '../../../engine/measure/metrics.ts';
import type { Summary } from '../../../engine/measure/result.ts';
import { createOverviewBuilder } from '../../../playground/engine/run-overview.ts';
import { formatFigure } from '../../../report/format.ts';
import type { Scenario } from '../../../scenario/scenario.ts';

/** Several times the events of a scene's first election. */
const ELECTION_EVENTS = 10_000;

/** No metric covers the first election, so it is read from the run that the playground shows. */
function firstElection(scenario: Scenario): { time: string; term: string } | undefined {
  const { lives } = createOverviewBuilder(scenario, scenario.seed).advance(ELECTION_EVENTS);
  const leaders = lives.flat().filter(({ state }) => state === 'leader');
  const [first] = leaders.sort((a, b) => a.from - b.from);
  return first && { time: formatFigure('seconds', first.from / SECOND), term: String(first.term) };
}

function slotText(slot: string, scenario: Scenario, summary: Summary): string | undefined {
  if (slot === 'firstElection.time') return firstElection(scenario)?.time;
  if (slot === 'firstElection.term') return firstElection(scenario)?.term;
  const value = lookUpMetric(summary, slot);
  if (value === undefined || !Number.isFinite(value)) return undefined;
  const { unit } = metricInfo(slot);
  // Rounding must not turn a share that is nearly complete into 100 %.
  return formatFigure(unit, unit === 'share' && value > 0.99 ? value : Number(value.toPrecision(3)));
}

/** Throws if the runs did not measure the value of a slot. */
export const fillAnswer = (written: string, scenario: Scenario, summary: Summary): string =>
  written.replace(/\{(.*?)\}/g, (_, slot: string) => {
    const text = slotText(slot, scenario, summary);
    if (text === undefined) throw new Error(`its answer in written-answers.ts needs ${slot}, which was not measured`);
    return text;
  });
