/** What the pages of a run, of comparisons and of a lab have in common: their layout, their downloads and their accessibility. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import axe from 'axe-core';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hasBrowser, launchBrowser } from '../browser.ts';
import { fivenines, folderWith, PROJECT } from '../cli/fivenines.ts';

const SCENARIO = `
name: A server crashes
duration: 20s
warmup: 1s
runs: 3
topology: {nodes: 3}
services: {web: {kind: pool, serviceTime: {exponential: 10ms}, balancer: random}}
clients: {users: {target: web, arrivals: {poisson: 30/s}, timeout: 1s, retry: none}}
faults: [{crash: n1, at: 5s, for: 3s}]
`;

const COMMANDS = {
  run: ['run', 'a.yaml'],
  comparison: ['compare', 'a.yaml', '--vary', 'services.web.balancer=random,least-connections'],
  changes: ['compare', 'a.yaml', '--change', 'topology.nodes=5'],
  remedies: ['compare', 'a.yaml', '--budget', '2'],
  lab: ['play', join(PROJECT, 'scenarios/labs/1-slow-server.yaml')],
};
const PAGES = Object.keys(COMMANDS);

describe.skipIf(!hasBrowser)('the pages', () => {
  let browser: Browser;
  const opened = new Map<string, Page>();
  let cwd: string;
  beforeAll(async () => {
    browser = await launchBrowser();
    cwd = folderWith({ 'a.yaml': SCENARIO });
    for (const [name, command] of Object.entries(COMMANDS))
      expect(fivenines([...command, '--out', name], { cwd, page: true, causes: true }).status).toBe(0);
  });
  afterAll(() => browser?.close());

  /** The tests of a page share its tab. */
  async function visit(name: string): Promise<Page> {
    const known = opened.get(name);
    if (known !== undefined) return known;
    const page = await browser.newPage();
    opened.set(name, page);
    await page.goto(pathToFileURL(join(cwd, name, 'index.html')).href);
    if (name === 'lab') await page.locator('.choices button').first().click();
    await page.waitForSelector(name === 'lab' ? '[data-busy=false] figure' : 'html[data-ready]');
    return page;
  }

  async function download(page: Page, format: string): Promise<Buffer> {
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      page.locator('figure').getByRole('button', { name: format }).first().click(),
    ]);
    return readFileSync(await file.path());
  }

  it('of a run and of comparisons have one width, one kind of fold and the same export links', async () => {
    const widths = new Set<number | undefined>();
    for (const name of ['run', 'comparison', 'changes']) {
      const page = await visit(name);
      widths.add((await page.locator('main').boundingBox())?.width);
      expect(await page.locator('.sections > details.section').count()).toBeGreaterThan(2);
      expect(await page.locator('figure .tools').first().locator('a, button').allTextContents()).toEqual([
        'SVG',
        'PNG',
        'CSV',
        'Vega-Lite',
      ]);
    }
    expect(widths.size).toBe(1);
  });

  describe.each(PAGES)('%s', (name) => {
    // The animation of a lab takes CPU time as long as its tab is open.
    afterAll(() => opened.get(name)?.close());

    it('saves a picture with its title and a margin, also as PNG', async () => {
      const page = await visit(name);
      const title = await page.locator('figure .plot').first().getAttribute('aria-label');
      const svg = String(await download(page, 'SVG'));
      const png = await download(page, 'PNG');
      const picture = await browser.newPage();
      await picture.goto(`data:image/svg+xml,${encodeURIComponent(svg)}`);
      expect(await picture.locator('text').first().textContent()).toBe(title);
      const { x, y, width, height } = await picture.evaluate<Record<string, number>>(
        `document.querySelector('svg svg').getBoundingClientRect().toJSON()`,
      );
      await picture.close();
      const size = [16, 20].map((offset) => png.readUInt32BE(offset) / 2);
      expect(png.toString('latin1', 1, 4)).toBe('PNG');
      expect(Math.min(x, y, size[0] - x - width, size[1] - y - height)).toBeGreaterThan(10);
    });

    // This test changes its page, so it comes last.
    it('has nothing that axe-core finds serious, with every fold open', async () => {
      const page = await visit(name);
      await page.evaluate(`for (const fold of document.querySelectorAll('details')) fold.open = true`);
      await page.evaluate(axe.source);
      for (const [colorScheme, width] of [
        ['light', 1280],
        ['dark', 390],
      ] as const) {
        await page.emulateMedia({ colorScheme });
        await page.setViewportSize({ width, height: 900 });
        await page.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))');
        const { violations } = await page.evaluate<axe.AxeResults>(`axe.run({ resultTypes: ['violations'] })`);
        const serious = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical');
        expect
          .soft(
            serious.flatMap(({ id, nodes }) => nodes.map(({ target }) => `${id}: ${target}`)),
            colorScheme,
          )
          .toEqual([]);
      }
    });
  });
});
