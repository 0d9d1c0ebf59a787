/**
 * A script decides the size of a pool between the steps of a run, as a learning agent would.
 *
 *     node scale-by-hand.mjs           follows a simple rule
 *     node scale-by-hand.mjs --stdin   reads a number of servers from each line of standard input
 *
 * Each step prints one line of JSON with what happened in it.
 */
import { createInterface } from 'node:readline';
import { parseScenario, startRun } from 'fivenines';
import { registerAutoscaling } from 'fivenines/algorithms';

const STEP_SECONDS = 30;
const CALLS_PER_SERVER_SECOND = 60;

let wanted = 1;

registerAutoscaling({
  name: 'by-hand',
  summary: 'the number of servers that the script wants',
  source: 'this example',
  options: {},
  create: () => ({ decide: () => ({ replicas: wanted, reason: 'the script has decided' }) }),
});

const text = `
duration: 6min
services:
  web:
    kind: pool
    instances: 1
    node: {cores: 1}
    serviceTime: {exponential: 10ms}
    autoscaler: by-hand
    scaling: {min: 1, max: 8, every: 1s, provisioning: 5s}
clients:
  users: {target: web, arrivals: {diurnal: {low: 20/s, high: 300/s, period: 6min, peak: 3min}}, timeout: 1s, retry: none}
`;
const parsed = parseScenario({ name: 'by-hand.yaml', text });
if (!parsed.ok) throw new Error(parsed.problems[0].message);
const run = startRun(parsed.scenario, 1);

function step(servers) {
  wanted = servers;
  const { requests } = run.advance(STEP_SECONDS);
  const failed = requests.filter(({ outcome }) => outcome !== 'ok');
  const used = new Set(requests.flatMap(({ server }) => server ?? []));
  const seen = {
    now: run.now,
    requests: requests.length,
    failed: failed.length,
    servers: used.size,
    isOver: run.isOver,
  };
  console.log(JSON.stringify(seen));
  return seen;
}

if (process.argv.includes('--stdin')) {
  for await (const line of createInterface({ input: process.stdin })) {
    if (step(Number(line)).isOver) break;
  }
} else {
  let servers = wanted;
  while (!run.isOver) {
    const { requests } = step(servers);
    servers = Math.ceil(requests / STEP_SECONDS / CALLS_PER_SERVER_SECOND) + 1;
  }
}
