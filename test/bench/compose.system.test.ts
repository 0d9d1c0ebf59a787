import { expect, it } from 'vitest';
import { compareProject, findCompose } from '../../bench/compose/compare-project.ts';
import { projectNumber } from '../../bench/compose/generate-project.ts';
import { breadth } from '../full.ts';

const compose = findCompose();

it.skipIf(compose === undefined)('generated projects are read as by docker compose config (needs Compose 5)', () => {
  const numbers = Array.from({ length: breadth({ ci: 20, full: 300 }) }, (_, index) => index + 1);
  const results = numbers.map((number) => ({ number, ...compareProject(projectNumber(number), compose!.command) }));
  expect(results.filter(({ verdict }) => verdict === 'different')).toEqual([]);
  expect(results.filter(({ verdict }) => verdict === 'same').length).toBeGreaterThan(0.9 * numbers.length);
});
