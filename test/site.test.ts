/** The parts of the site's build that need none of its tools. `npm run test:site` checks the rest. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
// @ts-expect-error: a plain module
import { deadLinks } from '../site/dead-links.mjs';
// @ts-expect-error: a plain module
import { readPages, sidebarOf } from '../site/pages.mjs';
// @ts-expect-error: a plain module
import { stagePages } from '../site/stage.mjs';
// @ts-expect-error: a plain module
import { markdownOf } from '../site/tables.mjs';
import { folderWith, PROJECT, temporaryFolder } from './cli/fivenines.ts';

describe('the site', () => {
  const pages = readPages(PROJECT);

  it('lists every page once in its navigation, including a new one', () => {
    const added = { path: 'docs/guides/new.md', title: 'A new guide', text: '' };
    const sidebar: { text: string; items: { link: string }[] }[] = sidebarOf([...pages, added]);
    expect(sidebar.flatMap(({ items }) => items)).toHaveLength(pages.length + 1);
    const guides = sidebar.find(({ text }) => text === 'Guides');
    expect(guides?.items).toContainEqual({ text: 'A new guide', link: '/docs/guides/new.md' });
  });

  it('finds the target of every link in the pages, and rejects a missing one', () => {
    const folder = temporaryFolder();
    stagePages(PROJECT, pages, folder);
    expect(readFileSync(join(folder, 'introduction.md'), 'utf8')).toContain('(./docs/reference/index.md)');
    const broken = { path: 'docs/a.md', text: '[a](gone.md) `[b](code.md)`' };
    expect(() => stagePages(PROJECT, [broken], folder)).toThrow(/^dead links:\ndocs\/a\.md: gone\.md$/);
  });

  it('shows a linked Markdown file as a page, because VitePress cannot link to its source', () => {
    const folder = temporaryFolder();
    stagePages(PROJECT, pages, folder);
    expect(
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.md.md')),
    ).toEqual([]);
  });

  it('renders a data file as a page, with a section for each check', () => {
    const data = 'Title\tSource\tMetric\nA\tpaper\t|x|\nA\tpaper\ty\nB\tbook\tz\n';
    expect(markdownOf(data, 2)).toBe(
      '## A\n\n- Source: paper\n\n| Metric |\n| --- |\n| \\|x\\| |\n| y |\n\n## B\n\n- Source: book\n\n| Metric |\n| --- |\n| z |\n',
    );
    const folder = temporaryFolder();
    stagePages(PROJECT, pages, folder);
    const staged = (path: string) => readFileSync(join(folder, path), 'utf8');
    expect(staged('docs/mutants.md')).toContain('(./validation/mutants.md)');
    expect(staged('docs/validation/mutants.md')).toContain('| E1 | counts vote messages');
    expect(staged('docs/validation/values.md')).toContain('\n| Metric | Expected |');
  });

  it('reports missing files, missing anchors and absolute paths in built pages', () => {
    const links = ['b.html#there', 'b.html#gone', 'c.html', '/b.html', './', 'https://example.org/'];
    const folder = folderWith({
      'index.html': links.map((link) => `<a href="${link}">link</a>`).join(''),
      'b.html': '<h2 id="there">There</h2>',
    });
    expect(deadLinks(folder)).toEqual(['index.html: b.html#gone', 'index.html: c.html', 'index.html: /b.html']);
  });

  it('has a lock file that names no registry', () => {
    expect(readFileSync(join(PROJECT, 'site/package-lock.json'), 'utf8')).not.toContain('"resolved"');
  });
});
