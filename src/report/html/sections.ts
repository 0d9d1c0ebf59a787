/** The parts of the folded sections that need more than text: marks, code and links. Each is undefined if there is nothing to tell. */

import { AVAILABILITY_DEFINITIONS } from '../../engine/measure/metric-info.ts';
import type { Result, ScenarioText } from '../../engine/measure/result.ts';
import { formatOutcome } from '../expectation-value.ts';
import { formatCount, formatSeconds, holdNumbers } from '../format.ts';
import { intervalNotes } from '../interval-messages.ts';
import { coverageSentence, simulatedSentence } from '../messages.ts';
import { resultMethods } from '../methods.ts';
import { type ClassRow, classColumns, classNotes, classRows, isNotable } from '../sections/estimate.ts';
import { PAGE } from '../table.ts';
import { uncheckedProperties, undecidedHistories } from '../verdict.ts';
import { folded, type Html, html, type Part, renderItems } from './html.ts';

const MAX_VIOLATIONS = 50;
const MAX_SEEDS = 100;

export function expectationsTable(result: Result): Html | undefined {
  if (result.expectations.length === 0) return undefined;
  const expected = ({ pass, undecided, expression }: Result['expectations'][number]): Html => {
    const [style, text] = pass ? ['good', '✓ met'] : undecided ? ['open', '? undecided'] : ['bad', '✗ missed'];
    return html`<span class="expected"><span class="${style}">${text}</span> <code>${expression}</code></span>`;
  };
  return renderItems(result.expectations, [
    ['expected', expected, 'text'],
    ['measured', (outcome) => formatOutcome(outcome, result)],
  ]);
}

export function violationsTable(result: Result): Html | undefined {
  const undecided = undecidedHistories(result).length;
  const doubts = [
    ...(undecided > 0 ? [`Whether ${undecided} of the histories fit their model is not decided`] : []),
    ...uncheckedProperties(result),
  ];
  const open = doubts.length > 0 && html`${doubts.map((text) => html`<p>${text}.</p>`)}`;
  if (result.violations.length === 0) return open || undefined;
  const shown = result.violations.slice(0, MAX_VIOLATIONS);
  const cut = shown.length < result.summary.violations;
  return html`${cut && html`<p>The first ${shown.length} of ${result.summary.violations}.</p>`}${open}${renderItems(
    shown,
    [
      ['property', ({ property }) => property, 'text'],
      ['detail', ({ detail }) => detail, 'text'],
      ['at', ({ atSeconds }) => formatSeconds(atSeconds)],
      ['seed', ({ seed }) => seed],
    ],
  )}`;
}

/** Some thousand lines; more would only make the page slow to open. */
const MAX_CHARACTERS = 50_000;

/** What was simulated: the scenario file as it was read, folded, and the values that replaced some of its own. */
export function scenarioText({ text, overrides, plugins = [], sha256 }: ScenarioText): Html {
  const cut = text.length > MAX_CHARACTERS;
  return html`<details><summary>The scenario file</summary>${
    overrides.length > 0 && html`<p>With these overrides:</p><pre>${overrides.join('\n')}</pre>`
  }<pre>${text.slice(0, MAX_CHARACTERS).trimEnd()}</pre>${
    cut && html`<p>The first ${formatCount(MAX_CHARACTERS)} of ${formatCount(text.length)} characters.</p>`
  }<p class="quiet">SHA-256 of the file: <code>${sha256}</code></p>${plugins.map(
    ({ file, sha256 }) => html`<p class="quiet">SHA-256 of the plug-in ${file}: <code>${sha256}</code></p>`,
  )}</details>`;
}

function fingerprints({ runs, summary: { estimate } }: Result): Html {
  const same = 'The same scenario file and seed give the same';
  if (estimate !== undefined)
    return html`<p>${same} samples on any machine. Their fingerprint is <code>${estimate.fingerprint}</code>.</p>`;
  const shown = runs.slice(0, MAX_SEEDS);
  const list = shown.map(({ seed, fingerprint }) => html`<li>seed ${seed}: <code>${fingerprint}</code></li>`);
  const cut = shown.length < runs.length && ` These are the first ${shown.length}; result.json has all.`;
  return folded(
    'Seeds and fingerprints',
    html`<p>${same} run, event for event, on any machine: equal fingerprints prove it.${cut}</p><ul class="seeds">${list}</ul>`,
  );
}

function definitions({ summary }: Result): Html | undefined {
  const { time, requests, userUptime } = summary.availability;
  if (requests === undefined) return undefined;
  const texts = [
    time && `By time: ${AVAILABILITY_DEFINITIONS.time}. `,
    `By request: ${AVAILABILITY_DEFINITIONS.requests}. `,
    userUptime && `By user: ${AVAILABILITY_DEFINITIONS.userUptime}. `,
    'A request counts if it was made in the measured period, with its final outcome, even if that came after the period.',
  ];
  return html`<p class="quiet">How availability is counted. ${texts}</p>`;
}

/** How the numbers were made, and how to have them again. `command`: what made them, if that is known. */
export function methodAndReproduction(result: Result, command: string | undefined): Html {
  const notes = intervalNotes(result).flatMap(({ isWarning, text }) => (isWarning ? [] : text));
  const options =
    result.summary.estimate === undefined
      ? `--seed ${result.runs[0]?.seed ?? 0} --runs ${result.runs.length}`
      : '--method incidents';
  return html`${[coverageSentence(result), simulatedSentence(result) ?? [], notes].flat().map((text) => html`<p>${holdNumbers(text)}</p>`)}${definitions(result)}
<pre>${command ?? `fivenines run <scenario file> ${options}`}</pre>${fingerprints(result)}${scenarioText(result.scenario)}
${folded('A paragraph to cite', html`<p class="methods">${resultMethods(result)}</p>`)}`;
}

/** A stored result is untrusted, so only this form becomes a link. */
const PLAYGROUND = /^incidents\/play\.html#scene=\d+$/;

export const playgroundOf = ({ page = '' }: { readonly page?: string } = {}): string | undefined =>
  PLAYGROUND.test(page) ? page : undefined;

/**
 * The table of the classes of incidents on the page, with a link and a file for a typical incident of each. `isBesideIncidents`: whether
 * the page is in the folder that has the typical incidents.
 */
export function incidentClasses({ summary: { estimate } }: Result, isBesideIncidents: boolean): Html | undefined {
  if (estimate === undefined) return undefined;
  const classes = classRows(estimate);
  const nameOf = ({ name, replay }: ClassRow): Part => {
    const page = playgroundOf(replay);
    return isBesideIncidents && page !== undefined ? html`<a href="${page}">${name}</a>` : name;
  };
  const [[, title], ...columns] = classColumns(estimate, PAGE);
  const notable = classes.filter(isNotable);
  const table = renderItems(notable, [
    [title ?? false, nameOf, 'text'],
    ...columns.map(([, page, cell]) => [page ?? false, cell] as const),
    ['replay', ({ replay }) => replay && html`<code>${replay.file}</code>`],
  ]);
  const others = classes.filter((each) => !isNotable(each)).map((each, i) => html`${i > 0 && '; '}${nameOf(each)}`);
  const replays = classes.some(({ replay }) => replay !== undefined);
  return html`${notable.length > 0 && table}${others.length > 0 && html`<p>Less than 0.1 % of the losses each: ${others}.</p>`}
<p class="quiet">${holdNumbers(classNotes(estimate, PAGE).join(' '))}${
    replays &&
    html` A link plays a typical incident. To replay its file, pass it to <code>fivenines run</code> in the folder of result.json.`
  }</p>`;
}
