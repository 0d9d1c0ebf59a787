import type { LabSpec } from './lab-spec.ts';
import { axesOf, type LabState, mayLeaveOut } from './lab-state.ts';

/**
 * The state that chooses the same values in another version of the lab. A control whose value in the file differs between the two
 * takes the value of the file, so that an edit has its effect.
 */
export function carryState(state: LabState, from: LabSpec, to: LabSpec): LabState {
  const { controls: before = [] } = from;
  const set = (to.controls ?? []).map(({ path, values, initial }) => {
    const index = before.findIndex((control) => control.path === path);
    const old = before[index];
    if (old === undefined || old.values[old.initial] !== values[initial]) return initial;
    const chosen = values.indexOf(old.values[state.set[index]]);
    return chosen < 0 ? initial : chosen;
  });
  const off = axesOf(to).flatMap(({ path, values }, axis) => {
    const index = axesOf(from).findIndex((old) => old.path === path);
    const isOff = (value: string): boolean =>
      state.off.includes(`${index}.${axesOf(from)[index]?.values.indexOf(value)}`);
    return values.flatMap((value, i) => (isOff(value) ? `${axis}.${i}` : []));
  });
  return { ...state, set, off: mayLeaveOut(to, off) ? off : [] };
}
