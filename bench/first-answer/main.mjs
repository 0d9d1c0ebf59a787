/**
 * `npm run bench -- first-answer [--baseline FOLDER|REVISION] [--final] [FILE …]`
 *
 * The CPU time until a long scenario prints an answer that is no bound, and with `--final` also until its end. Times are also given in
 * units of T, which is the time of the shop in the baseline, or else in the working tree. Without files it takes the ordinary scenarios
 * of the speed benchmark, or with `--final` those with real rates.
 */
import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { baselineOf, ROOT } from '../speed/baseline.mjs';
import { pluginWords } from '../speed/cases/long-scenario.mjs';

const SHOP = join(ROOT, 'scenarios/shop.yaml');
const CPU_REPORTER = new URL('../speed/report-cpu.mjs', import.meta.url).href;
/** An answer from unchecked samples or from some of the runs, unless it is a bound. */
const EARLY_ANSWER = /: So far(?!.*at (most|least)).*(unchecked|of [\d,]+ runs).*\n/i;

const out = mkdtempSync(join(tmpdir(), 'fivenines-first-answer-'));
process.once('exit', () => rmSync(out, { recursive: true, force: true }));

/** With `stopsEarly`, the command is interrupted at its rough answer, and the time includes the report of that. */
function run(file, stopsEarly, root = ROOT) {
  rmSync(join(out, 'samples.jsonl'), { force: true });
  const words = ['run', file, '--jobs', '1', '--out', out, ...pluginWords(file)];
  const child = spawn(process.execPath, ['--import', CPU_REPORTER, join(root, 'dist/program/main.js'), ...words], {
    cwd: ROOT,
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
  });
  let said = '';
  let used = '';
  child.stderr.on('data', (text) => {
    said += text;
    if (stopsEarly && EARLY_ANSWER.test(said) && !child.killed) child.kill('SIGINT');
  });
  child.stdio[3].on('data', (text) => {
    used += text;
  });
  return new Promise((done, fail) =>
    child.on('close', (status) => {
      if (status === 2 || status === 70) return fail(new Error(`run ${file} ended with ${status}: ${said}`));
      const [seconds, mebibytes] = used.split(' ').map(Number);
      return done({ seconds, mebibytes, result: JSON.parse(readFileSync(join(out, 'result.json'), 'utf8')) });
    }),
  );
}

/** The time of the chains, relative to that of the other samples. */
function checkShare() {
  const samples = readFileSync(join(out, 'samples.jsonl'), 'utf8').trim().split('\n').slice(1).map(JSON.parse);
  const secondsOf = (isChain) =>
    samples.reduce((sum, { outcome, wallSeconds }) => sum + ('phases' in outcome === isChain ? wallSeconds : 0), 0);
  return secondsOf(true) / secondsOf(false);
}

const { values: options, positionals } = parseArgs({
  options: { baseline: { type: 'string' }, final: { type: 'boolean' } },
  allowPositionals: true,
});
const folder = join(ROOT, 'bench/speed/scenarios', options.final ? 'real-rates' : 'ordinary');
const files = positionals.length > 0 ? positionals : readdirSync(folder).map((name) => join(folder, name));

const shop = await run(SHOP, false);
const check = (100 * checkShare()).toFixed(0);
const { seconds: unit } = options.baseline ? await run(SHOP, false, baselineOf(options.baseline).root) : shop;
const cost = ({ seconds, mebibytes }) =>
  `${seconds.toFixed(1)} CPU-s, ${(seconds / unit).toFixed(2)} T, ${mebibytes.toFixed(0)} MiB`;
console.log(`The shop takes ${cost(shop)}. Its check adds ${check} % to its samples.`);
for (const file of files) {
  for (const stopsEarly of options.final ? [true, false] : [true]) {
    const measured = await run(resolve(file), stopsEarly);
    const { summary, rough } = measured.result;
    const { time, requests } = summary.availability;
    const answer = `${(time ?? requests).nines?.toFixed(2) ?? 'no loss, no'} nines, ${rough?.basis ?? 'final'}`;
    console.log(`${basename(file).padEnd(32)} ${cost(measured)}  ${answer}`);
  }
}
