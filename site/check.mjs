/**
 * `npm run validate -- site [--screenshots FOLDER]`: serves reports/site under a sub-path and uses it in headless Chromium, at
 * the width of a phone and of a desktop. Search must work, no page may overflow sideways, and no request may leave the site.
 */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { chromium } from 'playwright-core';

const SITE = fileURLToPath(new URL('../reports/site', import.meta.url));
const SUB_PATH = '/some/sub-path/';
const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css', '.svg': 'image/svg+xml' };
const { screenshots } = parseArgs({ options: { screenshots: { type: 'string' } } }).values;

/** A static host without any rewriting, except that a folder serves its index.html. */
async function serve({ url }, response) {
  const { pathname } = new URL(url, 'http://localhost');
  const file = join(SITE, pathname.slice(SUB_PATH.length), pathname.endsWith('/') ? 'index.html' : '');
  const body = pathname.startsWith(SUB_PATH) ? await readFile(file).catch(() => undefined) : undefined;
  response
    .writeHead(body ? 200 : 404, { 'content-type': TYPES[extname(file)] ?? 'application/octet-stream' })
    .end(body);
}

/** A page that records its errors in `problems`. A request outside `base` is recorded there too, and is not sent. */
async function openPage(browser, base, width, problems) {
  const page = await browser.newPage({ viewport: { width, height: 800 } });
  page.setDefaultTimeout(30_000);
  await page.route(
    ({ href }) => /^(http|ws)/.test(href) && !href.startsWith(base),
    (route) => {
      problems.push(`request outside the site: ${route.request().url()}`);
      return route.abort();
    },
  );
  page.on('response', (response) => response.status() >= 400 && problems.push(`not found: ${response.url()}`));
  page.on('pageerror', (error) => problems.push(`${page.url()}: ${error.message}`));
  page.on('console', (message) => message.type() === 'error' && problems.push(`${page.url()}: ${message.text()}`));
  return page;
}

async function checkAt(browser, base, width) {
  const problems = [];
  const page = await openPage(browser, base, width, problems);
  const inspect = async (name) => {
    await page.waitForLoadState('networkidle');
    const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    if (overflow > 0) problems.push(`${page.url()} is ${overflow} px wider than the window`);
    if (screenshots) await page.screenshot({ path: join(screenshots, `${name}-${width}.png`) });
  };
  const search = async (query, target) => {
    await page.click('#local-search button');
    await page.fill('#localsearch-input', query);
    const result = page.locator(`.VPLocalSearchBox a.result[href*="${target}"]`).first();
    await result.waitFor();
    await inspect('search');
    await result.click();
    await page.waitForURL(`${base}${target}*`);
    await page.locator('.vp-doc :is(h2, h3)', { hasText: query }).first().waitFor();
  };

  await page.goto(`${base}docs/design/hunting.html`);
  await inspect('design');
  await search('torn-write', 'docs/reference/faults.html');
  await inspect('reference');
  await page.goto(base);
  await inspect('home');
  await search('runScenario', 'api/fivenines.html');
  await inspect('api');
  // The navigation was rendered for a page at another depth, and must still lead to the right pages.
  if (width < 960) await page.click('.VPLocalNav button.menu');
  await page.locator('.VPSidebar a[href$="/docs/hunting.html"]').click();
  await page.waitForURL(`${base}docs/hunting.html`);
  await page.locator('.vp-doc[class*="_docs_hunting"]').waitFor();
  if (width < 768) await page.click('.VPNavBarHamburger');
  await page.locator('.VPNav a:visible', { hasText: 'Gallery' }).click();
  await page.waitForURL(`${base}gallery/index.html`);
  await inspect('gallery');
  await page.locator('li[id] h2 a').first().click();
  await inspect('comparison');
  await page.goto(`${base}gallery/play/index.html`);
  await inspect('playground');
  await page.close();
  assert.deepEqual(problems, []);
  process.stdout.write(`${width} px: search works, no page overflows, and no request left ${SUB_PATH}\n`);
}

assert(existsSync(join(SITE, 'index.html')), 'reports/site is missing: run npm run site -- --small');
const server = createServer(serve).listen(0, '127.0.0.1');
await once(server, 'listening');
const installed = ['/usr/bin/chromium', '/usr/bin/chromium-headless-shell'].find(existsSync);
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? installed });
try {
  for (const width of [390, 1280])
    await checkAt(browser, `http://127.0.0.1:${server.address().port}${SUB_PATH}`, width);
} finally {
  await browser.close();
  server.close();
}
