/** The browser of the tests. Chromium's headless shell has the same engine as Chromium, and needs about half of the CPU time. */
import { existsSync } from 'node:fs';
import { type Browser, chromium } from 'playwright-core';

const CANDIDATES = ['/usr/bin/chromium-headless-shell', '/usr/bin/chromium'];

export const CHROMIUM: string = CANDIDATES.find(existsSync) ?? CANDIDATES[0];
export const hasBrowser: boolean = existsSync(CHROMIUM);

/** Emulating a GPU would cost more than the tests themselves. */
export const launchBrowser = (): Promise<Browser> =>
  chromium.launch({
    executablePath: CHROMIUM,
    args: ['--no-sandbox', '--disable-gpu', '--disable-software-rasterizer'],
  });
