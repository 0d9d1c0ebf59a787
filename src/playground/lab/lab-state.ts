/**
 * What the reader of a lab has chosen, and its address: `#lab=2&of=1x9k3f&lists=…&set=1_0&off=0.2&guess=1&picture=errors-over-time`.
 * An address holds only indices into the lab's own lists, so it cannot change the scenario in any other way. `lab-link.ts` decides
 * whether they still mean the same.
 */

import type { CompareAxis, CompareSpec } from '../../scenario/compare-spec.ts';
import { axisOfChanges } from '../../simulation/compare/changes.ts';
import type { LabSpec } from './lab-spec.ts';

export interface LabState {
  /** By control: the index of its value, or −1 for the value of the file. */
  readonly set: readonly number[];
  /** The values that are not ticked, as `axis.value`. */
  readonly off: readonly string[];
  /** The index of the predicted choice, or `SKIPPED`. Absent: the reader has yet to predict. */
  readonly guess?: number;
  /** The name of a picture. Absent: the main one. */
  readonly picture?: string;
}

export const SKIPPED = -1;

export const initialState = ({ controls = [] }: LabSpec): LabState => ({
  set: controls.map(({ initial }) => initial),
  off: [],
});

export const axesOf = ({ vary, changes }: CompareSpec): readonly CompareAxis[] =>
  changes ? [axisOfChanges(changes)] : vary;

/** By axis: the indices of its ticked values. */
export const tickedValues = (spec: LabSpec, off: LabState['off']): number[][] =>
  axesOf(spec).map(({ values }, axis) => [...values.keys()].filter((value) => !off.includes(`${axis}.${value}`)));

/** A comparison needs two variants, and changes need their baseline. */
export const mayLeaveOut = (spec: LabSpec, off: LabState['off']): boolean =>
  tickedValues(spec, off).reduce((variants, { length }) => variants * length, 1) >= 2 &&
  !(spec.changes && off.includes('0.0'));

/** `of`: the hash of the lab's text. `lists`: see `hashOfLists`. */
export function labAddress(scene: number, of: string, lists: string, { set, off, guess, picture }: LabState): string {
  const parts = { lab: scene, of, lists, set: set.join('_'), off: off.join('_'), guess, picture };
  const written = Object.entries(parts).map(([name, value]): [string, string] => [name, String(value ?? '')]);
  return `#${new URLSearchParams(written.filter(([, value]) => value !== ''))}`;
}

/** Undefined if the address does not fit the lab. */
export function readLabState(parts: URLSearchParams, spec: LabSpec): LabState | undefined {
  const { controls = [], prediction } = spec;
  const set = parts.get('set')?.split('_').map(Number) ?? initialState(spec).set;
  const off = parts.get('off')?.split('_') ?? [];
  const guess = parts.has('guess') ? Number(parts.get('guess')) : undefined;
  const fits =
    set.length === controls.length &&
    controls.every(({ values, initial }, i) => set[i] === initial || set[i] in values) &&
    (off.length === 0 || mayLeaveOut(spec, off)) &&
    (guess === undefined || guess === SKIPPED || guess in (prediction?.choices ?? []));
  return fits ? { set, off, guess, picture: parts.get('picture') ?? undefined } : undefined;
}
