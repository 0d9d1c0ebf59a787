/** The page of a counterexample in a browser. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { SystemDefinition } from '../../../src/search/protocols/system.ts';
import { checkSystem, exploreSystem } from '../../../src/testing/index.ts';
import { hasBrowser, launchBrowser } from '../../browser.ts';
import { temporaryFolder } from '../../cli/fivenines.ts';

const MARKUP = '</script><img src=x onerror=alert(1)>';

/** A token goes round seven nodes, and each logs its hops. */
const ring = (hops: number): SystemDefinition => ({
  name: 'ring',
  nodes: { replica: 7 },
  faults: [],
  stateIsComplete: true,
  isLeader: (state) => (state as { log: unknown[] }).log.length > 20,
  always: { short: ({ nodes }) => !JSON.stringify(nodes).includes(`"hop":${hops}}`) || MARKUP },
  create(env) {
    const state = { note: MARKUP, log: [] as object[] };
    const pass = (hop: number) => env.send((env.self + 3) % 7, { kind: 'appendEntriesResponse', hop } as never);
    return {
      state,
      start: () => void (env.self === 0 && pass(1)),
      receive(_, { hop }: never) {
        const secretOfTheCode = hop as number;
        state.log.push({ hop });
        pass(secretOfTheCode + 1);
      },
    };
  },
});

async function pageOf(check: (writeTo: string) => Promise<unknown>, property: string): Promise<string> {
  const folder = temporaryFolder();
  const file = join(folder, `${property}.html`);
  await expect(check(folder)).rejects.toThrow(`Diagram: ${file}`);
  return file;
}

/** Runs in the page: the pairs of labels that overlap. */
const OVERLAPS = `(() => {
  const boxes = [...document.querySelectorAll('.walk-track text')].map((text) => [text.textContent, text.getBoundingClientRect()]);
  const meet = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom - 2 && b.top < a.bottom - 2;
  return boxes.flatMap(([text, a], i) => boxes.slice(0, i).filter(([, b]) => meet(a, b)).map(([other]) => text + ' ' + other));
})()`;

describe.skipIf(!hasBrowser)('the page of a counterexample', () => {
  let browser: Browser;
  let page: Page;
  let long: string;
  const errors: string[] = [];
  beforeAll(async () => {
    browser = await launchBrowser();
    long = await pageOf((writeTo) => checkSystem(ring(200), { writeTo, endOnFailure: true }), 'short');
  });
  afterAll(() => browser?.close());
  afterEach(async () => {
    await page?.close();
    expect(errors.splice(0)).toEqual([]);
  });

  const textOf = async (selector: string): Promise<string> => (await page.locator(selector).allInnerTexts()).join('\n');

  async function visit(file: string, { width = 1280, hash = '', javaScriptEnabled = true } = {}): Promise<void> {
    page = await browser.newPage({ viewport: { width, height: 800 }, javaScriptEnabled });
    page.on('console', (message) => errors.push(message.text()));
    page.on('pageerror', (error) => errors.push(error.message));
    await page.goto(pathToFileURL(file).href + hash);
  }
  const step = (): Promise<string> => textOf('.walk-step');
  const after = (key: string): Promise<string> => page.keyboard.press(key).then(step);
  const isInSight = async (selector: string, width: number): Promise<boolean> => {
    const { x, width: own } = (await page.locator(selector).boundingBox()) ?? { x: -1, width: 0 };
    return x >= 0 && x + own <= width;
  };

  it('opens at the violation, and moves with the arrow keys', async () => {
    await visit(long);
    expect(await step()).toBe('Step 200 of 200: replica5 receives appendEntriesResponse {hop: 200} from replica2.');
    expect(await textOf('.is-violation')).toBe('✗ This step violates short.');
    expect(await after('ArrowLeft')).toMatch(/^Step 199 of 200: replica2 /);
    expect(await page.locator('.is-violation').count()).toBe(0);
    expect(await page.locator('mark').allInnerTexts()).toEqual(['{hop: 199}']);
    expect(await after('Shift+ArrowLeft')).toMatch(/^Step 192 of 200: replica2 /);
    expect(await after('Home')).toMatch(/^Start/);
    expect(await after('ArrowRight')).toMatch(/^Step 1 of/);
    expect(page.url()).toMatch(/#step=1$/);
  });

  it.each([390, 1280])('stays readable with seven nodes and 200 steps at %i px', async (width) => {
    await visit(long, { width, hash: '#step=100' });
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(width);
    expect(await page.evaluate(OVERLAPS)).toEqual([]);
    for (let hop = 100; hop < 107; hop++, await page.keyboard.press('ArrowRight')) {
      expect(await textOf('mark')).toBe(`{hop: ${hop}}`);
      expect([await isInSight('.walk-dot.is-now', width), await isInSight('mark', width)]).toEqual([true, true]);
    }
  });

  it('unfolds a long list', async () => {
    await visit(long);
    expect(await textOf('.walk-states')).not.toContain('{hop: 1}');
    await page.getByRole('button', { name: '… more' }).first().click();
    expect((await textOf('.walk-states')).match(/\{hop: \d+\}/g)).toHaveLength(200);
  });

  it("holds none of the protocol's code, and keeps its texts as text", async () => {
    expect(readFileSync(long, 'utf8')).not.toContain('secretOfTheCode');
    await visit(long);
    expect(await textOf('.walk-detail')).toBe(MARKUP);
    expect(await page.locator('img').count()).toBe(0);
  });

  it('shows the steps without scripts', async () => {
    await visit(long, { javaScriptEnabled: false });
    expect(await textOf('#walkthrough')).toContain('200  replica5 receives');
  });

  it('opens at the cycle of a failure of liveness, and goes round it', async () => {
    const retries: SystemDefinition = {
      name: 'retries',
      faults: [],
      eventually: { quiet: () => false },
      nodes: { replica: 2 },
      create: (env) => ({
        state: {},
        start: () => void (env.self === 0 && env.setTimer('retry', 1)),
        timeout() {
          env.send(1, { kind: 'again' });
          env.setTimer('retry', 1);
        },
        receive() {},
      }),
    };
    await visit(await pageOf((writeTo) => checkSystem(retries, { writeTo }), 'quiet'));
    expect(await textOf('h1')).toBe('quiet is violated in a loop');
    expect(await step()).toBe('Step 1 of 2 in the cycle: replica0 times out (timer retry).');
    expect(await after('ArrowRight')).toMatch(/^Step 2 of 2 in the cycle/);
    expect(await after('ArrowRight')).toMatch(/^Step 1 of 2 in the cycle/);
    expect(await page.locator('.walk-cycle').count()).toBe(1);
  });

  it('is also that of an exploration', async () => {
    await visit(await pageOf((writeTo) => exploreSystem(ring(3), { timeouts: 0, writeTo }), 'short'));
    expect(await textOf('.eyebrow')).toContain('a shortest counterexample of ring');
    expect(await step()).toMatch(/^Step 3 of 3/);
  });
});
