/**
 * `npm run docs`: writes what the docs take from the program: docs/format.md, the reference of scenario files, from what it
 * says of itself; the pictures of its pages; and, where a page has a `text` block after a single command, what that prints.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { argv, execPath } from 'node:process';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { describeValues } from '../dist/cli/format-list.js';
import { TOPICS } from '../dist/cli/list-topics.js';

const CHAPTERS = {
  'The file': ['file', 'quantities', 'distributions'],
  'Machines and links': ['topology'],
  Services: [
    'replicated-store',
    'consensus',
    'replication',
    'state-machines',
    'client-libraries',
    'pool',
    'balancers',
    'autoscalers',
    'batch',
    'schedulers',
    'worker-group',
    'election-recipes',
    'membership',
    'detection',
  ],
  Operations: ['control-planes', 'alerts', 'repair-actions'],
  'Who calls': ['clients', 'arrivals', 'recordings', 'traces', 'keys', 'jobs'],
  'What breaks': ['timing', 'targets', 'faults'],
  'What is checked and measured': ['invariants', 'models', 'metrics', 'causes'],
};

const INTRO = `# The scenario format

A scenario is a YAML file. [Scenarios](scenarios.md) has examples; this page is for looking things up, and
\`fivenines list TOPIC\` prints the same. Words that are not known here are errors, each with its place and what comes near.
\`fivenines schema > scenario.schema.json\` is for editors that complete and check while you write.

In paths, \`<name>\` stands for a name that you give, \`<index>\` for an entry of a list. \`--set\` takes the same paths.
`;

const cell = (text) => text.replaceAll('|', '\\|').replaceAll('<', '&lt;').replaceAll('\n', ' ');
const code = (text) => `\`${text.replaceAll('|', '\\|')}\``;

const table = (head, rows) =>
  [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');

function detailed({ name, summary, example, source, complexity, parameters = [] }) {
  const facts = [
    example && `example: ${code(example)}`,
    source && `source: ${cell(source)}`,
    complexity && `cost of a decision: ${cell(complexity)}`,
    ...parameters.map(
      (parameter) => `${code(parameter.name)} (${cell(describeValues(parameter))}): ${cell(parameter.doc)}`,
    ),
  ].filter(Boolean);
  return [`- **${name}**: ${cell(summary)}`, ...facts.map((fact) => `  - ${fact}`)].join('\n');
}

function section(topic) {
  const { summary, entries, flat } = TOPICS[topic];
  const rows = entries();
  const body = flat
    ? table(
        ['', ''],
        rows.map((entry) => [code(entry.name), cell(entry.summary)]),
      )
    : rows.map(detailed).join('\n');
  return `### ${topic}\n\n${cell(summary)[0].toUpperCase()}${cell(summary).slice(1)}.\n\n${body}`;
}

export function formatPage() {
  const chapters = Object.entries(CHAPTERS).map(
    ([title, topics]) => `## ${title}\n\n${topics.map(section).join('\n\n')}`,
  );
  return `${INTRO}\n${chapters.join('\n\n')}\n`;
}

const ROOT = fileURLToPath(new URL('..', import.meta.url));
/** A single command, and what it prints. */
export const COMMAND_AND_OUTPUT = /```sh\nnpx fivenines ([^\n]*?)(?: +#[^\n]*)?\n```\n\n```text\n([\s\S]*?)```/g;

/** A folder with the files that a page shows: their names stand in their first lines. */
function readersFolder(text) {
  const cwd = mkdtempSync(join(tmpdir(), 'fivenines-docs-'));
  for (const name of ['scenarios', 'examples', 'node_modules']) symlinkSync(join(ROOT, name), join(cwd, name));
  for (const [, file, name] of text.matchAll(/```yaml\n(# (\S+\.yaml)\n[\s\S]*?)```/g))
    writeFileSync(join(cwd, name), file);
  return cwd;
}

const run = (command, cwd) =>
  spawnSync(execPath, [join(ROOT, 'dist/program/main.js'), ...command.split(' ')], { cwd, encoding: 'utf8' });

function outputOf(command, cwd) {
  const { status, stdout, stderr } = run(command, cwd);
  if (status !== 0 || stderr !== '') throw new Error(`fivenines ${command} ended with ${status}: ${stderr}`);
  return stdout.trim();
}

/** The page with each command's output as it is today. */
export function withOutputs(text) {
  const cwd = readersFolder(text);
  const written = text.replace(COMMAND_AND_OUTPUT, (block, command, old) =>
    block.replace(`\`\`\`text\n${old}\`\`\``, () => `\`\`\`text\n${outputOf(command, cwd)}\n\`\`\``),
  );
  rmSync(cwd, { recursive: true });
  return written;
}

/** The first screen of the page that each command of the README writes, once these keys were pressed. */
const PICTURES = {
  run: [/^npx fivenines (run scenarios.*)$/m, 'reports/three-regions/index.html'],
  hunt: [/^npx fivenines (hunt .*)$/m, 'reports/hunts/raft/leader-completeness-1.html'],
  compare: [/^npx fivenines (compare .*)$/m, 'reports/compare/slow-server/index.html'],
  play: [
    /^npx fivenines (play .*)$/m,
    'reports/play/03-log-repair/index.html',
    [...Array(6).fill('Shift+ArrowRight'), 'ArrowRight', 'ArrowRight'],
  ],
};

const onPath = (name) => spawnSync('which', [name], { encoding: 'utf8' }).stdout.trim();

async function takePictures(readme) {
  const folder = join(ROOT, 'docs/pictures');
  mkdirSync(folder, { recursive: true });
  const { chromium } = await import('playwright-core');
  const browser = await chromium.launch({ executablePath: onPath('chromium') });
  try {
    for (const [name, [command, file, keys = []]] of Object.entries(PICTURES)) {
      const cwd = readersFolder('');
      run(command.exec(readme)[1], cwd);
      const page = await browser.newPage({ viewport: { width: 1080, height: 640 } });
      await page.goto(pathToFileURL(join(cwd, file)).href);
      if (keys.length > 0) await page.waitForTimeout(5000);
      for (const key of keys) await page.keyboard.press(key);
      if (keys.length > 0) await page.waitForTimeout(500);
      await page.screenshot({ path: join(folder, `${name}.png`) });
      rmSync(cwd, { recursive: true });
    }
  } finally {
    await browser.close();
  }
}

if (argv[1] === fileURLToPath(import.meta.url)) {
  writeFileSync(join(ROOT, 'docs/format.md'), formatPage());
  const pages = ['README.md', ...readdirSync(join(ROOT, 'docs')).map((name) => `docs/${name}`)];
  for (const page of pages.filter((name) => name.endsWith('.md'))) {
    const text = readFileSync(join(ROOT, page), 'utf8');
    const fresh = withOutputs(text);
    if (fresh !== text) writeFileSync(join(ROOT, page), fresh);
  }
  if (!argv.includes('--no-pictures')) await takePictures(readFileSync(join(ROOT, 'README.md'), 'utf8'));
}
