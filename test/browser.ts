/** The browser of the tests. Chromium's headless shell has the same engine as Chromium, and needs about half of the CPU time. */
import { existsSync } from 'node:fs';
import { type Browser, chromium } from 'playwright-core';
import { countProcess } from './budget/work-log.ts';

const CANDIDATES = ['/usr/bin/chromium-headless-shell', '/usr/bin/chromium'];

export const CHROMIUM: string = CANDIDATES.find(existsSync) ?? CANDIDATES[0];
export const hasBrowser: boolean = existsSync(CHROMIUM);

/** Guards against a hang, whereas a busy machine can exceed Playwright's 30 s. It is below a test's limit, so the error names the wait. */
const WAIT_MS_MAX = 600_000;

export async function launchBrowser(): Promise<Browser> {
  const browser = await chromium.launch({
    executablePath: CHROMIUM,
    // Emulating a GPU would cost more than the tests themselves.
    args: ['--no-sandbox', '--disable-gpu', '--disable-software-rasterizer'],
  });
  // `newPage` calls it too.
  const newContext = browser.newContext.bind(browser);
  browser.newContext = async (options) => {
    const context = await newContext(options);
    context.on('page', countProcess);
    context.setDefaultTimeout(WAIT_MS_MAX);
    return context;
  };
  return browser;
}
