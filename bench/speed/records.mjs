/**
 * `npm run bench -- records`: the CPU time and the peak memory of `run --records`, beside `run --no-skip`. Each scenario also runs ten
 * times as long. A time is the least of three.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { timeCommand } from './time-command.mjs';

const MAIN = join(import.meta.dirname, '../../dist/program/main.js');
const SCENARIOS = {
  // No request is cheaper to simulate than one to a plain pool, so its rows weigh most.
  pool: `services: {web: {kind: pool, instances: 8, serviceTime: {exponential: 5ms}, balancer: power-of-two}}
clients: {users: {target: web, arrivals: {poisson: 2000/s}}}`,
  raft: `topology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: raft}}
clients: {users: {target: store, arrivals: {poisson: 300/s}}}`,
};

const folder = mkdtempSync(join(tmpdir(), 'fivenines-records-'));
const measure = (option, duration) =>
  timeCommand(
    [
      MAIN,
      'run',
      'scenario.yaml',
      option,
      '--set',
      `duration=${duration}`,
      '--runs',
      '1',
      '--jobs',
      '1',
      '--cause-budget',
      '0',
      '--no-page',
    ],
    folder,
  );
const least = (measurements, key) => Math.min(...measurements.map((each) => each[key]));

for (const [name, text] of Object.entries(SCENARIOS)) {
  writeFileSync(join(folder, 'scenario.yaml'), text);
  for (const duration of ['2min', '20min']) {
    const pairs = Array.from({ length: 3 }, () => [measure('--no-skip', duration), measure('--records', duration)]);
    const [plain, recorded] = [0, 1].map((side) => pairs.map((pair) => pair[side]));
    const ratio = least(recorded, 'seconds') / least(plain, 'seconds');
    const memory = [recorded, plain].map((each) => least(each, 'peakMebibytes').toFixed(0));
    console.log(
      `${name}, ${duration}: ${ratio.toFixed(2)} times ${least(plain, 'seconds').toFixed(1)} s; ${memory[0]} MiB against ${memory[1]}`,
    );
  }
}
rmSync(folder, { recursive: true });
