/** The lessons, links and layouts of the playground, in a browser. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { deflateSync } from 'node:zlib';
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { OutputFolder } from '../../src/host/files/output/output-folder.ts';
import { readScene, writePlayground } from '../../src/host/files/write-playground.ts';
import type { Scene } from '../../src/playground/embedded-data.ts';
import { CHROMIUM, hasBrowser, launchBrowser } from '../browser.ts';
import { PROJECT, temporaryFolder } from '../cli/fivenines.ts';

const LESSONS = ['13-lesson-raft', '14-lesson-paxos', '15-lesson-balancing'];
const [RAFT, , BALANCING, REPAIR] = [0, 1, 2, 3];
const HEIGHTS: Readonly<Record<number, number>> = { 390: 760, 1280: 720 };

function sceneOf(name: string): Scene {
  const text = readFileSync(join(PROJECT, `scenarios/scenes/${name}.yaml`), 'utf8');
  const read = readScene({ name, text, sha256: '' }, { lesson: true });
  if (!read.ok) throw new Error(`${name}: ${read.problems[0].message}`);
  return read.scene;
}

/** Whether all of it is on the screen, and nothing covers its centre. */
const isInView = (locator: Locator): Promise<boolean> =>
  locator.evaluate((element) => {
    const { top, bottom, left, right } = element.getBoundingClientRect();
    const { ownerDocument } = element;
    const hit = ownerDocument.elementFromPoint((left + right) / 2, (top + bottom) / 2);
    return top >= -1 && bottom <= ownerDocument.defaultView.innerHeight + 1 && element.contains(hit);
  });

/** Runs in the page. Unlike Playwright's waiting, it does not make the browser draw frames meanwhile. */
const UNTIL = `const until = (selector) => new Promise((resolve) => {
  const look = () => document.querySelector(selector) && (observer.disconnect(), resolve(document.querySelector(selector)));
  const observer = new MutationObserver(look);
  observer.observe(document.body, { subtree: true, childList: true, attributes: true });
  look();
});`;

/** Waits for a step, answers it with choice number `choice` if it asks, and reports what the reader sees. */
const readStep = (step: number, choice: number | undefined): string => `(async () => {
  ${UNTIL}
  await until('.lesson[aria-busy=false]:has(progress[value="${step}"])');
  const forward = document.querySelector('.forward');
  if (${choice !== undefined}) {
    // The button must do nothing until the reader has answered.
    forward.click();
    document.querySelectorAll('.choices button')[${choice}].click();
    await until('.feedback');
  }
  const { top, bottom } = forward.getBoundingClientRect();
  return {
    text: document.querySelector('.guided').textContent,
    width: document.documentElement.scrollWidth,
    isLit: document.querySelector('.lit, [class*=lit-]') !== null,
    canGoOn: top >= 0 && bottom <= innerHeight,
  };
})()`;

describe.skipIf(!hasBrowser)(`the playground in a browser (${CHROMIUM})`, () => {
  let browser: Browser;
  let url: string;
  let scenes: Scene[];
  let page: Page;
  const errors: string[] = [];

  beforeAll(async () => {
    browser = await launchBrowser();
    scenes = [...LESSONS, '03-log-repair'].map(sceneOf);
    const folder = new OutputFolder(temporaryFolder());
    await writePlayground(folder, 'index.html', { version: '0', scenes });
    url = pathToFileURL(folder.pathOf('index.html')).href;
    page = await browser.newPage({ hasTouch: true, reducedMotion: 'reduce' });
    page.on('console', (message) => errors.push(message.text()));
    page.on('pageerror', (error) => errors.push(error.message));
    await page.goto(url);
  });

  afterEach(() => expect(errors.splice(0)).toEqual([]));
  afterAll(() => browser?.close());

  async function visit(width: number, hash: string): Promise<void> {
    await page.setViewportSize({ width, height: HEIGHTS[width] });
    await page.evaluate(`(async () => {
      ${UNTIL}
      location.hash = '';
      await until('.scenes');
      location.hash = ${JSON.stringify(hash)};
    })()`);
  }

  const atStep = (step: number): Promise<unknown> =>
    page.waitForSelector(`.lesson[aria-busy=false]:has(progress[value="${step}"])`);
  /** Playwright's own click waits for several frames, which is too costly for every step. */
  const press = (selector: string): Promise<unknown> => page.evaluate(`document.querySelector('${selector}').click()`);
  const node = (name: string): string => `.machine[aria-label^="${name},"]`;
  const actions = (): Promise<string[]> => page.locator('.chosen .action').allTextContents();

  const ENDS = [
    ['n1, follower in term 2', 'n2, follower in term 2', 'n3, leader in term 2'],
    ['n1, follower in ballot 2.2', 'n2, follower in ballot 2.2', 'n3, leader in ballot 2.2'],
    ['web-4, off', 'web-5, off', 'web-6, off'],
  ];

  /** The phone's reader predicts rightly and acts on the picture. The laptop's reader is always wrong and uses the buttons. */
  async function followLesson(scene: number, width: number): Promise<void> {
    const { steps } = scenes[scene].lesson!;
    const isPhone = width === 390;
    for (const [i, { say, predict, task, highlight, moment }] of steps.entries()) {
      const choice = predict?.choices.findIndex((one) => (one === predict.answer) === isPhone);
      const { text, ...seen } = await page.evaluate<{ readonly text: string }>(readStep(i + 1, choice));
      expect(seen, `step ${i + 1} at ${width} px`).toEqual({ width, isLit: highlight.length > 0, canGoOn: true });
      expect(text).toContain(say.replaceAll('*', ''));
      expect(text).toContain(`${(moment.time / 1e6).toFixed(3)} s`);
      if (predict !== undefined) expect(text).toContain(`${isPhone ? 'Right' : 'The answer is'}: ${predict.answer}.`);
      if (isPhone && task?.action.do === 'crash') {
        await page.tap(node(task.node!));
        await page.tap(`.sheet >> text=${task.label}`);
      } else await press('.forward');
    }
    await page.waitForSelector('.to-lesson');
    expect(await page.locator('.futures li').count()).toBe(1 + steps.filter(({ task }) => task).length);
    for (const label of ENDS[scene]) await page.waitForSelector(`.machine[aria-label="${label}"]`);
  }

  it.each(LESSONS.map((name, scene) => [name, scene] as const))(
    'leads through %s at 390 and 1280 px',
    async (_, scene) => {
      await visit(390, `#scene=${scene}`);
      await followLesson(scene, 390);
      await page.setViewportSize({ width: 1280, height: HEIGHTS[1280] });
      await press('.to-lesson button');
      await followLesson(scene, 1280);
    },
  );

  it('runs the timeouts down on the way to a step, also after a reload', async () => {
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await visit(1280, `#scene=${RAFT}&lesson=3`);
    await atStep(3);
    // The page reads the preference when it loads.
    await page.reload();
    await atStep(3);
    const share = async () =>
      Number.parseFloat((await page.getAttribute(`${node('n3')} .timeout`, 'stroke-dasharray'))!);
    const before = await share();
    await press('.forward');
    await atStep(4);
    expect(await share()).toBeLessThan(before);
    expect(await page.locator('.flight .label').allTextContents()).toEqual(['request-vote', 'request-vote']);
    await page.waitForURL(/lesson=4/);
  });

  it('shows the possible actions of a tapped node on a phone, and restores the branches after a reload', async () => {
    await visit(390, `#scene=${REPAIR}&time=1.5`);
    await page.tap('.machine.leader');
    await page.waitForSelector('text=Remove its vote');
    expect(await actions()).toEqual(['Crash', 'Pause', 'Cut off', 'Write here', 'Read here', 'Remove its vote']);
    expect([await isInView(page.locator('text=Crash')), await isInView(page.locator('.cluster'))]).toEqual([
      true,
      true,
    ]);
    await page.tap('.sheet >> text=Crash');
    await page.waitForSelector('.sheet >> text=Restart');
    expect(await actions()).toEqual(['Restart']);
    // Without a leader there are no admin operations.
    await page.tap('.machine.follower');
    await page.waitForSelector('text=Read here');
    expect(await actions()).toEqual(['Crash', 'Pause', 'Cut off', 'Let it time out', 'Write here', 'Read here']);
    await page.tap('.sheet >> text=Pause');
    await page.waitForSelector('.machine.paused');
    await page.waitForURL(/branch=2/);
    const state = async () => [
      await page.locator('.futures button').allTextContents(),
      await page.textContent('.moment'),
    ];
    const before = await state();
    await page.reload();
    await page.waitForSelector('.machine.paused');
    expect(await state()).toEqual(before);
    expect(before[0]).toHaveLength(3);
    await page.keyboard.press('End');
    await page.waitForSelector('text=The run has ended');
    expect(await actions()).toEqual([]);
  });

  it('keeps labelled tiers in view on a laptop while the events are read', async () => {
    await visit(1280, `#scene=${BALANCING}&time=5`);
    await page.waitForSelector('.lines li');
    expect(await page.locator('.tier .title').allTextContents()).toEqual(['clients', 'lb', 'web']);
    await page.locator('.lines').evaluate((list) => list.scrollIntoView({ block: 'end' }));
    expect(await page.evaluate('scrollY')).toBeGreaterThan(100);
    expect(await isInView(page.locator('.cluster'))).toBe(true);
  });

  const link = (...branches: unknown[]): string =>
    `#scene=${REPAIR}&branch=0&branches=${deflateSync(JSON.stringify({ format: 1, branches })).toString('base64url')}`;

  it('explains bad links, and shows the text of a link as text', async () => {
    const original = { seed: 1, change: [0, 0, ''] };
    for (const [hash, message] of [
      [link(original).slice(0, -5), 'This link is damaged'],
      [`#scene=${REPAIR}&of=other`, 'made for another scenario'],
      [link({ seed: 1, change: [0, 4, 'nome'] }), 'The scenario in this link cannot be run: line 1'],
      [`#scene=${REPAIR}&event=900000`, 'This run has no event 900000'],
    ]) {
      await visit(1280, hash);
      await page.waitForSelector(`.notice:has-text("${message}")`);
    }
    const markup = '<img src=x onerror=console.log(1)>';
    await visit(1280, link(original, { ...original, parent: 0, words: markup, line: markup }));
    expect(await page.textContent('.futures li >> nth=1 >> button')).toBe(markup);
    expect(await page.locator('#play img').count()).toBe(0);
  });
});
