import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { SystemDefinition } from '../../../../src/search/protocols/system.ts';
import { checkSystem, exploreSystem } from '../../../../src/testing/index.ts';
import { temporaryFolder } from '../../../cli/fivenines.ts';

/** It violates `small` with its call number `limit`. */
const counter = (limit: number, name = 'counter'): SystemDefinition =>
  ({
    name,
    nodes: { node: 1 },
    operations: ['add'],
    create(env) {
      const state = { count: 0 };
      return { state, request: (_, call) => env.reply(call, ++state.count) };
    },
    always: { small: ({ nodes }) => nodes.every(({ state }) => state.count < limit) },
  }) satisfies SystemDefinition<{ count: number }> as SystemDefinition;

const pageOf = (check: Promise<unknown>): Promise<string | undefined> =>
  check.then(
    () => undefined,
    ({ message }: Error) => /^Diagram: (.*)$/m.exec(message)?.[1],
  );

const filesOf = (...stems: string[]): string[] =>
  stems.flatMap((stem) => [`${stem}.html`, `${stem}.steps.json`, `${stem}.txt`]).sort();

describe.each([
  ['checkSystem', (system: SystemDefinition, writeTo: string) => checkSystem(system, { seed: 1, writeTo })],
  ['exploreSystem', (system: SystemDefinition, writeTo: string) => exploreSystem(system, { operations: 2, writeTo })],
])('the files of %s', (_, check) => {
  it('are kept for each counterexample of a property, and only once', async () => {
    const folder = temporaryFolder();
    const read = (): string[] => filesOf('small').map((name) => readFileSync(join(folder, name), 'utf8'));
    expect(await pageOf(check(counter(1), folder))).toBe(join(folder, 'small.html'));
    const first = read();
    expect(await pageOf(check(counter(2), folder))).toBe(join(folder, 'small-2.html'));
    expect(read()).toEqual(first);
    expect(await pageOf(check(counter(2), folder))).toBe(join(folder, 'small-2.html'));
    expect(await pageOf(check(counter(1), folder))).toBe(join(folder, 'small.html'));
    expect(readdirSync(folder).sort()).toEqual(['.fivenines.files', ...filesOf('small', 'small-2')]);
  });

  it("leave the user's files alone, and a page that the user has edited", async () => {
    const folder = temporaryFolder();
    for (const name of filesOf('small')) writeFileSync(join(folder, name), 'mine');
    expect(await pageOf(check(counter(1), folder))).toBe(join(folder, 'small-2.html'));
    writeFileSync(join(folder, 'small-2.html'), 'mine');
    expect(await pageOf(check(counter(1), folder))).toBe(join(folder, 'small-3.html'));
    for (const name of [...filesOf('small'), 'small-2.html'])
      expect(readFileSync(join(folder, name), 'utf8')).toBe('mine');
  });

  it('are shared by concurrent checks that find the same counterexample', async () => {
    const folder = temporaryFolder();
    const pages = await Promise.all([1, 2].map(() => pageOf(check(counter(1), folder))));
    expect(pages).toEqual([1, 2].map(() => join(folder, 'small.html')));
    expect(readFileSync(join(folder, 'small.html'), 'utf8')).not.toContain(folder);
  });

  it('are kept for concurrent checks of two systems that fail with the same steps', async () => {
    const folder = temporaryFolder();
    const names = ['left', 'right'];
    const pages = await Promise.all(names.map((name) => pageOf(check(counter(1, name), folder))));
    expect(readdirSync(folder).sort()).toEqual(['.fivenines.files', ...filesOf('small', 'small-2')]);
    for (const [i, page] of pages.entries())
      expect(readFileSync(page!, 'utf8')).toContain(`counterexample of ${names[i]}`);
  });
});
