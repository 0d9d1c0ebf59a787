/**
 * How long platforms take to notice that a machine is dead. A crash falls anywhere between two heartbeats, and those between two
 * looks: Kubernetes takes 50 s and one look more, less what has passed of the one, plus what is left of the other. The looks are
 * taken to come exactly every 5 s.
 */
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { buildSimulation } from '../../../src/simulation/build-simulation.ts';
import type { Check } from '../check.ts';
import { detections } from '../detections.ts';
import { estimate, mean } from '../statistics.ts';

const LOOKS = 5;
const HEARTBEATS = 10;
const GRACE = 50;
const EVICTION = 300;

const kubernetes: Check = {
  name: 'detection/kubernetes',
  title: 'A dead machine under Kubernetes',
  source: 'Kubernetes, pkg/controller/nodelifecycle and its defaults',
  exercised: 'whole simulator: heartbeats of 100 machines to a control plane, 30 of which lose their power in turn',
  nullModel:
    'a machine is Unknown as soon as the grace period has passed since its last heartbeat, and its pods are evicted at once',
  figures: [
    {
      quantity: 'mean time from the crash to Unknown, s',
      expected: GRACE + LOOKS + LOOKS / 2 - HEARTBEATS / 2,
      nullValue: GRACE - HEARTBEATS / 2,
      tolerance: { kind: 'sigma', by: 4 },
    },
    {
      quantity: 'share detected within 45 to 60 s',
      expected: 1,
      nullValue: 0.5,
      tolerance: { kind: 'absolute', by: 0 },
    },
    {
      quantity: 'time from Unknown to pod eviction, worst case, s',
      expected: EVICTION,
      nullValue: 0,
      tolerance: { kind: 'absolute', by: 0.01 },
    },
  ],
  trials: { full: 20, short: 2 },
  simulate(trials) {
    const plan = { controlPlane: 'kubernetes', crashes: 30, apart: 31.37, wait: 400 };
    const found = Array.from({ length: trials }, (_, seed) => detections(plan, seed + 1)).flat();
    const delays = found.map(({ afterCrash }) => afterCrash);
    // A look costs a moment of CPU.
    const within = delays.filter((delay) => delay >= 45 && delay <= 60.01).length;
    return [
      estimate(delays),
      { value: within / (30 * trials) },
      {
        value: found
          .map(({ untilGone }) => untilGone)
          .sort((a, b) => Math.abs(b - EVICTION) - Math.abs(a - EVICTION))[0],
      },
    ];
  },
};

const hdfs: Check = {
  name: 'detection/hdfs',
  title: 'A dead datanode of HDFS',
  source: 'Hadoop, DatanodeManager: 2 × 5 min + 10 × 3 s',
  exercised: 'whole simulator: a control plane with the delays of a namenode, checking every second',
  nullModel: 'the ten heartbeat intervals are left out',
  figures: [
    {
      quantity: 'time until it is declared dead, s',
      expected: 630,
      nullValue: 600,
      tolerance: { kind: 'absolute', by: 1.01 },
    },
  ],
  trials: { full: 3, short: 1 },
  simulate(trials) {
    const plan = { controlPlane: '{hdfs: {look: 1s}}', crashes: 3, apart: 13.7, wait: 700 };
    const found = Array.from({ length: trials }, (_, seed) => detections(plan, seed + 1)).flat();
    return [estimate(found.map(({ afterHeartbeat }) => afterHeartbeat))];
  },
};

/** Servers of which one has lost its power, behind nginx: what its balancer says of it. */
function timeLeftOut(seed: number): number {
  const text = `
name: nginx
duration: 40s
topology: {nodes: 3}
services:
  web: {kind: pool, serviceTime: 10ms, outlierEjection: nginx}
clients:
  users: {target: web, arrivals: {constant: 1/s}, timeout: 500ms, retry: {attempts: 1}}
faults:
  - {crash: n1, at: 5s}
controlPlane: off
`;
  const parsed = parseScenario({ name: 'nginx', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  const times = { ejected: Number.NaN, returned: Number.NaN };
  const { kernel, end } = buildSimulation(parsed.scenario, seed, (trace) => {
    trace.subscribe('routing', ({ event, time }) => {
      if ((event === 'ejected' || event === 'returned') && Number.isNaN(times[event])) times[event] = time / 1e6;
    });
  });
  kernel.run(end);
  return times.returned - times.ejected;
}

const nginx: Check = {
  name: 'detection/nginx',
  title: 'A failed server behind nginx',
  source: 'nginx, ngx_http_upstream_module: max_fails and fail_timeout',
  exercised: 'whole simulator: a pool of three with outlierEjection: nginx',
  nullModel: 'the server is not excluded',
  figures: [
    {
      quantity: 'time excluded after one failure, s',
      expected: 10,
      nullValue: 0,
      tolerance: { kind: 'absolute', by: 0.001 },
    },
  ],
  trials: { full: 3, short: 1 },
  simulate: (trials) => [{ value: mean(Array.from({ length: trials }, (_, seed) => timeLeftOut(seed + 1))) }],
};

export const silentMachines: readonly Check[] = [kubernetes, hdfs, nginx];
