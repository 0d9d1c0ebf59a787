/** The budget relies on this: the count has the work of the test's own process, of other processes, and of their threads. */
import { execFile, execFileSync } from 'node:child_process';
import { promisify } from 'node:util';
import { beforeEach, expect, it } from 'vitest';
import { runScenario } from '../../src/simulation/run-scenario.ts';
import { fivenines, folderWith, SMALL } from '../cli/fivenines.ts';
import { compiled } from '../scenario/describe-system.ts';
import { clearWork, readWork } from './work-log.ts';

beforeEach(clearWork);

it('counts the events of a run in the test process', () => {
  const { events } = runScenario(compiled(SMALL.replace('name: small\n', '')), 1);
  // A result lacks the few events that let the last requests end.
  expect(readWork().events / events).toBeCloseTo(1, 1);
});

it('counts the events of the command line and its threads', () => {
  const text = SMALL.replace('100ms', '5ms');
  const words = ['run', 'small.yaml', '--runs', '2', '--jobs', '2', '--json', '--no-report'];
  const { stdout } = fivenines(words, { cwd: folderWith({ 'small.yaml': text }), fresh: true });
  const events = JSON.parse(stdout).runs.reduce((sum: number, run: { events: number }) => sum + run.events, 0);
  const work = readWork();
  expect(work.processes).toBe(1);
  expect(work.events / events).toBeCloseTo(1, 0);
});

it('counts each way to start a process once, also in a child process', async () => {
  const script = "require('node:child_process').execSync('exit')";
  execFileSync(process.execPath, ['--eval', script]);
  await promisify(execFile)(process.execPath, ['--version']);
  expect(readWork()).toEqual({ events: 0, processes: 3 });
});
