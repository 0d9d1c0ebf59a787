/** Calls `RunOptions.onProgress`. Each method returns whether the run may continue. */

import type { Simulation } from '../build-simulation.ts';
import { type Shortcut, WorkForecast } from '../work-forecast.ts';
import { SLICES } from './drivers/every-event.ts';
import type { RunOptions } from './run-options.ts';

/** A slice with more events reports its progress after each part of this many. */
export const EVENTS_PER_REPORT = 20_000;
/** The plain run's share of the progress, if rare-event cycles follow it. */
const PLAIN_SHARE = 0.5;

export class ProgressReporter {
  private readonly simulation: Simulation;
  private readonly onProgress: RunOptions['onProgress'];
  private readonly forecast: WorkForecast | undefined;
  /** The slice and the kernel's count of events when a report was last due. */
  private slice = 0;
  private events: number;

  /** Call when the warm-up has been run. */
  constructor(simulation: Simulation, shortcut: Shortcut | undefined, onProgress: RunOptions['onProgress']) {
    this.simulation = simulation;
    this.onProgress = onProgress;
    this.forecast = onProgress && new WorkForecast(simulation, shortcut);
    this.events = simulation.kernel.events;
  }

  readonly report = (): boolean => {
    const { scenario, kernel, start, end } = this.simulation;
    const scale = scenario.rareEvents === undefined ? 1 : PLAIN_SHARE;
    const share = Math.min(1, (kernel.now - start) / (end - start));
    const work = this.forecast?.update() ?? 0;
    return this.onProgress?.(scale * share, scale * work) !== false;
  };

  /** Reports once in each slice of the measured period, and after every `EVENTS_PER_REPORT` events. */
  reportIfDue(): boolean {
    const { kernel, start, end } = this.simulation;
    const slice = Math.floor(((kernel.now - start) / (end - start)) * SLICES);
    if (slice === this.slice && kernel.events < this.events + EVENTS_PER_REPORT) return true;
    this.slice = slice;
    this.events = kernel.events;
    return this.report();
  }

  /** `done`: the completed share of the rare-event cycles, which took `cycleEvents` if they run on the kernel. */
  reportCycles(done: number, plainEvents: number, cycleEvents?: number): boolean {
    const share = PLAIN_SHARE + (1 - PLAIN_SHARE) * done;
    // The cycles can be thousands of times the work of the plain run.
    const work = cycleEvents && done > 0 ? (plainEvents + cycleEvents) / (plainEvents + cycleEvents / done) : share;
    return this.onProgress?.(share, work) !== false;
  }
}
