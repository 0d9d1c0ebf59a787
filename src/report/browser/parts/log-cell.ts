/** A log entry as a box in the colour of its term. A committed one is filled. Its style is `LOG_CELL_STYLE`. */
import { html, type TemplateResult } from 'lit-html';
import { termColour } from '../../term-colour.ts';

export function logCell(text: string, term: number, isCommitted: boolean, label: string): TemplateResult {
  const width = 12 + 6 * text.length;
  return html`<svg class="cell ${isCommitted ? 'committed' : ''}" width=${width} height="20" role="img" aria-label=${label}>
    <title>${label}</title>
    <rect x="1" y="1" width=${width - 2} height="18" rx="3" fill=${termColour(term)} stroke=${termColour(term)}></rect>
    <text x=${width / 2} y="14">${text}</text></svg>`;
}
