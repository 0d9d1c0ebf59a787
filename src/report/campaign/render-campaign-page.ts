/**
 * A campaign as one HTML file without scripts, rewritten while it goes on: how fast, by whom, and what was found. It reloads
 * itself as long as there will be more.
 */
import { formatCount, formatRate, formatSeconds } from '../format.ts';
import { renderDocument } from '../html/document.ts';
import { inlineSvg } from '../html/figure.ts';
import { type Html, html, renderTable } from '../html/html.ts';
import { PAGE_STYLE } from '../html/page-style.ts';
import { type CampaignFinding, type CampaignStatus, hourlyPace } from './campaign-status.ts';
import { progressChart } from './progress-chart.ts';

const RELOAD_SECONDS = 10;

export async function renderCampaignPage(status: CampaignStatus): Promise<string> {
  const { version, label, command, state, of } = status;
  const chart = progressChart(status);
  const resume =
    state === 'interrupted' && html`<p>The same command with <code>--resume</code> continues from there.</p>`;
  return renderDocument({
    title: `${label}, a campaign`,
    style: PAGE_STYLE + CAMPAIGN_STYLE,
    ...(state === 'under way' ? { reloadSeconds: RELOAD_SECONDS } : {}),
    content: html`<header><p class="eyebrow">fivenines ${version}, a ${NAMES[of]} on several machines</p>
<h1>${label}</h1>
${verdict(status)}${trouble(status)}${resume}
<div class="cards">${cards(status)}</div></header>
<section><h2>Findings</h2>${findings(status)}</section>
${
  chart &&
  html`<section><h2>${chart.title}</h2><p class="quiet">${chart.caption}</p>
<div class="course" role="img" aria-label="${chart.title}">${await inlineSvg(chart)}</div></section>`
}
<section><h2>Workers</h2>${workers(status)}</section>
<section><h2>The call</h2><pre>${command}</pre></section>`,
    footer: `Written by fivenines ${version} at ${moment(status.now)}.`,
  });
}

const NAMES = { run: 'run', compare: 'comparison', hunt: 'hunt' } as const;
const STATES = { 'under way': 'In progress', finished: 'Finished', interrupted: 'Interrupted' } as const;

/** `2026-12-23 07:05 UTC`: those who read it may be anywhere. */
const moment = (at: number): string => `${new Date(at).toISOString().slice(0, 16).replace('T', ' ')} UTC`;

function verdict({ state, findings: found, began, now }: CampaignStatus): Html {
  const broken = new Set(found.map(({ property }) => property)).size;
  const what = broken === 0 ? 'nothing found' : `${broken} ${broken === 1 ? 'property' : 'properties'} broken`;
  return html`<p class="verdict"><span class="${broken === 0 ? 'good' : 'bad'}">${STATES[state]}</span>
<span>${what} in ${formatSeconds((now - began) / 1000)}</span></p>`;
}

/** Warnings about problems that invalidate the campaign's results. */
function trouble({ of, canary, differing, workers: there, state }: CampaignStatus): Html[] {
  const sentences: string[] = [];
  if (canary === false) {
    sentences.push('The self-test failed: the hunt did not find a planted bug, so it may miss others too.');
  }
  if (differing.length > 0) {
    const some = differing.slice(0, 3).join('; ');
    sentences.push(
      `Not deterministic: ${some}${differing.length > 3 ? ' and others' : ''} gave a different result when repeated.`,
    );
  }
  if (there.length === 0 && state === 'under way') sentences.push('No worker is connected.');
  const told = sentences.map((sentence) => html`<p class="bad">${sentence}</p>`);
  if (of === 'hunt' && canary === true) {
    told.push(html`<p class="quiet">The self-test passed: the hunt found a planted bug.</p>`);
  }
  return told;
}

function cards(status: CampaignStatus): Html[] {
  const { runs, wanted, states, workers: there, repeated, findings: found } = status;
  const pace = hourlyPace(status);
  const perHour = (count: number | undefined): string => (count === undefined ? '—' : formatRate(count));
  const threads = there.reduce((sum, worker) => sum + worker.threads, 0);
  return [
    card('Runs', formatCount(runs), [
      ['an hour', perHour(pace?.runs)],
      ['wanted', wanted === undefined ? 'as many as there is time for' : formatCount(wanted)],
    ]),
    ...(states === undefined
      ? []
      : [card('States reached per hour', perHour(pace?.states), [['in all', formatCount(states)]])]),
    card('Workers', formatCount(there.length), [
      ['threads', formatCount(threads)],
      ['repeated with the same result', formatCount(repeated)],
    ]),
    card('Findings', formatCount(found.length), [
      ['first', found.length === 0 ? '—' : moment(found[0].at)],
      ['last', found.length === 0 ? '—' : moment(found.at(-1)!.at)],
    ]),
  ];
}

const card = (title: string, value: string, details: readonly (readonly [string, string])[]): Html =>
  html`<div class="card"><h2>${title}</h2><p class="value">${value}</p>
<dl>${details.map(([name, detail]) => html`<dt>${name}</dt><dd>${detail}</dd>`)}</dl></div>`;

function findings({ findings: found }: CampaignStatus): Html {
  if (found.length === 0) return html`<p>None so far.</p>`;
  return html`<p class="quiet">Oldest first, each with its replay command.</p><ol class="findings">${found.map(finding)}</ol>`;
}

const finding = ({ property, shape, detail, at, run, count, command }: CampaignFinding): Html =>
  html`<li><h3>${property}</h3>
<p class="quiet">${moment(at)}, ${run}${count > 1 && `; ${formatCount(count)} runs violated that property`}</p>
<p>${detail.split('\n')[0]}</p>${shape !== undefined && html`<p class="quiet">${shape}</p>`}<pre>${command}</pre></li>`;

function workers({ workers: there, refusals }: CampaignStatus): Html {
  const rows = [
    ...there.map(({ name, threads }) => [name, formatCount(threads), '']),
    ...Object.entries(refusals).map(([name, reason]) => [name, '', `refuses the campaign: ${reason}`]),
  ];
  if (rows.length === 0) return html`<p>None at the moment.</p>`;
  return renderTable([{ title: 'Worker' }, { title: 'Threads', kind: 'number' }, { title: '' }], rows);
}

const CAMPAIGN_STYLE = `
.findings { list-style: none; margin: 1.2rem 0 0; padding: 0; }
.findings li { border-top: 1px solid var(--line); padding: 1rem 0 0.4rem; }
.findings h3 { margin: 0; font-size: 1.0625rem; color: var(--bad); }
.findings p { margin: 0.15rem 0 0; max-width: none; }
.findings pre { margin: 0.6rem 0; }
.cards { grid-template-columns: repeat(auto-fit, minmax(min(100%, 12.5rem), 1fr)); }
.course svg { display: block; width: 100%; max-width: 33rem; height: auto; margin-top: 1rem; }
`;
