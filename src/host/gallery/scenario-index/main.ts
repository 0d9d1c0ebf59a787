/**
 * `npm run scenarios` writes scenarios/README.md from real runs. With files, it rewrites only their rows. The page is written after each
 * scenario, and a second call reuses the finished runs of the same build. Exits with 1 if a scenario failed, and with 2 on wrong usage.
 */
import '../../../service-kinds/registry.ts';
import { existsSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { writeFileWhole } from '../../files/write-file.ts';
import { answerScenario } from './answer-scenario.ts';
import { indexPage, rowOf, rowsIn } from './index-page.ts';
import { listScenarios } from './list-scenarios.ts';

const USAGE = 'npm run scenarios [-- <files>] [--jobs <processes>] [--out <folder of the runs>] [--page <file>]';
const ROOT = fileURLToPath(new URL('../../../..', import.meta.url));
const SCENARIOS = join(ROOT, 'scenarios');

const say = (line: string) => process.stderr.write(`${line}\n`);

function refuse(problems: readonly string[]): never {
  say([...problems, USAGE].join('\n'));
  process.exit(2);
}

function readArguments() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        jobs: { type: 'string', default: String(availableParallelism()) },
        out: { type: 'string', default: join(ROOT, 'reports', 'scenario-index') },
        page: { type: 'string', default: join(SCENARIOS, 'README.md') },
      },
    });
  } catch (error) {
    return refuse([(error as Error).message]);
  }
}

const { values, positionals } = readArguments();
const { jobs, out, page } = values;
const { listed, problems } = listScenarios(SCENARIOS);
if (!/^[1-9]\d*$/.test(jobs)) problems.push('--jobs must be a whole number above 0');
const named = positionals.flatMap((name) => {
  const paths = [resolve(name), resolve(SCENARIOS, name)];
  const found = listed.filter(({ file }) => paths.includes(join(SCENARIOS, file)));
  if (found.length === 0) problems.push(`${name} is not a scenario of the index`);
  return found;
});
if (problems.length > 0) refuse(problems);

// The longest start first, so that the processes end at about the same time.
const waiting = [...new Set(named.length > 0 ? named : listed)].sort((a, b) => b.cpuSeconds - a.cpuSeconds);
const count = waiting.length;
const failed: string[] = [];
let finished = 0;
const interrupt = new AbortController();
// Ctrl-C arrives twice under npm: from the terminal, and from npm.
process.on('SIGINT', () => interrupt.abort()).on('SIGTERM', () => interrupt.abort());

async function answerWaiting(): Promise<void> {
  for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
    const begin = performance.now();
    const outcome = await answerScenario(next, { scenarios: SCENARIOS, out }, interrupt.signal);
    if (interrupt.signal.aborted) return;
    if ('answer' in outcome) {
      const rows = rowsIn(existsSync(page) ? readFileSync(page, 'utf8') : '');
      writeFileWhole(page, indexPage(listed, rows.set(next.file, rowOf(next, outcome.answer))));
    } else failed.push(next.file);
    const seconds = Math.round((performance.now() - begin) / 1000);
    const said = 'answer' in outcome ? outcome.answer : `FAILED\n${outcome.failure}`;
    say(`[${++finished}/${count}] ${next.file}, ${seconds} s: ${said}`);
  }
}

const processes = Math.min(Number(jobs), count);
say(`Running ${count} of ${listed.length} scenarios, ${processes} at a time, the longest first`);
await Promise.all(Array.from({ length: processes }, answerWaiting));
if (failed.length > 0) say(`These failed, and keep their old rows: ${failed.join(' ')}`);
if (interrupt.signal.aborted) say('Interrupted. The same command continues with the finished runs.');
process.exitCode = interrupt.signal.aborted ? 130 : failed.length > 0 ? 1 : 0;
