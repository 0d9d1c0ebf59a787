/** The calls of a student's rule: their arguments, their results, and whether the violation needs them. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { describeNeeded, NONE_NEEDED } from '../../walkthrough/messages.ts';
import type { NeededDecision, Walkthrough, WalkthroughReport } from '../../walkthrough/walkthrough.ts';
import { link, type ShownStep } from './step-effects.ts';

export const ruleCalls = ({ steps, rule }: Walkthrough, step: number): WalkthroughReport[] =>
  steps[step].reports.filter(({ type }) => type === rule);

export const neededAt = ({ needed }: Walkthrough, step: number): NeededDecision | undefined =>
  needed?.find((each) => each.step === step);

/** The last one that the violation needs, or else the last one. */
export const lastDecision = (walk: Walkthrough): number | undefined =>
  walk.needed?.at(-1)?.step ?? [...walk.steps.keys()].findLast((step) => ruleCalls(walk, step).length > 0);

function ruleCall({ values }: ShownStep, { type, fields }: WalkthroughReport): TemplateResult {
  const { given, returns } = Object.fromEntries(values.fields(fields) ?? []);
  const parameters = [...(values.fields(given) ?? [])].map(
    ([name, value]) => html`<li><b>${name}</b> = ${values.text(value)}</li>`,
  );
  return html`<p><b>Your rule ${type} returns “${values.text(returns)}”</b> for</p><ul>${parameters}</ul>`;
}

export function decisionBox(shown: ShownStep): TemplateResult | typeof nothing {
  const { walk, step } = shown;
  const calls = ruleCalls(walk, step);
  if (calls.length === 0) return nothing;
  const needed = neededAt(walk, step);
  const main = needed?.call === undefined ? calls : [calls[needed.call]];
  const all = html`<details><summary>All ${calls.length} decisions of this step</summary>${calls.map((call) => ruleCall(shown, call))}</details>`;
  const others = (walk.needed ?? [])
    .filter((each) => each !== needed)
    .map((each, i) => html`${i > 0 ? ' · ' : ''}${link(shown, each.step)}`);
  return html`<div class="walk-decision ${needed ? 'is-needed' : ''}">${main.map((call) => ruleCall(shown, call))}
    ${walk.needed?.length === 0 ? html`<p>${NONE_NEEDED}</p>` : nothing}
    ${needed && html`<p><span class="bad">◆ ${describeNeeded(needed)}</span> ${others.length > 0 ? html`Also marked: ${others}` : nothing}</p>`}${main === calls ? nothing : all}</div>`;
}
