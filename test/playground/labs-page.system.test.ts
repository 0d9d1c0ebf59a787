/** Every shipped lab in a browser, by mouse and by keyboard, against the command line. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { hasBrowser, launchBrowser } from '../browser.ts';
import { fivenines, folderWith, PROJECT } from '../cli/fivenines.ts';
import { breadth } from '../full.ts';

const LABS = join(PROJECT, 'scenarios/labs');
const textOf = (name: string): string => readFileSync(join(LABS, name), 'utf8');

/** The texts of the picture that reach beyond it, and whether the page scrolls sideways. */
const OVERFLOW = `(() => {
  const cut = [...document.querySelectorAll('.plot text')].filter((text) => {
    const box = text.closest('svg').getBoundingClientRect();
    const { left, right } = text.getBoundingClientRect();
    return text.textContent !== '' && (left < box.left - 1 || right > box.right + 1);
  });
  return [cut.map((text) => text.textContent), document.documentElement.scrollWidth > innerWidth];
})()`;

/**
 * Holds back the output of a kind of stream, as a busy computer does. `held` resolves once a stream waits, and `release()` once that
 * stream has ended.
 */
const holdStreams = (kind: 'CompressionStream' | 'DecompressionStream'): string => `{
  const Real = ${kind};
  const [waits, gate, ends] = Array.from({ length: 3 }, () => Promise.withResolvers());
  globalThis.${kind} = function (format) {
    const { readable, writable } = new Real(format);
    const transform = (chunk, output) => (waits.resolve(), gate.promise.then(() => output.enqueue(chunk)));
    return { writable, readable: readable.pipeThrough(new TransformStream({ transform, flush: ends.resolve })) };
  };
  globalThis.held = waits.promise;
  globalThis.release = () => (gate.resolve(), ends.promise);
  undefined;
}`;

describe.skipIf(!hasBrowser)('a lab', () => {
  let browser: Browser;
  let page: Page;
  const errors: string[] = [];
  beforeAll(async () => {
    browser = await launchBrowser();
  });
  afterAll(() => browser?.close());
  afterEach(async () => {
    await page.close();
    expect(errors.splice(0)).toEqual([]);
  });

  async function visit(text: string, hash = '', files = {}): Promise<void> {
    const cwd = folderWith({ 'lab.yaml': text, ...files });
    expect(fivenines(['play', 'lab.yaml', '--out', 'page'], { cwd }).stderr).toBe('');
    page = await browser.newPage();
    page.on('console', (message) => errors.push(message.text()));
    page.on('pageerror', (error) => errors.push(error.message));
    await page.goto(pathToFileURL(join(cwd, 'page/index.html')).href + hash);
  }

  const drawn = () => page.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))');
  const finished = () => drawn().then(() => page.waitForSelector('[data-busy=false]'));
  const button = (name: string): Locator => page.getByRole('button', { name }).first();

  async function download(name: string): Promise<string> {
    const [file] = await Promise.all([page.waitForEvent('download'), button(name).press('Enter')]);
    return readFileSync(await file.path(), 'utf8');
  }

  async function expectNumbersOfCommand(): Promise<void> {
    const cwd = folderWith({ 'a.yaml': await download('Download the YAML') });
    const { stdout } = fivenines(['compare', 'a.yaml', '--out', 'out', '--no-page', '--json', '--jobs', '1'], { cwd });
    expect(await download('All metrics')).toBe(readFileSync(join(cwd, 'out/means.csv'), 'utf8'));
    const shown = await page.locator('.answer, .lab .catch, .lab .details').allTextContents();
    expect(shown.join(' ').replace(/\s+/g, ' ').trim()).toBe(JSON.parse(stdout).answer);
  }

  const withPrediction = readdirSync(LABS).filter((name) => textOf(name).includes('prediction:'));

  it.each(breadth({ ci: ['4-raft-and-paxos.yaml'], full: withPrediction }))(
    '%s works by mouse and keyboard at both widths, and has the numbers of the command',
    async (name) => {
      await visit(
        textOf(name)
          .replace(/^runs: .*\n/m, '')
          .replace(/^duration:/m, 'runs: 5\n$&'),
      );
      await page.waitForSelector('.choices');
      expect(await page.locator('.plot').count()).toBe(0);
      await page.locator('.choices button').first().press('Enter');
      const [slider, box] = ['range', 'checkbox'].map((type) => page.locator(`.lab-controls [type=${type}]`).last());
      // Each change comes while the runs of the one before are in progress.
      for (const width of [1280, 390]) {
        await page.setViewportSize({ width, height: 900 });
        await slider.click({ position: { x: (await slider.boundingBox())!.width - 4, y: 16 } });
        expect(await slider.inputValue()).toBe(await slider.getAttribute('max'));
        await slider.press('Home');
        expect(await slider.inputValue()).toBe('0');
      }
      if (await box.isEnabled()) {
        await box.press('Space');
        await finished();
        expect(await page.locator('tbody tr').count()).toBe((await page.locator('[type=checkbox]').count()) - 1);
      }
      await finished();
      await expectNumbersOfCommand();
      await expect.poll(() => page.locator('.side .scene > svg').count()).toBe(2);
      for (const more of await page.locator('details:not([open]) > summary:text-is("More pictures")').all())
        await more.click();
      for (const width of [390, 1280]) {
        await page.setViewportSize({ width, height: 900 });
        for (let index = await page.locator('figure option').count(); index-- > 0;) {
          await page.selectOption('figure select', { index });
          await drawn();
          expect(await page.evaluate(OVERFLOW)).toEqual([[], false]);
        }
      }
      expect(await download('Picture (SVG)')).toMatch(/^<svg xmlns/);
      await page.locator('tbody button').last().click();
      await page.waitForSelector('.machines');
    },
  );

  it('keeps its state in the address, and opens a variant with its settings', async () => {
    await visit(textOf('3-virtual-nodes.yaml').replace('seed:', 'runs: 2\nseed:'));
    await button('Skip').click();
    await page.getByLabel('Keys').press('ArrowDown');
    await page.getByLabel('100').click();
    await finished();
    const table = await page.textContent('table');
    await page.locator('[data-variant="1"] rect').first().dispatchEvent('click');
    await page.click('#tab-scenario');
    expect(await page.textContent('h1')).toMatch(/\? \(.*\b10\b.*\)$/);
    expect(await page.inputValue('textarea')).toMatch(/virtualNodes: 10\b.*zipf: 1.3/s);
    await page.goBack();
    // `goBack` also returns if the run rewrites its own address first, and a reload would then cancel the step back.
    await page.waitForURL(/#lab=/);
    await page.reload();
    await finished();
    expect(await page.textContent('table')).toBe(table);
  });

  describe('to which the reader returns', () => {
    /** `leave` opens a run, and holds back one of its streams until the lab has finished again. */
    async function expectLabToStay(leave: () => Promise<void>): Promise<void> {
      await visit(textOf('3-virtual-nodes.yaml').replace('seed:', 'runs: 2\nseed:'), '#lab=0&guess=0');
      await finished();
      const address = page.url();
      await leave();
      await page.evaluate('held');
      await page.goBack();
      await page.waitForSelector('.side .scene > svg');
      await page.evaluate('globalThis.Worker = function () { throw new Error("A run was opened."); }; release()');
      await drawn();
      expect(await page.evaluate('location.href')).toBe(address);
    }

    it('keeps its address although a run was about to write its own', () =>
      expectLabToStay(async () => {
        await page.locator('tbody button').last().click();
        await page.waitForURL(/event=/);
        await page.evaluate(holdStreams('CompressionStream'));
        await page.keyboard.press('ArrowRight');
      }));

    it('stays although the address of a run was still being read', () =>
      expectLabToStay(async () => {
        await page.evaluate(holdStreams('DecompressionStream'));
        await page.locator('tbody button').last().click();
      }));
  });

  it('ends the workers of the previous settings', async () => {
    await visit(textOf('8-retry-storm.yaml').replace('seed:', 'runs: 150\nseed:'), '#lab=0&guess=0');
    await page.waitForSelector('[data-busy=true] .plot svg');
    const closed = page.workers().map((worker) => new Promise((resolve) => worker.on('close', resolve)));
    await page.locator('.lab-controls [type=range]').press('Home');
    expect((await Promise.all(closed)).length).toBeGreaterThan(0);
  });

  it('gives the command past its size, and ignores the settings of a damaged link', async () => {
    await visit(textOf('8-retry-storm.yaml').replace('seed:', 'runs: 200\nseed:'), '#lab=0&set=99');
    await button('Skip').click();
    await finished();
    expect(await page.textContent('main')).toMatch(
      /damaged.*at most 50 variants, 500 runs.*fivenines compare lab-lab.yaml/s,
    );
  });

  it('applies a link of 0.4.0, and writes a link that says which lists it means', async () => {
    await visit(textOf('8-retry-storm.yaml').replace('seed:', 'runs: 200\nseed:'), '#lab=0&of=1666gak&set=2_0');
    await button('Skip').click();
    await page.waitForURL(/lists=.*set=2_0.*guess=-1/);
    expect(await page.textContent('main')).not.toContain('This link');
  });

  it('runs the changes of a file that extends another, and keeps their names as text', async () => {
    const base = textOf('3-virtual-nodes.yaml').replace(/^compare:.*/ms, '');
    await visit('extends: base.yaml\nruns: 2\ncompare: {changes: {"<b>few</b>": {topology.nodes: 2}}}', '', {
      'base.yaml': base,
    });
    await page.getByText('compare its variants').click();
    await finished();
    expect(await page.textContent('.plot')).toContain('<b>few</b>');
    await expectNumbersOfCommand();
  });

  it('stands beside a scene that draws queues, and keys on the arcs of a ring', async () => {
    await visit(textOf('../scenes/09-consistent-hashing.yaml'), '#time=1');
    await page.waitForSelector('.queue');
    const parts = ['.queue', '.hash-ring .arc[d^=M]', '.hash-ring .key'];
    const counts = () => Promise.all(parts.map((part) => page.locator(part).count()));
    await expect.poll(counts).toEqual([5, 5, 8]);
  });
});
