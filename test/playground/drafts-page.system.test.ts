/** In a browser: no editor loses a student's text, and the page runs what it shows. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, BrowserContext, Locator, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { hashOf } from '../../src/playground/text-hash.ts';
import { hasBrowser, launchBrowser } from '../browser.ts';
import { fivenines, folderWith } from '../cli/fivenines.ts';

const POOL = `name: Pool
duration: 1s
runs: 2
topology: {nodes: 2}
services: {web: {kind: pool, serviceTime: 10ms}}
clients: {users: {target: web, arrivals: {poisson: 20/s}}}
compare: {vary: {services.web.balancer: [random, round-robin]}}
`;
const STORE = `name: Store
duration: 1s
runs: 2
topology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: raft}}
clients: {users: {target: store, arrivals: {constant: 2/s}, timeout: 1s}}
compare:
  vary: {services.store.consensus: [raft, multi-paxos]}
  controls:
    topology.nodes: {label: replicas, values: [3, 5, 7]}
    clients.users.timeout: {label: timeout, values: [1s, 2s, 3s]}
`;
const PAGES = {
  pool: { files: { 'lab.yaml': POOL }, args: ['lab.yaml'] },
  // The file has the same name as that of the pool.
  store: { files: { 'lab.yaml': STORE }, args: ['lab.yaml'] },
  rule: { files: {}, args: ['raft-vote'] },
};
const MINE = POOL.replace('name: Pool', 'name: My pool');
const CODE = 'export const pick = (servers) => servers.at(-1);';
const RULE = 'export const grantVote = (me) => me.votedFor === null;';

describe.skipIf(!hasBrowser)("a student's text", () => {
  let browser: Browser;
  let context: BrowserContext;
  let page: Page;
  const addresses = new Map<string, string>();
  const errors: string[] = [];
  beforeAll(async () => {
    browser = await launchBrowser();
  });
  afterAll(() => browser?.close());
  beforeEach(async () => {
    context = await browser.newContext({ reducedMotion: 'reduce' });
    context.on('weberror', (error) => errors.push(error.error().message));
  });
  afterEach(async () => {
    await context.close();
    expect(errors.splice(0)).toEqual([]);
  });

  /** Opens a new tab, which becomes `page`. */
  async function visit(name: keyof typeof PAGES, hash = ''): Promise<Page> {
    if (!addresses.has(name)) {
      const cwd = folderWith(PAGES[name].files);
      const args = ['play', ...PAGES[name].args, '--out', 'page'];
      expect(fivenines(args, { cwd, fresh: name === 'rule' }).stderr).toBe('');
      addresses.set(name, pathToFileURL(join(cwd, 'page/index.html')).href);
    }
    page = await context.newPage();
    await page.goto(addresses.get(name) + hash);
    return page;
  }

  const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
  const openTab = (name: string): Promise<void> => page.getByRole('tab', { name }).click();
  const follow = (name: string): Promise<void> => page.getByRole('link', { name }).click();
  const slider = (name: string): Locator => page.getByRole('slider', { name });
  const settings = (): Promise<string[]> => page.locator('.setting b').allInnerTexts();
  const branches = (): Promise<string[]> => page.locator('.futures button').allInnerTexts();
  const shown = async (tab = page): Promise<string> =>
    (await tab.locator('textarea').count()) > 0
      ? tab.inputValue('textarea')
      : (await tab.locator('.cm-line').allTextContents()).join('\n');
  const expectText = (text: string, tab = page): Promise<void> => expect.poll(() => shown(tab)).toBe(text);

  async function write(text: string): Promise<void> {
    await page.getByRole('textbox').press('ControlOrMeta+a');
    await page.keyboard.insertText(text);
  }

  async function expectToRestore(text: string): Promise<void> {
    await expect.poll(() => page.locator('.versions pre').allTextContents()).toContain(text);
    const index = (await page.locator('.versions pre').allTextContents()).indexOf(text);
    await page.getByText('Earlier versions').click();
    await button('Restore').nth(index).click();
    await expectText(text);
  }

  async function visitRun(): Promise<void> {
    await visit('store', '#scene=0&time=0.5');
    await openTab('Its scenario');
    await page.click('.machines button >> nth=1');
  }

  it('outlives "Restore the original" and a reload', async () => {
    await visit('pool');
    await openTab('Scenario');
    await write(MINE);
    await page.reload();
    await button('Restore the original').click();
    await page.reload();
    await openTab('Scenario');
    await expectText(POOL);
    await expectToRestore(MINE);
    await expect.poll(() => page.innerText('h1')).toBe('My pool');
  });

  it('outlives typing over it, and the starter', async () => {
    await visit('pool');
    await write(CODE);
    await write('x');
    await button('Back to the starter').click();
    await page.reload();
    await expectToRestore(CODE);
  });

  it('keeps its wrong line during a visit to the run', async () => {
    await visit('pool');
    await openTab('Scenario');
    await write(MINE);
    await page.waitForSelector('h1:text("My pool")');
    await page.keyboard.insertText('wrong: 1');
    await follow('watch one run');
    await page.waitForSelector('.moment');
    await follow('compare its variants');
    await openTab('Scenario');
    await expectText(`${MINE}wrong: 1`);
  });

  it('is the same in two tabs', async () => {
    const first = await visit('rule');
    await visit('rule');
    await page.waitForSelector('.cm-content');
    const second = page;
    page = first;
    await write(RULE);
    await expectText(RULE, second);
    await second.getByRole('textbox').press('ControlOrMeta+End');
    await second.keyboard.type(' ');
    await expectText(`${RULE} `, first);
    await button('Back to the starter').click();
    await page.reload();
    await expectToRestore(`${RULE} `);
  });

  it('opens as release 0.9.0 stored it, and is offered by a page with another original', async () => {
    await visit('pool');
    const work = JSON.stringify({ pick: CODE, scenario: MINE, format: 1, of: hashOf(POOL) });
    await page.evaluate(`localStorage.setItem('fivenines/lab/lab.yaml/Pool', ${JSON.stringify(work)})`);
    await page.reload();
    await expectText(CODE);
    await openTab('Scenario');
    await expectText(MINE);
    const pool = page;
    await visit('store');
    await button('Edit the scenario').click();
    await expectText(STORE);
    await write('name: Other');
    await expectToRestore(MINE);
    await write('name: Other');
    await pool.reload();
    await pool.getByRole('tab', { name: 'Scenario' }).click();
    await expectText(MINE, pool);
  });

  it('is not left without a question if the browser forbids storage', async () => {
    await context.addInitScript(`Object.defineProperty(window, 'localStorage', { get() { throw new Error('no'); } })`);
    await visit('pool');
    await write(CODE);
    await page.getByText('This browser does not store your work').waitFor();
    await button('Back to the starter').click();
    await expectToRestore(CODE);
    const [dialog] = await Promise.all([page.waitForEvent('dialog'), page.close({ runBeforeUnload: true })]);
    expect(dialog.type()).toBe('beforeunload');
    await dialog.dismiss();
  });

  it('is watched with the settings of the controls, which the lab then still has', async () => {
    await visit('store');
    await slider('replicas').fill('2');
    await follow('watch one run');
    await expect.poll(() => page.locator('.machines li').count()).toBe(7);
    await page.reload();
    await follow('compare its variants');
    await expect.poll(settings).toEqual(['7', '1 s']);
    expect(await page.locator('.edited').count()).toBe(0);
  });

  it('is watched with the settings of the controls in a new tab too', async () => {
    await visit('store');
    await slider('replicas').fill('2');
    await expect.poll(settings).toEqual(['7', '1 s']);
    const link = page.getByRole('link', { name: 'watch one run' });
    [page] = await Promise.all([context.waitForEvent('page'), link.click({ modifiers: ['ControlOrMeta'] })]);
    await expect.poll(() => page.locator('.machines li').count()).toBe(7);
  });

  it('is in the download of the comparison, however soon after the edit', async () => {
    await visit('pool');
    await openTab('Scenario');
    await page.waitForSelector('.lab[data-busy=false] .cm-content');
    // The pause after typing never ends.
    await page.evaluate('{ const later = setTimeout; setTimeout = (act, ms) => (ms === 500 ? 0 : later(act, ms)); }');
    await write(MINE);
    await page.getByText('Reading your change').waitFor();
    const [file] = await Promise.all([page.waitForEvent('download'), button('Download the YAML').click()]);
    expect(readFileSync(await file.path(), 'utf8')).toContain('name: My pool');
  });

  it('has the seed that runs', async () => {
    await visitRun();
    await write(`${STORE}seed: 900\n`);
    await button('Run the changed text').click();
    await expect.poll(() => page.innerText('.moment')).toMatch(/^seed 900 /);
    await button('another').click();
    await expectText(`${STORE}seed: 901\n`);
    expect(await page.innerText('.moment')).toMatch(/^seed 901 /);
  });

  it('keeps the controls through an edit of one of their values, and a reload', async () => {
    await visit('store');
    await slider('timeout').fill('2');
    await button('Edit the scenario').click();
    await write(STORE.replace('nodes: 3', 'nodes: 4'));
    await expect.poll(settings).toEqual(['4', '3 s']);
    await slider('replicas').fill('2');
    await page.reload();
    await expect.poll(settings).toEqual(['5', '3 s']);
  });

  it('gets a new line from Enter after a whole value, and the completion after a part', async () => {
    await visit('pool');
    await openTab('Scenario');
    for (const [typed, expected] of [
      ['raft', /consensus: raft\n *$/],
      ['multi-p', /consensus: multi-paxos$/],
    ] as const) {
      await write('services:\n  store:\n    kind: replicated-store\n    consensus: ');
      await page.keyboard.type(typed);
      await page.waitForSelector('.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)');
      // CodeMirror leaves Enter alone while its list is new, which it tells by the clock.
      await page.clock.setFixedTime((await page.evaluate<number>('Date.now()')) + 1000);
      await page.keyboard.press('Enter');
      await expect.poll(() => shown()).toMatch(expected);
    }
  });

  it('is run with an action in a scene, and saved as it is shown', async () => {
    await visitRun();
    await write(STORE.replace('name: Store', 'name: Edited'));
    await button('Crash').click();
    await expect.poll(() => shown()).toMatch(/name: Edited.*crash: n2/s);
    expect(await page.innerText('h1')).toBe('Edited');
    await write('wrong: 1');
    await button('Restart').click();
    await page.getByText('The action was not taken').waitFor();
    const [file] = await Promise.all([page.waitForEvent('download'), button('Save').click()]);
    expect(readFileSync(await file.path(), 'utf8')).toBe('wrong: 1');
    expect(await branches()).toHaveLength(3);
  });

  it('outlives a reload, another branch and another link in a scene', async () => {
    await visitRun();
    const edited = `${STORE}# A note of mine\n`;
    await write(edited);
    await page.reload();
    await expectText(edited);
    await button('Run the changed text').click();
    await page.click('.futures button >> nth=0');
    await expectText(STORE);
    await visitRun();
    await expectToRestore(edited);
  });

  it('gets one action from a double click, however slow', async () => {
    await visitRun();
    await button('Crash').dblclick();
    await button('Restart').waitFor();
    await button('Restart').dispatchEvent('click', { detail: 2 });
    await button('another').click();
    await expect.poll(branches).toEqual(['original', 'n2 crashes', expect.stringMatching(/^seed/)]);
  });
});
