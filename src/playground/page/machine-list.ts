/** Each machine beside the picture: what it is, the end of its log, what it waits for. */

import { html, nothing, type TemplateResult } from 'lit-html';
import { formatTerm } from '../../algorithms/consensus/ballot.ts';
import type { LogCell, ServiceStatus } from '../../engine/service-runtime/service-status.ts';
import { logCell } from '../../report/browser/parts/log-cell.ts';
import { termColour } from '../../report/term-colour.ts';
import type { Frame } from '../frame-at.ts';
import { swatch } from './legend.ts';
import type { Show } from './show.ts';

/** Machines of more would push everything else off the screen. */
const LISTED = 12;
/** The length limit of an entry's text, in characters. */
const CELL_TEXT = 7;

export function machineList(show: Show, { views }: Frame): TemplateResult {
  const { machines, tiers } = show.current!.opened.layout;
  const all = views.flatMap((look, place) =>
    machines[place].isServer ? look.parts.map((part) => ({ place, look, part })) : [],
  );
  const several = new Set(all.map(({ part }) => part.service)).size > 1;
  // The picture of tiers already shows the load of every server, so the list keeps its room for the replicas.
  const rows = (
    all.length > LISTED && tiers.length > 0 ? all.filter(({ part }) => part.load === undefined) : all
  ).slice(0, LISTED);
  return html`<ul class="machines ${show.playing ? 'playing' : ''}">${rows.map(
    ({
      place,
      look,
      part,
    }) => html`<li class=${show.selection?.of === 'machine' && show.selection.place === place ? 'selected' : ''}>
      <button @click=${() => show.select({ of: 'machine', place })}>${machines[place].name}</button>
      <span class="is">${several && !machines[place].name.startsWith(`${part.service}-`) ? html`<span class="quiet">${part.service}</span> ` : nothing}${look.power === 'up' ? html`${part.term === 0 ? nothing : swatch(termColour(part.term))}${part.state}${part.term === 0 ? '' : ` ${formatTerm(part.term, part.epoch)}`}${part.load === undefined ? '' : `, ${part.load}`}${part.entries === undefined ? '' : `, ${part.entries} cached`}` : look.power}</span>
      ${log(part)}
      ${look.power === 'up' ? fields(part) : nothing}
      ${part.load === undefined && part.fields === undefined ? html`<span class="waits">${look.power === 'up' && part.waits !== undefined ? `waits for ${part.waits}` : ''}</span>` : nothing}</li>`,
  )}</ul>`;
}

/** The variables of a node of a user's system. Those of its last change are marked. */
function fields(part: ServiceStatus): TemplateResult | typeof nothing {
  if (part.fields === undefined) return nothing;
  return html`<span class="fields">${part.fields.map(
    ({ name, text, hasChanged }) =>
      html`<span><span class="quiet">${name}</span> ${hasChanged ? html`<mark title="changed last">${text}</mark>` : text}</span>`,
  )}</span>`;
}

/** Committed entries are full, the others only outlined. */
function log({ log: cells = [], committed = 0, keys, epoch }: ServiceStatus): TemplateResult {
  if (keys !== undefined) return servedKeys(keys);
  return html`<span class="entries">${cells.slice(-8).map(({ index, term, text }: LogCell) => {
    const shown = text === '' ? '–' : text.slice(0, CELL_TEXT);
    const safe = index <= committed ? 'committed' : 'not known to be committed';
    const label = `entry ${index} of ${epoch ?? 'term'} ${formatTerm(term, epoch)}, ${safe}${text === '' ? '' : `: ${text}`}`;
    return logCell(shown, term, index <= committed, label);
  })}</span>`;
}

/** A, B, … Z, 26, 27, … */
export const nameOfKey = (key: number): string => (key < 26 ? String.fromCharCode(65 + key) : String(key));

/** A key has its colour, so that one sees who moves. */
const servedKeys = (keys: readonly number[]): TemplateResult =>
  html`<span class="entries">${keys
    .toSorted((a, b) => a - b)
    .map(
      (
        key,
      ) => html`<svg class="cell committed" width="22" height="20" role="img" aria-label="has served key ${nameOfKey(key)}"><title>has served key ${nameOfKey(key)}</title>
      <rect x="1" y="1" width="20" height="18" rx="3" fill=${termColour(key + 1)} stroke=${termColour(key + 1)}></rect><text x="11" y="14">${nameOfKey(key)}</text></svg>`,
    )}</span>`;
