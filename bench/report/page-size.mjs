/** `npm run bench -- page-size`: the page for 10,000 servers beside that for 50. It exits with 1 if it is more than twice as large. */
import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { timeCommand } from '../speed/time-command.mjs';

const RATIO_MAX = 2;

const scenarioOf = (servers) => `name: Consistent hashing
duration: 20s
warmup: 1s
runs: 1
services:
  web: {kind: pool, instances: ${servers}, node: {cores: 1}, serviceTime: 150ms, balancer: {ring-hash: {virtualNodes: 8}}}
clients:
  users: {target: web, arrivals: {poisson: ${2 * servers}/s}, keys: {uniform: 1000000}, timeout: 30s, retry: none}
`;

const folder = mkdtempSync(join(tmpdir(), 'fivenines-bench-'));
try {
  const [small, large] = [50, 10_000].map((servers) => {
    const [file, out] = [`${servers}.yaml`, `${servers}`].map((name) => join(folder, name));
    writeFileSync(file, scenarioOf(servers));
    timeCommand(['dist/program/main.js', 'run', file, '--jobs', '1', '--out', out]);
    const { size } = statSync(join(out, 'index.html'));
    console.log(`${servers} servers: ${Math.round(size / 1000)} kB`);
    return size;
  });
  console.log(`ratio ${(large / small).toFixed(2)}, at most ${RATIO_MAX}`);
  process.exitCode = large / small <= RATIO_MAX ? 0 : 1;
} finally {
  rmSync(folder, { recursive: true });
}
