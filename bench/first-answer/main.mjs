/**
 * `npm run bench -- first-answer [FILE …]`
 *
 * The CPU time until a long scenario prints an answer, rough or final, in units of T: the CPU time of commit da46601 for the shop. Then
 * the share that the chained run adds to the shop's estimate. Without files it takes the shop, and the long cases of `../shared/`.
 */
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { BASELINE, buildBaseline, ROOT } from '../speed/baseline.mjs';

const SHOP = join(ROOT, 'scenarios/shop.yaml');
const CASES = ['long-runs', 'ordinary'].map((name) => join(ROOT, '../shared/cases', name)).filter(existsSync);
const CPU_REPORTER = new URL('../speed/report-cpu.mjs', import.meta.url).href;
const WANTED = { answer: 3, check: 0.35 };

const out = mkdtempSync(join(tmpdir(), 'fivenines-first-answer-'));
process.once('exit', () => rmSync(out, { recursive: true, force: true }));

/** With `stopsEarly`, the command is interrupted at its rough answer, and the time includes the report of that. */
function run(root, file, stopsEarly) {
  rmSync(join(out, 'samples.jsonl'), { force: true });
  const plugin = /^# Run with --plugin (\S+)/.exec(readFileSync(file, 'utf8'))?.[1];
  const words = ['run', file, '--jobs', '1', '--out', out, ...(plugin ? ['--plugin', plugin] : [])];
  const child = spawn(process.execPath, ['--import', CPU_REPORTER, join(root, 'dist/program/main.js'), ...words], {
    cwd: root,
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
  });
  let said = '';
  let used = '';
  child.stderr.on('data', (text) => {
    said += text;
    if (stopsEarly && said.includes('rough answer') && !child.killed) child.kill('SIGINT');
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
    samples.reduce((sum, { outcome, wallSeconds }) => sum + ('links' in outcome === isChain ? wallSeconds : 0), 0);
  return secondsOf(true) / secondsOf(false);
}

const baseline = buildBaseline();
if (baseline === undefined) throw new Error(`this benchmark needs commit ${BASELINE} in the git history`);
const named = process.argv.slice(2).map((file) => resolve(file));
const shared = CASES.flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)));
const unit = (await run(baseline, SHOP, false)).seconds;
console.log(`T = ${unit.toFixed(1)} CPU-seconds. Wanted: an answer within ${WANTED.answer} T, in at most 1 GiB.`);
for (const file of named.length > 0 ? named : shared) {
  const { seconds, mebibytes, result } = await run(ROOT, file, true);
  const { time, requests } = result.summary.availability;
  const answer = `${(time ?? requests).nines?.toFixed(2) ?? 'no loss, no'} nines, ${result.rough?.basis ?? 'final'}`;
  console.log(`${basename(file).padEnd(48)} ${(seconds / unit).toFixed(2)} T  ${mebibytes.toFixed(0)} MiB  ${answer}`);
}
const { seconds } = await run(ROOT, SHOP, false);
console.log(`The shop takes ${(seconds / unit).toFixed(2)} T.`);
console.log(
  `Its check adds ${(100 * checkShare()).toFixed(0)} % to its samples. Wanted: at most ${100 * WANTED.check} %.`,
);
