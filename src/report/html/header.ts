/** The top of the page: name, verdict, what was missed, what cost the most, the three availabilities, and what they stand on. */
import { formatShare } from '../../core/units/format-quantity.ts';
import type { AvailabilityEstimate, AvailabilityValue, Result } from '../../measure/result.ts';
import {
  formatAvailability,
  formatInterval,
  formatNines,
  formatOutcome,
  formatSeconds,
  holdNumbers,
} from '../format.ts';
import { intervalNotes } from '../interval-messages.ts';
import { coverageSentence, repairSentence } from '../messages.ts';
import { bottleneckSentences, byServiceAndCause, hasSeveralCalledServices } from '../system/messages.ts';
import { verdictOf } from '../verdict.ts';
import { type Html, html } from './html.ts';

function verdictSentence(result: Result): Html {
  const missed = result.expectations.filter(({ pass, undecided }) => !pass && !undecided).length;
  const open = result.expectations.filter(({ undecided }) => undecided).length;
  const all = result.expectations.length;
  const { violations } = result.summary;
  const broken =
    violations === 0 ? [] : [`${violations} ${violations === 1 ? 'violation' : 'violations'} of an invariant`];
  const expected =
    all === 0
      ? ['no expectations were set']
      : missed + open === 0
        ? [all === 1 ? 'the expectation is met' : `all ${all} expectations are met`]
        : [
            ...(missed === 0 ? [] : [`${missed} of ${all} expectations missed`]),
            ...(open === 0 ? [] : [`${open} of ${all} expectations undecided`]),
          ];
  const verdict = verdictOf(result);
  const marks = { passed: '✓ Passed', failed: '✗ Failed', undecided: '? Undecided', measured: 'Finished:' };
  return html`<p class="verdict"><span class="${verdict === 'failed' ? 'bad' : verdict === 'undecided' ? 'open' : 'good'}">${marks[verdict]}</span>
<span>${[...expected, ...broken].join('; ')}</span></p>`;
}

/** More is for the table below. */
const MISSED_MAX = 3;

const missedExpectations = ({ expectations }: Result): Html[] =>
  expectations
    .filter(({ pass }) => !pass)
    .slice(0, MISSED_MAX)
    .map(
      (outcome) =>
        html`<p class="missed"><code>${outcome.expression}</code> ${outcome.value === null ? '' : 'measured '}${formatOutcome(outcome)}</p>`,
    );

/** What cost the most, of time or, where none was lost or probed, of requests; empty if all was well. */
function mainCause({ summary }: Result): string {
  const { causes } = summary;
  if (causes !== undefined && hasSeveralCalledServices(summary)) {
    const [what, table] =
      causes.downtime.total > 0 ? ['downtime', causes.downtime] : ['lost requests', causes.lostRequests];
    const [main] = byServiceAndCause(table);
    return main === undefined ? '' : `Main cause of ${what}: ${main.name}, ${formatShare(main.share)}.`;
  }
  const [downtime] = summary.downtime;
  if (downtime !== undefined && downtime.seconds > 0) {
    return `Main cause of downtime: ${downtime.cause} (${formatShare(downtime.share)}).`;
  }
  const reasons = Object.entries(summary.errors).sort(([, a], [, b]) => b - a);
  const all = reasons.reduce((sum, [, count]) => sum + count, 0);
  return all === 0 ? '' : `Main reason for errors: ${reasons[0][0]} (${formatShare(reasons[0][1] / all)}).`;
}

/** `yearly`: whether the downtime can be extrapolated to a year. */
function card(title: string, estimate: AvailabilityEstimate, yearly: boolean): Html {
  const { corrected } = estimate;
  const withCorrected = (format: (value: AvailabilityValue) => string): string =>
    `${format(estimate)}${corrected === undefined ? '' : ` → ${format(corrected)}`}`;
  return html`<div class="card"><h2>${title}</h2>
<p class="value">${formatAvailability(estimate.mean)}</p>
<dl>${corrected !== undefined && html`<dt>corrected</dt><dd class="open">${formatAvailability(corrected.mean)}</dd>`}<dt>nines</dt><dd>${withCorrected(({ nines }) => formatNines(nines))}</dd>
<dt>95 % interval</dt><dd>${formatInterval(estimate)}</dd>
${yearly && html`<dt>downtime a year</dt><dd>${formatSeconds((corrected ?? estimate).downtimeSecondsPerYear)}${corrected !== undefined && ', corrected'}</dd>`}</dl></div>`;
}

export function renderHeader(result: Result, version: string): Html {
  const { time, requests, userUptime } = result.summary.availability;
  const yearly = result.scenario.scripted !== true;
  const notes = intervalNotes(result);
  const cause = mainCause(result);
  const repairs = repairSentence(result.summary);
  const cards = [
    time && card('Availability by time', time, yearly),
    requests && card('Availability by request', requests, yearly),
    userUptime && card('Availability by user', userUptime, yearly),
  ].filter((entry) => entry !== undefined);
  return html`<header><p class="eyebrow">fivenines ${version}, a simulated cluster</p>
<h1>${result.scenario.name}</h1>
${verdictSentence(result)}${missedExpectations(result)}
${notes.filter(({ isWarning }) => isWarning).map(({ text }) => html`<p class="warning">${holdNumbers(text)}</p>`)}${repairs !== undefined && html`<p><strong>${holdNumbers(repairs)}</strong></p>`}
${cause !== '' && html`<p>${holdNumbers(cause)}</p>`}${bottleneckSentences(result.summary)
  .slice(0, MISSED_MAX)
  .map((text) => html`<p class="warning">${holdNumbers(text)}</p>`)}
${
  cards.length > 0
    ? html`<div class="cards">${cards}</div>`
    : html`<p>Availability was not measured: the scenario has neither probes nor clients.</p>`
}
${notes.filter(({ isWarning }) => !isWarning).map(({ text }) => html`<p class="quiet coverage">${holdNumbers(text)}</p>`)}<p class="quiet coverage">${holdNumbers(coverageSentence(result))}</p></header>`;
}
