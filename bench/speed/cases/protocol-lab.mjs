/** The time from the button of a protocol lab to the counterexample of its starter, and its ratio to the time until lab 1 shows its first chart. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { OutputFolder } from '../../../dist/host/files/output/output-folder.js';
import { writePlayground } from '../../../dist/host/files/write-playground.js';
import { loadLab } from '../../../dist/host/plugins/load-lab.js';
import { CHROMIUM, run as runPlayground } from './playground.mjs';

const FIRST_LAB = fileURLToPath(new URL('../../../scenarios/labs/1-slow-server.yaml', import.meta.url));

/** Runs in the page. `longest`: the longest time between two frames meanwhile. */
const REFUTE = `(async () => {
  const begin = performance.now();
  let longest = 0;
  document.querySelector('.forward').click();
  while (!document.querySelector('.walk-track')) {
    if (document.querySelector('.answer.good, .problem')) throw new Error('the starter was not refuted');
    const before = performance.now();
    await new Promise(requestAnimationFrame);
    longest = Math.max(longest, performance.now() - before);
  }
  return { seconds: (performance.now() - begin) / 1000, longest: longest / 1000 };
})()`;

export async function run({ name }) {
  const chart = await runPlayground({ subject: 'first chart', scenario: FIRST_LAB });
  const folder = mkdtempSync(join(tmpdir(), 'fivenines-bench-'));
  const browser = await chromium.launch({ executablePath: CHROMIUM, args: ['--no-sandbox'] });
  try {
    const file = join(folder, 'index.html');
    await writePlayground(new OutputFolder(folder), 'index.html', {
      version: '0',
      scenes: [],
      protocolLabs: [await loadLab(name)],
      isEditable: true,
    });
    const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
    await page.goto(pathToFileURL(file).href);
    await page.waitForSelector('.cm-content');
    const refuted = await page.evaluate(REFUTE);
    return { ...refuted, ratio: refuted.seconds / chart.seconds };
  } finally {
    await browser.close();
    rmSync(folder, { recursive: true });
  }
}
