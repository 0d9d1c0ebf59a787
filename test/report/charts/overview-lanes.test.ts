import { expect, it } from 'vitest';
import { allCharts } from '../../../src/report/charts/all-charts.ts';
import { pool, runText } from '../../engine/measure/overview/run-text.ts';

/** The names of the lanes in a run with these faults, one after another. */
function lanesOf(faults: readonly string[]): unknown[] {
  const entries = faults.map((fault, i) => `{${fault}, at: ${10 * (i + 1)}s, for: 2s}`);
  const { run, result } = runText(pool('instances: 5, serviceTime: 10ms', 20, `faults: [${entries.join(', ')}]`));
  const { rows } = allCharts(result, [run])[0];
  return rows.flatMap(({ mark, text }) => (mark === 'disturbance name' ? [text] : []));
}

it('draws many like faults in one lane', () => {
  const crashes = [1, 2, 3, 4, 5].map((node) => `crash: web-${node}`);
  expect(lanesOf([...crashes, 'pause: web-5'])).toEqual(['crash of a node', 'pause of web-5']);
});

it('keeps the names of faults that read like descriptions', () => {
  const faults = ['power', 'cooling', 'water', 'light', 'air', 'heat'].map(
    (what) => `name: loss of ${what}, crash: web-1`,
  );
  expect(lanesOf(faults)).toEqual([
    'loss of power: crash of web-1',
    'loss of cooling: crash of web-1',
    'loss of water: crash of web-1',
    'loss of light: crash of web-1',
    '2 other kinds of faults and changes',
  ]);
});
