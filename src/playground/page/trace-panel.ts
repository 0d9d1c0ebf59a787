/** The panel with the annotated trace of a run, its invariants and its violations. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { live } from 'lit-html/directives/live.js';
import type { RunOverview, ViolatedInvariant } from '../engine/run-overview.ts';
import { formatTime } from './format-time.ts';
import type { Show } from './show.ts';
import { PROBABILITY_EVENTS_MAX } from './violation-probability.ts';

/** Renders the annotated trace. A click on a line seeks to its event. */
export function tracePanel(show: Show): TemplateResult {
  const told = show.told();
  const { event } = show.moment;
  const present = told.findLastIndex((line) => line.event <= event);
  const { overview, error: trouble } = show.current!;
  const broken = overview?.violations ?? [];
  const toggle = (): void => {
    show.everything = !show.everything;
    show.seek({ event });
  };
  return html`<div class="story">
    ${trouble === undefined ? nothing : html`<p class="bad">${trouble}</p>`}
    ${firstOfEach(broken).map((rule) => violation(show, rule))}
    ${(overview?.unchecked ?? []).map(({ service, property, reason }) => html`<p class="quiet"><b>${property}</b> of ${service}: ${reason}.</p>`)}
    <div class="heading">${overview === undefined || overview.rules.length === 0 ? html`<span></span>` : rules(overview, event)}<label class="switch"><input type="checkbox" .checked=${live(show.everything)} @change=${toggle}> everything</label></div>
    <ol class="lines">${guard([overview, show.everything, present], () =>
      told.map(
        (line, i) =>
          html`<li class="${line.subject} ${i === present ? 'present' : i > present ? 'to-come' : ''}"><button @click=${() => show.seek({ event: line.event })} aria-current=${i === present ? 'step' : nothing}><time>${(line.time / 1e6).toFixed(3)}</time><span>${line.text}</span></button></li>`,
      ),
    )}</ol>
    ${overview?.end === 'event-limit' ? html`<p class="quiet">The run continues after ${formatTime(overview.time)}; the annotated trace ends here.</p>` : nothing}</div>`;
}

/** One violation often brings others of the same property. */
const firstOfEach = (broken: readonly ViolatedInvariant[]): ViolatedInvariant[] =>
  broken.filter(({ property }, i) => broken.findIndex((other) => other.property === property) === i);

function violation(show: Show, rule: ViolatedInvariant): TemplateResult {
  const { property, detail, time, event } = rule;
  const ask = (): void => {
    show.current?.estimateProbability(rule);
  };
  return html`<p class="broken"><button @click=${() => show.seek({ event })}><b>${property} is violated</b> at ${formatTime(time)}</button>: ${detail}.
    ${event > PROBABILITY_EVENTS_MAX ? nothing : html`<button class="action" @click=${ask}>When did it become likely?</button>`}</p>`;
}

/** The invariants, and whether each holds now. */
function rules({ rules: all, violations, end }: RunOverview, event: number): TemplateResult {
  const brokenBy = new Map(violations.toReversed().map((one) => [one.property, one]));
  const hold = all.filter(({ name }) => !brokenBy.has(name)).length;
  const until = end === 'run' ? 'to the end' : 'so far';
  return html`<details class="rules"><summary>${brokenBy.size === 0 ? html`<span class="good">✓ All ${hold} invariants hold ${until}</span>` : `${hold} other invariants hold ${until}`}</summary>
    <ul>${all.map(({ name, statement }) => {
      const broken = brokenBy.get(name);
      const isBroken = broken !== undefined && broken.event <= event;
      const since =
        broken === undefined
          ? ''
          : isBroken
            ? `, violated since ${formatTime(broken.time)}`
            : `, until ${formatTime(broken.time)}`;
      return html`<li><span class=${isBroken ? 'bad' : 'good'} role="img" aria-label=${isBroken ? 'violated' : 'holds'}>${isBroken ? '✗' : '✓'}</span> <b>${name}</b>${since === '' ? nothing : html`<span class="bad">${since}</span>`} ${statement}</li>`;
    })}</ul></details>`;
}
