/** The generated pages of docs/reference/ are complete and current, and their examples work. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import yargs from 'yargs';
// @ts-expect-error: a plain module
import { describeCommands } from '../docs/generator/commands-page.mjs';
// @ts-expect-error: a plain module
import { EXAMPLES } from '../docs/generator/examples.mjs';
// @ts-expect-error: a plain module
import { referencePages } from '../docs/generator/reference.mjs';
import { withTwoDashes } from '../src/cli/go/go-words.ts';
import { allTopics } from '../src/cli/list-topics.ts';
import { loadCommands } from '../src/cli/load-commands.ts';
import { loadScenario } from '../src/host/files/load-scenario.ts';
import { jsonSchema } from '../src/scenario/json-schema.ts';
import { fivenines, folderWith, PROJECT } from './cli/fivenines.ts';

const PAGES: Record<string, string> = await referencePages();

/** The names of all properties, at any depth. */
function keysOf(schema: unknown): string[] {
  if (typeof schema !== 'object' || schema === null) return [];
  const { properties = {}, ...rest } = schema as { properties?: object };
  return [...Object.keys(properties), ...[...Object.values(properties), ...Object.values(rest)].flatMap(keysOf)];
}

describe('the reference', () => {
  it('is up to date', () => {
    const folder = join(PROJECT, 'docs/reference');
    expect(readdirSync(folder).sort(), 'run npm run docs:reference').toEqual(Object.keys(PAGES).sort());
    const stale = Object.keys(PAGES).filter((name) => readFileSync(join(folder, name), 'utf8') !== PAGES[name]);
    expect(stale, 'run npm run docs:reference').toEqual([]);
  });

  it.each(Object.keys(allTopics()))('has a page for %s, linked from the index, with every entry', (topic) => {
    expect(PAGES['index.md']).toContain(`(${topic}.md)`);
    const page = PAGES[`${topic}.md`];
    // A key that is listed as being the same as a pool's must have its row on that page.
    const shared = page.match(/^The same as in \[`pool`\].*/gm)?.join() ?? '';
    const isShown = (name: string) =>
      (shared.includes(`\`${name}\``) && PAGES['pool.md'].includes(`\n| \`${name}\` |`)) ||
      page.includes(`\n## ${name}\n`) ||
      page.includes(`\n| \`${name}\` |`);
    const names = allTopics()
      [topic].entries()
      .flatMap(({ name, parameters = [] }) => [name, ...parameters.map((p) => p.name)]);
    expect(names.filter((name) => !isShown(name))).toEqual([]);
    expect(page).not.toMatch(/\| undefined\b/);
  });

  it('uses every introduction', () => {
    const introductions = readFileSync(join(PROJECT, 'docs/generator/introductions.txt'), 'utf8');
    const all = Object.values(PAGES).join('');
    const paragraphs = [...introductions.matchAll(/^## .*\n(.*)/gm)].map(([, paragraph]) => paragraph);
    expect(paragraphs.length).toBeGreaterThan(50);
    expect(paragraphs.filter((paragraph) => !all.includes(paragraph))).toEqual([]);
  });

  it('documents every key of the JSON Schema in a heading or a table row', () => {
    const documented = [
      ...Object.values(PAGES)
        .join('')
        .matchAll(/^(?:## (.+)|\| `([^`]+)` \|)/gm),
    ];
    const names = new Set(documented.flatMap(([, heading, path]) => (heading ?? path).split('.')));
    const keys = new Set(keysOf(jsonSchema()));
    expect(keys.size).toBeGreaterThan(300);
    expect([...keys].filter((key) => !names.has(key))).toEqual([]);
  });

  it.each(Object.keys(allTopics()))('has a valid example for %s', (topic) => {
    expect(EXAMPLES[topic], 'add one to docs/generator/examples.mjs').toBeDefined();
    const { scenario, files, command } = EXAMPLES[topic];
    expect(PAGES[`${topic}.md`]).toContain(scenario ?? command);
    const cwd = folderWith({ ...files, 'example.yaml': scenario ?? '' });
    const oneRun = command?.startsWith('run ') ? ['--runs', '1'] : [];
    if (scenario === undefined || command?.includes('--plugin'))
      expect(fivenines([...command.split(' '), ...oneRun], { cwd })).toMatchObject({ status: 0, stderr: '' });
    else {
      const loaded = loadScenario(join(cwd, 'example.yaml'), {});
      expect('problems' in loaded ? loaded.problems : []).toEqual([]);
      expect(loaded).toMatchObject({ ok: true, warnings: [] });
    }
  });

  it('shows command examples that the command line accepts', async () => {
    const commands = (await loadCommands([])).map((command) => ({ ...command, handler() {} }));
    const declared: { examples: { line: string }[] }[] = await describeCommands();
    expect(declared.filter(({ examples }) => examples.length === 0)).toEqual([]);
    for (const { line } of declared.flatMap(({ examples }) => examples)) {
      expect(PAGES['commands.md']).toContain(line);
      const words = withTwoDashes(line.replace(/^(.* \| )?fivenines | [|>] .*/g, '').split(' ')).join(' ');
      expect(() => yargs().command(commands).strict().fail(false).parseSync(words), line).not.toThrow();
    }
  });
});
