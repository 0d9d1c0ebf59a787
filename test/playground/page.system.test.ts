/** The playground in a browser, from the file system, as people open it. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readSource } from '../../src/host/files/load-scenario.ts';
import { OutputFolder } from '../../src/host/files/output/output-folder.ts';
import { readScene, writePlayground } from '../../src/host/files/write-playground.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { buildSimulation } from '../../src/simulation/build-simulation.ts';
import { CHROMIUM, hasBrowser, launchBrowser } from '../browser.ts';
import { PROJECT, temporaryFolder } from '../cli/fivenines.ts';

const SCENE = join(PROJECT, 'scenarios/scenes/03-log-repair.yaml');

/** Of a run after so many events, as the command line makes it. */
function fingerprintOf(text: string, events: number): string {
  const parsed = parseScenario({ name: 'page', text, sha256: '' });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const { kernel } = buildSimulation(parsed.scenario, parsed.scenario.seed);
  kernel.run(parsed.scenario.duration, events);
  return kernel.fingerprint.toString();
}

describe.skipIf(!hasBrowser)(`the playground in a browser (${CHROMIUM})`, () => {
  let browser: Browser;
  let file: string;

  beforeAll(async () => {
    browser = await launchBrowser();
    const read = readSource(SCENE);
    const found = read.ok ? readScene(read.source) : undefined;
    if (!found?.ok) throw new Error(`${SCENE} is not valid`);
    file = join(temporaryFolder(), 'index.html');
    await writePlayground(new OutputFolder(dirname(file)), 'index.html', { version: '0.1.0', scenes: [found.scene] });
  });

  afterAll(() => browser?.close());

  async function visit(width: number, hash = ''): Promise<{ readonly page: Page; readonly trouble: string[] }> {
    const page = await browser.newPage({ viewport: { width, height: 900 } });
    const trouble: string[] = [];
    page.on('console', (message) => trouble.push(`${message.type()}: ${message.text()}`));
    page.on('pageerror', (error) => trouble.push(error.message));
    page.on('request', (request) => {
      if (!/^(file|blob|data):/.test(request.url())) trouble.push(`asks for ${request.url()}`);
    });
    await page.goto(pathToFileURL(file).href + hash);
    await page.waitForSelector('.lines li');
    return { page, trouble };
  }

  const momentOf = async (page: Page): Promise<{ readonly event: number; readonly fingerprint: string }> => {
    const event = /event ([\d,]+)/.exec((await page.textContent('.moment')) ?? '')?.[1].replaceAll(',', '');
    return { event: Number(event), fingerprint: (await page.textContent('#fingerprint')) ?? '' };
  };

  const at = (page: Page, event: number): Promise<void> =>
    page.locator('.moment', { hasText: new RegExp(`event ${event}\\b`) }).waitFor();

  const press = (page: Page, key: string, times: number): Promise<unknown> =>
    page.evaluate(`for (let i = 0; i < ${times}; i++)
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key: '${key}', bubbles: true }))`);

  it('is one small file', () => {
    const text = readFileSync(file, 'utf8');
    expect(text.length).toBeLessThan(1_500_000);
    expect(text).toMatch(/Content-Security-Policy" content="default-src &#39;none&#39;; [^"]*worker-src blob:;/);
    expect(text).not.toMatch(/unsafe-(inline|eval)/);
  });

  it('makes the run of the command line, forth and back', async () => {
    const { page, trouble } = await visit(1280, '#event=200');
    const text = readFileSync(SCENE, 'utf8');
    await at(page, 200);
    const here = await momentOf(page);
    expect(here.fingerprint).toBe(fingerprintOf(text, 200));
    await press(page, 'ArrowLeft', 100);
    await at(page, 100);
    expect((await momentOf(page)).fingerprint).toBe(fingerprintOf(text, 100));
    await press(page, 'ArrowRight', 100);
    await at(page, 200);
    expect(await momentOf(page)).toEqual(here);
    expect(trouble).toEqual([]);
    await page.close();
  });

  it('plays, and keeps both branches when a user interferes', async () => {
    const { page, trouble } = await visit(390);
    await page.keyboard.press('Space');
    await page.locator('.moment', { hasNotText: /event 0\b/ }).waitFor();
    await page.keyboard.press('Space');
    await page.click('.lines li:nth-child(5) button');
    await page.click('.machine >> nth=1');
    await page.click('text=Crash');
    await page.waitForSelector('.futures li >> nth=1');
    await page.waitForSelector('.machine.down');
    await page.click('text=Its scenario');
    const text = await page.inputValue('textarea');
    expect(text).toMatch(/\{crash: n2, at: [\d.]+m?s\}/);
    await page.keyboard.press('Escape');
    await page.locator('h1').click();
    await page.keyboard.press('End');
    await page.locator('.clock', { hasText: /^8\.000/ }).waitFor();
    const { event, fingerprint } = await momentOf(page);
    expect(fingerprint).toBe(fingerprintOf(text, event));
    await page.click('.futures button >> nth=0');
    await page.locator('.picture figure:first-child .machine.down').waitFor({ state: 'detached' });
    const wide = await page.evaluate('document.documentElement.scrollWidth');
    expect(wide).toBeLessThanOrEqual(390);
    expect(trouble).toEqual([]);
    await page.close();
  });

  it('holds a message until a user delivers it, and shows the other branch beside it', async () => {
    const { page, trouble } = await visit(1280, '#time=2.6');
    await page.click('.messages button >> nth=0');
    await page.click('text=Hold it');
    await page.locator('.futures li >> nth=1').waitFor();
    await page.waitForSelector('.flight.held.selected');
    await page.click('text=Deliver it now');
    await page.locator('.futures li >> nth=2').waitFor();
    await page.locator('.two .cluster >> nth=1').waitFor();
    await page.click('text=Its scenario');
    const text = await page.inputValue('textarea');
    expect(text.match(/tamper/g)).toHaveLength(1);
    expect(text).toContain('action: deliver');
    const { event, fingerprint } = await momentOf(page);
    expect(fingerprint).toBe(fingerprintOf(text, event));
    expect(trouble).toEqual([]);
    await page.close();
  });

  it.each([
    [2, 2],
    [6, 0],
  ])('gives %i clients %i captions, since more would overlap', async (clients, captions) => {
    const client = (_: unknown, i: number) => `c${i}: {target: store, operations: [{at: 0s, write: k}]}`;
    const text = `name: clients
duration: 1s
topology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: raft}}
clients: {${Array.from({ length: clients }, client).join(', ')}}
`;
    const found = readScene({ name: 'clients.yaml', text, sha256: '' });
    if (!found.ok) throw new Error(JSON.stringify(found));
    const own = join(temporaryFolder(), 'index.html');
    await writePlayground(new OutputFolder(dirname(own)), 'index.html', { version: '0.1.0', scenes: [found.scene] });
    const page = await browser.newPage();
    await page.goto(pathToFileURL(own).href);
    await page.locator(`.caller[aria-label^="client c${clients - 1} write"]`).waitFor();
    expect((await page.locator('.caller .said').allTextContents()).filter(Boolean)).toHaveLength(captions);
    await page.close();
  });
});
