/** Which Markdown files are on the site, and their navigation. Both are derived from the files, so a new page needs no entry. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import { tablePages } from './tables.mjs';

const markdownIn = (root, folder) =>
  readdirSync(join(root, folder), { recursive: folder !== '.' })
    .map((name) => posix.join(folder, name.split(sep).join('/')))
    .filter((path) => path.endsWith('.md') && !path.includes('node_modules/'));

/** A README is the index of its folder, except beside the front page. A data file becomes a page. */
export const sitePath = (path) =>
  path === 'README.md' ? 'introduction.md' : path.replace(/\/README\.md$/, '/index.md').replace(/\.tsv$/, '.md');

/** The pages of the project in `root`: `{ path, title, text }`, with paths relative to it. */
export const readPages = (root) =>
  ['.', 'docs', 'examples', 'scenarios']
    .flatMap((folder) => markdownIn(root, folder))
    .sort()
    .map((path) => {
      const text = readFileSync(join(root, path), 'utf8');
      const title = /^# (.+)$/m.exec(text)?.[1].replaceAll('`', '') ?? posix.basename(path, '.md');
      return { path, title, text };
    })
    .concat(tablePages(root));

/** A page belongs to the first section that matches its path. `index`: the page whose links give the order. */
const SECTIONS = [
  { text: 'Introduction', paths: /^README\.md$/, index: 'README.md' },
  { text: 'Guides', paths: /^(docs\/guides|examples|scenarios)\//, index: 'README.md' },
  { text: 'Manual', paths: /^docs\/(?!reference\/|design\/)/, index: 'docs/README.md' },
  { text: 'Reference', paths: /^docs\/reference\//, index: 'docs/reference/index.md', collapsed: true },
  { text: 'Design', paths: /^(ARCHITECTURE\.md|docs\/design\/)/, index: 'ARCHITECTURE.md', collapsed: true },
  { text: 'Project', paths: /./, index: 'README.md', collapsed: true },
];

/** Sidebar sections in the format of VitePress. Pages follow their last link in the index page, which is in its table of pages. */
export function sidebarOf(pages) {
  const sectionOf = ({ path }) => SECTIONS.find(({ paths }) => paths.test(path));
  return SECTIONS.map((section) => {
    const { text, index, collapsed = false } = section;
    const links = pages.find(({ path }) => path === index)?.text ?? '';
    const rank = ({ path }) => {
      const at = links.lastIndexOf(`(${posix.relative(posix.dirname(index), path)})`);
      return path === index ? -1 : at === -1 ? links.length : at;
    };
    const members = pages.filter((page) => sectionOf(page) === section).sort((a, b) => rank(a) - rank(b));
    const items = members.map(({ path, title }) => ({
      text: /(README|index)\.md$/.test(path) && path === index ? 'Overview' : title.replaceAll('<', '&lt;'),
      link: `/${sitePath(path)}`,
    }));
    return { text, collapsed, items };
  }).filter(({ items }) => items.length > 0);
}
