import { CATEGORY_COLOURS } from '../report/theme.ts';

/** Without the second blue, since arcs have no label. */
const COLOURS = CATEGORY_COLOURS.toSpliced(5, 1);
const GOLDEN_ANGLE = 137.5;

/** The colour of a server on a hash ring. Those beyond the palette are lighter, and far apart in hue. */
export const serverColour = (place: number): string =>
  COLOURS[place] ?? `hsl(${(place * GOLDEN_ANGLE) % 360} 70% ${place % 2 === 0 ? 66 : 76}%)`;
