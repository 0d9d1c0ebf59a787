/** The page of a campaign: what it says, and in a browser at the widths of a phone and of a desk. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { hourlyPace } from '../../../src/report/campaign/campaign-status.ts';
import { renderCampaignPage } from '../../../src/report/campaign/render-campaign-page.ts';
import { CHROMIUM, hasBrowser, launchBrowser } from '../../browser.ts';
import { temporaryFolder } from '../../cli/fivenines.ts';
import { sampleStatus } from './sample-status.ts';

describe('the page of a campaign', () => {
  it('tells the pace of the last hour, not of all', () => {
    const states = (hours: number) => Math.round(98_765 * Math.sqrt(hours / 5));
    expect(hourlyPace(sampleStatus)?.states).toBe(98_765 - states(4));
    expect(hourlyPace({ ...sampleStatus, course: [] })).toBeUndefined();
  });

  it('reloads itself as long as it is rewritten, and says what takes the worth from everything', async () => {
    const reloads = '<meta http-equiv="refresh" content="10">';
    expect(await renderCampaignPage(sampleStatus)).toContain(reloads);
    const asleep = await renderCampaignPage({
      ...sampleStatus,
      canary: false,
      state: 'finished',
      differing: ['seed 7'],
    });
    expect(asleep).not.toContain(reloads);
    expect(asleep).toContain('The self-test failed');
    expect(asleep).toContain('seed 7 gave a different result');
  });

  it.skipIf(!hasBrowser)(`fits every screen and asks for nothing (${CHROMIUM})`, async () => {
    const file = join(temporaryFolder(), 'campaign.html');
    writeFileSync(file, await renderCampaignPage(sampleStatus));
    const browser = await launchBrowser();
    try {
      for (const width of [390, 1280]) {
        const page = await browser.newPage({ viewport: { width, height: 900 } });
        const trouble: string[] = [];
        page.on('console', (message) => trouble.push(message.text()));
        page.on('dialog', (dialog) => trouble.push(dialog.message()));
        page.on('request', (request) => request.url().startsWith('file:') || trouble.push(request.url()));
        await page.goto(pathToFileURL(file).href);
        expect(await page.evaluate<number>('document.documentElement.scrollWidth')).toBe(width);
        expect(await page.$$eval('.findings h3', (titles) => titles.map(({ textContent }) => textContent))).toEqual([
          'election-safety',
          'linearizability',
        ]);
        expect(trouble).toEqual([]);
      }
    } finally {
      await browser.close();
    }
  });
});
