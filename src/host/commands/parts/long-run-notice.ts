/** Tells the user that a command will take long, and why. The estimate is measured on the first seconds of its runs. */

import { SECOND } from '../../../core/time.ts';
import { formatCount, formatDuration } from '../../../core/units/format-quantity.ts';
import type { ChosenMethod } from '../../../engine/measure/estimate-result.ts';
import { plannedChanges } from '../../../engine/service-runtime/planned-changes.ts';
import { whyAllIsSimulated } from '../../../scenario/fast-forward-eligibility.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { occurrencesOf } from '../../../scenario/simulated-seconds.ts';
import { SAMPLE_EVENTS_LIMIT } from '../../../simulation/shortcuts/incidents/sample/run-sample.ts';

/** In CPU-seconds. Most of a shorter pilot would be start-up and compilation. */
const PILOT = 5;
const LONG = 300;
const SHORT = 60;
const SILENT = 30;
const HOURS = 3600;
/** The notice is repeated if the estimate has changed by this factor. */
const REVISED = 3;

export interface LongRuns {
  /** The variants of a comparison, or a single scenario. */
  readonly scenarios: readonly Scenario[];
  /** How many runs are made in all. */
  readonly runs: number;
  readonly skip: boolean;
  /** Present if it has been announced. */
  readonly method?: ChosenMethod | undefined;
}

export const cpuSecondsOfProcess = (): number => {
  const { user, system } = process.cpuUsage();
  return (user + system) / SECOND;
};

/** Returns the function to call now and then with the share of the work that has been done since this call. */
export function watchRunTime(
  { scenarios, runs, skip, method }: LongRuns,
  say: (notice: string) => void,
  cpuSeconds: () => number = cpuSecondsOfProcess,
): (share: number) => void {
  const begin = cpuSeconds();
  let told: { readonly total: number; readonly after: number } | undefined;
  return (share) => {
    const spent = cpuSeconds() - begin;
    if (share <= 0 || spent < (told === undefined ? PILOT : 2 * told.after)) return;
    const total = spent / share;
    if (told === undefined ? total - spent < LONG : Math.max(total / told.total, told.total / total) < REVISED) return;
    const subject = runs === 1 ? 'this run' : `these ${runs} runs`;
    const time = `${subject} will take roughly ${roughTime(total)} of CPU time`;
    // The product itself has then ruled out the fast-forward, and has said why.
    const reason = method?.rulesOutFastForward ? '' : reasonOf(scenarios, skip);
    say(told === undefined ? time + reason : `revised estimate: ${time}`);
    told = { total, after: spent };
  };
}

/** Returns the function to call after each round of an estimate, with the events that it has made and those that it still needs. */
export function watchEstimateTime(
  say: (notice: string) => void,
  cpuSeconds: () => number = cpuSecondsOfProcess,
): (made: number, left: Record<'least' | 'most', number>) => void {
  const begin = cpuSeconds();
  let told = SHORT / REVISED;
  return (made, left) => {
    const perEvent = (cpuSeconds() - begin) / made;
    const least = perEvent * left.least;
    const most = perEvent * left.most;
    const isOpen = most >= HOURS && least < HOURS;
    const seconds = isOpen ? HOURS : least;
    if (seconds < REVISED * told) return;
    told = seconds;
    const time = isOpen ? 'may take hours' : `need at least ${roughTime(least)} of CPU time`;
    say(`the remaining samples ${time}`);
  };
}

/** Tells the user once if no sample has ended for long, since a forecast needs finished ones. `restart` is for the end of each. */
export function watchSilentSamples(
  say: (notice: string) => void,
  cpuSeconds: () => number = cpuSecondsOfProcess,
): { restart(): void; end(): void } {
  let since = cpuSeconds();
  const timer = setInterval(() => {
    if (cpuSeconds() - since < SILENT) return;
    clearInterval(timer);
    const limit = formatCount(SAMPLE_EVENTS_LIMIT);
    say(`no sample has ended in ${SILENT} CPU-seconds. One may take up to ${limit} events, or several minutes`);
  }, 1000).unref();
  return {
    restart() {
      since = cpuSeconds();
    },
    end: () => clearInterval(timer),
  };
}

function reasonOf(scenarios: readonly Scenario[], skip: boolean): string {
  if (!skip) return ', because --no-skip simulates every second';
  const [obstacle] = scenarios.flatMap((scenario) => whyAllIsSimulated(scenario) ?? []);
  if (obstacle !== undefined) return `, because ${obstacle}`;
  const [scenario] = scenarios;
  const planned = plannedChanges(scenario.services, scenario.maintenance).length;
  const count = Math.round(scenario.faults.reduce((sum, fault) => sum + occurrencesOf(fault, scenario), planned));
  if (count < 2) return '';
  return `; a run has about ${formatCount(count)} faults and planned changes, and the time around each is simulated in full`;
}

/** One digit of seconds, minutes, hours or days. */
export function roughTime(seconds: number): string {
  const unit = [86_400, 3600, 60].find((each) => seconds >= each) ?? 1;
  return formatDuration(Math.max(1, Number((seconds / unit).toPrecision(1))) * unit * SECOND);
}
