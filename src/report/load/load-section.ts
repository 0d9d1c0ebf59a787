/** The folded section of the page has the table of all services, if the first screen has only some. */

import { note, type ReportSection } from '../table.ts';
import { FIRST_SERVICES } from './load-charts.ts';
import { loadRows, loadTable } from './load-table.ts';
import { loadCaveat } from './messages.ts';

export const loadSection: ReportSection = {
  heading: 'Load',
  topic: 'Load',
  blocks(result, medium) {
    const rows = loadRows(result);
    if (rows.length === loadRows(result, FIRST_SERVICES).length) return [];
    const caveat = loadCaveat(result);
    return [loadTable(rows, result, medium), caveat !== undefined && note(caveat, 'quiet')];
  },
};
