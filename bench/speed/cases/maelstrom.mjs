/**
 * `maelstrom test -w broadcast --rate 10 --nemesis partition` on a node of examples/maelstrom/, with its check. The 10 s of recovery do
 * not count as simulated.
 */
import { fileURLToPath } from 'node:url';
import '../../../dist/service-kinds/registry.js';
import { loadExecutable } from '../../../dist/programs/load-executable.js';
import { judgeTest } from '../../../dist/runners/maelstrom/judge-test.js';
import { runTest } from '../../../dist/runners/maelstrom/run-test.js';
import { drawPlan } from '../../../dist/runners/maelstrom/test-plan.js';
import { seconds } from '../seconds.mjs';

const OPTIONS = {
  workload: 'broadcast',
  args: [],
  nodeCount: 5,
  concurrency: 5,
  rate: 10,
  topology: 'grid',
  latency: 0,
  latencyDistribution: 'constant',
  nemeses: ['partition'],
  nemesisInterval: 1e7,
  availability: 0,
};

export async function run({ count, go }) {
  const example = new URL(`../../../examples/maelstrom/${go ? 'go-broadcast' : 'broadcast.ts'}`, import.meta.url);
  const flooding = await loadExecutable(fileURLToPath(example), 'stdio');
  const options = { ...OPTIONS, timeLimit: count * 1e6 };
  const seeds = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];
  const isValid = (seed) =>
    judgeTest(runTest(flooding, options, drawPlan(options, seed)), options, seed).valid === true;
  const taken = seconds(() => {
    if (!seeds.every(isValid)) throw new Error('the broadcast example is invalid');
  });
  return { seconds: taken, events: seeds.length, simulatedSeconds: seeds.length * count };
}
