/** Calls of `run` in a loop, each of a few hundred requests: the CPU time of the caller and of its child processes. */
import children from 'node:child_process';
import { once } from 'node:events';
import * as library from '../../../dist/program/fivenines.js';

const REPORTER = new URL('../report-cpu.mjs', import.meta.url).href;

export async function run({ calls }) {
  const { fork } = children;
  const started = [];
  // The reporter writes to descriptor 3, so the channel moves to 4.
  children.fork = (program, options) => {
    const stdio = ['ignore', 'pipe', 'pipe', 'pipe', 'ipc'];
    const child = fork(program, { ...options, stdio, execArgv: ['--import', REPORTER] });
    started.push({ child, report: once(child.stdio[3], 'data') });
    return child;
  };
  const before = process.cpuUsage();
  for (let call = 0; call < calls; call++) {
    const services = { web: { kind: 'pool', instances: 1 + (call % 6), serviceTime: '10ms' } };
    const clients = { users: { target: 'web', arrivals: { poisson: `${5 + (call % 36)}/s` } } };
    await library.run({ name: 'small', duration: '10s', runs: 1, services, clients }, { jobs: 1 });
  }
  const { user, system } = process.cpuUsage(before);
  for (const { child } of started) if (child.connected) child.disconnect();
  const reports = await Promise.all(started.map(async ({ report }) => `${await report}`.split(' ').map(Number)));
  return {
    seconds: reports.reduce((sum, [seconds]) => sum + seconds, (user + system) / 1e6),
    peakMebibytes: Math.max(...reports.map(([, mebibytes]) => mebibytes)),
    events: calls,
  };
}
