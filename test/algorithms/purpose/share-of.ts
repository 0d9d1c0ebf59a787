import { breadth } from '../../full.ts';

/**
 * The cases that the `index`th of `count` algorithms runs. In CI the algorithms take turns, so that each has at least one case and
 * each case at least one algorithm. `npm run test:full` runs every pair.
 */
export function shareOf<Case>(cases: readonly Case[], index: number, count: number): Case[] {
  const turns = Math.min(cases.length, count);
  return breadth({ ci: cases.filter((_, i) => i % turns === index % turns), full: [...cases] });
}

/** The names of the tests that `shareOf` leaves to other algorithms. */
export function leftToOthers(tests: object, index: number, count: number): string[] {
  const names = Object.keys(tests);
  const own = shareOf(names, index, count);
  return names.filter((name) => !own.includes(name));
}
