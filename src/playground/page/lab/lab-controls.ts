/** The controls of a lab: tick boxes for the variants, sliders for quantities, and menus for other settings. */
import { html, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { axisTitle, valueText } from '../../../report/comparison/axis-words.ts';
import { describeAxes } from '../../../simulation/compare/axes.ts';
import type { Axis } from '../../../simulation/compare/comparison.ts';
import { axesOf, mayLeaveOut } from '../../lab/lab-state.ts';
import type { LabSession } from './lab-session.ts';

function tickBoxes(lab: LabSession, axis: Axis, index: number): TemplateResult {
  const boxes = axis.values.map((each, value) => {
    const key = `${index}.${value}`;
    const toggled = (): string[] =>
      lab.state.off.includes(key) ? lab.state.off.filter((each) => each !== key) : [...lab.state.off, key];
    const toggle = (): void => lab.update(mayLeaveOut(lab.spec, toggled()) ? { off: toggled() } : {});
    return html`<label><input type="checkbox" .checked=${live(!lab.state.off.includes(key))} ?disabled=${!mayLeaveOut(lab.spec, toggled())} @change=${toggle}>${valueText(each)}</label>`;
  });
  return html`<fieldset><legend>${axisTitle(axis)}</legend>${boxes}</fieldset>`;
}

function control(lab: LabSession, axis: Axis, index: number): TemplateResult {
  const chosen = lab.state.set[index];
  const least = Math.min(0, lab.spec.controls?.[index].initial ?? 0);
  const textOf = (value: number): string => (value < 0 ? 'as in the file' : valueText(axis.values[value]));
  const choose = (event: Event): void =>
    lab.update({ set: lab.state.set.with(index, Number((event.target as HTMLInputElement).value)) });
  if (axis.values[0].number !== null) {
    return html`<label class="setting"><span>${axisTitle(axis)}: <b>${textOf(chosen)}</b></span>
      <input type="range" min=${least} max=${axis.values.length - 1} .value=${live(String(chosen))} aria-valuetext=${textOf(chosen)} @input=${choose}></label>`;
  }
  const options = [...new Set([least, ...axis.values.keys()])].map(
    (value) => html`<option value=${value} .selected=${live(value === chosen)}>${textOf(value)}</option>`,
  );
  return html`<label class="setting"><span>${axisTitle(axis)}</span><select @change=${choose}>${options}</select></label>`;
}

export const labControls = (lab: LabSession): TemplateResult =>
  html`<div class="lab-controls">${describeAxes(lab.spec.controls ?? []).map((axis, i) => control(lab, axis, i))}
    ${describeAxes(axesOf(lab.spec)).map((axis, i) => tickBoxes(lab, axis, i))}</div>`;
