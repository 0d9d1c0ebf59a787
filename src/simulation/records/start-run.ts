/** A run that its caller advances step by step, for example to train an agent between the steps. */

import { type Micros, SECOND, toSeconds } from '../../core/time.ts';
import type { RunResult } from '../../engine/measure/result.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { beginRun, endRun, nextStop } from '../run-scenario.ts';
import { type RecordRows, type RowTakers, TABLE_NAMES, type TableName } from './tables.ts';

/** By table. A table without rows is an empty list. */
export type StepRows = { readonly [Table in TableName]: RecordRows[Table][] };

export interface StartedRun {
  /** Seconds since the end of the warm-up. */
  readonly now: number;
  /** Whether the scenario's duration has passed. */
  readonly isOver: boolean;
  /**
   * Simulates this many seconds, or the rest of the run, and returns the rows that have become complete. The last step also has
   * all that was in flight at the end. Throws a RangeError unless `seconds` is at least a microsecond.
   */
  advance(seconds: number): StepRows;
  /** Simulates the rest without keeping its rows. The result is that of `runScenario` with `skip: false`. */
  finish(): RunResult;
}

const shown = (value: unknown): string => (typeof value === 'number' ? String(value) : JSON.stringify(value));

const emptyRows = (): StepRows => ({ requests: [], jobs: [], failovers: [], scaling: [], values: [] });

/** Simulates the warm-up of the scenario, and returns its run at time 0. No time is skipped. Throws a TypeError for a wrong argument. */
export function startRun(scenario: Scenario, seed: number): StartedRun {
  if (typeof scenario?.duration !== 'number')
    throw new TypeError('startRun takes a parsed scenario: startRun(parseScenario({ name, text }).scenario, 1)');
  if (!Number.isSafeInteger(seed)) throw new TypeError(`startRun takes a whole number as its seed, not ${shown(seed)}`);
  let rows: StepRows | undefined = emptyRows();
  const takerOf = (table: TableName) => (row: never) => void rows?.[table].push(row);
  const options = {
    skip: false,
    records: Object.fromEntries(TABLE_NAMES.map((name) => [name, takerOf(name)])) as RowTakers,
  };
  const { run, progress } = beginRun(scenario, seed, options);
  const { simulation, driver, observer, records } = run;
  const { kernel, end } = simulation;
  let stop = nextStop(run);
  let result: RunResult | undefined;
  let failure: { readonly error: unknown } | undefined;

  /** The observers look only at the stops of an uninterrupted run, so that the steps cannot change what they measure. */
  function simulateUntil(time: Micros): void {
    while (kernel.now < time) {
      driver.advance(Math.min(stop, time), Number.POSITIVE_INFINITY);
      if (kernel.now < stop) break;
      observer.look(kernel.now);
      stop = nextStop(run);
    }
    if (kernel.now >= end) result ??= endRun(run, progress, options);
    else records?.addFailovers(observer.endedFailovers());
  }

  /** An error leaves an event half handled, so the run cannot go on. */
  function advanceTo(time: Micros): void {
    if (failure !== undefined) throw failure.error;
    try {
      simulateUntil(time);
    } catch (error) {
      failure = { error };
      throw error;
    }
  }

  return {
    get now() {
      return toSeconds(Math.min(kernel.now, end));
    },
    get isOver() {
      return result !== undefined;
    },
    advance(seconds) {
      const length = typeof seconds === 'number' ? Math.round(seconds * SECOND) : Number.NaN;
      if (!(length >= 1))
        throw new RangeError(`advance takes a number of seconds from 0.000001 on, not ${shown(seconds)}`);
      const step = rows ?? emptyRows();
      advanceTo(Math.min(kernel.now + length, end));
      rows = emptyRows();
      return step;
    },
    finish() {
      rows = undefined;
      advanceTo(end);
      return result as RunResult;
    },
  };
}
