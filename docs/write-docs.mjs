/**
 * `npm run docs` writes the parts of the docs that come from the program: docs/reference/, the pictures of its pages, and the
 * output of each command that a page follows with a `text` block, and the quoted answers of shipped scenarios. `--reference` writes only
 * docs/reference/, and `--answers` only those answers; neither runs a scenario.
 * `--no-pictures` needs no browser. `--pictures NAME…` takes only those pictures.
 */
import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { argv, env, execPath } from 'node:process';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { withAnswers } from './generator/quoted-answers.mjs';
import { referencePages } from './generator/reference.mjs';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
/** A single command, and what it prints. */
export const COMMAND_AND_OUTPUT = /```sh\nnpx fivenines ([^\n]*?)(?: +#[^\n]*)?\n```\n\n```text\n([\s\S]*?)```/g;

/** A folder with the files that a page shows: their names stand in their first lines. */
function readersFolder(text) {
  const cwd = mkdtempSync(join(tmpdir(), 'fivenines-docs-'));
  for (const name of ['scenarios', 'examples', 'node_modules'])
    symlinkSync(join(ROOT, name), join(cwd, name), 'junction');
  for (const [, file, name] of text.matchAll(/```yaml\n(# (\S+\.yaml)\n[\s\S]*?)```/g))
    writeFileSync(join(cwd, name), file);
  return cwd;
}

const run = (command, cwd) =>
  spawnSync(execPath, [join(ROOT, 'dist/program/main.js'), ...command.split(' ')], { cwd, encoding: 'utf8' });

/** A long scenario announces its estimate on standard error, and a rough answer too if the machine is slow. */
const NOTICE_OF_ESTIMATE = /^.*: (estimating by incidents|So far).*\n/gm;

function outputOf(command, cwd, call = run) {
  const { status, stdout, stderr } = call(command, cwd);
  if (status !== 0 || stderr.replace(NOTICE_OF_ESTIMATE, '') !== '')
    throw new Error(`fivenines ${command} ended with ${status}: ${stderr}`);
  return stdout.trim();
}

/** A block that ends with a line `…` shows only as many paragraphs of the output as it has now. */
function shortenedLike(old, output) {
  if (!old.endsWith('\n\n…\n')) return output;
  return [...output.split('\n\n').slice(0, old.split('\n\n').length - 1), '…'].join('\n\n');
}

/** The page with each command's output as it is today. `call` runs a command in a folder. */
export function withOutputs(text, call = run) {
  const cwd = readersFolder(text);
  const written = text.replace(COMMAND_AND_OUTPUT, (block, command, old) =>
    block.replace(
      `\`\`\`text\n${old}\`\`\``,
      () => `\`\`\`text\n${shortenedLike(old, outputOf(command, cwd, call))}\n\`\`\``,
    ),
  );
  rmSync(cwd, { recursive: true });
  return written;
}

/** The first screen of the page that a command of the docs writes, once these keys were pressed. */
const PICTURES = {
  run: ['run scenarios/three-regions.yaml', 'reports/three-regions/index.html'],
  hunt: [
    'hunt scenarios/hunt/raft.yaml --plugin examples/your-own-protocol/view-log.js --protocol view-log --stop-after 1',
    'reports/hunts/raft/leader-completeness-1.html',
  ],
  counterexample: [
    'hunt examples/systems/raft.yaml --plugin examples/systems/plugin.ts --protocol broken-abd',
    'reports/hunts/raft/linearizability.html',
  ],
  lab: ['play raft-vote', 'reports/play/raft-vote/index.html', ['Tab', 'Tab', 'Tab', 'Tab', 'Enter']],
  compare: ['compare scenarios/labs/8-retry-storm.yaml', 'reports/compare/8-retry-storm/index.html'],
  play: [
    'play scenarios/scenes/03-log-repair.yaml',
    'reports/play/03-log-repair/index.html',
    [...Array(6).fill('Shift+ArrowRight'), 'ArrowRight', 'ArrowRight'],
  ],
};

/** Pictures of a chart in the report of a scenario that a page shows: the page, the chart, and the scenario unless it is the first. */
const CHARTS = {
  faults: ['faults', 'overview'],
  'load-balancing': ['load-balancing', 'overview'],
  autoscaling: ['autoscaling', 'overview'],
  load: ['report', 'load', 'slow'],
};

async function takeChart(browser, [name, chart, named], path) {
  const text = readFileSync(join(ROOT, `docs/${name}.md`), 'utf8');
  const scenario = named ?? /^# (\S+)\.yaml$/m.exec(text)[1];
  const cwd = readersFolder(text);
  outputOf(`run ${scenario}.yaml --jobs 1`, cwd);
  const page = await browser.newPage({ viewport: { width: 1080, height: 800 } });
  await page.goto(pathToFileURL(join(cwd, `reports/${scenario}/index.html`)).href);
  await page.locator(`#chart-${chart}`).scrollIntoViewIfNeeded();
  await page.locator(`#chart-${chart} svg.marks`).screenshot({ path });
  rmSync(cwd, { recursive: true });
}

const onPath = (name) =>
  (env.PATH ?? '')
    .split(delimiter)
    .flatMap((folder) => [join(folder, name), join(folder, `${name}.exe`)])
    .find(existsSync);

async function takePictures(isWanted = () => true) {
  const folder = join(ROOT, 'docs/pictures');
  mkdirSync(folder, { recursive: true });
  const { chromium } = await import('playwright-core');
  const browser = await chromium.launch({ executablePath: onPath('chromium') || onPath('chromium-headless-shell') });
  try {
    for (const name of Object.keys(CHARTS).filter(isWanted))
      await takeChart(browser, CHARTS[name], join(folder, `${name}.png`));
    for (const [name, [command, file, keys = []]] of Object.entries(PICTURES)) {
      if (!isWanted(name)) continue;
      const cwd = readersFolder('');
      run(command, cwd);
      const page = await browser.newPage({
        viewport: {
          width: name === 'compare' ? 1220 : 1080,
          height: { run: 760, compare: 740, lab: 860, counterexample: 720 }[name] ?? 640,
        },
      });
      await page.goto(pathToFileURL(join(cwd, file)).href);
      if (keys.length > 0) await page.waitForTimeout(5000);
      for (const key of keys) await page.keyboard.press(key);
      if (name === 'lab') await page.waitForSelector('.walk-decision');
      if (keys.length > 0) await page.waitForTimeout(500);
      await page.screenshot({ path: join(folder, `${name}.png`) });
      rmSync(cwd, { recursive: true });
    }
  } finally {
    await browser.close();
  }
}

async function writeReference() {
  const folder = join(ROOT, 'docs/reference');
  const pages = await referencePages();
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  for (const [name, text] of Object.entries(pages)) writeFileSync(join(folder, name), text);
}

/** `rewrite`: from the text of a page to its new text. */
function rewritePages(rewrite) {
  const pages = ['README.md', ...readdirSync(join(ROOT, 'docs'), { recursive: true }).map((name) => `docs/${name}`)];
  for (const page of pages.filter((name) => name.endsWith('.md'))) {
    const text = readFileSync(join(ROOT, page), 'utf8');
    const fresh = rewrite(text);
    if (fresh !== text) writeFileSync(join(ROOT, page), fresh);
  }
}

async function main() {
  if (argv.includes('--pictures')) return takePictures((name) => argv.includes(name));
  const index = readFileSync(join(ROOT, 'scenarios/README.md'), 'utf8');
  if (argv.includes('--answers')) return rewritePages((text) => withAnswers(text, index));
  await writeReference();
  if (!argv.includes('--reference')) {
    rewritePages((text) => withOutputs(withAnswers(text, index)));
    if (!argv.includes('--no-pictures')) await takePictures();
  }
}

if (argv[1] === fileURLToPath(import.meta.url)) await main();
