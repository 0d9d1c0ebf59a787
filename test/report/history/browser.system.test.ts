import { describe, expect, it } from 'vitest';
import { readBuilt } from '../../../src/host/files/read-built.ts';
import { renderHistoryPage } from '../../../src/report/history/render-history-page.ts';
import { CHROMIUM, hasBrowser, launchBrowser } from '../../browser.ts';
import { checked } from './examples.ts';

describe.skipIf(!hasBrowser)(`the page of a verdict in a browser (${CHROMIUM})`, () => {
  it('first shows the operation that cannot be placed, and then the one in focus', async () => {
    const browser = await launchBrowser();
    try {
      const page = await browser.newPage();
      await page.setContent(await renderHistoryPage(checked('stale-read'), '1.2.3', readBuilt('history-page.js')));
      await page.waitForSelector('html[data-ready]');
      const expectChosen = async (selector: string): Promise<void> => {
        const bar = page.locator(selector).first();
        expect(await page.textContent('#chosen')).toBe(await bar.locator('title').textContent());
        expect(await page.getAttribute('tr.chosen', 'data-row')).toBe(await bar.getAttribute('data-row'));
      };
      await expectChosen('.operation.stuck');
      await page.locator('.operation.placed').first().focus();
      await expectChosen('.operation.placed');
    } finally {
      await browser.close();
    }
  });
});
