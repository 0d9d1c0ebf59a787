/** The picture of a shipped protocol lab in the menu: a sketch of one decision that its rule must make. It comes from no run. */

import { termColour } from '../../report/term-colour.ts';
import { PREVIEW_HEIGHT, previewSvg } from '../draw-preview.ts';

interface Sketch {
  /** By node: its log as terms, or its one ballot or version. */
  readonly rows: Readonly<Record<string, readonly number[]>>;
  readonly question: string;
}

const SKETCHES = new Map<string, Sketch>([
  ['raft-vote', { rows: { 'your log': [1, 1, 2], candidate: [1, 1, 1, 1] }, question: 'Vote for it?' }],
  ['raft-commit', { rows: { leader: [1, 2, 4], n2: [1, 2], n3: [1, 3] }, question: 'Commit entry 2?' }],
  ['paxos-value', { rows: { 'A in ballot': [1], 'B in ballot': [2] }, question: 'Which value?' }],
  ['quorums', { rows: { 'version of n1': [2], 'version of n2': [1] }, question: 'Answer now?' }],
]);

const BOX = 14;
const PITCH = 16;
const BOXES_X = 96;
const QUESTION_X = 228;

const label = (text: string | number, x: number, y: number, attributes = ''): string =>
  `<text x="${x}" y="${y}" dy="0.35em" ${attributes}>${text}</text>`;

/** An SVG in the page's text colour. Undefined for a teacher's lab, whose page has no menu. */
export function drawRulePreview(name: string): string | undefined {
  const sketch = SKETCHES.get(name);
  if (sketch === undefined) return undefined;
  const rows = Object.entries(sketch.rows).flatMap(([node, terms], row, { length }) => {
    const y = PREVIEW_HEIGHT / 2 + PITCH * (row - (length - 1) / 2);
    const boxes = terms.map((term, i) => {
      const x = BOXES_X + i * PITCH;
      const box = `<rect x="${x}" y="${y - BOX / 2}" width="${BOX}" height="${BOX}" rx="2" fill="${termColour(term)}" fill-opacity="0.5"/>`;
      return box + label(term, x + BOX / 2, y);
    });
    return [label(node, BOXES_X - 6, y, 'text-anchor="end"'), ...boxes];
  });
  const question = label(sketch.question, QUESTION_X, PREVIEW_HEIGHT / 2, 'font-size="12"');
  return previewSvg(['<g font-size="10" fill="currentColor" text-anchor="middle">', ...rows, question, '</g>']);
}
