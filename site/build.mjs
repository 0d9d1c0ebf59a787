/**
 * `npm run site`: builds the front page, the manual, the API reference and the gallery into one static site. The site has local search, works
 * under any path, and makes no requests to other hosts. Exits with 1 on a dead link or a failed comparison.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { build } from 'vitepress';
import { writeApiPages } from './api.mjs';
import { deadLinks } from './dead-links.mjs';
import { stageFrontPage } from './front-page.mjs';
import { readLabs, stageLabs } from './labs.mjs';
import { readPages, sidebarOf } from './pages.mjs';
import { relocate } from './relocate.mjs';
import { stagePages, writePage } from './stage.mjs';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const OUT = join(ROOT, 'reports/site');
/** Inside site/, so that the pages can import Vue from its node_modules. */
const STAGE = join(ROOT, 'site/.stage');

const USAGE = `Usage: npm run site [-- --small]

Writes the site to reports/site.

  --small  Build the gallery with one short comparison, and do not highlight code.
           The full gallery is slow the first time; its runs are reused later.`;

async function buildPages(small, gallery) {
  rmSync(STAGE, { recursive: true, force: true });
  const pages = readPages(ROOT);
  stagePages(ROOT, pages, STAGE);
  stageLabs(readLabs(gallery), STAGE);
  const sidebar = sidebarOf(pages);
  sidebar.splice(sidebar.findIndex(({ text }) => text === 'Reference') + 1, 0, await writeApiPages(ROOT, STAGE));
  const { description, version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  await stageFrontPage(ROOT, version, STAGE);
  writePage(
    join(STAGE, '.vitepress/config.mjs'),
    `import { siteConfig } from '../../config.mjs';\nexport default siteConfig(${JSON.stringify({ description, sidebar, small })});\n`,
  );
  await build(STAGE, { outDir: OUT });
  rmSync(STAGE, { recursive: true });
  relocate(OUT);
}

/** The gallery is built in its own folder, where its run journals stay for the next build. Returns that folder. */
function buildGallery(small) {
  const folder = join(ROOT, small ? 'reports/gallery-small' : 'reports/gallery');
  const options = [
    '--resume',
    '--out',
    folder,
    '--home',
    '../index.html',
    ...(small ? ['--quick', '--only', 'slow-server'] : []),
  ];
  const { status } = spawnSync(process.execPath, ['dist/host/gallery/main.js', ...options], {
    cwd: ROOT,
    stdio: 'inherit',
  });
  if (status !== 0) throw new Error(`the gallery failed with exit code ${status}`);
  return folder;
}

function readOptions() {
  try {
    const { values } = parseArgs({ options: { small: { type: 'boolean' }, help: { type: 'boolean' } } });
    if (!values.help) return values;
    process.stdout.write(`${USAGE}\n`);
    process.exit(0);
  } catch (error) {
    process.stderr.write(`${error.message}\n\n${USAGE}\n`);
    process.exit(2);
  }
}

const { small } = readOptions();
try {
  const gallery = buildGallery(small);
  await buildPages(small, gallery);
  cpSync(gallery, join(OUT, 'gallery'), { recursive: true, filter: (path) => !/\.(jsonl|files)$/.test(path) });
  const dead = deadLinks(OUT);
  if (dead.length > 0) throw new Error(`dead links:\n${dead.join('\n')}`);
  process.stdout.write(`Written   ${OUT}\n`);
} catch (error) {
  process.stderr.write(`site: ${error.message}\n`);
  process.exitCode = 1;
}
