import type { Result } from '../../engine/measure/result.ts';
import { formatOutcome } from '../expectation-value.ts';
import { unmeasuredSentence } from '../findings/cause-tables.ts';
import { defaultRows } from '../findings/default-messages.ts';
import type { RunFindings } from '../findings/findings.ts';
import { keyNumbers } from '../findings/key-numbers.ts';
import { answerLine, answerWarnings, causeLine } from '../findings/messages.ts';
import { holdNumbers } from '../format.ts';
import { countOf } from '../interval-messages.ts';
import { verdictOf } from '../verdict.ts';
import { type Html, html } from './html.ts';

/** A pass is a small mark. Without expectations nothing has passed, so there is none. */
function verdictMark(result: Result): Html | undefined {
  const verdict = verdictOf(result);
  const missed = result.expectations.filter(({ pass, undecided }) => !pass && !undecided).length;
  const open = result.expectations.filter(({ undecided }) => undecided).length;
  const all = countOf(result.expectations.length, 'expectation');
  const { violations } = result.summary;
  if (verdict === 'measured') return undefined;
  if (verdict === 'passed') return html`<span class="verdict good">✓ Passed: ${all} met</span>`;
  const reasons = [
    missed > 0 && `${missed} of ${all} missed`,
    open > 0 && `${open} of ${all} undecided`,
    violations > 0 && `${countOf(violations, 'violation')} of an invariant`,
  ].filter(Boolean);
  const [style, mark] = verdict === 'failed' ? ['bad', '✗ Failed'] : ['open', '? Undecided'];
  return html`<span class="verdict ${style}">${mark}${reasons.length > 0 && `: ${reasons.join('; ')}`}</span>`;
}

/** More is for the table below. */
const MISSED_MAX = 3;

/** The answer may have one of them. */
const missedExpectations = ({ harms }: RunFindings, result: Result): Html[] =>
  result.expectations
    .filter(({ pass, expression }) => !pass && expression !== harms[0]?.measure)
    .slice(0, MISSED_MAX)
    .map(
      (outcome) =>
        html`<p class="missed"><code>${outcome.expression}</code> ${outcome.value === null ? '' : 'measured '}${formatOutcome(outcome, result)}</p>`,
    );

const decidingDefaults = ({ defaults }: Result): Html[] =>
  (defaults === undefined ? [] : defaultRows(defaults)).map(
    ([label, text]) => html`<p class="warning"><b>${label}</b> ${holdNumbers(text)}.</p>`,
  );

function numberRow(findings: RunFindings, result: Result): Html {
  const items = keyNumbers(findings, result).map(
    ({ label, value, note, isBad }) =>
      html`<li><span>${label}</span> <b class="${isBad === true && 'harm'}">${holdNumbers(value)}</b>${note && html` <span>${holdNumbers(note)}</span>`}</li>`,
  );
  return html`<ul class="numbers">${items}</ul>`;
}

/** The question, the answer, the key numbers, and what limits them. `ofSections`: the warnings of the folded sections. `play`: the playground of the run that the page draws. */
export function renderHeader(
  result: Result,
  findings: RunFindings,
  play: string | undefined,
  ofSections: readonly string[] = [],
): Html {
  const warnings = answerWarnings(result, ofSections);
  const unmeasured = unmeasuredSentence(findings, result);
  const seed = result.overview?.seed ?? result.runs[0]?.seed;
  return html`<header>${play !== undefined && html`<a class="button" id="play" href="${play}" data-seed="${seed}">▶ Play this run</a>`}
<div class="question"><h1>${result.scenario.name}</h1> ${verdictMark(result)}</div>
<p class="answer"><span>${holdNumbers(answerLine(findings, result))}</span> <small>${holdNumbers(causeLine(findings, result) ?? '')}</small></p>
${decidingDefaults(result)}${missedExpectations(findings, result)}${numberRow(findings, result)}
${unmeasured && html`<p class="quiet">${holdNumbers(unmeasured)}</p>`}
${warnings.map((text) => html`<p class="warning">${holdNumbers(text)}</p>`)}</header>`;
}
