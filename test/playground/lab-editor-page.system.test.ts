/** The editor and the animation of a lab in a browser. */

import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, BrowserContextOptions, Locator, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { hasBrowser, launchBrowser } from '../browser.ts';
import { fivenines, folderWith, PROJECT } from '../cli/fivenines.ts';
import { sampled } from '../full.ts';
import { advanceWatchdog, holdWatchdog } from './watchdog-clock.ts';

const labText = (name: string): string =>
  readFileSync(join(PROJECT, 'scenarios/labs', name), 'utf8').replace(/^runs: .*/m, 'runs: 2');
/** The beginning of a lab shows whether the page and the command agree. */
const shortened = (text: string, duration: string): string => text.replace(/^duration: .*/m, `duration: ${duration}`);
const BLANK = labText('blank.yaml').replace('duration: 30s', 'duration: 3s\nwarmup: 1s\nruns: 2');
const BALANCER =
  'let n = 0; export function pick(servers) { const a = servers[n++ % servers.length]; const b = servers[Math.floor(Math.random() * servers.length)]; return b.inFlight < a.inFlight ? b : a; }';
/** CodeMirror's style sheet sets this. */
const EDITOR_LAYOUT = `getComputedStyle(document.querySelector('#workbench > div').shadowRoot.querySelector('.cm-editor')).display`;

describe.skipIf(!hasBrowser)('the editor of a lab', () => {
  let browser: Browser;
  let page: Page;
  const errors: string[] = [];
  const pages = new Map<string, string>();
  beforeAll(async () => {
    browser = await launchBrowser();
  });
  afterAll(() => browser?.close());
  afterEach(async () => {
    await page?.close();
    // When highlighted text is typed over, Chromium tries to keep its style in an attribute. The policy refuses that, to no effect.
    expect(errors.splice(0).filter((error) => !error.startsWith('Applying inline style'))).toEqual([]);
  });

  const drawn = () => page.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))');
  const finished = () => drawn().then(() => page.waitForSelector('[data-busy=false]'));
  const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
  const text = async (selector: string): Promise<string> => ((await page.textContent(selector)) ?? '').trim();
  const said = (): Promise<string> => text('.workbench .said');
  const rows = (): Promise<string[]> => page.locator('tbody td:first-child').allInnerTexts();

  async function open(text: string, options: BrowserContextOptions = {}): Promise<void> {
    if (!pages.has(text)) {
      const cwd = folderWith({ 'lab.yaml': text });
      expect(fivenines(['play', 'lab.yaml', '--out', 'page'], { cwd }).stderr).toBe('');
      pages.set(text, pathToFileURL(join(cwd, 'page/index.html')).href);
    }
    page = await browser.newPage({ reducedMotion: 'reduce', ...options });
    await holdWatchdog(page);
    page.on('console', (message) => errors.push(message.text()));
    page.on('pageerror', (error) => errors.push(error.message));
    await page.goto(pages.get(text) as string);
  }

  async function visit(text: string, options?: BrowserContextOptions): Promise<void> {
    await open(text, options);
    await page.waitForSelector('.cm-content');
    expect(await page.evaluate(EDITOR_LAYOUT)).toBe('flex');
  }

  async function write(tab: string, text: string): Promise<void> {
    await page.getByRole('tab', { name: tab }).click();
    await page.getByRole('textbox', { name: tab }).press('ControlOrMeta+a');
    await page.keyboard.insertText(text);
  }

  async function run(code: string): Promise<void> {
    await write('Your', code);
    await page.keyboard.press('ControlOrMeta+Enter');
  }

  async function download(name: string): Promise<string> {
    const [file] = await Promise.all([page.waitForEvent('download'), button(name).press('Enter')]);
    return readFileSync(await file.path(), 'utf8');
  }

  async function expectNumbersOfCommand(): Promise<void> {
    await expect.poll(said).toMatch(/^Yours/);
    const cwd = folderWith({
      'a.yaml': await download('Download the YAML'),
      'mine.js': await download('Download mine.js'),
    });
    const args = ['compare', 'a.yaml', '--plugin', 'mine.js', '--out', 'out', '--no-page', '--json', '--jobs', '1'];
    const { answer } = JSON.parse(fivenines(args, { cwd }).stdout);
    const means = await download('All metrics (CSV)');
    expect(means).toContain('Mine');
    expect(means).toBe(readFileSync(join(cwd, 'out/means.csv'), 'utf8'));
    expect(answer).toContain((await text('.answer')).replace(/\s/g, ' '));
  }

  it.each(sampled([390, 1280], 2))(
    'takes a balancer by keyboard alone at %i px, and has the numbers of the command',
    async (width) => {
      await visit(shortened(labText('9-beat-the-balancers.yaml'), '8s'), { viewport: { width, height: 900 } });
      const hasFocus = (): Promise<boolean> => page.locator('.cm-content:focus').isVisible();
      for (let presses = 0; presses < 30 && !(await hasFocus()); presses++) await page.keyboard.press('Tab');
      await page.keyboard.press('ControlOrMeta+a');
      await page.keyboard.press('Delete');
      await page.keyboard.type(BALANCER);
      await page.keyboard.press('Tab');
      await page.keyboard.press('Enter');
      await expectNumbersOfCommand();
      expect(await download('Download mine.js')).toBe(BALANCER);
      await expect.poll(() => page.locator('.side option:checked').allInnerTexts()).toContain('Mine');
      expect(await page.evaluate('document.documentElement.scrollWidth > innerWidth')).toBe(false);
    },
  );

  it.each(sampled(['10-beat-the-autoscalers.yaml', '11-beat-lru.yaml'], 2))(
    'runs the starter of %s as the command does',
    async (name) => {
      await visit(shortened(labText(name), '1min'));
      await button('Run').click();
      await expectNumbersOfCommand();
    },
  );

  it('shows the line of an error, stops an endless loop, and goes on', async () => {
    await visit(BLANK);
    for (const [code, message] of [
      ['export function pick(servers) {\n  return 1 +;\n}', /^Line 2: SyntaxError/],
      ['Array.prototype.at = () => 0;\nexport const pick = () => 0;', /^Line 1.*read only property 'at'/],
      ['export const pick = (all) => all[0].inflight;', /^Line 1.*did you mean inFlight/],
      ['export function pick(servers) {\n\n  return servers[9].index;\n}', /^Line 3: TypeError/],
      ['export function pick() {}', /returned nothing, but must return a server/],
      ['function pick() {}', /exports no function named pick/],
    ] as const) {
      await run(code);
      await expect.poll(said).toMatch(message);
      expect(await page.locator('.cm-lintRange-error').count()).toBe(Number(message.source.includes('Line')));
    }
    await run('export function pick() { for (;;) console.log("<b>"); }');
    await page.waitForSelector('.output:has-text("and more")');
    await advanceWatchdog(page, 6000);
    await expect.poll(said).toMatch(/stopped after 5 s without progress/);
    expect(await page.locator('.cm-lintRange-error').count()).toBe(0);
    expect(await text('.output')).toMatch(/^(<b>\n){30}… and more$/);
    await finished();
    expect(await text('tbody')).toMatch(/Least-connections\s*\d.*Mine\s*failed/s);
    await run(BALANCER);
    await expect.poll(said).toMatch(/^Yours/);
  });

  it('shows the answer and the animation before the editor on a phone', async () => {
    await visit(BLANK, { viewport: { width: 390, height: 800 } });
    await finished();
    const tops = ['.answer', '.lab-controls', '.animation', '.workbench'].map((part) =>
      page.locator(part).boundingBox(),
    );
    const order = (await Promise.all(tops)).map((box) => box?.y as number);
    expect(order).toEqual(order.toSorted((a, b) => a - b));
    expect(await text('[role=tab][aria-selected=true]')).toBe('Your balancer');
  });

  it('shows the scenario of a lab without an algorithm only on request', async () => {
    await open(BLANK.replace(/ {2}vary:.*/s, '  vary: {services.web.queue: [fifo, lifo]}'));
    await finished();
    expect(await text('main')).not.toContain('serviceTime');
    await button('Edit the scenario').click();
    await expect.poll(() => text('.cm-content')).toContain('serviceTime');
  });

  it('gives the code no network', async () => {
    let connections = 0;
    const server = createServer((_, response) => response.end()).on('connection', () => connections++);
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
    await visit(BLANK);
    // An import is syntax, so only the page's policy can stop it.
    await run(`console.log(typeof XMLHttpRequest, typeof importScripts, typeof fetch, typeof self);
      import('${url}').catch(() => console.log('no import'));
      export const pick = () => 0;`);
    await expect.poll(() => text('.output')).toMatch(/(undefined ){3}undefined.*no import/s);
    await page.close();
    server.close();
    expect(connections).toBe(0);
    expect(errors.splice(0).filter((error) => !/Content Security Policy/.test(error))).toEqual([]);
  });

  it('reruns an edited scenario, marks its errors, and keeps the work without running its code', async () => {
    await visit(BLANK);
    await run(BALANCER);
    await write('Scenario', BLANK.replace('- random', '- randon'));
    await expect.poll(said).toMatch(/^Line \d+: .*did you mean "random"/);
    expect(await text('.cm-lintRange-error')).toBe('randon');
    await write('Scenario', BLANK.replace('- random', '- prequal'));
    await expect.poll(rows).toEqual(['Prequal', 'Least-connections', 'Mine']);
    await page.reload();
    await expect.poll(rows).toEqual(['Prequal', 'Least-connections']);
    await page.getByRole('tab', { name: 'Your' }).click();
    expect(await download('Download mine.js')).toBe(BALANCER);
    await button('Restore the original').click();
    await expect.poll(rows).toEqual(['Random', 'Least-connections']);
  });

  it('completes from the schema', async () => {
    await visit(BLANK);
    await write('Scenario', 'services: {web: {kind: pool, ');
    await page.keyboard.type('concur');
    await expect.poll(() => page.getByRole('listbox').getByRole('option').allInnerTexts()).toEqual(['concurrency']);
  });

  it('takes over a comparison that was edited in the playground', async () => {
    await visit(BLANK);
    await page.getByText('watch one run').click();
    await page.click('#tab-scenario');
    expect(await page.locator('.pool .balancer').count()).toBe(1);
    await page.fill('textarea', BLANK.replace(/ {2}vary:.*/s, '  vary: {services.web.queue: [fifo, lifo, codel]}'));
    await button('Run the changed text').click();
    await page.waitForSelector('.futures');
    await page.getByText('compare its variants').click();
    await expect.poll(rows).toEqual(['FIFO', 'LIFO', 'CoDel']);
  });

  it.each(['reduce', 'no-preference'] as const)(
    'moves by itself only without reduced motion: %s',
    async (reducedMotion) => {
      await visit(BLANK.replace('duration: 3s', 'duration: 10s'), { reducedMotion });
      await page.locator('.sides').scrollIntoViewIfNeeded();
      const before = await page.innerHTML('.sides');
      if (reducedMotion === 'reduce') {
        await drawn().then(drawn);
        expect(await page.innerHTML('.sides')).toBe(before);
        await button('Play').click();
      }
      await expect.poll(() => page.innerHTML('.sides')).not.toBe(before);
    },
  );

  it('is not in the pages of a report', () => {
    const cwd = folderWith({ 'lab.yaml': BLANK });
    fivenines(['run', 'lab.yaml', '--out', 'report', '--cause-budget', '0'], { cwd, page: true });
    fivenines(['play', 'lab.yaml', '--out', 'page'], { cwd });
    const hasEditor = (file: string): boolean => /"editor":"|cm-content/.test(readFileSync(join(cwd, file), 'utf8'));
    expect(['report/index.html', 'report/play.html', 'page/index.html'].map(hasEditor)).toEqual([false, false, true]);
  });
});
