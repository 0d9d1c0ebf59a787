/** What is simulated: each measurement as it is written, and again with its stated key if it has one. */
import { type Changes, FURTHER_CLIENTS, MEASUREMENTS, type Measurement } from './measurements.ts';

export interface Case {
  /** Its key in `simulated.json` and in `known-misses.ts`. */
  readonly name: string;
  readonly measurement: Measurement;
  readonly changes: Changes;
}

export const asWritten = (measurement: Measurement): Case => ({
  name: measurement.id,
  measurement,
  changes: measurement.set ?? {},
});

/** The case as it is written, if the measurement has no stated key. */
export function asStated(measurement: Measurement): Case {
  const { id, set, stated } = measurement;
  if (stated === undefined) return asWritten(measurement);
  return { name: `${id}, stated`, measurement, changes: { ...set, ...stated } };
}

export const CASES: readonly Case[] = [...MEASUREMENTS, ...FURTHER_CLIENTS].flatMap((each) =>
  each.stated === undefined ? [asWritten(each)] : [asWritten(each), asStated(each)],
);
