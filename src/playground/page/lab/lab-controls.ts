/** The controls of a lab: tick boxes for the variants, sliders for quantities, and menus for other settings. */
import { html, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import type { ShownAxis } from '../../lab/lab-spec.ts';
import { mayLeaveOut } from '../../lab/lab-state.ts';
import type { LabSession } from './lab-session.ts';

function tickBoxes(lab: LabSession, axis: ShownAxis, index: number): TemplateResult {
  const boxes = axis.values.map((each, value) => {
    const key = `${index}.${value}`;
    const toggled = (): string[] =>
      lab.state.off.includes(key) ? lab.state.off.filter((each) => each !== key) : [...lab.state.off, key];
    const toggle = (): void => lab.update(mayLeaveOut(lab.spec, toggled()) ? { off: toggled() } : {});
    return html`<label><input type="checkbox" .checked=${live(!lab.state.off.includes(key))} ?disabled=${!mayLeaveOut(lab.spec, toggled())} @change=${toggle}>${each}</label>`;
  });
  return html`<fieldset><legend>${axis.title}</legend>${boxes}</fieldset>`;
}

function control(lab: LabSession, axis: ShownAxis, index: number): TemplateResult {
  const chosen = lab.state.set[index];
  const least = Math.min(0, lab.spec.controls?.[index].initial ?? 0);
  const textOf = (value: number): string => (value < 0 ? 'as in the file' : axis.values[value]);
  const choose = (event: Event): void =>
    lab.update({ set: lab.state.set.with(index, Number((event.target as HTMLInputElement).value)) });
  if (axis.isNumeric) {
    return html`<label class="setting"><span>${axis.title}: <b>${textOf(chosen)}</b></span>
      <input type="range" min=${least} max=${axis.values.length - 1} .value=${live(String(chosen))} aria-valuetext=${textOf(chosen)} @input=${choose}></label>`;
  }
  const options = [...new Set([least, ...axis.values.keys()])].map(
    (value) => html`<option value=${value} .selected=${live(value === chosen)}>${textOf(value)}</option>`,
  );
  return html`<label class="setting"><span>${axis.title}</span><select @change=${choose}>${options}</select></label>`;
}

/** The sliders and menus, followed by `more`. */
export const labSettings = (lab: LabSession, more: readonly TemplateResult[] = []): TemplateResult =>
  html`<div class="lab-controls">${lab.spec.shown.controls.map((axis, i) => control(lab, axis, i))}${more}</div>`;

export const labControls = (lab: LabSession): TemplateResult =>
  labSettings(
    lab,
    lab.spec.shown.axes.map((axis, i) => tickBoxes(lab, axis, i)),
  );
