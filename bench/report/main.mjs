/**
 * `npm run bench -- report [FILE …]`
 *
 * The CPU time of writing a report, in alternating pairs with commit da46601. It is that of `run --resume` with every run in the journal,
 * so it includes what an estimate simulates only for its pictures. Then the time until the first screen is drawn in headless Chromium,
 * beside that of the shop. Without files it takes a short run, the shop, and thirty services if `../shared/` has them.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { BASELINE, buildBaseline } from '../speed/baseline.mjs';
import { LARGE } from '../speed/cases/long-scenario.mjs';
import { CHROMIUM } from '../speed/cases/playground.mjs';

const ROUNDS = 3;
const SHOP = 'scenarios/shop.yaml';
const THIRTY = `${LARGE}thirty-services.yaml`;
const CPU_REPORTER = new URL('../speed/report-cpu.mjs', import.meta.url).href;

const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

/** The CPU seconds of the command. */
function run(root, file, out) {
  const words = ['--import', CPU_REPORTER, join(root, 'dist/program/main.js'), 'run', resolve(file)];
  const { status, output } = spawnSync(process.execPath, [...words, '--jobs', '1', '--resume', '--out', out], {
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
  });
  if (status !== 0) throw new Error(`run ${file} ended with ${status}: ${output[2]}`);
  return Number(output[3].split(' ')[0]);
}

/** The seconds from the call of the page until its visible charts are interactive. */
async function firstScreen(browser, folder) {
  const times = [];
  for (let round = 0; round < ROUNDS; round++) {
    const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
    await page.goto(pathToFileURL(join(folder, 'index.html')).href);
    await page.waitForSelector('html[data-ready]');
    times.push(await page.evaluate(() => performance.now() / 1000));
    await page.close();
  }
  return median(times);
}

const named = process.argv.slice(2);
const files = [
  ...new Set([SHOP, ...(named.length > 0 ? named : ['bench/report/slow-server.yaml', THIRTY].filter(existsSync))]),
];
const earlier = buildBaseline();
const folder = mkdtempSync(join(tmpdir(), 'fivenines-bench-'));
const browser = await chromium.launch({ executablePath: CHROMIUM });
try {
  let ofShop;
  for (const [i, file] of files.entries()) {
    const trees = (earlier ? ['.', earlier] : ['.']).map((root, j) => ({
      root,
      out: join(folder, `${i}-${j}`),
      times: [],
    }));
    for (const { root, out } of trees) run(root, file, out);
    for (let round = 0; round < ROUNDS; round++)
      for (const { root, out, times } of trees) times.push(run(root, file, out));
    const [now, before] = trees.map(({ times }) => median(times));
    const shown = await firstScreen(browser, trees[0].out);
    ofShop ??= shown;
    const ratio = before === undefined ? '' : `, ${(now / before).toFixed(2)} × that of ${BASELINE} (wanted: 1)`;
    console.log(`${basename(file)}: report in ${now.toFixed(1)} CPU-s${ratio}`);
    console.log(
      `  first screen in ${shown.toFixed(2)} s, ${(shown / ofShop).toFixed(2)} × that of the shop (wanted: 2)`,
    );
  }
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
