/** The protocol labs in a browser. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import quorums from '../../examples/labs/quorums.ts';
import { SHIPPED_LABS } from '../../src/host/plugins/load-lab.ts';
import { hasBrowser, launchBrowser } from '../browser.ts';
import { fivenines, folderWith, temporaryFolder } from '../cli/fivenines.ts';
import { RULES } from '../examples/labs/rules.ts';
import { sampled } from '../full.ts';
import { advanceWatchdog, holdWatchdog } from './watchdog-clock.ts';

const [RIGHT_VOTE] = Object.values(RULES['raft-vote'].right);

describe.skipIf(!hasBrowser)('a protocol lab', () => {
  let browser: Browser;
  let page: Page;
  let address: string;
  const errors: string[] = [];
  beforeAll(async () => {
    const cwd = temporaryFolder();
    expect(fivenines(['play', '--out', 'page'], { cwd, fresh: true }).stderr).toBe('');
    address = pathToFileURL(join(cwd, 'page/index.html')).href;
    browser = await launchBrowser();
  });
  afterAll(() => browser?.close());
  afterEach(async () => {
    await page?.close();
    // As in `lab-editor-page.system.test.ts`.
    expect(errors.splice(0).filter((error) => !error.startsWith('Applying inline style'))).toEqual([]);
  });

  const textOf = async (selector: string): Promise<string> => (await page.locator(selector).allInnerTexts()).join('\n');

  async function visit(name: string, width = 1280): Promise<void> {
    page = await browser.newPage({ viewport: { width, height: 800 } });
    await holdWatchdog(page);
    page.on('console', (message) => errors.push(message.text()));
    page.on('pageerror', (error) => errors.push(error.message));
    await page.goto(address);
    await page.click(`a[href="#rule=${name}"]`);
    await page.waitForSelector('.cm-content');
  }

  const click = (name: string | RegExp): Promise<void> => page.getByRole('button', { name }).click();

  async function write(code: string): Promise<void> {
    await page.getByRole('textbox', { name: 'Your rule' }).press('ControlOrMeta+a');
    await page.keyboard.insertText(code);
  }

  /** Returns the verdict. */
  async function search(): Promise<string> {
    await click('Try to break it');
    await page.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))');
    await page.waitForSelector('[data-search=judged], [data-search=failed]');
    return textOf('.answer');
  }

  it.each(sampled(SHIPPED_LABS, 3))('refutes the starter of %s with the steps of the command', async (name) => {
    await visit(name);
    const verdict = await search();
    const [file] = await Promise.all([page.waitForEvent('download'), click('Download mine.js')]);
    const cwd = folderWith({});
    await file.saveAs(join(cwd, 'mine.js'));
    const { stdout, status } = fivenines(['grade', name, 'mine.js'], { cwd, fresh: true });
    expect(stdout).toContain(`broken: ${verdict.replace('✗ ', '')}\n`);
    const steps = await page.locator('.walk-lines span').allTextContents();
    expect(steps).toEqual([...stdout.matchAll(/^ +\d+ {2}(.*)$/gm)].map(([, text]) => text.split('. ◆')[0]));
    expect(status).toBe(1);
    expect(await page.locator('.properties .bad').count()).toBe(1);
  });

  it('opens figure 8 where a leader commits an entry of an earlier term, with the logs in view', async () => {
    await visit('raft-commit');
    await search();
    await page.waitForSelector('.walk-decision.is-needed');
    const [, entryTerm, leaderTerm] =
      /returns “true”.*entry = .*?term: (\d).*leader = \{term: (\d)/s.exec(await textOf('.walk-decision')) ?? [];
    expect(Number(entryTerm)).toBeLessThan(Number(leaderTerm));
    expect(await page.locator('.walk-track .is-needed').count()).toBe(1);
    expect(await page.locator('.walk-term').allTextContents()).toContain(`term ${leaderTerm}`);
    expect(await page.locator('.walk .cell.committed text').allTextContents()).toEqual([entryTerm]);
    for (const part of ['.answer', '.walk-decision', '.walk-states']) {
      const { y = -1, height = 0 } = (await page.locator(part).boundingBox()) ?? {};
      expect(y >= 0 && y + height <= 800, part).toBe(true);
    }
    expect(await page.locator('.walk').textContent()).not.toMatch(/call #|leader-completeness|timer/);
  });

  it.each(sampled([390, 1280], 2))(
    "shows the rule's decisions at %i px, and leaves the arrow keys to the editor",
    async (width) => {
      await visit('raft-vote', width);
      await search();
      await page.keyboard.press('End');
      await page.keyboard.press('ArrowLeft');
      const step = await textOf('.walk-step');
      expect(step).toMatch(/receives requestVote/);
      expect(await textOf('.walk-decision')).toMatch(/returns “true”.*me = \{term: \d/s);
      await page.getByRole('textbox', { name: 'Your rule' }).press('ArrowLeft');
      expect(await textOf('.walk-step')).toBe(step);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(width);
    },
  );

  it('can be stopped, passes the right rule, and keeps it without running it', async () => {
    await visit('raft-vote');
    await write(RIGHT_VOTE);
    await click('Try to break it');
    await click('Stop');
    await page.waitForSelector('[data-search=stopped]');
    expect(await textOf('.answer')).toContain('no verdict');
    expect(await search()).toMatch(/^✓ The search found no violation in [\d,]+ runs\.$/);
    expect(await textOf('.lab-picture')).toMatch(/The runs had [\d,]+ steps.*no proof.*The standard answer/s);
    await page.reload();
    await page.waitForSelector('[data-search=idle] .cm-content');
    expect(await textOf('.cm-content')).toContain('request.lastLogTerm');
  });

  it('shows the line of an error, stops an endless loop, and goes on', async () => {
    await visit('raft-vote');
    for (const [body, problem] of [
      ['return me.voted_for === null;', /^Line 2: TypeError: me has no field "voted_for": did you mean votedFor\?/],
      ['return (;', /^Line 2: SyntaxError/],
    ] as const) {
      await write(`export function grantVote(me) {\n  ${body}\n}`);
      expect(await search()).toContain('could not be tested');
      expect(await textOf('.problem')).toMatch(problem);
    }
    await write('export function grantVote() { console.log("<b>"); for (;;); }');
    const verdict = search();
    await page.waitForSelector('.output:has-text("<b>")');
    await advanceWatchdog(page, 6000);
    expect(await verdict).toContain('could not be tested');
    expect(await textOf('.problem')).toMatch(/stopped after 5 s without progress/);
    expect(await textOf('.output')).toBe('<b>');
    await write(RULES['raft-vote'].wrong.passive.text);
    expect(await search()).toContain('is violated in a loop');
  });

  it('gives hints one at a time, and the whole protocol to read', async () => {
    await visit('quorums');
    await click(/^A hint/);
    await expect.poll(() => page.locator('.hints li').allInnerTexts()).toEqual(quorums.hints?.slice(0, 1));
    await page.getByRole('tab', { name: 'The whole protocol' }).click();
    await expect.poll(() => textOf('.cm-content')).toContain("from 'fivenines'");
  });
});
