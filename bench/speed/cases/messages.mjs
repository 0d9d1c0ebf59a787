/**
 * 500 requests a second, each of which either sends a message that a pool consumes, or writes to a store and calls that pool itself.
 * Memory is the heap that is still in use near the end of the run.
 */

import { parseScenario, runScenario } from '../library.mjs';
import { seconds } from '../seconds.mjs';

const SERVICES = {
  request: `
  api: {kind: pool, instances: 3, serviceTime: 1ms, concurrency: 20, calls: [{target: db, write: true}, {target: worker}]}
  db: {kind: replicated-store, consensus: raft, instances: 3}
  worker: {kind: pool, instances: 3, serviceTime: 5ms}`,
  message: `
  api: {kind: pool, instances: 3, serviceTime: 1ms, concurrency: 20, calls: [{target: jobs}]}
  jobs: {kind: queue, instances: 3}
  worker: {kind: pool, instances: 3, serviceTime: 5ms, consumes: jobs}`,
};

export function run({ subject, duration }) {
  const clients = 'clients: {users: {target: api, arrivals: {poisson: 500/s}}}';
  const text = `name: messages\nduration: ${duration}s\nwarmup: 3s\nservices:${SERVICES[subject]}\n${clients}`;
  const { scenario } = parseScenario({ name: subject, text });
  let [result, heap, collecting] = [undefined, undefined, 0];
  const onProgress = (share) => {
    if (share < 0.99 || heap !== undefined) return true;
    collecting = seconds(() => globalThis.gc?.());
    heap = process.memoryUsage().heapUsed;
    return true;
  };
  const taken = seconds(() => {
    result = runScenario(scenario, 42, { skip: false, onProgress });
  });
  return { seconds: taken - collecting, events: result.availability.counts.ok, mebibytes: Math.round(heap / 2 ** 20) };
}
