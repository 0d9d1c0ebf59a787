/** A term has its colour for ever; its number stands beside it where there is room, since there are more terms than colours. */
import { CATEGORY_COLOURS } from './theme.ts';

/** The second is the colour of faults. */
export const QUIET_COLOURS = CATEGORY_COLOURS.filter((_, i) => i !== 1);
/** The colour of a node without a term. */
const NO_TERM = '#8a94a0';

export const termColour = (term: number): string =>
  term <= 0 ? NO_TERM : QUIET_COLOURS[(term - 1) % QUIET_COLOURS.length];

/** For `logCell`. */
export const LOG_CELL_STYLE = `
.cell { flex: none; }
.cell rect { fill-opacity: 0; stroke-dasharray: 3 2; }
.cell text { font-size: 10px; text-anchor: middle; fill: var(--ink); font-variant-numeric: tabular-nums; }
.cell.committed rect { fill-opacity: 0.22; stroke-dasharray: none; }
`;
