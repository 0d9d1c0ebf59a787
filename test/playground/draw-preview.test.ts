/** Small pictures of runs, from facts made by hand. */
import { expect, it } from 'vitest';
import { drawPreview } from '../../src/playground/draw-preview.ts';
import { placeMachines } from '../../src/playground/page/place-machines.ts';

const server = (name: string, zone = 'a') => ({ name, zone, isServer: true });
const cast = { machines: [server('n1'), server('n2'), { name: 'web@a', zone: 'a', isServer: false }], start: 0 };

it('has who leads thick, who is down in the colour of faults, and marks what broke', () => {
  const run = { time: 100, lines: [], violations: [] };
  const lives = [
    [
      { from: 0, to: 50, state: 'leader' as const, term: 1 },
      { from: 50, to: 100, state: 'down' as const, term: 0 },
    ],
    [{ from: 0, to: 100, state: 'follower' as const, term: 1 }],
    [],
  ];
  const text = drawPreview({ ...run, lives }, cast);
  const boxes = [...text.matchAll(/x="(\d+)" y="[\d.]+" width="([\d.]+)" height="([\d.]+)" fill="(#\w+)"/g)];
  expect(boxes.map(([, x, width, height]) => [x, width, Number(height)].map(Number))).toEqual([
    [0, 150, 8],
    [150, 150, 3],
    [0, 300, 1.6],
  ]);
  expect(new Set(boxes.map(([, , , , colour]) => colour)).size).toBe(2);
  const broken = { property: 'p', detail: '', statement: '', time: 50, event: 1 };
  expect(drawPreview({ ...run, lives, violations: [broken] }, cast)).toContain('M150 0v56');
});

it('has servers beside those of their zone, and no server on top of another', () => {
  for (const count of [1, 2, 3, 5, 8, 12, 40]) {
    const machines = Array.from({ length: count }, (_, i) => server(`n${i}`, i < count / 2 ? 'a' : 'b'));
    const { spots, arcs } = placeMachines({ machines });
    expect(arcs.length).toBe(count > 1 ? 2 : 0);
    for (const [i, a] of spots.entries())
      for (const b of spots.slice(i + 1)) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(a.r + b.r);
  }
});
