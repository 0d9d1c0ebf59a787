/**
 * Ten services on 100 machines at 1,000 requests a second, with every request simulated. `seconds` is the CPU time of a whole run,
 * after a shorter one has warmed the compiler up. `commit`: measures that commit instead of the working tree.
 */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { buildStep, TSC, withTree } from '../baseline.mjs';

const RATE = 1000;
const BACKENDS = ['s0', 's1', 's2', 's3', 's4', 's5'];

function tenServices(duration) {
  const pool = { kind: 'pool', concurrency: 200, serviceTime: { lognormal: { median: '20ms', p99: '100ms' } } };
  const healthChecks = { every: '5s' };
  const backend = { ...pool, instances: 11, healthChecks, calls: [{ target: 'db', share: '10%' }] };
  const calls = [{ target: 'cache', share: '50%' }, ...BACKENDS.map((target) => ({ target, share: '33%' }))];
  return {
    name: 'ten services',
    duration: `${duration}s`,
    warmup: '0s',
    topology: { zones: ['a', 'b', 'c'] },
    services: {
      lb: { kind: 'load-balancer', instances: 2, target: 'web' },
      web: { ...pool, instances: 26, calls },
      ...Object.fromEntries(BACKENDS.map((name) => [name, backend])),
      cache: { kind: 'cache', instances: 3, origin: 'db', capacity: 5000, ttl: '1min', healthChecks },
      db: { kind: 'replicated-store', replication: 'primary-backup', instances: 3 },
    },
    clients: {
      users: { target: 'lb', arrivals: { poisson: `${RATE}/s` }, timeout: '2s' },
      probes: { kind: 'probe', target: 'lb', every: '10s' },
    },
    faults: [{ crash: 'each node', mtbf: { exponential: '180d' }, repair: '15min' }],
  };
}

export const run = ({ duration, commit }) =>
  withTree(commit, async (root) => {
    if (commit !== undefined) {
      buildStep(root, TSC, '-p', 'src', '--noCheck');
      buildStep(root, 'src/bundle.mjs');
    }
    const { parseScenario, runScenario } = await import(pathToFileURL(join(root, 'dist/program/fivenines.js')).href);
    const simulate = (length) => {
      const parsed = parseScenario({ name: 'ten-services.yaml', text: JSON.stringify(tenServices(length)) });
      if (!parsed.ok) throw new Error(parsed.problems[0].message);
      return runScenario(parsed.scenario, 1, { skip: false });
    };
    simulate(duration / 2);
    const before = process.cpuUsage();
    const { events } = simulate(duration);
    const { user, system } = process.cpuUsage(before);
    return { seconds: (user + system) / 1e6, events, requests: RATE * duration };
  });
