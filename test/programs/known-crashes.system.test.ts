/** `knownCrashes`: a hunt passes over a crash that its user knows, and reaches the bugs behind it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { checkProgram } from '../../src/testing/index.ts';
import { fivenines, folderWith } from '../cli/fivenines.ts';

/** A register on a disk, which fails once in each of three ways, one after the other. */
const SERVER = `const fs = require('node:fs');
const read = (file, none) => (fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : none);
const starts = Number(read('starts', 0)) + 1;
fs.writeFileSync('starts', String(starts));
if (starts === 1) throw new Error('first: no lock');
if (starts === 2) {
  console.error('second: no socket');
  process.exit(3);
}
console.log('first: no lock, but that is fine now');
if (starts === 3) Promise.reject(new Error('third'));
require('node:http').createServer(({ headers: { f, key, value } }, response) => {
  if (f === 'write') fs.writeFileSync(key, value);
  response.end(read(key, 'null'));
}).listen(80);`;

const PLUGIN = `export default ({ registerProgram }) => registerProgram({
  name: 'fragile', entry: 'server.cjs',
  perform: async (headers, { node, signal }) => (await fetch('http://' + node, { headers, signal })).json(),
});`;

function projectWith(knownCrashes: string) {
  const cwd = folderWith({
    'server.cjs': SERVER,
    'plugin.mjs': PLUGIN,
    'app.yaml': `name: fragile
duration: 1s
warmup: 0s
runs: 1
topology: {nodes: 1}
services: {app: {kind: program, program: fragile, restartAfter: 10ms, knownCrashes: ${knownCrashes}}}`,
  });
  const call = (command: string, ...args: string[]) =>
    fivenines([command, 'app.yaml', '--plugin', 'plugin.mjs', ...args], { cwd });
  return { cwd, call };
}

it('checkProgram takes them too', async () => {
  const plugin = join(projectWith('[]').cwd, 'plugin.mjs');
  const check = checkProgram({ plugin, nodes: 1, runs: 1, knownCrashes: ['first: no lock'] });
  await expect(check).rejects.toThrow('second: no socket');
});

it('passes over the crashes with these messages, counts them, and reports the others', () => {
  const { status, stdout } = projectWith("['first: no lock', no socket]").call('run', '--no-report', '--json');
  const { violations, summary } = JSON.parse(stdout);
  expect([status, violations]).toMatchObject([1, [{ property: 'unhandled-rejection' }]]);
  expect(summary.programs.app.knownCrashes).toBe(2);
});

it('lets a hunt find the bug behind them, which replays', () => {
  const { cwd, call } = projectWith('[first, second, third]');
  const { stdout } = call('hunt', '--faults', 'crash', '--runs', '20', '--stop-after', '1', '--jobs', '1');
  expect(stdout).toMatch(/^Known crashes passed over: "first" \d+, "second" \d+, "third" \d+$/m);
  const { findings, tried } = JSON.parse(readFileSync(join(cwd, 'reports/hunts/app/hunt.json'), 'utf8'));
  expect(findings).toMatchObject([{ property: 'linearizability', replayed: true }]);
  expect(tried.knownCrashes.first).toBeGreaterThan(0);
  expect(readFileSync(join(cwd, findings[0].file.replace('.yaml', '.txt')), 'utf8')).toContain(
    'known crash: Error: first',
  );
});

it('prints back, and refuses a text that every crash has', () => {
  expect(projectWith("['first: no lock']").call('validate', '--print').stdout).toContain("'first: no lock'");
  expect(projectWith("[' ']").call('validate')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('would match every crash'),
  });
});

it('is what --ignore points to', () => {
  expect(projectWith('[]').call('hunt', '--ignore', 'uncaught-exception')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('knownCrashes'),
  });
});
