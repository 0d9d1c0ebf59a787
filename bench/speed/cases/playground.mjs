/**
 * The playground in headless Chromium, from the file system. `first picture`: from the call to the page until it has drawn the
 * cluster as it stands. `jump`: until it shows another time, which has to be simulated. `frame`: what the page's thread has to do
 * for one while it plays, in time of its own: how many there are in a second hangs on who else uses the machine.
 */
import '../../../dist/service-kinds/registry.js';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { readSource } from '../../../dist/host/files/load-scenario.js';
import { OutputFolder } from '../../../dist/host/files/output/output-folder.js';
import { readScene, writePlayground } from '../../../dist/host/files/write-playground.js';

export const CHROMIUM = ['/usr/bin/chromium-headless-shell'].find(existsSync) ?? '/usr/bin/chromium';
const SCENARIO = fileURLToPath(new URL('../scenarios/play.yaml', import.meta.url));
const TRIES = 8;

const timeUntil = (selector) => `new Promise((resolve) => {
    const look = () => document.querySelector('${selector}') ? resolve(performance.now() / 1000) : requestAnimationFrame(look);
    look();
  })`;

/** Run in the page; each answers seconds. */
const IN_PAGE = {
  jump: `(async () => {
    const slider = document.querySelector('.slider');
    const shown = () => document.querySelector('.clock').textContent;
    let best = Infinity;
    for (let i = 0; i < ${TRIES}; i++) {
      const [before, begin] = [shown(), performance.now()];
      slider.value = String(Number(slider.max) * (i % 2 === 0 ? 0.9 : 0.05));
      slider.dispatchEvent(new Event('input', { bubbles: true }));
      while (shown() === before) await new Promise(requestAnimationFrame);
      if (i % 2 === 0) best = Math.min(best, (performance.now() - begin) / 1000);
    }
    return best;
  })()`,
};

const FRAMES = 240;
const frames = (count) => `(async () => {
  for (let i = 0; i < ${count}; i++) await new Promise(requestAnimationFrame);
})()`;

async function timeOfFrame(page) {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const spent = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'TaskDuration').value;
  };
  await page.click('.control.main');
  // The first ones have the compiler at work.
  await page.evaluate(frames(60));
  const before = await spent();
  await page.evaluate(frames(FRAMES));
  return ((await spent()) - before) / FRAMES;
}

const LOOKED_AHEAD = `(async () => {
  while (Number(document.querySelector('.slider').max) < 59e6) await new Promise(requestAnimationFrame);
})()`;

const KEY_DELAYS = `{
  globalThis.delays = [];
  addEventListener('keydown', ({ timeStamp }) => {
    if (document.querySelector('[data-busy=true]'))
      requestAnimationFrame(() => delays.push((performance.now() - timeStamp) / 1000));
  });
}`;

/** The median and the longest time from a key to the next frame, while the lab simulates. */
async function timeOfKeys(page) {
  await page.locator('.cm-content').click();
  await page.keyboard.press('Control+Enter');
  await page.evaluate(KEY_DELAYS);
  await page.keyboard.type('// the quick brown fox jumps over the lazy dog', { delay: 40 });
  const delays = (await page.evaluate('delays')).sort((a, b) => a - b);
  if (delays.length === 0) throw new Error('the lab had finished before the first key');
  return { seconds: delays[delays.length >> 1], longest: delays.at(-1), keys: delays.length };
}

export async function run({ subject, scenario = SCENARIO }) {
  const folder = mkdtempSync(join(tmpdir(), 'fivenines-bench-'));
  const browser = await chromium.launch({ executablePath: CHROMIUM, args: ['--no-sandbox'] });
  try {
    const { source } = readSource(scenario);
    const file = join(folder, 'index.html');
    const { scene } = readScene(source);
    await writePlayground(new OutputFolder(folder), 'index.html', { version: '0', scenes: [scene], isEditable: true });
    const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
    await page.goto(
      `${pathToFileURL(file).href}${scene.lab ? '#lab=0&guess=-1' : subject === 'first picture' ? '' : '#time=2'}`,
    );
    const shown = await page.evaluate(timeUntil('[data-ready], .lab .plot svg'));
    if (subject === 'typing') return await timeOfKeys(page);
    if (subject.startsWith('first')) return { seconds: shown };
    await page.evaluate(LOOKED_AHEAD);
    const seconds = subject === 'frame' ? await timeOfFrame(page) : await page.evaluate(IN_PAGE[subject]);
    return { seconds, messages: await page.locator('.flight').count() };
  } finally {
    await browser.close();
    rmSync(folder, { recursive: true });
  }
}
