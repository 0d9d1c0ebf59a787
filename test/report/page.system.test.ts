/** The page in a browser, from the file system, at the widths of a phone and of a desk, light and dark. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { loadPageAssets } from '../../src/host/files/write-report.ts';
import { allCharts } from '../../src/report/charts/all-charts.ts';
import { renderPage } from '../../src/report/html/render-page.ts';
import { CHROMIUM, hasBrowser, launchBrowser } from '../browser.ts';
import { pool, runText } from '../engine/measure/overview/run-text.ts';
import { breadth } from '../full.ts';
import { edgeCase } from './fixture.ts';

/** A screen that shows all of the page at once. */
const ALL = 30_000;

interface Visit {
  readonly page: Page;
  /** What went wrong: console errors and warnings, exceptions, requests that are not the file itself. */
  readonly trouble: string[];
  close(): Promise<void>;
}

describe.skipIf(!hasBrowser)(`the page in a browser (${CHROMIUM})`, () => {
  let browser: Browser;
  const folder = mkdtempSync(join(tmpdir(), 'fivenines-page-'));

  beforeAll(async () => {
    browser = await launchBrowser();
    const assets = await loadPageAssets();
    for (const name of ['ordinary', 'pools and jobs', 'hostile names']) {
      const { result, runs } = edgeCase(name);
      const text = await renderPage({ result, runs, charts: allCharts(result, runs), version: '0.1.0', assets });
      writeFileSync(join(folder, `${name.replaceAll(' ', '-')}.html`), text);
    }
    const faults = 'faults: [{slow-cpu: web-2, factor: 4, at: 20s, for: 30s}, {outage: zone a, at: 80s, for: 5s}]';
    const { run, result } = runText(pool('instances: 6, serviceTime: 50ms, balancer: round-robin', 50, faults));
    const input = { result, charts: allCharts(result, [run]), version: '0.1.0', assets, play: 'play.html' };
    writeFileSync(join(folder, 'slow-server.html'), await renderPage(input));
    writeFileSync(join(folder, 'play.html'), '');
  });

  afterAll(async () => {
    await browser?.close();
    rmSync(folder, { recursive: true, force: true });
  });

  async function visit(
    name: string,
    width: number,
    options: { dark?: boolean; scripts?: boolean; height?: number; isFolded?: boolean } = {},
  ): Promise<Visit> {
    const { scripts = true, height = 900 } = options;
    const context = await browser.newContext({
      viewport: { width, height },
      ...(width < 600 ? { isMobile: true, hasTouch: true } : {}),
      colorScheme: options.dark === true ? 'dark' : 'light',
      javaScriptEnabled: scripts,
    });
    const page = await context.newPage();
    const trouble: string[] = [];
    page.on('console', (message) => trouble.push(`${message.type()}: ${message.text()}`));
    page.on('pageerror', (error) => trouble.push(error.message));
    page.on('dialog', (dialog) => {
      trouble.push(`dialog: ${dialog.message()}`);
      void dialog.dismiss();
    });
    const address = pathToFileURL(join(folder, `${name}.html`)).href;
    page.on('request', (request) => {
      if (request.url() !== address && !request.url().startsWith('data:')) trouble.push(`request: ${request.url()}`);
    });
    await page.goto(address);
    if (scripts) await page.waitForSelector('html[data-ready]');
    if (scripts && options.isFolded !== true)
      await page.$$eval('details.section', (all) => all.map((section) => section.setAttribute('open', '')));
    return { page, trouble, close: () => context.close() };
  }

  /** Charts come to life when they are seen. */
  async function scrollTo(page: Page, chart: string): Promise<void> {
    await page.locator(`#chart-${chart}`).scrollIntoViewIfNeeded();
    await page.waitForSelector(`#chart-${chart}[data-drawn]`);
  }

  const marks = (page: Page): Promise<number[]> =>
    page.$$eval('.plot', (plots) =>
      plots.map(
        (plot) => plot.querySelectorAll('svg .role-mark path, svg .role-mark text, svg .role-mark line').length,
      ),
    );

  const overflow = (page: Page): Promise<number> =>
    page.evaluate<number>('document.documentElement.scrollWidth - document.documentElement.clientWidth');

  type View = [name: string, width: number, dark: boolean, figures: number];
  /** Each page once. Other tests below use the light scheme. */
  const VIEWS: View[] = [
    ['ordinary', 1280, true, 6],
    ['pools-and-jobs', 390, true, 8],
    ['hostile-names', 390, true, 11],
    ['slow-server', 390, false, 4],
  ];
  const MORE_VIEWS: View[] = [
    ['ordinary', 390, false, 6],
    ['pools-and-jobs', 1280, false, 8],
  ];

  it.each(breadth({ ci: VIEWS, full: [...VIEWS, ...MORE_VIEWS] }))(
    '%s at %d px: draws, stays within, asks for nothing',
    async (name, width, dark, figures) => {
      const { page, trouble, close } = await visit(name, width, { dark, height: ALL });
      await expect.poll(() => page.locator('figure:not([data-drawn])').count()).toBe(0);
      expect(await page.$$eval('figure[data-drawn]', (drawn) => drawn.length)).toBe(figures);
      for (const count of await marks(page)) expect(count).toBeGreaterThan(0);
      expect(await overflow(page)).toBe(0);
      const cut = await page.$$eval('.plot', (plots) => plots.map((plot) => plot.scrollWidth - plot.clientWidth));
      for (const beyond of cut) expect(beyond).toBeLessThanOrEqual(4);
      if (width < 600) {
        const hidden = await page.$$eval('.sections .scroll', (all) =>
          all.map((one) => one.scrollWidth - one.clientWidth),
        );
        for (const beyond of hidden) expect(beyond, 'of a table').toBe(0);
        const heights = await page.$$eval('button, summary', (all) =>
          all.map((one) => one.getBoundingClientRect().height),
        );
        expect(Math.min(...heights), 'for fingers').toBeGreaterThanOrEqual(44);
      }
      expect(trouble).toEqual([]);
      await close();
    },
  );

  it('takes the ink and the paper of the scheme, charts included', async () => {
    const { page, close } = await visit('ordinary', 1280);
    const colours = async (colorScheme: 'light' | 'dark'): Promise<string[]> => {
      await page.emulateMedia({ colorScheme });
      return await page.evaluate<string[]>(
        `[getComputedStyle(document.body).backgroundColor,
          getComputedStyle(document.querySelector('.plot svg .role-axis-label text')).fill]`,
      );
    };
    expect(await colours('light')).toEqual(['rgb(253, 252, 250)', 'rgb(28, 33, 39)']);
    expect(await colours('dark')).toEqual(['rgb(20, 23, 27)', 'rgb(232, 230, 225)']);
    await close();
  });

  it('gives the timeline the width of a phone, whatever width it had before', async () => {
    const { page, close } = await visit('ordinary', 390);
    await scrollTo(page, 'timeline');
    const measure = (): Promise<{ lanes: number; names: number; place: number }> =>
      page.$eval('#chart-timeline .plot', (plot) => {
        const widthOf = (selector: string): number =>
          Math.max(...[...plot.querySelectorAll(selector)].map((part) => part.getBoundingClientRect().width));
        return { lanes: widthOf('path.background'), names: widthOf('.role-axis-label text'), place: plot.clientWidth };
      });
    const usesTheWidth = ({ lanes, names, place }: Awaited<ReturnType<typeof measure>>): boolean =>
      place === 355 && lanes > place - names - 15 && lanes + names <= place;
    expect(await measure()).toSatisfy(usesTheWidth);
    for (const width of [320, 200, 844, 1, 390]) await page.setViewportSize({ width, height: 844 });
    await expect.poll(measure).toSatisfy(usesTheWidth);
    await close();
  });

  it('shows every chart without scripts', async () => {
    const { page, trouble, close } = await visit('ordinary', 390, { scripts: false });
    const counts = await page.locator('.plot svg').count();
    expect(counts).toBe(6);
    expect(trouble).toEqual([]);
    await close();
  });

  it('zooms into the timeline and out again, and shows what a mark is', async () => {
    const { page, trouble, close } = await visit('ordinary', 1280);
    const labels = (): Promise<string[]> =>
      page.$$eval('#chart-timeline .role-axis-label text', (texts) =>
        texts.map((text) => text.textContent ?? '').sort(),
      );
    await scrollTo(page, 'timeline');
    const before = await labels();
    await page.click('#chart-timeline button:text-is("Zoom in")');
    await expect.poll(labels).not.toEqual(before);
    await page.click('#chart-timeline button:text-is("All")');
    await expect.poll(labels).toEqual(before);
    await scrollTo(page, 'incidents');
    await page.hover('#chart-incidents .role-mark path');
    await page.waitForSelector('.tip:not([hidden])');
    expect(await page.textContent('.tip')).toMatch(/cause/);
    expect(trouble).toEqual([]);
    await close();
  });

  it('saves the rows as CSV', async () => {
    const { page, trouble, close } = await visit('ordinary', 1280);
    await scrollTo(page, 'incidents');
    const saved = page.waitForEvent('download');
    await page.click('#chart-incidents button:text-is("CSV")');
    expect((await saved).suggestedFilename()).toBe('incidents.csv');
    expect(trouble.filter((line) => !line.startsWith('request: blob:'))).toEqual([]);
    await close();
  });

  it('has the answer, the picture, the causes and the load on the first screen, and unfolds a section by keyboard', async () => {
    const { page, close } = await visit('slow-server', 1280, { isFolded: true });
    for (const part of ['.answer', 'header .numbers', '#chart-overview', '.columns .measured', '.load table']) {
      const box = await page.locator(part).boundingBox();
      expect(box && box.y + box.height, part).toBeLessThan(900);
    }
    expect(await page.locator('#section-services table').first().isVisible()).toBe(false);
    await page.focus('#section-services > summary');
    await page.keyboard.press('Enter');
    expect(await page.locator('#section-services table').first().isVisible()).toBe(true);
    await close();
  });

  it('shows the values of the overview on pointing, and opens the playground at the time of a click', async () => {
    const { page, close } = await visit('slow-server', 1280, { isFolded: true });
    await scrollTo(page, 'overview');
    const plot = (await page.locator('#chart-overview path.background').first().boundingBox())!;
    const row = (await page.locator('#chart-overview text:text-is("web-2")').boundingBox())!;
    const [x, y] = [plot.x + 0.455 * plot.width, row.y + row.height / 2];
    await page.mouse.move(x, y);
    expect(await page.textContent('.tip')).toMatch(/web-2.*overloaded: \d+ waiting.*45 to 46 s/);
    await page.mouse.click(x, y);
    await page.waitForURL(/play\.html#seed=1&time=45\./);
    await close();
  });

  it('prints', async () => {
    const { page, trouble, close } = await visit('ordinary', 1280);
    expect((await page.pdf({ format: 'A4' })).length).toBeGreaterThan(20_000);
    expect(trouble).toEqual([]);
    await close();
  });
});
